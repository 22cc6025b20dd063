"""Write the sentences about single servers: their problems, and their starts and ends."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.sim.units import US_PER_S
from raftviz.system.plurals import counted
from raftviz.tools.log_files.conclusions.evidence import Evidence, Statement, time_between
from raftviz.tools.log_files.conclusions.periods import LeaderlessView
from raftviz.tools.log_files.conclusions.server_events import EPISODE_US, EventKind, ServerEvent
from raftviz.tools.log_files.sentences.wording import Wording, limit_text, names_text, span_text

HOW = {
    "refused": "connection refused",
    "timeout": "timeout",
    "tls": "TLS error",
    "closed": "connection closed",
    "name": "name not resolved",
    "route": "no route to the host",
}
"""How a connection can fail."""

_WHY = {
    "log": "the log of the candidate was older",
    "voted": "the vote was already given",
    "leader": "the voter still had a leader",
    "member": "the voter did not know the candidate as a voting member",
}

_PROBLEMS: Sequence[EventKind] = (
    "lost_data", "panic", "slow_disk", "late_heartbeat", "unreachable", "refused",
)  # fmt: skip
"""The kinds of events that can be causes, the most serious first."""

_EPISODIC = ("panic", "slow_disk", "late_heartbeat")
"""The problems that a server logs about itself. It has worked or started between two events of these kinds."""

_AGAIN = 3
"""From this number on, refusals and attempts are a problem. Single ones are normal."""

_MOST_NAMED = 4

_LONG_SILENCE_US = 5 * US_PER_S
"""A time without a response is told if it began this long before the first line about it."""

_MOST_PERIODS = 3
"""The number of periods of one problem that get a statement each."""

_CHANGES = {
    "started": "started",
    "stopped": "began to shut down",
    "leaving": "began to leave the cluster",
    "added": "was added to the cluster, or got the right to vote",
    "removed": "was removed from the cluster",
}


def problems(words: Wording) -> Iterator[Statement]:
    """Yield one statement for each problem of each server, and for each period of failed connections."""
    story = words.story
    groups: dict[tuple[int, int], list[ServerEvent]] = defaultdict(list)
    for one in story.events:
        if one.kind in _PROBLEMS and not _is_before_start(words, one):
            groups[_PROBLEMS.index(one.kind), one.server].append(one)
    earlier: list[Statement] = []  # these come last, because a report shows only the first problems
    for _, events in sorted(groups.items()):
        is_usual = events[0].kind == "refused" and sum(one.count for one in events) < _AGAIN
        if events[0].kind == "unreachable":
            *before, last = _last_periods(words, events)
            earlier += before
            yield last
        elif events[0].kind in _EPISODIC and len(events) <= _MOST_PERIODS:
            *others, worst = sorted(events, key=lambda one: one.longest_us)
            earlier += (_problem(words, [one]) for one in others)
            yield _problem(words, [worst])
        elif not is_usual or _is_unresolved(words, events[-1]):
            told = _problem(words, events)
            more = f" These lines are from {len(events):,} separate periods."
            yield attrs.evolve(told, text=told.text + more * (events[0].kind in _EPISODIC))
    longest = {view.server: view for view in sorted(story.views, key=lambda view: view.attempts)}
    for server, view in longest.items():
        own = [one for one in story.views if one.server == server and one.attempts]
        if view.attempts >= _AGAIN:
            yield _attempts(words, [view])
        elif not story.elections and sum(one.attempts for one in own) > 1:
            yield _attempts(words, own)  # the history lists only elections with a known term
    yield from earlier


def _last_periods(words: Wording, events: Sequence[ServerEvent]) -> Iterator[Statement]:
    """Yield the statements about the last periods in which one server could not be reached."""
    periods: list[list[ServerEvent]] = []
    for one in events:
        if periods and _continues(words, periods[-1], one):
            periods[-1].append(one)
        else:
            periods.append([one])
    earlier = len(periods[:-_MOST_PERIODS])
    for at, period in enumerate(periods[earlier:]):
        told = _problem(words, period)
        if earlier and not at:
            more = f" The logs show {counted(earlier, 'earlier period')} of this kind."
            told = attrs.evolve(told, text=told.text + more)
        yield told


def _continues(words: Wording, period: Sequence[ServerEvent], one: ServerEvent) -> bool:
    """Return whether a failure belongs to a period. It does not if the server has worked in between."""
    end_us, next_us = max(other.last.time_us for other in period), one.first.time_us
    if next_us <= end_us:
        return True
    alive_us = words.story.log.next_line_after(one.server, end_us)
    return not (
        next_us - end_us > EPISODE_US
        or (alive_us is not None and alive_us < next_us)
        or any(other.is_over or other.first.server == one.first.server for other in period)
    )


def _is_unresolved(words: Wording, one: ServerEvent) -> bool:
    """Return whether the logs show no leader after an event."""
    state = words.story.state
    return not state.leader and not (state.last and state.last.first.time_us >= one.last.time_us)


def _is_before_start(words: Wording, one: ServerEvent) -> bool:
    """Return whether a problem ended before a new cluster had its first leader."""
    first = words.story.elections[0] if words.story.elections else None
    if one.kind not in ("unreachable", "refused") or not (first and first.victory):
        return False
    return first.kind == "start" and one.last.time_us <= first.victory.first.time_us


def _problem(words: Wording, events: Sequence[ServerEvent]) -> Statement:
    first, last = events[0].first, max((one.last for one in events), key=lambda line: line.time_us)
    name, writers = words.name(events[0].server), words.names(one.first.server for one in events)
    count = sum(one.count for one in events)
    details = sum((one.details for one in events), Counter[str]())
    longest_us = max(one.longest_us for one in events)
    when = when_repeated(words, first, last, count)
    cited = [first, last]
    match events[0].kind:
        case "unreachable":
            text = _unreachable(words, events, when)
            more, silent = _silence(words, events)
            text, cited = text + more, [*cited, *silent]
        case "refused":
            why = Counter({_WHY[one]: lines for one, lines in details.items() if one in _WHY})
            text = f"{writers} refused {name} a vote or pre-vote{when}."
            if why:
                is_only = [*why.values()] == [count]
                text += f" The reason: {min(why)}." if is_only else _among("reasons", why)
        case "slow_disk":
            text = f"The disk of {name} was slow{when}."
            text += f" A write took {span_text(longest_us)}." if longest_us else ""
        case "late_heartbeat":
            text = f"The leader {name} sent heartbeats too late{when}."
            text += f" The longest delay was {span_text(longest_us)}." if longest_us else ""
        case "lost_data" if events[0].kind_basis == "seen":
            text = f"{name} lacks data that the cluster expects it to have, as its log shows{words.when('at', first)}."
        case "lost_data":
            text = f"{name} has lost data that it had stored, as its log shows{words.when('at', first)}."
        case _:
            text = f"{name} ended with an error{when}."
            if len(details) > 1:
                text += _among(
                    "errors", Counter({f"“{one}”": lines for one, lines in details.items()})
                )
            elif details:
                text += f" The error: “{min(details)}”"
    return Statement(text, events[0].basis, cited, events[0].server)


def when_repeated(words: Wording, first: Evidence, last: Evidence, count: int) -> str:
    """Return words about the time and the number of some lines that say the same."""
    when = words.when("at", first)
    if count > 1:
        # One failure can have several lines, and some lines can be missing or unknown.
        if words.when("at", last) != when:
            when = words.between(first, last) or when
        when += f", as at least {count:,} lines show"
    return when


def _unreachable(words: Wording, events: Sequence[ServerEvent], when: str) -> str:
    """Say which requests failed. An error stands for all lines only if all lines have it."""
    name, writers = words.name(events[0].server), words.names(one.first.server for one in events)
    count = sum(one.count for one in events)
    errors = Counter[str]()
    for one in events:
        errors.update({HOW.get(how, how): lines for how, lines in one.details.items()})
        errors.update({f"“{error}”": lines for error, lines in one.other_errors.items()})
    is_only = [*errors.values()] == [count]
    how = f" ({min(errors)})" if is_only else ""
    if all(one.closed_lines == one.count for one in events):
        text = f"{writers} lost a connection to {name}{when}."
    elif any(one.other_errors and not one.details for one in events):
        text = f"Requests of {writers} to {name} failed{how}{when}."  # it can have responded
    else:
        text = f"{writers} could not reach {name}{how}{when}."
    text += _among("errors", errors) if errors and not is_only else ""
    text += " Later, the connection worked again." * all(one.is_over for one in events)
    known = {one.leader for one in words.story.leaderships}
    if leaders := {one.first.server for one in events if one.is_from_leader} - known:
        text += f" Only leaders send such requests, so {words.names(leaders)} led then or earlier."
    return text


def _silence(words: Wording, events: Sequence[ServerEvent]) -> tuple[str, list[Evidence]]:
    """Return a sentence and its line if a server stopped responding long before the first failure."""
    one = words.story.silences.longest(events)
    if not one or one.start_us >= events[0].first.time_us - _LONG_SILENCE_US:
        return "", []
    writer, name = words.name(one.line.server), words.name(events[0].server)
    length, when = limit_text(one.length_us, is_upper=False), words.when("at", one.line)
    text = f" {writer} logged{when} that it had had no contact with {name} for at least {length}."
    return text, [one.line]


def _among(what: str, details: Counter[str]) -> str:
    """Return a sentence with the most frequent details."""
    parts = (f"{one} ({counted(lines, 'line')})" for one, lines in details.most_common(_MOST_NAMED))
    return f" Among the {what}: {'; '.join(parts)}."


def _attempts(words: Wording, views: Sequence[LeaderlessView]) -> Statement:
    view, last = views[0], views[-1].last
    what = "pre-votes" if view.has_pre_votes else "votes"
    if not view.has_pre_votes and words.story.log.files[0].pattern.candidate_may_pre_vote:
        what = "votes or pre-votes"
    span = words.between(view.first, last)
    times = f"at least {counted(sum(one.attempts for one in views), 'time')}"
    text = f"{words.name(view.server)} asked for {what} {times}{span}."
    text += " In between, it can have had a leader." * (len(views) > 1)
    if silent := view.asked.difference({view.server}, *(one.answered for one in views)):
        text += f" raftviz found no line with a response from {words.names(silent)}."
    return Statement(text, "seen", [view.first, last], view.server)


def history(words: Wording) -> Iterator[Statement]:
    """Yield the statements about starts, ends, newer terms and changes of the members."""
    yield from _newer_terms(words)
    starts: list[ServerEvent] = []
    for one in words.story.events:
        if one.kind in _PROBLEMS:
            continue
        if starts and not _joins(words, starts, one):
            yield _starts(words, starts)
            starts = []
        if one.kind == "started":
            starts.append(one)
        else:
            text = f"{words.name(one.server)} {_CHANGES.get(one.kind) or _end(words, one)}"
            text += ", at this time or earlier." if one.can_be_old and one.first.is_timed else "."
            lines = [None if one.kind == "paused" else one.closing, one.first, one.raft_line]
            yield Statement(text, one.basis, [*lines, one.last, one.closing], one.server)
    if starts:
        yield _starts(words, starts)


def _newer_terms(words: Wording) -> Iterator[Statement]:
    """Yield a statement for each leader that learns of a newer term. Several responses can say so at once."""
    last_us: dict[int, int] = {}
    for line, other in words.story.newer_terms:
        before_us, last_us[line.server] = last_us.get(line.server), line.time_us
        if before_us is None or not line.is_timed or line.time_us - before_us >= US_PER_S:
            text = f"{words.name(line.server)} could not remain the leader, because {words.name(other)} had a newer term."
            yield Statement(text, "concluded", [line], line.server)


def _joins(words: Wording, starts: Sequence[ServerEvent], one: ServerEvent) -> bool:
    """Return whether a server started together with others."""
    between = time_between(words.story.log, starts[0].first, one.first)
    if between and between.max_us is None:
        return False  # the clocks cannot be compared
    is_other = all(start.server != one.server for start in starts)
    return (
        one.kind == "started" and is_other and between is not None and between.min_us < 2 * US_PER_S
    )


def _starts(words: Wording, starts: Sequence[ServerEvent]) -> Statement:
    names = names_text([words.name(one.server) for one in starts])
    text = f"{names} started{' within a few seconds' * (len(starts) > 1)}."
    return Statement(text, "seen", [one.first for one in starts], starts[0].server)


def _end(words: Wording, one: ServerEvent) -> str:
    if one.kind == "paused":
        length = words.elapsed(one.last.time_us - one.first.time_us)
        why = "It was probably paused, overloaded or cut off"
        if one.closing:
            why = "It refused a connection in this time, so it probably ended and started again"
        return f"wrote nothing for the next {length}. {why}"
    if one.first.server != one.server:
        return f"probably ended here. Its log ends, and {words.name(one.first.server)} lost its connection"
    end = "crashed or was killed" if one.kind == "crashed" else "ended"
    after = words.when("after", one.first) or " after its last line"
    text = f"{end}{after} and before its next start{words.when('at', one.last)}"
    if one.closing:
        text += f". A connection of {words.name(one.closing.server)} to it failed here"
    return text
