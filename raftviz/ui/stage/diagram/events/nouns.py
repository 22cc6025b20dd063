"""The words on the tab of a page. They are nouns, since a generated sentence about a whole page is often false."""

from collections.abc import Iterator
from itertools import groupby

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft.state_machine import passenger_of, session_limit
from raftviz.system.text_rules import elided
from raftviz.ui.stage.diagram.events.clients import LONGEST_TEXT
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_kinds, shown_servers
from raftviz.ui.stage.model.messages import shown_term

_OF_NETWORK = acts.Partition, acts.Heal, acts.Cut, acts.Restore

_OF_SERVER = {
    Kind.CRASH: "crash", Kind.SHUTDOWN: "shutdown", Kind.RESTART: "restart", Kind.PAUSE: "pause",
    Kind.RESUME: "resume", Kind.DISK_REPLACED: "disk",
}  # fmt: skip


def page_nouns(scope: DiagramScope) -> list[str]:
    """Return the terms, faults and commands of a page in the order of time, such as “term 2”, “crash S4”, “Bob”.

    If a page has none of these, its noun is the highest term.
    """
    end, shown, lanes = scope.end, shown_kinds(scope.end), shown_servers(scope)
    numbers = scope.changes or range(scope.first, end.count)
    records = (end.branch[number] for number in numbers if lanes and number < end.count)
    found = dict.fromkeys(noun for it in records for noun in _nouns(it, end, shown, lanes))
    if not found and lanes and Kind.TERM in shown:
        found = dict.fromkeys(filter(None, [max(shown_term(end.state.hosts[it]) for it in lanes)]))
    nouns = list[str]()
    for is_term, (*group,) in groupby(found, lambda noun: isinstance(noun, int)):
        if is_term and (group[2:] or (group[1:] and scope.skipped)):
            nouns.append(f"terms {min(group, key=int)}–{max(group, key=int)}")
        else:
            nouns += (f"term {noun}" if is_term else str(noun) for noun in group)
    return nouns


def _nouns(record: Record, end: Moment, shown: set[Kind], lanes: list[int]) -> Iterator[int | str]:
    """Yield the nouns of an event. A term is given by its number."""
    event, host, kinds = record.event, record.after, kinds_of(record) & shown
    if isinstance(host, Host):
        if host.id not in lanes:
            return
        name = end.naming.name(host.id)
        yield from (f"{word} {name}" for kind, word in _OF_SERVER.items() if kind in kinds)
        if kinds & {Kind.ELECTION, Kind.WIN} and Kind.TERM in shown:
            yield from filter(None, [shown_term(host)])
        if Kind.APPEND in kinds and (last := host.server.log.last_index):
            entries = host.server.log.slice(last, last)
            for command in (it.command for it in entries if it.command):
                session = f"{end.naming.name(command.client)}'s session"
                yield session if session_limit(command.text) else _command_noun(command.text)
            yield from ("members" for it in entries if it.configuration)
    if isinstance(event, ActionPerformed) and not event.note:
        if isinstance(event.act, _OF_NETWORK) and lanes[1:]:
            yield event.act.word
        elif isinstance(event.act, acts.Request) and not end.secrecy.hides_clients:
            yield from [_command_noun(event.act.command)] * (Kind.APPEND in shown)


def _command_noun(command: str) -> str:
    return elided(passenger_of(command) or command, LONGEST_TEXT)
