"""Find the false statements in a report about simulated logs. This module reads only the JSON data of the report."""

import math
import re
from datetime import datetime, timedelta
from functools import cache

import attrs

from tests.extras.report.simulated_logs.claims import false_claims
from tests.extras.report.simulated_logs.cluster_view import SECOND
from tests.extras.report.simulated_logs.truth import Span

_EVER = Span(-math.inf)

_SLACK_US = 2_000
"""The lines of one event differ by some µs, and a report rounds to ms."""

_LONGEST_LATENCY_US = 120_000


@attrs.frozen
class Falsehood:
    """A false statement: its kind, and the part of the report that makes it."""

    kind: str
    statement: object


def _has_word(text, word):
    return word in text and re.search(rf"(?<![a-z0-9]){re.escape(word)}(?![a-z0-9])", text)


class Oracle:
    """Knows a run, and the files that were made from it."""

    def __init__(self, run, logs):
        self._truth, self._logs, self._program = run.truth, logs, run.log.program
        shifts = [logs.shifts_us[line.server] for line in logs.lines]
        self._earliest_shift, self._latest_shift = min(shifts), max(shifts)
        self.servers_named = cache(self._servers_named)
        self._is_shifted = min(shifts) < max(shifts)

    def falsehoods(self, report):
        """Return the statements that are false for the run, unless they are marked as guesses."""
        found = [
            Falsehood(kind, report["servers"]) for kind in self._check_servers(report["servers"])
        ]
        found += [Falsehood(kind, report["clocks"]) for kind in self._check_clocks(report)]
        if len(report.get("clusters", ())) > 1:
            found.append(Falsehood("several clusters", len(report["clusters"])))
        parts = {
            "violations": self._check_violation,
            "elections": self._check_election,
            "outages": self._check_outage,
            "events": self._check_event,
            "statements": self._check_statement,
            "state": self._check_state,
        }
        for key, check in parts.items():
            statements = report.get(key, [])
            for statement in [statements] if isinstance(statements, dict) else statements:
                if any(self._line(cited) is None for cited in statement.get("lines", ())):
                    found.append(Falsehood("cited line does not exist", statement))
                # The limits of an outage are a guess if the clocks may differ. They must hold if the clocks agree.
                elif statement.get("basis") != "guess" or (
                    statement.get("max_ms") and not self._is_shifted
                ):
                    found += [Falsehood(kind, statement) for kind in check(statement)]
        return found

    # What the names, times and lines of a report mean

    def _servers_named(self, name):
        """Return the true servers to which a name in the report can refer."""
        named = {
            server
            for server, identity in self._truth.identities.items()
            if any(
                _has_word(name, alias)
                for alias in (*identity.aliases, f"paste{'uvwxyz'[server - 1]}")
            )
        }
        writers = {line.server for line in self._logs.lines}
        is_file = "all.log" in self._logs.files and _has_word(name, "all")
        return named or (writers if is_file else set())

    def _line(self, cited):
        pairs = self._logs.files.get(cited["file"].rpartition("/")[2], ())
        return pairs[cited["line"] - 1] if 1 <= cited["line"] <= len(pairs) else None

    def _cited(self, statement):
        return [self._line(cited) for cited in statement.get("lines", ())]

    def cited_span(self, statement):
        """Return the true time in which the lines of a statement were written."""
        times = [line.time_us for _, line in self._cited(statement)]
        return Span(min(times), max(times)).widened(_SLACK_US) if times else _EVER

    def moment(self, time):
        """Return the true times that a time in the report can mean. It may be that of any server's clock."""
        if not isinstance(time, str):
            return _EVER
        origin = self._logs.origin
        told = datetime.fromisoformat(re.sub("^--", f"{origin.year}-", time))
        told = told.replace(tzinfo=told.tzinfo or origin.tzinfo)  # the lines can lack a zone
        if self._logs.has_only_journal_times:  # they have no year
            told = told.replace(year=origin.year + (told.month < origin.month))
        time_us = (told - origin) / timedelta(microseconds=1)
        span = Span(time_us - self._latest_shift, time_us - self._earliest_shift)
        # Only messages show how two clocks differ, so a corrected time is wrong by up to their latency.
        correction_us = _LONGEST_LATENCY_US if self._is_shifted else 0
        return span.widened(self._logs.precision_us + _SLACK_US + correction_us)

    def _is_about(self, statement, servers):
        aliases = [alias for server in servers for alias in self._truth.identities[server].aliases]
        return any(
            line.server in servers or any(_has_word(text, alias) for alias in aliases)
            for text, line in self._cited(statement)
        )

    # The checks. Each yields the kinds of falsehood in one statement.

    def _check_servers(self, names):
        meant = [self.servers_named(name) for name in names]
        if not all(meant):
            yield "server invented"
        certain = [min(servers) for servers in meant if len(servers) == 1]
        if len(set(certain)) < len(certain):
            yield "server listed twice"

    def _check_violation(self, violation):
        if not self._truth.is_violated:
            yield "violation"

    def _check_election(self, election):
        term, outcome = self._truth.terms.get(election["term"]), election.get("outcome")
        # hashicorp/raft logs a pre-vote like an election, so an election with an unknown outcome may be only that.
        may_be_pre_vote = self._program == "hashicorp" and outcome in ("unknown", "failed")
        if term is None or not (term.candidates or may_be_pre_vote):
            yield "election invented"
            return
        leaders = self.servers_named(election["leader"] or "") & term.leaders.keys()
        if (election["leader"] and not leaders) or (outcome == "won" and not term.leaders):
            yield "election: wrong leader"
        if outcome == "failed" and term.leaders:
            yield "election: not failed"
        voters = [self.servers_named(name) for name in election["votes"]]
        tallies = [term.votes[candidate] for candidate in leaders or term.candidates]
        if voters and not any(all(voter & tally for voter in voters) for tally in tallies):
            yield "election: wrong votes"
        if election.get("kind", "unknown") not in {"unknown", *term.kinds}:
            yield "election: wrong kind"
        if self.moment(election["time"]).end < term.first_us:
            yield "election: too early"
        if "guess" not in election["cause"]:
            yield from self._check_text(election["cause"], election)
        cited = self._cited(election)
        if "lines" in election and not any(line.term >= election["term"] - 1 for _, line in cited):
            yield "election: irrelevant lines"
        if leaders and election["without_leader_ms"] is not None:
            yield from self._check_gap(
                term.leaders[min(leaders)].start, election["without_leader_ms"]
            )

    def _check_gap(self, won_us, longest_ms):
        true = [outage.length for outage in self._truth.certain_outages[1:] if outage.end == won_us]
        if longest_ms * 1_000 + _SLACK_US < max(true, default=0):
            yield "election: time without a leader too short"

    def _check_outage(self, outage):
        shortest_us = (outage["min_ms"] or 0) * 1_000
        longest_us = math.inf if outage["max_ms"] is None else outage["max_ms"] * 1_000
        told = self.cited_span(outage)
        if (
            not 0 <= shortest_us <= longest_us
            or self.moment(outage["to"]).end < self.moment(outage["from"]).start
        ):
            yield "outage: empty interval"
        if not all(self.moment(outage[key]).overlaps(told) for key in ("from", "to")):
            yield "outage: wrong time"
        servers = self.servers_named(outage["server"] or "")
        if len(servers) > 1:  # a part of a common file is the server that wrote these lines
            servers = servers & {line.server for _, line in self._cited(outage)} or servers
        true = [span for server in servers for span in self._truth.without_leader[server]]
        true = [span for span in true or self._truth.possible_outages if span.overlaps(told)]
        last_us = max(
            line.time_us for line in self._logs.lines if not servers or line.server in servers
        )
        if not true:
            yield "outage: invented"
        elif shortest_us - _SLACK_US > max(span.length for span in true):
            yield "outage: minimum too long"
        elif outage["lasts"] and max(span.end for span in true) + _SLACK_US < last_us:
            yield "outage: has ended"
        ended = [
            other_outage
            for other_outage in self._truth.certain_outages[1:]
            if told.start <= other_outage.end <= told.end
        ]
        if ended and longest_us + _SLACK_US < ended[-1].length:
            yield "outage: maximum too short"

    def _check_event(self, event):
        servers, kind = self.servers_named(event["server"]), event["kind"]
        spans = [span for server in servers for span in self._truth.times_of(kind, server)]
        if "journal" in self._logs.layout and not all(line.level for _, line in self._cited(event)):
            spans = [span.widened(SECOND) for span in spans]  # a banner has only the journal's time
        if not spans:
            yield f"event invented: {kind}"
        elif not any(span.overlaps(self.moment(event["time"])) for span in spans):
            yield f"event at a wrong time: {kind}"
        elif not self._is_about(event, servers):
            yield f"event: irrelevant lines: {kind}"

    def _check_statement(self, statement):
        if not statement["lines"]:
            yield "statement without lines"
        yield from self._check_text(statement["text"], statement)

    def _check_text(self, text, statement):
        text = text.replace(", part ", "-part-")  # the name of an unknown writer in a common file
        text = re.sub(r"\bServer (?=(?:\d+|\w)\b)", "", text)  # an id of digits or of one letter
        for claim in false_claims(
            text,
            self._truth,
            self.servers_named,
            self.cited_span(statement).widened(self._logs.precision_us),
        ):
            yield f"text: {claim}"

    def _check_state(self, state):
        """Check the last leader. No line shows that it still runs, but none may show that it was replaced."""
        for name in state["without_leader"]:
            servers = self.servers_named(name)
            last_us = max(
                (line.time_us for line in self._logs.lines if line.server in servers), default=0
            )
            last = Span(last_us, last_us).widened(_SLACK_US)
            if not any(
                span.overlaps(last)
                for server in servers
                for span in self._truth.without_leader[server]
            ):
                yield "state: the server knows a leader"
        if not state["leader"]:
            return
        servers, cited = self.servers_named(state["leader"]), self.cited_span(state)
        terms = [
            number
            for number, term in self._truth.terms.items()
            if state["term"] in (None, number)
            and any(
                server in servers and span.start <= cited.end
                for server, span in term.leaders.items()
            )
        ]
        if not terms:
            yield "state: wrong leader"
        elif any(line.term > max(terms) and self._shows_role(line) for line in self._logs.lines):
            yield "state: replaced leader"

    def _shows_role(self, line):
        return re.search(
            r"became (leader|candidate|follower) at|entering leader state", line.message
        )

    def _check_clocks(self, report):
        """Check the shifted clocks. If the error of a shift is None, the shift is a lower limit."""
        shifts = self._logs.shifts_us
        for name, shift_ms in report["clocks"].items():
            error_ms = report.get("clock_errors_ms", {}).get(name, 0)
            error_us = max((error_ms or 0) * 1_000, self._logs.precision_us + _LONGEST_LATENCY_US)
            told = Span(
                abs(shift_ms) * 1_000, math.inf if error_ms is None else abs(shift_ms) * 1_000
            )
            true = [
                shifts[server] - other
                for server in self.servers_named(name)
                for other in shifts.values()
            ]
            if not any(
                shift_us * shift_ms > 0
                and told.widened(error_us).overlaps(Span(abs(shift_us), abs(shift_us)))
                for shift_us in true
            ):
                yield "wrong clock"
