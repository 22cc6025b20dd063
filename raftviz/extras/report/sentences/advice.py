"""Say which logs would answer what the report leaves open."""

from collections.abc import Iterator

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.conclusions.evidence import CitedLine, time_of
from raftviz.extras.report.sentences.wording import ReportWording, limit_text, moment
from raftviz.extras.report.times.log_times import DAY_US
from raftviz.system.word_lists import listed

_BEFORE_US = 5 * US_PER_S
"""The cause of an outage is usually within this time before its first sign."""

_HARMLESS = ("started", "added")

LEVEL_HIDES = (
    "Log level “{}” hides some lines about elections. If that's the level used for {}, switch to a more "
    "detailed one."
)


def advice(words: ReportWording) -> Iterator[str]:
    """Yield what to fetch next."""
    account, log = words.account, words.account.log
    removed = {event.server for event in account.events if event.kind == "removed"}
    servers = [
        server
        for server in range(1, len(log.servers) + 1)
        if server not in removed and log.servers[server - 1] in log.distinct_servers
    ]
    question = _open_question(words)
    if missing := [server for server in servers if not log.has_own_log(server)]:
        yield f"Get the {_logs(words, missing)}{_since(words, question, missing)}."
    elif len(servers) == 1:
        yield f"If the cluster has other servers, get their logs{_since(words, question, [])}."
    if question and question.is_timed and not account.state.leader:
        short = [
            server
            for server in servers
            if server in account.last_lines
            and log.next_line_after(server, question.time_us) is None
        ]
        # The pieces of logs in one file can end anywhere.
        if short := [
            server for server in short if account.last_lines[server].file != question.file
        ]:
            since = _since(words, question, short)
            yield (
                f"Check whether {words.names(short)} {'are' if len(short) > 1 else 'is'} still running, and "
                f"get newer lines{since}."
            )
    pattern = log.files[0].pattern
    if pattern.fetch and not (account.shows_roles or account.elections or account.views):
        yield pattern.fetch
    level = pattern.hiding_level
    detailed = {file.source.name for file in log.files if file.is_detailed}
    quiet = [
        server
        for server, line in account.last_lines.items()
        if server not in account.shows_roles and line.file not in detailed
    ]
    if level and quiet:
        yield LEVEL_HIDES.format(level, f"the {_logs(words, quiet)}")
    if not all(line.is_timed for line in account.last_lines.values()):
        yield "Get the logs with timestamps to see when each line was written."


def _since(words: ReportWording, question: CitedLine | None, servers: list[int]) -> str:
    """Return words about a time before the open question, and before the first trouble with some servers."""
    if not (question and question.is_timed):
        return ""
    account = words.account
    zone = " UTC" if words.is_utc else ""
    troubles = [
        event
        for event in account.events
        if event.server in servers and event.kind not in _HARMLESS and event.first.is_timed
    ]
    first = min([question, *(event.first for event in troubles)], key=time_of)
    silences = filter(None, (account.silences.longest([event]) for event in troubles))
    # The margin covers a short time without a response.
    starts = (
        silence.start_us for silence in silences if silence.start_us < first.time_us - _BEFORE_US
    )
    start_us = min(starts, default=first.time_us)
    time_us = max(0, start_us - _BEFORE_US)
    time_us -= time_us % US_PER_S
    if start_us == first.time_us or start_us // DAY_US == first.time_us // DAY_US:
        return f", starting at {words.clock(time_us, US_PER_S)}{zone}"
    if account.has_dates:
        return f", starting at {moment(time_us):%b %d %H:%M:%S}{zone}"
    length = limit_text(first.time_us - start_us + _BEFORE_US, is_upper=True)
    return f", starting {length} before {words.time_of(first)}{zone}"


def _logs(words: ReportWording, servers: list[int]) -> str:
    names = listed([words.name(server) for server in sorted(servers)])
    return f"logs from {names}" if len(servers) > 1 else f"log from {names}"


def _open_question(words: ReportWording) -> CitedLine | None:
    """Return the line with which the last trouble begins."""
    account = words.account
    if account.outages:
        return account.outages[-1].first
    if account.state.last and account.state.last.end:
        return account.state.last.end
    problems = (event for event in account.events if event.kind not in _HARMLESS)
    return next((event.first for event in problems), None)
