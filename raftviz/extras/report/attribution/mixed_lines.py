"""Divide lines among their servers if several servers wrote them without a prefix.

A line that names its server is certain. So is the only timeout just before a server becomes a candidate, and the
only victory just before it becomes the leader. Any other line is at best a guess from its neighbors.
"""

from array import array
from collections import Counter, defaultdict
from collections.abc import Generator, Sequence

from raftviz.core.sim.units import US_PER_MS
from raftviz.extras.report.attribution.log_parts import STEP, LogPart, Signature
from raftviz.extras.report.attribution.server_names import ServerNames

MOMENT_US = 2 * US_PER_MS
"""A server writes the lines about one event within this time."""

_CAUSES = {"candidate": "timeout", "leader": "leader"}
"""Roles, each with the event or the role in the line that a server writes just before."""

_IMPOSSIBLE = (("leader", "candidate"), ("leader", "timeout"))
"""Roles, each with a role or an event that cannot follow at once."""

_TWO_STARTS_US = 100 * US_PER_MS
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
            is_soon = part.is_timed and not is_doubled and time_us - role_us < _TWO_STARTS_US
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
    """Return parts that have one server each. The server "" has the lines without any guess."""
    found = []
    for part in parts:
        places = yield from _places(part, names)
        for (server, is_certain), own in places.items():
            piece = part.chosen(own)
            piece.server, piece.is_certain, piece.is_alone = server, is_certain, False
            found.append(piece)
            yield
    return found


def _places(
    part: LogPart, names: ServerNames
) -> Generator[None, None, dict[tuple[str, bool], "array[int]"]]:
    """Return the places of the lines for each server and certainty. The server "" is unknown."""
    servers = {
        signature: names.key_of((name for _, name in signature.own), part.end_us)
        for signature in part.first_us
    }
    places: dict[tuple[str, bool], array[int]] = defaultdict(lambda: array("I"))
    candidates: dict[int, set[str]] = defaultdict(set)
    waiting: list[int] = []
    before: int | None = None

    def guess(after: int | None) -> None:
        neighbors = [
            (servers[part.signatures[at]], part.times[at])
            for at in (before, after)
            if at is not None
        ]
        for at in waiting:
            signature, rivals = part.signatures[at], candidates[part.terms[at]]
            if (
                signature.role == "leader"
                and part.is_timed
                and part.terms[at] >= 0
                and len(rivals) == 1
            ):
                places[min(rivals), False].append(at)  # an excerpt can lack the other candidates
            else:
                places[_guess(signature, part.times[at], neighbors, names), False].append(at)
        waiting.clear()

    for at, (signature, term) in enumerate(zip(part.signatures, part.terms, strict=True)):
        if server := servers[signature]:
            places[server, True].extend(_take_cause(part, waiting, at))
            guess(at)
            before = at
            places[server, True].append(at)
            if signature.role == "candidate":
                candidates[term].add(server)
        elif len(signature.about) == 1:
            places[names.key_of(signature.about, part.end_us), True].append(at)
        elif signature.event != "boundary":
            waiting.append(at)
        if at % STEP == 0:
            yield
    guess(None)
    return places


def _take_cause(part: LogPart, waiting: list[int], at: int) -> list[int]:
    """Take the timeout or the victory that led to the role at this place from the waiting lines."""
    role = part.signatures[at].role
    if role not in _CAUSES:
        return []
    found = [
        early
        for early in waiting
        if _CAUSES[role] in (part.signatures[early].event, part.signatures[early].role)
        and (part.times[at] - part.times[early] <= MOMENT_US if part.is_timed else early == at - 1)
    ]
    if len(found) != 1:
        return []
    waiting.remove(found[0])
    return found


def _guess(
    signature: Signature, time_us: int, neighbors: Sequence[tuple[str, int]], names: ServerNames
) -> str:
    """Return the server that probably wrote a line, according to the lines before and after it, or ""."""
    if signature.is_campaign or signature.event not in ("", "timeout"):
        return ""  # a wrong guess would name a wrong winner, or stop a server that runs
    others = {names.key(name, time_us) for name in signature.others}
    possible = [(server, at_us) for server, at_us in neighbors if server not in others]
    near = {server for server, at_us in possible if abs(at_us - time_us) <= MOMENT_US}
    if len(near) == 1:
        return near.pop()
    return possible[0][0] if possible[1:] and possible[0][0] == possible[1][0] else ""
