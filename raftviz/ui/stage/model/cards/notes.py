"""The two lines below the log of a card: the standing facts, and a note about the present."""

from collections.abc import Iterable, Iterator
from functools import lru_cache

import msgspec

from raftviz.core.explain.events.subject import mistake_values
from raftviz.core.explain.findings.relevance import agreeing_servers, are_members_settled
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.members import has_lease
from raftviz.raft.server import Leader
from raftviz.system.text_rules import for_display
from raftviz.ui.stage.model.cards.used_lists import used_list
from raftviz.ui.stage.model.cards.waits import (
    NotePart,
    ResendPart,
    saving_words,
    vote_count,
    waits_of,
)
from raftviz.ui.stage.model.detail_words import has_unrecorded_members
from raftviz.ui.stage.model.state import StageState

DAMAGED_DISK = "disk is damaged"

SPARE_VOTE = "not needed to win"
"""Why a full tally lacks a vote. A narrow card omits this first."""

_LONGEST_MISTAKE = 80

_MOST_WAITS = 2

_DISK_DETAILS = frozenset({"disks", "voted_for"})

Lines = tuple[str, ...]


class ComparisonPart(NotePart):
    """A part of the reason for a vote. It has one shorter wording."""

    __slots__ = ()


class RowNote(msgspec.Struct, frozen=True, gc=False):
    """The parts of a note. The first ``harm_lines`` of them tell of harm, and are red."""

    lines: Lines
    harm_lines: int = 0


def note_of(state: StageState, host: Host, news: Lines) -> RowNote | None:
    """Return the first that applies: a server's part in a harm, its ``news``, or what it waits for.

    A candidate keeps its count, unless its tally has the names.
    A decision is followed by the disk write that delays its response.
    """
    if state.moment.secrecy.hides_cluster:
        return RowNote(news) if news else None
    harm = state.harm.notes_of(host.id) if state.harm.notes else ()
    if harm and not state.tells(("harm", host.id)):
        # A lesson omits a harm only if its words are not taught yet, or displace what the author quotes.
        displaced = *news, *waits_of(state, host)
        if state.moment.secrecy.precedes_terms or state.kept.has(("note", displaced)):
            harm = ()
    if mistake := mistake_values(state.moment, host.id).get("note"):
        harm += (for_display(str(mistake)[:_LONGEST_MISTAKE]),)
    is_brief = state.has_brief_notes
    is_displaced = bool(harm or news) and host.id in state.named_tallies
    lines: Lines = () if is_displaced else tuple(vote_count(state, host))
    if harm:
        harm = () if is_brief and state.harm.values else harm  # Red values already show it.
        lines = *harm, *lines
    else:
        lines += news
        # A leader can ignore a removed candidate for ever, and must still tell what it waits for.
        if not news or (type(host.server.role) is Leader and not is_brief):
            lines += tuple(waits_of(state, host))[: 1 if is_brief else _MOST_WAITS]
        lines += () if is_brief and lines else tuple(saving_words(state, host))
    return RowNote(lines, len(harm)) if lines else None


def wordings(lines: Lines) -> Iterator[Lines]:
    """Yield the parts of a note, and then shorter wordings, of which each is complete.

    Half of a comparison of logs must not look like the whole, so its parts are omitted together. Then other
    parts are omitted from the end, plain texts before counts. At last, the first part becomes shorter.
    """
    yield tuple(map(str, lines))
    if SPARE_VOTE in lines:
        lines = tuple([line for line in lines if line != SPARE_VOTE])
        yield tuple(map(str, lines))
    parts = [line for line in lines if not isinstance(line, ComparisonPart)]
    if len(parts) < len(lines):
        yield tuple(
            [line.shorter[0] if isinstance(line, ComparisonPart) else str(line) for line in lines]
        )
        if parts:
            yield tuple(map(str, parts))
    while len(parts) > 1:
        if isinstance(first := parts[0], NotePart) and isinstance(parts[-1], ResendPart):
            yield from ((text, *map(str, parts[1:])) for text in first.shorter[-1:])
        plain = [at for at, part in enumerate(parts) if at and not isinstance(part, NotePart)]
        del parts[plain[-1] if plain else -1]
        yield tuple(map(str, parts))
    if parts and isinstance(parts[0], NotePart):
        yield from zip(parts[0].shorter)


def fact_wordings(facts: Lines) -> Iterator[Lines]:
    """Yield the ``wordings`` of facts. Before one with a shorter wording is omitted, all become short."""
    kept = facts[:1] + tuple(fact for fact in facts[1:] if isinstance(fact, NotePart))
    for parts in wordings(facts):
        yield parts
        if parts == kept and kept[1:]:
            yield tuple(fact.shorter[-1] if isinstance(fact, NotePart) else fact for fact in kept)


def facts_of(state: StageState, host: Host, commit_index: int | None = None) -> Lines:
    """Return the standing facts about a server, the most important first. A hidden commit index is None."""
    secrecy, facts = state.moment.secrecy, list[str]()
    if commit_index is not None and host.is_up and _names_commit_index(state):
        facts.append(f"commitIndex {commit_index}")
    if not secrecy.hides_cluster:
        facts += _facts(state, host)
    return tuple(facts)


def _names_commit_index(state: StageState) -> bool:
    return state.details >= {"memory", "commit_index"} or state.kept.has(("commit_index",))


def uses_facts(state: StageState) -> bool:
    """Return whether a run reserves the line for facts at all its times, so that heights stay the same."""
    moment, around = state.moment, state.backdrop.around
    if "indexes" in state.details or _names_commit_index(state):
        return True
    if moment.secrecy.hides_cluster:
        return False
    if state.details >= _DISK_DETAILS or around.cluster.options.reads in ("index", "lease"):
        return True
    history, end = moment.history, moment.known_count
    if len(around.cluster.configuration.voters) < len(history.servers_at(moment.branch, end)):
        return True
    return moment.branch.has_act(_brings_facts, end) or _have_members_changed(
        history.host_at(moment.branch, server, end) for server in state.cluster.hosts
    )


def _brings_facts(action: Record) -> bool:
    after = action.after
    if isinstance(after, Host):
        return bool(after.disk.bad_bits or after.server.log.configurations)
    return isinstance(after, Network) and bool(after.overrides)


def _have_members_changed(members: Iterable[Host]) -> bool:
    """Return whether a log contains a change of the members."""
    return any(shown_log(host).configurations for host in members)


@lru_cache(maxsize=1)
def cards_with_members(state: StageState) -> frozenset[int]:
    """Return the servers whose cards list the members. A list on which all agree stands once, at the leader.

    After a change, any question about a majority needs all lists.
    """
    hosts, secrecy = state.cluster.hosts, state.moment.secrecy
    if not _have_members_changed(hosts.values()):
        return frozenset()
    if secrecy.hides_conclusions or state.harm.servers or state.kept.has(("members",)):
        return frozenset(hosts)
    first = state.backdrop.around.cluster.configuration
    if are_members_settled(state.moment, hosts, first):
        return frozenset()
    agreeing = [host for host in agreeing_servers(hosts, first) if not has_unrecorded_members(host)]
    agreeing.sort(key=lambda host: (not host.is_up, type(host.server.role) is not Leader))
    return frozenset(hosts) - {host.id for host in agreeing[1:]}


def _facts(state: StageState, host: Host) -> Iterator[str]:
    server, around = host.server, state.backdrop.around
    if host.disk.bad_bits:
        yield DAMAGED_DISK
    if host.id in cards_with_members(state):
        yield used_list(state, host)
    shows_old_vote = around.details >= _DISK_DETAILS and "memory" not in around.details
    if shows_old_vote and "durable" not in host.unknown:
        stored = host.disk.durable
        if (stored.current_term, stored.voted_for) != (server.current_term, server.voted_for):
            name = state.moment.naming.name
            vote = f"voted for {name(stored.voted_for)}" if stored.voted_for else "no vote"
            yield f"on disk: term {stored.current_term}, {vote}"
    if has_lease(host, around.options[host.id]):
        yield "has a lease"
    yield from around.badges[host.id]
