"""Write the sentences about single servers: their problems, and their starts and ends."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.conclusions.evidence import CitedLine, Statement, time_between
from raftviz.extras.report.conclusions.periods import LeaderlessView
from raftviz.extras.report.conclusions.server_events import EPISODE_US, EventKind, ServerEvent
from raftviz.extras.report.sentences.wording import ReportWording, limit_text, span_text
from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed

HOW = {
    "refused": "connection refused",
    "timeout": "timeout",
    "tls": "TLS error",
    "closed": "connection closed",
    "name": "name not resolved",
    "route": "no route to host",
}
"""How a connection can fail."""

WHY = {
    "log": "the candidate's log was behind",
    "voted": "the voter had already voted",
    "leader": "the voter still had a leader",
    "member": "the voter didn't recognize the candidate as a voting member",
}
"""Why a server can refuse its vote."""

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
    "stopped": "started shutting down",
    "leaving": "started leaving the cluster",
    "added": "was added to the cluster or became a voter",
    "removed": "was removed from the cluster",
}


def fatal_errors(words: ReportWording) -> list[Statement]:
    """Return the statements about errors that ended a server."""
    earlier: list[Statement] = []
    return [*_event_problems(words, ("panic",), earlier), *earlier]


def problems(words: ReportWording) -> Iterator[Statement]:
    """Yield the statements about all other problems, the most serious first."""
    account = words.account
    earlier: list[Statement] = []  # these come last, because a report shows only the first problems
    yield from _event_problems(words, [kind for kind in _PROBLEMS if kind != "panic"], earlier)
    longest = {view.server: view for view in sorted(account.views, key=lambda view: view.attempts)}
    for server, view in longest.items():
        own = [view for view in account.views if view.server == server and view.attempts]
        if view.attempts >= _AGAIN:
            yield _attempts(words, [view])
        elif not account.elections and sum(view.attempts for view in own) > 1:
            yield _attempts(words, own)  # the history lists only elections with a known term
    yield from earlier


def _event_problems(
    words: ReportWording, kinds: Sequence[EventKind], earlier: list[Statement]
) -> Iterator[Statement]:
    """Yield one statement for each problem of each server. Add those about its other periods to ``earlier``."""
    groups: dict[tuple[int, int], list[ServerEvent]] = defaultdict(list)
    for event in words.account.events:
        if event.kind in kinds and not _is_before_start(words, event):
            groups[kinds.index(event.kind), event.server].append(event)
    for _, events in sorted(groups.items()):
        is_usual = events[0].kind == "refused" and sum(event.count for event in events) < _AGAIN
        if events[0].kind == "unreachable":
            *before, last = _last_periods(words, events)
            earlier += before
            yield last
        elif events[0].kind in _EPISODIC and len(events) <= _MOST_PERIODS:
            *others, worst = sorted(events, key=lambda event: event.longest_us)
            earlier += (_problem(words, [event]) for event in others)
            yield _problem(words, [worst])
        elif not is_usual or _is_unresolved(words, events):
            told = _problem(words, events)
            more = f" These lines are from {len(events):,} separate periods."
            yield attrs.evolve(told, text=told.text + more) if events[0].kind in _EPISODIC else told


def _last_periods(words: ReportWording, events: Sequence[ServerEvent]) -> Iterator[Statement]:
    """Yield the statements about the last periods in which one server could not be reached."""
    periods: list[list[ServerEvent]] = []
    for event in events:
        if periods and _continues(words, periods[-1], event):
            periods[-1].append(event)
        else:
            periods.append([event])
    earlier = len(periods[:-_MOST_PERIODS])
    for at, period in enumerate(periods[earlier:]):
        told = _problem(words, period)
        if earlier and not at:
            more = f" The logs show {counted(earlier, 'earlier period')} like this."
            told = attrs.evolve(told, text=told.text + more)
        yield told


def _continues(words: ReportWording, period: Sequence[ServerEvent], event: ServerEvent) -> bool:
    """Return whether a failure belongs to a period. It does not if the server has worked in between."""
    end_us, next_us = max(other.last.time_us for other in period), event.first.time_us
    if next_us <= end_us:
        return True
    alive_us = words.account.log.next_line_after(event.server, end_us)
    return not (
        next_us - end_us > EPISODE_US
        or (alive_us is not None and alive_us < next_us)
        or any(other.is_over or other.first.server == event.first.server for other in period)
    )


def _is_unresolved(words: ReportWording, refusals: Sequence[ServerEvent]) -> bool:
    """Return whether the votes refused to a candidate may show a problem that still exists."""
    state = words.account.state
    if any(view.server == refusals[0].server for view in state.views):
        return True
    lines = [line for event in refusals for line in (event.first, event.last)]
    # A leader that only a refusal names is older than this refusal.
    since = state.last and state.last.first
    if since and all(line.time_us <= since.time_us and not line.is_same(since) for line in lines):
        return False
    return not state.leader or any(
        event.details.keys() & {"leader", "member"} for event in refusals
    )


def _is_before_start(words: ReportWording, event: ServerEvent) -> bool:
    """Return whether a problem ended before a new cluster had its first leader."""
    first = words.account.elections[0] if words.account.elections else None
    if event.kind not in ("unreachable", "refused") or not (first and first.victory):
        return False
    return first.kind == "start" and event.last.time_us <= first.victory.first.time_us


def _problem(words: ReportWording, events: Sequence[ServerEvent]) -> Statement:
    first, last = (
        events[0].first,
        max((event.last for event in events), key=lambda line: line.time_us),
    )
    name, writers = (
        words.name(events[0].server),
        words.names(event.first.server for event in events),
    )
    count = sum(event.count for event in events)
    details = sum((event.details for event in events), Counter[str]())
    longest_us = max(event.longest_us for event in events)
    when = when_repeated(words, first, last, count)
    cited = [first, last]
    match events[0].kind:
        case "unreachable":
            text = _unreachable(words, events, when)
            more, silent = _silence(words, events)
            text, cited = text + more, [*cited, *silent]
        case "refused":
            text = f"{writers} denied {name} a vote or pre-vote{when}.{_reasons(words, events)}"
            if count < _AGAIN:
                cited = [line for event in events for line in (event.first, event.last)]
        case "slow_disk":
            text = f"The disk on {name} was slow{when}."
            text += f" One write took {span_text(longest_us)}." if longest_us else ""
        case "late_heartbeat":
            text = f"The leader, {name}, sent heartbeats late{when}."
            text += f" The longest delay was {span_text(longest_us)}." if longest_us else ""
        case "lost_data" if events[0].kind_basis == "seen":
            text = (
                f"{name} is missing data the cluster expects it to have, according to a line it "
                f"logged{words.when('at', first)}."
            )
        case "lost_data":
            text = f"{name} lost data it had stored, as shown by a line it logged{words.when('at', first)}."
        case _:
            text = f"{name} exited with an error{when}."
            if len(details) > 1:
                text += _among(
                    "errors", Counter({f"“{detail}”": lines for detail, lines in details.items()})
                )
            elif details:
                text += f" Error: “{min(details)}”"
    return Statement(text, events[0].basis, cited, events[0].server)


def _reasons(words: ReportWording, refusals: Sequence[ServerEvent]) -> str:
    """Return the sentences that say why servers refused their votes, as far as their lines say it."""
    details = sum((event.details for event in refusals), Counter[str]())
    why = Counter({WHY[detail]: lines for detail, lines in details.items() if detail in WHY})
    if not why:
        return ""
    is_only = [*why.values()] == [sum(event.count for event in refusals)]
    text = f" Reason: {min(why)}." if is_only else _among("reasons", why)
    if len(leaders := {leader for event in refusals for leader in event.leaders}) == 1:
        text += f" According to the logs, the voters' leader was {words.names(leaders)}."
    return text


def when_repeated(words: ReportWording, first: CitedLine, last: CitedLine, count: int) -> str:
    """Return words about the time and the number of some lines that say the same."""
    when = words.when("at", first)
    if count > 1:
        # One failure can have several lines, and some lines can be missing or unknown.
        if words.when("at", last) != when:
            when = words.between(first, last) or when
        when += f" (at least {count:,} log lines)"
    return when


def _unreachable(words: ReportWording, events: Sequence[ServerEvent], when: str) -> str:
    """Say which requests failed. An error stands for all lines only if all lines have it."""
    name, writers = (
        words.name(events[0].server),
        words.names(event.first.server for event in events),
    )
    count = sum(event.count for event in events)
    errors = Counter[str]()
    for event in events:
        errors.update({HOW.get(how, how): lines for how, lines in event.details.items()})
        errors.update({f"“{error}”": lines for error, lines in event.other_errors.items()})
    is_only = [*errors.values()] == [count]
    how = f" ({min(errors)})" if is_only else ""
    if all(event.closed_lines == event.count for event in events):
        text = f"{writers} lost a connection to {name}{when}."
    elif any(event.other_errors and not event.details for event in events):
        text = f"Requests from {writers} to {name} failed{how}{when}."  # it can have responded
    else:
        text = f"{writers} couldn't reach {name}{how}{when}."
    text += _among("errors", errors) if errors and not is_only else ""
    if all(event.is_over for event in events):
        text += " The connection worked again later."
    known = {leadership.leader for leadership in words.account.leaderships}
    if leaders := {event.first.server for event in events if event.is_from_leader} - known:
        text += f" Only leaders send these requests, so {words.names(leaders)} must have been leader then or earlier."
    return text


def _silence(words: ReportWording, events: Sequence[ServerEvent]) -> tuple[str, list[CitedLine]]:
    """Return a sentence and its line if a server stopped responding long before the first failure."""
    silence = words.account.silences.longest(events)
    if not silence or silence.start_us >= events[0].first.time_us - _LONG_SILENCE_US:
        return "", []
    writer, name = words.name(silence.line.server), words.name(events[0].server)
    length, when = limit_text(silence.length_us, is_upper=False), words.when("at", silence.line)
    text = f" {writer} logged{when} that it hadn't had contact with {name} for at least {length}."
    return text, [silence.line]


def _among(what: str, details: Counter[str]) -> str:
    """Return a sentence with the most frequent details."""
    parts = (
        f"{detail} ({counted(lines, 'line')})" for detail, lines in details.most_common(_MOST_NAMED)
    )
    return f" Among the {what}: {'; '.join(parts)}."


def _attempts(words: ReportWording, views: Sequence[LeaderlessView]) -> Statement:
    view, last = views[0], views[-1].last
    what = "pre-votes" if view.has_pre_votes else "votes"
    if not view.has_pre_votes and words.account.log.files[0].pattern.candidate_may_pre_vote:
        what = "votes or pre-votes"
    span = words.between(view.first, last)
    times = f"at least {counted(sum(view.attempts for view in views), 'time')}"
    text = f"{words.name(view.server)} asked for {what} {times}{span}."
    if len(views) > 1:
        text += " It may have had a leader in between."
    if silent := view.asked.difference({view.server}, *(view.answered for view in views)):
        text += f" raftviz didn't find a response from {listed(map(words.name, sorted(silent)), 'or')} in the logs."
    return Statement(text, "seen", [view.first, last], view.server)


def history(words: ReportWording) -> Iterator[Statement]:
    """Yield the statements about starts, ends, newer terms and changes of the members."""
    yield from _newer_terms(words)
    starts: list[ServerEvent] = []
    for event in words.account.events:
        if event.kind in _PROBLEMS:
            continue
        if starts and not _joins(words, starts, event):
            yield _starts(words, starts)
            starts = []
        if event.kind == "started":
            starts.append(event)
        else:
            text = f"{words.name(event.server)} {_CHANGES.get(event.kind) or _end(words, event)}"
            text += (
                " at this time or earlier." if event.can_be_old and event.first.is_timed else "."
            )
            lines = [event.closing, event.first, event.raft_line, event.last]
            yield Statement(text, event.basis, lines, event.server)
    if starts:
        yield _starts(words, starts)


def _newer_terms(words: ReportWording) -> Iterator[Statement]:
    """Yield a statement for each leader that learns of a newer term. Several responses can say so at once."""
    last_us: dict[int, int] = {}
    for line, other in words.account.newer_terms:
        before_us, last_us[line.server] = last_us.get(line.server), line.time_us
        if before_us is None or not line.is_timed or line.time_us - before_us >= US_PER_S:
            text = f"{words.name(line.server)} couldn't stay leader because {words.name(other)} had a higher term."
            yield Statement(text, "concluded", [line], line.server)


def _joins(words: ReportWording, starts: Sequence[ServerEvent], event: ServerEvent) -> bool:
    """Return whether a server started together with others."""
    between = time_between(words.account.log, starts[0].first, event.first)
    if between and between.max_us is None:
        return False  # the clocks cannot be compared
    is_other = all(start.server != event.server for start in starts)
    return (
        event.kind == "started"
        and is_other
        and between is not None
        and between.min_us < 2 * US_PER_S
    )


def _starts(words: ReportWording, starts: Sequence[ServerEvent]) -> Statement:
    names = listed([words.name(event.server) for event in starts])
    text = (
        f"{names} started within a few seconds of each other."
        if len(starts) > 1
        else f"{names} started."
    )
    return Statement(text, "seen", [event.first for event in starts], starts[0].server)


def _end(words: ReportWording, event: ServerEvent) -> str:
    if event.first.server != event.server:
        return f"has no lines after this, and {words.name(event.first.server)} lost its connection to it"
    end = "crashed or was killed" if event.kind == "crashed" else "stopped"
    after = words.when("after", event.first) or " after its last line"
    text = f"{end}{after} and before its next start{words.when('at', event.last)}"
    if event.closing:
        text += f". A connection to it from {words.name(event.closing.server)} failed{words.when('at', event.closing)}"
    return text
