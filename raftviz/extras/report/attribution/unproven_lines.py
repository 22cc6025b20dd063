"""Find the lines that another server can have written, in a log that seems to have only one writer.

People join logs with ``cat`` or sort them by time. If the second server never names itself, the result looks like
the log of one server. So in a file of unknown origin, a line without a name is certain only between two lines of
a process that name its server, and only if all lines fit the sequence of one server.

A line is also certain as part of the same event. If the file shows a second writer or no roles,
only this counts. If no server is likely, the report still lists a problem, with an unknown server.
If the roles fit no single server, it lists only problems, or else asks for headings.
"""

from collections.abc import Collection, Generator, Iterator, Mapping, Sequence
from itertools import accumulate, pairwise
from operator import attrgetter

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.attribution.log_parts import LineStream, LogPart, Signature
from raftviz.extras.report.attribution.mixed_lines import MOMENT_US
from raftviz.extras.report.attribution.name_forms import is_program_file, is_server_file
from raftviz.extras.report.attribution.own_logs import OwnLog
from raftviz.extras.report.attribution.server_names import ServerNames

_SAME_EVENT = (("timeout", "candidate"), ("leader", "leader"), ("no-majority", "follower"))
"""Events and roles, each with the role that the same server logs in its next line."""


class UnprovenLines:
    """Makes the lines of a cluster uncertain that nothing ties to the server of their log."""

    def __init__(self, streams: Mapping[LineStream, Sequence[LogPart]], names: ServerNames) -> None:
        self._streams, self._names = streams, names
        lines = [pair for own in streams.values() for part in own for pair in part.first_us.items()]
        self._members = {
            names.key(name, at) for signature, at in lines for name in signature.members
        } - {""}
        self._servers = {
            names.key(name, at) for signature, at in lines for name in signature.names
        } - {""}

    def marking(self, log: OwnLog) -> Generator[None, None, bool]:
        """Move the unproven lines of a log to uncertain parts, in small steps. Return whether there are any."""
        if self._has_known_writer(log):
            return False
        sections = [own for stream, own in self._streams.items() if stream.file == log.stream.file]
        is_joined, fits = len(sections) > 1, _fits_one_server(log.parts)
        if fits and not is_joined and (is_program_file(log.hint) or len(self._streams) > 1):
            return False  # the user has chosen one file for each server
        # If each server has a section, no server is left that can hide in the section of another one.
        is_complete = fits and bool(self._members) and len(self._servers) <= len(sections)
        # In joined logs that each begin with a start, a further log would begin a new part.
        are_whole = fits and is_joined and all(_begins_with_start(own[0]) for own in sections)
        pieces: list[LogPart] = []
        for part in log.parts:
            yield
            if is_complete or (
                are_whole and any(signature.role and signature.own for signature in part.first_us)
            ):
                proven = set(range(len(part)))
            else:
                proven = self._proven(part, log, fits=fits, is_joined=is_joined)
            if part is log.parts[0]:  # a log can also consist only of its banner
                proven -= {*_first_banners(part)[: None if is_joined or log.stream.section else -1]}
            if part is log.parts[-1] and is_joined:
                proven -= {*_last_banners(part)}
            pieces += _divide(part, proven)
        if not any(signature.role for part in log.parts for signature in part.first_us):
            for piece in pieces:  # without roles, no sequence shows a second writer
                piece.is_alone &= is_complete
        log.parts = pieces
        return not all(piece.is_certain for piece in pieces)

    def _has_known_writer(self, log: OwnLog) -> bool:
        """Return whether a prefix, the name of the file, or the pattern of a user tells the writer."""
        pattern = log.parts[0].log.pattern
        if any(log.stream.writer) or pattern.limit_s is not None or pattern.trust != "exact":
            return True
        if any(map(_times_out_while_leading, log.parts)):
            return False
        return is_server_file(log.hint) or self._names.named(log.hint) == self._names.key(
            log.server
        )

    def _proven(self, part: LogPart, log: OwnLog, *, fits: bool, is_joined: bool) -> set[int]:
        """Return the places of the lines that are certainly of the server of their log."""
        if any(log_part.own_names for log_part in log.parts):
            spans = _named_spans(part)
            # Without roles, no sequence can show a second writer between two names.
            if fits and spans and any(signature.role for signature in part.first_us):
                spans = [range(spans[0].start, spans[-1].stop)]
        elif self._names.names(log.server):
            spans = [span for span in _leaderships(part) if self._reaches_all(part, span, log)]
        elif fits and not is_joined:
            # The statements name only the file. But nothing shows that its next process is the same server.
            is_restart = part is not log.parts[0] or not _begins_with_start(part)
            lines = enumerate(part.signatures)
            return {
                at for at, signature in lines if not (is_restart and signature.event == "start")
            }
        else:
            spans = list(_leaderships(part)) if fits else []
        return {at for span in spans for at in span}

    def _reaches_all(self, part: LogPart, span: range, log: OwnLog) -> bool:
        """Return whether a leader contacts all members except the server of the log, and so is this server."""
        names = self._names
        others = {
            names.key(name, part.times[at]) for at in span for name in part.signatures[at].others
        }
        return self._members - others == {names.key(log.server)}


def _begins_with_start(part: LogPart) -> bool:
    return (
        next((signature.event for signature in part.signatures if signature.has_state), "")
        == "start"
    )


def _divide(part: LogPart, proven: Collection[int]) -> list[LogPart]:
    """Return a part as its certain and its uncertain lines."""
    others = part.chosen(at for at in range(len(part)) if at not in proven)
    if not any(signature.has_state for signature in others.first_us):
        return [part]
    others.is_certain = False
    return sorted(filter(len, (part.chosen(sorted(proven)), others)), key=attrgetter("place"))


def _fits_one_server(parts: Sequence[LogPart]) -> bool:
    """Return whether one correct server can have written these roles and terms, if no line is missing."""
    highest = -1
    for part in parts:
        role, campaign, has_won = "", -1, False
        signs = _has_lone_timeout, _has_late_role, _wins_twice, _times_out_while_leading
        if any(sign(part) for sign in signs):
            return False
        for signature, term in zip(part.signatures, part.terms, strict=True):
            # A pre-vote can show a term that the server never begins.
            lowest = max(highest - 1, campaign if signature.role == "candidate" else 0)
            if not signature.own and (0 <= term < lowest or _contradicts(signature, role)):
                return False
            has_won |= signature.role == "leader"
            if signature.has_led and campaign >= 0 and not has_won:
                return False
            if term >= 0:
                highest = term if signature.own else max(highest, term)
            if signature.role == "candidate":
                campaign = term
            role = signature.role or role
    return True


def _has_lone_timeout(part: LogPart) -> bool:
    """Return whether a timeout is not followed by a new role, although the log shows roles."""
    if not any(signature.role for signature in part.first_us):
        return False
    lines = (signature for signature in part.signatures if signature.role or signature.event)
    return any(
        signature.event == "timeout" and not signature.own and after.event == "election-failed"
        for signature, after in pairwise(lines)
    )


def _has_late_role(part: LogPart) -> bool:
    """Return whether a role without a name is much older than a line before it."""
    lines = zip(part.signatures, part.times, accumulate(part.times, max), strict=True)
    return any(
        signature.role and not signature.own and at < latest - US_PER_S
        for signature, at, latest in lines
    )


def _wins_twice(part: LogPart) -> bool:
    """Return whether a line without a name shows a victory of a server that has long been the leader."""
    roles = (pair for pair in zip(part.signatures, part.times, strict=True) if pair[0].role)
    return any(
        signature.role == after.role == "leader" and not after.own and after_us - time_us > US_PER_S
        for (signature, time_us), (after, after_us) in pairwise(roles)
    )


def _times_out_while_leading(part: LogPart) -> bool:
    """Return whether a follower times out between two close lines of a leader, without any change of a role."""
    if not (part.is_timed and any(signature.is_leading for signature in part.first_us)):
        return False
    led_us, has_timed_out = None, False
    for signature, time_us in zip(part.signatures, part.times, strict=True):
        if signature.role or signature.event in ("no-majority", "not-leader"):
            led_us = None
        elif signature.is_leading:
            if has_timed_out and led_us is not None and time_us - led_us < US_PER_S:
                return True
            led_us, has_timed_out = time_us, False
        elif signature.event == "timeout":
            has_timed_out = True
    return False


def _contradicts(signature: Signature, role: str) -> bool:
    """Return whether a server in this role cannot write a line."""
    if role == "follower":
        return signature.is_leading or signature.is_campaign or signature.event == "election-failed"
    has_last_leader = signature.event == "timeout" and bool(signature.mentioned)
    return role == "candidate" and (
        signature.is_leading or has_last_leader or signature.event == "no-leader"
    )


def _last_banners(part: LogPart) -> Iterator[int]:
    """Yield the last lines of a part if they have no time. They can be the beginning of the next log."""
    for at in reversed(range(len(part) if part.is_timed else 0)):
        if part.signatures[at].own or part.has_time(at):
            return
        yield at


def _first_banners(part: LogPart) -> list[int]:
    """Return the first lines of a part if they have no time. They can be the end of the previous log."""
    found = []
    for at, signature in enumerate(part.signatures):
        if not part.has_time(at):
            found += [] if signature.own else [at]
        elif signature.has_state:
            return [] if signature.event == "start" else found  # this line confirms the start
    return found if part.is_timed else []


def _named_spans(part: LogPart) -> list[range]:
    """Return the lines that name their writer, each with the other lines of the same event."""
    found: list[range] = []
    signatures = part.signatures
    for at, signature in enumerate(signatures):
        if not signature.own:
            continue
        first, end, floor = at, at + 1, found[-1].stop if found else 0
        is_start = not found and (signature.event == "start" or not signature.has_state)
        while first > floor and (
            (is_start and signatures[first - 1].event == "start")
            or _is_same_event(part, first - 1, at)
        ):
            first -= 1
        while end < len(part) and not signatures[end].own and _is_same_event(part, end, at):
            end += 1
        found.append(range(first, end))
    return found


def _is_same_event(part: LogPart, at: int, named: int) -> bool:
    signature, other = part.signatures[at], part.signatures[named]
    if at == named - 1 and (signature.event or signature.role, other.role) in _SAME_EVENT:
        return True
    is_failure = at > named and signature.event in ("panic", "lost-data")
    if signature.event and not is_failure:  # another server can start or stop at the same moment
        return part.line(at) == part.line(named)
    return (
        part.log.precision_us <= MOMENT_US
        and abs(part.times[at] - part.times[named]) <= MOMENT_US
        and part.has_time(at)
        and part.has_time(named)
    )


def _leaderships(part: LogPart) -> Iterator[range]:
    """Yield the lines from the start of each successful campaign to the end of the leadership."""
    first, is_leader = 0, False
    for at, signature in enumerate(part.signatures):
        is_victory = signature.role == part.signatures[at - 1].role == "leader"  # it has two lines
        if is_leader and not is_victory and (signature.role or signature.event):
            yield range(first, at)
            first, is_leader = at, False
        if signature.role == "leader":
            is_leader = True
        elif not is_leader and signature.event == "timeout":
            first = at
        elif not is_leader and (signature.role == "follower" or signature.event == "start"):
            first = at + 1
    if is_leader:
        yield range(first, len(part))
