"""Divide lines among their servers if several servers wrote them without a prefix.

A line belongs to the server that it names as its writer. Some lines always come just before a new role, such as a
timeout before a server becomes a candidate. If there's only one of them, it belongs to that server, too. The writer
of any other line is unknown.
"""

from array import array
from collections import Counter, defaultdict
from collections.abc import Generator, Sequence
from itertools import groupby

from raftviz.core.sim.units import US_PER_MS
from raftviz.extras.report.attribution.log_parts import STEP, LogPart
from raftviz.extras.report.attribution.server_names import ServerNames

_MOMENT_US = 2 * US_PER_MS
"""A server writes the lines about one event within this time."""

_CAUSES = {"candidate": "timeout", "leader": "leader", "follower": "no-majority"}
"""Roles, each with the event or the role in the line that a server writes just before."""

_MOST_CAUSES = 9
"""The number of such lines that are remembered. It keeps a flood of lines with one time from slowing the search."""

_IMPOSSIBLE = (("leader", "candidate"), ("leader", "timeout"))
"""Roles, each with a role or an event that cannot follow at once."""

TWO_STARTS_US = 100 * US_PER_MS
"""One server does not start twice within this time."""


def has_impossible_roles(parts: Sequence[LogPart]) -> bool:
    """Return whether the lines that name no server show roles that one server cannot have in turn."""
    roles = {signature.role for part in parts for signature in part.first_us if not signature.own}
    # A filter or the pattern of a user can omit some changes of the role.
    if "follower" not in roles or parts[0].log.pattern.limit_s is not None:
        return False
    is_doubled = all(map(_is_doubled, parts))
    for part in parts:
        role, role_us = "", 0
        for signature, time_us in zip(part.signatures, part.times, strict=True):
            is_soon = part.is_timed and not is_doubled and time_us - role_us < TWO_STARTS_US
            if role == signature.role == "follower" and is_soon:
                return True
            if (role, signature.role or signature.event) in _IMPOSSIBLE:
                return True
            if (
                role == "candidate"
                and signature.event == "timeout"
                and signature.mentioned
                and not is_doubled
            ):
                return True  # only a follower has a last leader
            if signature.role:
                role, role_us = signature.role, time_us
    return False


def _is_doubled(part: LogPart) -> bool:
    """Return whether a part has its lines twice. Without times, many different lines look the same."""
    if part.is_timed:
        return 2 * len(set(part.hashes)) <= len(part)
    return all(count % 2 == 0 for count in Counter(part.hashes).values())


def divide(parts: Sequence[LogPart], names: ServerNames) -> Generator[None, None, list[LogPart]]:
    """Return parts that have one server each. The server "" has the lines whose writer is unknown."""
    found = []
    for part in parts:
        places: dict[str, array[int]] = defaultdict(lambda: array("I"))
        for at, server in enumerate((yield from writers_of(part, names))):
            if server or part.signatures[at].event != "boundary":
                places[server].append(at)
        for server, own in places.items():
            piece = part.chosen(own)
            piece.server, piece.is_alone = server, False
            found.append(piece)
            yield
    return found


def writers_of(part: LogPart, names: ServerNames) -> Generator[None, None, list[str]]:
    """Return the key of the writer for each place in a part, or "" where the lines don't prove it."""
    named = {
        signature: names.key_of((name for _, name in signature.own), part.end_us)
        for signature in part.first_us
    }
    writers: list[str] = []
    causes: list[int] = []
    observations = part.log.observations.chosen(part.numbers)
    for _, line in groupby(enumerate(observations), lambda pair: pair[1].line):
        places = [at for at, _ in line]
        writer = max(named[part.signatures[at]] for at in places)
        writers += [writer] * len(places)
        for at in places:
            signature = part.signatures[at]
            causes = [early for early in causes if _is_just_before(part, early, at)]
            if writer and signature.role in _CAUSES:
                own = [early for early in causes if _kind(part, early) == _CAUSES[signature.role]]
                if len(own) == 1:
                    writers[own[0]] = writer
                    causes.remove(own[0])
            elif not writer and _kind(part, at) in _CAUSES.values():
                causes = [*causes[-_MOST_CAUSES:], at]
            if at % STEP == 0:
                yield
    return writers


def _kind(part: LogPart, at: int) -> str:
    return part.signatures[at].event or part.signatures[at].role


def _is_just_before(part: LogPart, early: int, at: int) -> bool:
    return (
        abs(part.times[at] - part.times[early]) <= _MOMENT_US if part.is_timed else early == at - 1
    )
