"""Put the statements about the logs of a cluster in the order in which people need them."""

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.account import ClusterAccount, spoken_name
from raftviz.extras.report.conclusions.evidence import Statement
from raftviz.extras.report.conclusions.outages import Outage
from raftviz.extras.report.conclusions.proofs import Contradiction
from raftviz.extras.report.log_recording import QuotingEvents
from raftviz.extras.report.reading.file_notes import FileNote, joined_notes
from raftviz.extras.report.report_json import JsonWriter, lines_json
from raftviz.extras.report.sentences.advice import advice
from raftviz.extras.report.sentences.circumstance_sentences import circumstances
from raftviz.extras.report.sentences.event_sentences import fatal_errors, history, problems
from raftviz.extras.report.sentences.leader_sentences import UNKNOWN_STATE, LeaderSentences
from raftviz.extras.report.sentences.line_sentences import LineSentences
from raftviz.extras.report.sentences.proof_sentences import DRAFT, WRITE_A_PATTERN, ProofSentences
from raftviz.extras.report.sentences.quotations import (
    MOST_SHOWN,
    UNEXPLAINED,
    Quotation,
    omission_notes,
    quotations,
)
from raftviz.extras.report.sentences.wording import (
    ReportWording,
    lines_text,
    moment,
    span_text,
)
from raftviz.extras.report.times.clocks import ROUGH_CLOCK_US
from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed

GUESS = "Guess: "

SUSPICIONS = "Check these lines"

ALL_CLUSTERS = "About all clusters"

_MOST_SENTENCES = 200
"""If the history is longer, it contains only its last statements."""

_HEADLINES = 3
"""The maximum number of headlines about fatal errors, about violations, and about outages."""

_MOST_PROBLEMS = 12

_LEADING_TOPICS = 4

_GRAVE = ("lost_data", "panic", "crashed", "slow_disk")

_CLOCK = re.compile(r"(?<![\w:\[])\d\d:\d\d:\d\d(?:\.\d+)?(?=[ ,.]|$)")

_MOST_PRINTED = 60
"""The number of statements of the history that a terminal shows."""

SHORTENED = "To see earlier events too, use the app or --json."


def marked(statement: Statement) -> str:
    """Return the text of a statement, with a mark if it is a guess."""
    return f"{GUESS}{statement.text}" if statement.basis == "guess" else statement.text


class LogReport:
    """A report about the logs of a cluster."""

    def __init__(
        self,
        account: ClusterAccount,
        notes: Sequence[FileNote | str] = (),
        earlier: "Sequence[LogReport]" = (),
        events: QuotingEvents | None = None,
    ) -> None:
        """``notes`` are about the files. ``earlier`` are the reports about the other clusters in them."""
        self.account, self.earlier, self.events = account, earlier, events or {}
        files = (note for file in account.log.files for note in file.notes)
        names = [file.source.name for file in account.log.files]
        self.notes = joined_notes([*notes, *files, *account.log.notes], names)
        self.violations = [
            finding for report in (self, *earlier) for finding in report.account.violations
        ]
        """The violations that the lines prove, in all clusters."""
        self._words = ReportWording(account)
        self._leaders = LeaderSentences(self._words)
        self._proofs = ProofSentences(account)
        self._lines = LineSentences(self._words)
        self._fatal_errors = [*fatal_errors(self._words), *self._lines.fatal_errors()]
        is_eventful = (
            account.outages
            or account.elections
            or any(event.kind in _GRAVE for event in account.events)
        )
        self._leading_topics = 0 if is_eventful else _LEADING_TOPICS
        """If nothing else happened, the topics are what the logs are about."""
        self._leading_strays = 0 if len(account.log) else _HEADLINES
        """If no line has a known writer, the problems of unknown servers are all that the logs show."""

    def _violations(self) -> Iterator[Statement]:
        yield from map(self._proofs.violation, self.account.violations)
        for other in self.earlier:
            account = other.account
            yield from (
                ProofSentences(account).violation(finding, account.log.title)
                for finding in account.violations
            )

    def suspicions(self) -> list[Statement]:
        """Return the lines that look like a violation, but do not prove it."""
        return [*map(self._proofs.suspicion, self._proofs.suspicious)]

    def clock(self, time_us: int) -> str:
        """Return a time as the logs write it: the time of day, or the time since the start."""
        return self._words.clock(time_us)

    def time_of(self, statement: Statement) -> str:
        """Return the time of a statement, or "" if it is unknown."""
        return self._words.time_of(statement.lines[0])

    def headlines(self) -> list[Statement]:
        """Return the most important statements: fatal errors, violations, the final state, and long outages."""
        ended = [outage for outage in self.account.outages if outage.end]
        longest = sorted(ended, key=_weight, reverse=True)[:_HEADLINES]
        longest.sort(key=lambda outage: outage.first.time_us)
        return [
            *self._fatal_errors[:_HEADLINES],
            *islice(self._violations(), _HEADLINES),
            *islice(self._lines.strays(), self._leading_strays),
            *islice(self._lines.topics(), self._leading_topics),
            *self._leaders.state(),
            *map(self._leaders.outage, longest),
        ]

    def problems(self) -> list[Statement]:
        """Return what can have caused the outages, the most serious problem first."""
        topics = islice(self._lines.topics(), self._leading_topics, None)
        strays = islice(self._lines.strays(), self._leading_strays, None)
        errors = self._fatal_errors[_HEADLINES:]
        kinds = errors, problems(self._words), circumstances(self._words), strays, topics
        return [statement for kind in kinds for statement in islice(kind, _MOST_PROBLEMS)]

    def sentences(self) -> list[Statement]:
        """Return what happened, in the order of time."""
        found = list(self._leaders.elections(self.account.elections))
        found += map(self._leaders.candidacy, self.account.candidacies[-_MOST_SENTENCES:])
        termless = [leadership for leadership in self.account.leaderships if not leadership.term]
        found += map(self._leaders.victory, termless[-_MOST_SENTENCES:])
        found += self._leaders.step_downs(termless[-_MOST_SENTENCES:])
        found += self._leaders.resignations()
        found += self._leaders.lost_roles()
        found += self._leaders.group_victories()
        found += history(self._words)
        found = sorted(found, key=lambda statement: statement.time_us)[-_MOST_SENTENCES:]
        found += map(self._proofs.violation, self.account.violations)
        return sorted(found, key=lambda statement: statement.time_us)

    def unexplained(self) -> list[Quotation]:
        """Return the lines about Raft that the report does not explain, for all clusters."""
        is_explained = bool(
            self.earlier
            or self.account.leaderships
            or self._fatal_errors
            or any(self._lines.topics())
            or any(self._lines.strays())
            or self.problems()
            or self.sentences()
        )
        return quotations(self.account.log.files, is_explained=is_explained)

    def summary(self) -> Sequence[str]:
        """Return sentences about the logs themselves."""
        account, log = self.account, self.account.log
        if not len(log) and log.strays:
            return ["raftviz can't tell the servers apart, so it only lists problems."]
        if not len(log):
            return ["The logs have no lines about Raft."]
        servers = listed([*map(spoken_name, log.distinct_servers)])
        won = sum(election.outcome == "won" for election in account.elections)
        elections = sum(not election.is_doubtful for election in account.elections)
        found = [
            f"raftviz read {counted(len(log.files), 'log file')} about {servers}{self._span()}."
        ]
        if elections and not account.mixed_lines:
            found.append(
                f"raftviz found {counted(elections, 'election')} with a known term ({won:,} with a known winner)."
            )
        if doubtful := len(account.elections) - elections:
            found.append(
                f"raftviz found {counted(doubtful, 'attempt')} that could be either an election or a pre-vote."
            )
        found += self._leaders.unknowns()
        if (ended := sum(outage.end is not None for outage in account.outages)) > _HEADLINES:
            found.append(
                f"raftviz found {ended:,} periods without a leader. The longest are listed above."
            )
        if len(self.sentences()) >= _MOST_SENTENCES:
            found.append(f"The history only shows the last {_MOST_SENTENCES} events.")
        for name, offset in log.shifted_clocks.items():
            direction = "ahead of" if offset > 0 else "behind"
            size, error_us = span_text(abs(offset)), log.shift_errors_us[name]
            if error_us is None or error_us > ROUGH_CLOCK_US:
                size = (
                    f"at least {size}" if error_us is None else f"{size} (± {span_text(error_us)})"
                )
            found.append(
                f"The clock on {name} is {size} {direction} the others. All times here have been corrected for that."
            )
        if self.earlier:
            count = len(self.earlier) + 1
            found.append(
                f"The files contain {count} clusters or tests. This part is about {log.title}."
            )
        return found

    def caveats(self) -> list[str]:
        """Return what limits the report, each sentence once for all clusters."""
        scope = self.account.log.files[0].pattern.scope
        notes = (note for report in (self, *self.earlier) for note in report.notes)
        about_scope = [f"For leaders and elections, raftviz reads {scope}."] if scope else []
        return [*dict.fromkeys([*about_scope, *notes, self.unchecked()])]

    def _span(self) -> str:
        account = self.account
        lines = account.last_lines.values()
        if not any([line.is_timed for line in lines] or [file.alive for file in account.log.files]):
            return ""
        start_us, end_us = account.log.whole_span_us()
        is_partial = account.log.strays and account.log.shifted_clocks
        subject = "The lines with a known writer" if is_partial else "The lines it recognized"
        ends = dict.fromkeys(map(self.clock, (start_us, end_us)))
        times = " to ".join(ends)
        if (
            account.has_dates
            and account.log.files[0].time_kind == "date"
            and not self._words.has_years
        ):
            times = f"{moment(start_us):%Y-%m-%d}, {times}"
        times += " UTC" if self._words.is_utc else ""
        if len(ends) == 1 and account.log.precision_us < US_PER_S:
            return f". {subject} all have the same time ({times})"
        span_us, precision_us = end_us - start_us, account.log.precision_us
        span = span_text(span_us)
        if precision_us >= US_PER_S:
            most = span_text(precision_us * (2 if span_us else 1))
            span = f"about {span}" if span_us >= precision_us else f"less than {most}"
        return f". {subject} cover {span} ({times})"

    def unchecked(self) -> str:
        """Return a sentence about the properties of Raft that the logs do not show."""
        if self._proofs.is_free_text:
            return WRITE_A_PATTERN
        if self.account.mixed_lines:
            return "raftviz can only check for Raft violations when the lines come from one group and one run."
        elections = (
            election for report in (self, *self.earlier) for election in report.account.elections
        )
        if not self.violations and not any(election.victory for election in elections):
            return "raftviz didn't find an election with a known term and winner, so it couldn't check much."
        result = (
            "show a violation of Raft, described above"
            if self.violations
            else "don't prove any violation of Raft"
        )
        return f"The logs {result}. They don't include the entries, so raftviz couldn't check every property."

    def advice(self) -> list[str]:
        """Return what to fetch next."""
        return [*self._lines.advice(), *advice(self._words)]

    def as_text(self) -> Iterator[str]:
        """Yield the lines of the report for a terminal. The last cluster comes first, and the caveats last."""
        yield from self.own_text(self.unexplained())
        for other in reversed(self.earlier):
            yield from ("", f"Another cluster or test ({other.account.log.title}):", "")
            yield from other.own_text()
        yield from ("", f"{ALL_CLUSTERS}:") if self.earlier else ()
        yield from (f"  {line}" for line in self.caveats())

    def own_text(self, unexplained: Sequence[Quotation] = ()) -> Iterator[str]:
        """Yield the lines about this cluster, without the caveats."""
        yield from self.account.log.assumptions
        yield from self._with_zone([*map(_with_lines, self.headlines())]) or [UNKNOWN_STATE]
        timed = [
            f"{self.time_of(statement)}  {_with_lines(statement)}".lstrip()
            for statement in self.sentences()
        ]
        if len(timed) > _MOST_PRINTED:
            timed = [SHORTENED, *timed[-_MOST_PRINTED:]]
        quoted = [f"{quote.similar.quoted}  [{quote.place}]" for quote in unexplained[:MOST_SHOWN]]
        for title, lines in (
            (SUSPICIONS, [*self._suspicious_text()]),
            ("Problems", self._with_zone([*map(_with_lines, self.problems())])),
            ("History (times in UTC)" if self._words.is_utc else "History", timed),
            (UNEXPLAINED, [*quoted, *omission_notes(unexplained)]),
            ("What to collect next", self.advice()),
            ("A pattern for your log", self._draft_text()),
            ("About the logs", self.summary()),
        ):
            if lines:
                yield from ("", f"{title}:", *(f"  {line}" for line in lines))

    def _with_zone(self, lines: list[str]) -> list[str]:
        """Name the zone after the first time in some lines, because the logs can show another one."""
        for at, line in enumerate(lines if self._words.is_utc else ()):
            if _CLOCK.search(line):
                return [*lines[:at], _CLOCK.sub(r"\g<0> UTC", line, count=1), *lines[at + 1 :]]
        return lines

    def _suspicious_text(self) -> Iterator[str]:
        for finding in self._proofs.suspicious:
            yield self._proofs.suspicion(finding).text
            yield from (f"    {quote}" for quote in self._proofs.quotes(finding))

    def _draft_text(self) -> list[str]:
        draft = self._proofs.draft
        return [DRAFT, "", *draft.splitlines()] if draft else []

    def as_json(self) -> dict[str, Any]:
        """Return the report as JSON data. The key ``clusters`` also lists the other clusters."""
        own = self.own_json()
        unexplained = [
            {"file": file, "line": similar.line, "text": similar.text, "count": similar.count}
            for file, similar in self.unexplained()
        ]
        whole = own | {"unexplained": unexplained}
        if not self.earlier:
            return whole
        clusters = [*(other.own_json() for other in self.earlier), own]
        violations = [violation for cluster in clusters for violation in cluster["violations"]]
        # Each test has its own terms. A guess about the last test is no result for the whole file.
        elections = [election for election in own["elections"] if election["basis"] != "guess"]
        return whole | {"elections": elections, "violations": violations, "clusters": clusters}

    def own_json(self) -> dict[str, Any]:
        """Return the data about this cluster."""
        writer = JsonWriter(self.account)
        statements = [*self.headlines(), *self.problems(), *self.sentences()]
        return writer.account() | {
            "violations": [
                self._finding_json(writer, finding) for finding in self.account.violations
            ],
            "suspicions": [
                self._finding_json(writer, finding) | {"doubt": finding.doubt}
                for finding in self.account.suspicions
            ],
            "pattern_draft": self._proofs.draft or None,
            "statements": [writer.statement(statement) for statement in dict.fromkeys(statements)],
            "fetch": self.advice(),
            "notes": [*self.account.log.assumptions, *self.notes],
            "title": self.account.log.title,
        }

    def _finding_json(self, writer: JsonWriter, finding: Contradiction) -> dict[str, Any]:
        first, second = map(self.account.evidence, (finding.first, finding.second))
        return {
            "property": finding.property.name,
            "time": writer.time(second),
            "explanation": finding.explanation,
            "lines": lines_json([first, second]),
        }


def _with_lines(statement: Statement) -> str:
    return f"{marked(statement)}  [{lines_text(statement.lines)}]"


def _weight(outage: Outage) -> int:
    """Return about how long an outage lasted."""
    return (outage.end or outage.first).time_us - outage.first.time_us
