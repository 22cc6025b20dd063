"""The notes that stand right of the tiles. A row has one note, whose most important line comes first."""

from collections.abc import Iterator

import msgspec

from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.explain.subject import mistake_values
from raftviz.core.explain.vote_states import votes_of
from raftviz.core.sim.host import PAUSED, Host
from raftviz.core.sim.members import has_lease
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft.quorum import majority
from raftviz.raft.server import Leader, PreCandidate
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display
from raftviz.ui.stage.logs.knowledge import read_words
from raftviz.ui.stage.model.servers import is_candidate
from raftviz.ui.stage.model.state import StageState

SAVING, DAMAGED_DISK = "saving", "disk: damaged"

_LONGEST_MISTAKE = 80

Lines = tuple[str, ...]


class Comparison(str):
    """A line of the reason for a vote, which carries its two shorter wordings."""

    __slots__ = ("shorter",)
    shorter: tuple[str, str]


class RowNote(msgspec.Struct, frozen=True, gc=False):
    """The lines of a note. The first ``harm_lines`` of them tell of harm, and are red."""

    lines: Lines
    harm_lines: int = 0


def note_of(state: StageState, host: Host, news: Lines) -> RowNote | None:
    """Return the note of a server, if it has one. ``news`` tells its part in what has just happened."""
    if state.moment.secrecy.viewpoint:
        return RowNote(news) if news else None
    harm = state.harm.notes_of(host.id) if state.harm.notes else ()
    if mistake := mistake_values(state.moment, host.id).get("note"):
        harm += (for_display(str(mistake)[:_LONGEST_MISTAKE]),)
    lines = *harm, *news, *_state_lines(state, host)
    if state.moment.secrecy.is_slide:
        # Red values already show their harm.
        lines = () if harm and state.harm.values else harm or news or lines
    return RowNote(lines, len(harm)) if lines else None


def wordings(lines: Lines) -> Iterator[Lines]:
    """Yield the lines of a note, and then shorter ones.

    Half of the reason for a vote must not look like the whole, so the last wording omits all of it.
    """
    yield tuple(map(str, lines))
    for at in range(2):
        yield tuple([line.shorter[at] if isinstance(line, Comparison) else line for line in lines])
    yield tuple([line for line in lines if not isinstance(line, Comparison)] or map(str, lines))


def shows_saving(state: StageState, host: Host) -> bool:
    """Return whether a row tells what is not on disk yet."""
    return state.moment.secrecy.shows_saving or has_held_write(host)


def _state_lines(state: StageState, host: Host) -> Iterator[str]:
    server, around = host.server, state.setting.around
    if host.disk.writes and shows_saving(state, host):
        yield _saving_words(host)
    if "votes" in around.details and is_candidate(host):
        yield from _count_words(host, ElectionRules.at(state.moment))
    if host.is_up:
        yield from read_words(server, state.moment.secrecy)
    elif host.status is PAUSED and host.backlog:
        yield f"{counted(len(host.backlog), 'message')} waiting"
    if around.details >= {"disks", "voted_for"} and "durable" not in host.unknown:
        stored = host.disk.durable
        if (stored.current_term, stored.voted_for) != (server.current_term, server.voted_for):
            name = state.moment.naming.name
            vote = f"voted {name(stored.voted_for)}" if stored.voted_for else "no vote"
            yield f"on disk: term {stored.current_term}, {vote}"
    if host.disk.bad_bits:
        yield DAMAGED_DISK
    members = around.cluster.configuration_of(server)
    if members.outgoing and members.has_vote(host.id):
        groups = {"old": members.outgoing, "new": members.voters}
        yield " and ".join([age for age, voters in groups.items() if host.id in voters]) + " member"
    if type(server.role) is Leader and has_lease(host, around.options[host.id]):
        yield "has a lease"
    yield from around.badges[host.id]


def _saving_words(host: Host) -> str:
    """Return what a server is saving. The note can stand below any tile, so it names its object."""
    server, stored = host.server, host.disk.durable
    log = server.log
    if log.snapshot_index > stored.log.last_index:
        return f"{SAVING} a snapshot"
    if log.last_index and stored.log.term_at(log.last_index) != log.last_term:
        return f"{SAVING} up to #{log.last_index}"
    if log.snapshot_index != stored.log.snapshot_index:
        return f"{SAVING} a snapshot"
    if (server.current_term, server.voted_for) != (stored.current_term, stored.voted_for):
        return f"{SAVING} its {'vote' if server.voted_for else 'term'}"
    return SAVING


def _count_words(host: Host, rules: ElectionRules) -> Lines:
    """Return how many votes a candidate has and how many it needs, according to the members in its log."""
    role, members = votes_of(host.server), rules.cluster.configuration_of(host.server)
    assert role is not None
    noun = "pre-vote" if isinstance(role, PreCandidate) else "vote"
    old, new = members.outgoing, members.voters
    if "votes" in host.unknown:
        return (f"{noun}s unknown",)
    of_old, of_new = (sum(voter in role.granted for voter in voters) for voters in (old, new))
    if old:
        return (
            f"{counted(of_old, f'old {noun}')}, needs {majority(len(old))}",
            f"{counted(of_new, f'new {noun}')}, needs {majority(len(new))}",
        )
    return (f"{counted(of_new, noun)}, needs {rules.needed_text(host.server)}",)
