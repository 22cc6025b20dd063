"""Find the lines that another server can have written, in a log that seems to have only one writer.

People join logs with ``cat`` or sort them by time. If the second server never names itself, the result looks like
the log of one server. So a line without a name needs another proof: a prefix, a heading, a file for each server, or
a log that is whole from its server's start on. Otherwise, it counts as a line in a common file (``mixed_lines``).
"""

from collections.abc import Generator, Iterator, Mapping, Sequence
from itertools import accumulate, pairwise

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.attribution.log_parts import LineStream, LogPart, Signature
from raftviz.extras.report.attribution.mixed_lines import writers_of
from raftviz.extras.report.attribution.name_forms import is_program_file, is_server_file
from raftviz.extras.report.attribution.own_logs import OwnLog
from raftviz.extras.report.attribution.server_names import ServerNames


class UnprovenLines:
    """Finds the lines of a cluster that nothing ties to the server of their log."""

    def __init__(
        self,
        streams: Mapping[LineStream, Sequence[LogPart]],
        hints: Mapping[LineStream, str],
        names: ServerNames,
    ) -> None:
        self._streams, self._names = streams, names
        self._has_several_sources = len({hints[stream] for stream in streams}) > 1
        lines = [pair for own in streams.values() for part in own for pair in part.first_us.items()]
        self._members = {
            names.key(name, at) for signature, at in lines for name in signature.members
        } - {""}
        self._servers = {
            names.key(name, at) for signature, at in lines for name in signature.names
        } - {""}

    def taking(self, log: OwnLog) -> Generator[None, None, list[LogPart]]:
        """Take the unproven lines out of a log and return them. Work in small steps."""
        if self._has_known_writer(log):
            return []
        sections = [own for stream, own in self._streams.items() if stream.file == log.stream.file]
        is_joined, fits = len(sections) > 1, _fits_one_server(log.parts)
        if fits and not is_joined and self._has_several_sources:
            return []  # the user has chosen one file for each server
        # If each server has a section, no server is left that can hide in the section of another one.
        is_complete = fits and bool(self._members) and len(self._servers) <= len(sections)
        is_whole = fits and all(_begins_with_start(own[0]) for own in sections)
        if fits and not is_joined and not any(part.own_names for part in log.parts):
            # Without any name, the writer is called after the file. But its next process can be another server.
            is_nameless = not (self._names.names(log.server) or _has_restart(log))
            if is_nameless or is_program_file(log.hint):
                return []
        kept: list[LogPart] = []
        unproven: list[LogPart] = []
        for part in log.parts:
            is_last = part is log.parts[-1]
            named = [at for at, signature in enumerate(part.signatures) if signature.own]
            shows_roles = any(signature.role and signature.own for signature in part.first_us)
            proven = set(range(len(part)))
            if not (is_complete or (is_whole and shows_roles)):
                writers = yield from writers_of(part, self._names)
                proven = {at for at, writer in enumerate(writers) if writer}
            elif is_last and not is_complete:
                proven = set(range(named[-1] + 1))  # a later piece of another log can follow
            if is_joined and part is log.parts[0]:
                proven -= {*_first_banners(part)}
            if is_joined and is_last:
                proven -= {*_last_banners(part)}
            own = part.chosen(sorted(proven))
            others = part.chosen(at for at in range(len(part)) if at not in proven)
            own.is_alone = is_complete or (
                is_whole and not any(line.has_state for line in others.first_us)
            )
            kept.append(own)
            unproven.append(others)
            yield
        log.parts = [part for part in kept if len(part)]
        return [part for part in unproven if len(part)]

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


def _has_restart(log: OwnLog) -> bool:
    first, *later = log.parts
    return bool(later) or (first.has_event("start") and not _begins_with_start(first))


def _begins_with_start(part: LogPart) -> bool:
    return (
        next((signature.event for signature in part.signatures if signature.has_state), "")
        == "start"
    )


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
