"""The words on the tab of a diagram's page.

Suppose S1 is elected, S3 crashes, Bob books a seat and S2 starts an election. The tab of that page reads
“term 1 · crash S3 · Bob · term 2”. It lists nouns because a generated sentence about a whole page is often
false.
"""

from collections.abc import Iterable, Iterator

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft.log import Entry
from raftviz.raft.state_machine import passenger_of, session_limit
from raftviz.system.text_rules import elided
from raftviz.ui.stage.diagram.events.clients import LONGEST_TEXT
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds, shown_servers
from raftviz.ui.stage.model.messages import shown_term

_NounOrTerm = str | int
"""A term stays a number until the end, so that several in a row can become “terms 2–5”."""

_NETWORK_ACTIONS = acts.SplitAction, acts.Heal, acts.Cut, acts.Restore

_FAULT_NOUNS = {
    Kind.CRASH: "crash", Kind.SHUTDOWN: "shutdown", Kind.RESTART: "restart", Kind.PAUSE: "pause",
    Kind.RESUME: "resume", Kind.DISK_REPLACED: "disk",
}  # fmt: skip


def page_nouns(scope: DiagramScope) -> list[str]:
    """Return a page's terms, faults and commands, each once and in the order they happened.

    A page with none of these is named after the highest term.
    """
    end, lanes = scope.end, shown_servers(scope)
    if not lanes:
        return []
    shown = shown_kinds(end)
    found: list[_NounOrTerm] = []
    for number in scope.changes or range(scope.first, end.count):
        if number < end.count:
            found += _event_nouns(end.branch[number], end, shown, lanes)
    if not found and Kind.TERM in shown:
        highest_term = max(shown_term(end.state.hosts[server]) for server in lanes)
        if highest_term:
            found.append(highest_term)
    return _spell_out_terms(dict.fromkeys(found), scope)


def _event_nouns(
    record: Record, end: Moment, shown: set[Kind], lanes: list[int]
) -> Iterator[_NounOrTerm]:
    """Yield what an event did to a server, and then the action that caused it."""
    event, host = record.event, record.after
    if isinstance(host, Host):
        if host.id not in lanes:
            return
        yield from _server_nouns(host, kinds_of(record) & shown, end, shown)
    if not isinstance(event, ActionPerformed) or event.note:  # A note says why it had no effect.
        return
    shows_requests = Kind.APPEND in shown and not end.secrecy.hides_clients
    if isinstance(event.act, _NETWORK_ACTIONS) and len(lanes) > 1:
        yield event.act.word
    elif isinstance(event.act, acts.Request) and shows_requests:
        yield _command_noun(event.act.command)


def _server_nouns(
    host: Host, changes: set[Kind], end: Moment, shown: set[Kind]
) -> Iterator[_NounOrTerm]:
    for kind, noun in _FAULT_NOUNS.items():
        if kind in changes:
            yield f"{noun} {end.naming.name(host.id)}"
    is_election = Kind.ELECTION in changes or Kind.WIN in changes
    if is_election and Kind.TERM in shown and (term := shown_term(host)):
        yield term
    if Kind.APPEND in changes:
        log = host.server.log
        for entry in log.slice(log.last_index, log.last_index):  # A snapshot may have replaced it.
            yield from _entry_nouns(entry, end)


def _entry_nouns(entry: Entry, end: Moment) -> Iterator[str]:
    if command := entry.command:
        if session_limit(command.text):
            yield f"{end.naming.name(command.client)}'s session"
        else:
            yield _command_noun(command.text)
    if entry.configuration:
        yield "members"


def _command_noun(command: str) -> str:
    """Return “Bob” for ``book Bob``. Any other command is its own noun."""
    return elided(passenger_of(command) or command, LONGEST_TEXT)


def _spell_out_terms(found: Iterable[_NounOrTerm], scope: DiagramScope) -> list[str]:
    nouns: list[str] = []
    terms_in_a_row: list[int] = []
    for noun in found:
        if isinstance(noun, int):
            terms_in_a_row.append(noun)
        else:
            nouns += [*_term_nouns(terms_in_a_row, scope), noun]
            terms_in_a_row = []
    return nouns + _term_nouns(terms_in_a_row, scope)


def _term_nouns(terms: list[int], scope: DiagramScope) -> list[str]:
    # If the page skips failed elections, two terms also stand for the ones between them.
    fewest_for_range = 2 if scope.skipped else 3
    if len(terms) >= fewest_for_range:
        return [f"terms {min(terms)}–{max(terms)}"]
    return [f"term {term}" for term in terms]
