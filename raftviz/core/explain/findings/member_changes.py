"""Names the members in an entry, such as “S1–S3 (S4)”, and what the entry changes, such as “(+S4)”.

An entry contains only the new members. To find the change, it is compared with the preceding ones in its log.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from itertools import groupby
from typing import NamedTuple

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.addresses import Naming, standard_name
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.quorum import Configuration
from raftviz.system.word_lists import listed

JOINT, SOME_CHANGE = "joint", "members"

_SOME_LIST = "list"


class MemberChange(NamedTuple):
    """The ``labels`` for the tile of an entry, the longest first, and the ``words`` for a screen reader.

    The first label names all members. A high tile can break it into ``lines``.
    """

    entry_index: int
    labels: tuple[str, ...]
    words: str = ""
    lines: tuple[str, ...] = ()
    is_joint: bool = False


MemberChanges = tuple[MemberChange, ...]

CommittedChanges = tuple[tuple[Entry, MemberChange], ...]
"""Changes with their entries, because a bug can commit two entries at one index."""


def change_at(changes: MemberChanges, index: int) -> MemberChange | None:
    """Return what the entry at an index changes, or None if it is an ordinary entry."""
    for change in changes:
        if change.entry_index == index:
            return change
    return None


def changes_in_log(moment: Moment, host: Host) -> MemberChanges:
    """Return the changes in the log that the card of a server shows."""
    log = shown_log(host)
    return tuple(
        change_between(members_after(moment, log, index - 1), members, index, moment.naming)
        for index, members in log.configurations
        if index > log.snapshot_index
    )


def committed_changes(moment: Moment) -> CommittedChanges:
    """Return the changes in the committed log."""
    found = []
    for part in moment.committed.log.parts:
        before = None if part.snapshot_index else moment.history.cluster.configuration
        for index, members in part.configurations:
            if index > part.snapshot_index:
                if moment.history.is_recording:
                    before = members_after(moment, part, index - 1)
                found.append((part[index], change_between(before, members, index, moment.naming)))
            before = members
    return tuple(found)


def changes_in_request(moment: Moment, flight: Flight) -> MemberChanges:
    """Return the changes that a message carries. A deciding server compares them only with its own log."""
    request = flight.message
    if not isinstance(request, AppendEntriesRequest):
        return ()
    if not any(entry.configuration for entry in request.entries):
        return ()
    index = request.prev_log_index
    matching = (
        log for log in _known_logs(moment, flight) if log.term_at(index) == request.prev_log_term
    )
    log = next(matching, None)
    before = None if log is None else members_after(moment, log, index)
    return tuple(_changes(request.entries, before, moment.naming))


def _known_logs(moment: Moment, flight: Flight) -> Iterator[Log]:
    """Yield the logs that can contain the entries before those of a request."""
    sent = max(0, flight.cause)
    if not moment.secrecy.hides_cluster:
        # The event that sends a request can also append or compact its previous entry.
        for count in (sent, flight.cause + 1):
            yield moment.history.host_at(moment.branch, flight.source, count).server.log
    yield moment.history.host_at(moment.branch, flight.target, sent).server.log


def _changes(
    entries: Iterable[Entry], before: Configuration | None, naming: Naming
) -> Iterator[MemberChange]:
    for entry in entries:
        if entry.configuration is not None:
            yield change_between(before, entry.configuration, entry.index, naming)
            before = entry.configuration


def members_after(moment: Moment, log: Log, index: int) -> Configuration | None:
    """Return the members after an entry of a log, or None if a recording does not tell them."""
    if moment.history.is_recording:
        since = max([at for at, _ in log.configurations if at <= index], default=0)
        commands = (entry.command for entry in log.slice(since + 1, index))
        if since < log.snapshot_index or any(command is UNKNOWN_COMMAND for command in commands):
            return None
    return log.configuration_at(index) or moment.history.cluster.configuration


def server_list(servers: Iterable[int], naming: Naming) -> str:
    """Return names such as “S1–S3 S5”. Only three or more numbered servers in a row become a range."""
    parts = []
    for _, run in groupby(enumerate(sorted(servers)), lambda pair: pair[1] - pair[0]):
        ids = [server for _, server in run]
        names = [*map(naming.name, ids)]
        is_range = len(ids) > 2 and names == [*map(standard_name, ids)]
        parts += [f"{names[0]}–{names[-1]}"] if is_range else names
    return " ".join(parts)


def list_lines(members: Configuration, naming: Naming) -> tuple[str, ...]:
    """Return the voters, or both lists of joint consensus, and then the learners in brackets."""
    lines = [server_list(members.voters, naming)]
    if members.outgoing:
        lines = [server_list(members.outgoing, naming), f"& {lines[0]}"]
    if learners := [server for server in members.members if not members.has_vote(server)]:
        lines.append(f"({server_list(learners, naming)})")
    return tuple(lines)


@lru_cache(maxsize=256)
def change_between(
    before: Configuration | None, after: Configuration, index: int, naming: Naming
) -> MemberChange:
    """Return the members of the entry at ``index``. Its shorter labels say only what changes."""
    lines, is_joint = list_lines(after, naming), bool(after.outgoing)
    shorter, words = _difference(before, after, naming)
    whole = " ".join((JOINT, *lines) if is_joint else lines)
    return MemberChange(index, (whole, *shorter, _SOME_LIST), words, lines, is_joint)


def _difference(
    before: Configuration | None, after: Configuration, naming: Naming
) -> tuple[tuple[str, ...], str]:
    """Return in labels and in words how the voters change, or else the learners."""
    if after.outgoing:
        return (JOINT,), "starts joint consensus"
    unnamed = (SOME_CHANGE,), ""
    if before is None:
        return unnamed

    def names(servers: Iterable[int], without: Iterable[int]) -> list[str]:
        return [*map(naming.name, sorted({*servers} - {*without}))]

    voters = before.outgoing or before.voters
    added, removed = names(after.voters, voters), names(voters, after.voters)
    if added or removed:
        return _signed(added, removed), _words(added, removed, "voter")
    added, removed = names(after.learners, before.learners), names(before.learners, after.learners)
    if added or removed:
        signed = _signed(added, removed)
        noun = "learners" if len(added + removed) > 1 else "learner"
        label = f"{noun} {signed[0] if removed else ' '.join(added)}"
        plural = [noun] if added[1:] and not removed else []
        labels = label, *plural, *[f"({text})" for text in signed]
        return labels, _words(added, removed, "learner")
    if promoted := names(after.promoted, before.promoted):
        text = " ".join(promoted)
        labels = f"prepare {text}", f"({text})"
        return labels, f"prepares to promote {listed(promoted)}"
    return unnamed


def _signed(added: Sequence[str], removed: Sequence[str]) -> tuple[str, ...]:
    """Return “+S4 +S5”, and a shorter form for narrow tiles."""
    named = [f"+{name}" for name in added] + [f"−{name}" for name in removed]
    return " ".join(named), "".join(named)


def _words(added: Sequence[str], removed: Sequence[str], noun: str) -> str:
    return " and ".join(
        f"{verb} {noun}{'s' if names[1:] else ''} {listed(names)}"
        for verb, names in (("adds", added), ("removes", removed))
        if names
    )
