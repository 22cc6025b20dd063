"""Write what the logs of a cluster say as sentences, or as JSON data."""

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from typing import Any

import attrs

from raftviz.checks.properties import ELECTION_SAFETY, Violation
from raftviz.imports.story import Election, Outage, Story, span_text, spoken_name
from raftviz.raft.plurals import counted
from raftviz.sim.units import US_PER_MS, US_PER_S, ms_words

_MOST_SENTENCES = 200
"""If a report is longer, it contains only the elections with the longest times without a leader."""

_HEADLINES = 3
"""The maximum number of headlines about the same kind of problem."""

_HOUR_US = 3_600 * US_PER_S
"""Shorter times count from the start of a program."""


@attrs.frozen
class Found:
    """A violation of a property."""

    time_us: int
    name: str
    explanation: str
    server: int


@attrs.frozen
class Sentence:
    """A sentence about a moment in the logs."""

    time_us: int
    text: str
    server: int = 0
    """The server that the sentence is about, or 0."""
    is_violation: bool = False


def names_text(names: Sequence[str]) -> str:
    """Return several names as text: “n1, n2 and n3”."""
    *first, last = names
    return f"{', '.join(first)} and {last}" if first else last


def _violation(one: Found) -> Sentence:
    return Sentence(
        one.time_us, f"Raft was violated: {one.explanation}", one.server, is_violation=True
    )


def _without_leader(one: Election) -> str:
    """Return how long there was no leader before the end of an election, as exactly as the logs tell."""
    longest = span_text(one.without_leader_us or 0)
    if one.is_open:
        return f"at least {longest}"
    shortest = longest if one.least_us is None else span_text(one.least_us)
    return longest if shortest == longest else f"at least {shortest} and at most {longest}"


class LogReport:
    """A report about the logs of a cluster."""

    def __init__(
        self, story: Story, violations: Sequence[Violation] | None = None, notes: Sequence[str] = ()
    ) -> None:
        """Create a report. Without ``violations``, only the roles of the servers are checked."""
        self.story = self._story = story
        self.notes = notes
        self.violations = (
            self._leaders_of_one_term()
            if violations is None
            else [
                Found(
                    story.zero_us + one.time_us,
                    one.property.name,
                    one.explanation,
                    min(one.servers),
                )
                for one in violations
            ]
        )
        """All violations of properties of Raft."""

    def _leaders_of_one_term(self) -> list[Found]:
        name = self._story.name
        return [
            Found(
                max(one.leaders.values()),
                ELECTION_SAFETY.name,
                f"{names_text([name(server) for server in one.leaders])} were leaders of the same term, "
                f"{one.term}.",
                one.leader,
            )
            for one in self._story.elections
            if len(one.leaders) > 1
        ]

    def clock(self, time_us: int) -> str:
        """Return a time as the logs write it: the time of day in UTC, or ms since the start."""
        if time_us < _HOUR_US:
            return ms_words(time_us)
        return f"{datetime.fromtimestamp(time_us / US_PER_S, UTC):%H:%M:%S.%f}"[:-3]

    def summary(self) -> Sequence[str]:
        """Return sentences about the whole time."""
        story, log = self._story, self._story.log
        if not len(log):
            return ["The logs contain no line about Raft."]
        won = [one for one in story.elections if one.leader]
        span = span_text(story.end_us - story.start_us)
        date = ""
        if story.has_dates:
            date = f"{datetime.fromtimestamp(story.start_us / US_PER_S, UTC):%Y-%m-%d}, "
        zone = " UTC" if story.has_dates else ""
        times = f"{date}{self.clock(story.start_us)} to {self.clock(story.end_us)}{zone}"
        files = counted(len(log.files), "file")
        servers = names_text([*map(spoken_name, log.servers)])
        found = [
            f"The logs of {files} are about {servers}, and cover {span} ({times}).",
            f"The logs show {counted(len(story.elections), 'election')}, and {len(won)} of them had a winner."
            if story.elections
            else "The logs show no election.",
        ]
        for name, offset in log.shifted_clocks.items():
            if offset:
                direction = "ahead of" if offset > 0 else "behind"
                found.append(
                    f"The clock of {name} is {span_text(abs(offset))} {direction} the other clocks. "
                    "All times here are corrected."
                )
        return [*found, *self.notes]

    def headlines(self) -> list[Sentence]:
        """Return the most important sentences: violations of Raft, and the longest times without a leader."""
        return [*map(_violation, self.violations[:_HEADLINES]), *self._gaps()]

    def _gaps(self) -> Iterator[Sentence]:
        """Say why the cluster had no leader, for how long, and what ended this."""
        gaps: list[tuple[Election, str]] = []
        cause = ""
        for one in self._story.elections:
            cause = cause or one.cause
            if one.without_leader_us is not None and (
                one.leader or one is self._story.elections[-1]
            ):
                gaps.append((one, cause))
            if one.leader:
                cause = ""
        longest = sorted(gaps, key=lambda gap: -(gap[0].without_leader_us or 0))[:_HEADLINES]
        for one, cause in (gap for gap in gaps if gap in longest):
            time_us, end = one.time_us, "The logs end before there is a next leader."
            if one.leader:
                time_us = one.leaders[one.leader]
                votes = self._votes(one)
                end = f"Then {self._story.name(one.leader)} became the leader of term {one.term}{votes}."
            text = f"The cluster had no leader for {_without_leader(one)}. {cause} {end}"
            yield Sentence(time_us, text, one.leader)
        if len(gaps) > _HEADLINES:
            text = f"Altogether, the cluster lost its leader {len(gaps):,} times. These were the longest times."
            yield Sentence(gaps[-1][0].time_us, text)

    def sentences(self) -> list[Sentence]:
        """Return what happened, in the order of time."""
        elections = self._story.elections
        if len(elections) > _MOST_SENTENCES:
            longest = sorted(elections, key=lambda one: one.without_leader_us or 0)
            elections = longest[-_MOST_SENTENCES:]
        found = [sentence for one in elections for sentence in self._election(one)]
        found += map(_violation, self.violations[:_MOST_SENTENCES])
        found += [
            sentence
            for one in self._story.outages[:_MOST_SENTENCES]
            for sentence in self._outage(one)
        ]
        return sorted(found, key=lambda one: one.time_us)

    def _election(self, one: Election) -> Iterator[Sentence]:
        name = self._story.name
        candidates = sorted(one.candidates, key=one.candidates.__getitem__)
        if candidates:
            them = names_text([name(server) for server in candidates])
            yield Sentence(
                one.time_us,
                f"{them} started the election of term {one.term}. {one.cause}",
                candidates[0],
            )
        if one.leader:
            yield Sentence(one.leaders[one.leader], self._victory(one), one.leader)
        elif candidates:
            yield Sentence(one.time_us, self._failure(one), candidates[0])

    def _votes(self, one: Election) -> str:
        name = self._story.name
        others = [name(server) for server in one.voters if server != one.leader]
        return f" with the votes of {names_text([name(one.leader), *others])}" if others else ""

    def _victory(self, one: Election) -> str:
        name = self._story.name
        concluded = (
            " The log of this server does not say so, but others followed it."
            if one.is_concluded
            else ""
        )
        without = ""
        if one.without_leader_us is not None:
            without = f" The cluster had no leader for {_without_leader(one)}."
        return f"{name(one.leader)} became the leader of term {one.term}{self._votes(one)}.{concluded}{without}"

    def _failure(self, one: Election) -> str:
        name = self._story.name
        votes = "; ".join(
            f"{names_text([name(voter) for voter in sorted(voters)])} voted for {name(candidate)}"
            for candidate, voters in one.votes.items()
            if voters
        )
        refusals = "".join(
            f" {names_text([name(server) for server in sorted(servers)])} refused to vote for {name(candidate)}."
            for candidate, servers in one.refusals.items()
            if servers
        )
        return f"No server won the election of term {one.term}: {votes}.{refusals}"

    def _outage(self, one: Outage) -> Iterator[Sentence]:
        name = self._story.name(one.server)
        away = span_text((one.until_us or one.from_us) - one.from_us)
        last = (
            "last line of its log" if one.until_us is None else "last line before it started again"
        )
        how = {
            "stop": "was shut down",
            "crash": "crashed or was killed",
            "pause": f"wrote nothing for the next {away}, and was probably paused or overloaded",
            "vanish": f"crashed or was killed at this time or later. This is the {last}",
        }[one.reason]
        yield Sentence(one.from_us, f"{name} {how}.", one.server)
        if one.until_us is not None:
            again = "continued" if one.reason == "pause" else "started again"
            yield Sentence(one.until_us, f"{name} {again} after {away}.", one.server)

    def unchecked(self) -> str:
        """Return a sentence about the properties of Raft that the logs do not show."""
        if not any(one.leaders for one in self._story.elections):
            return "The logs do not say which server was the leader of which term, so nothing could be checked."
        result = (
            "violate Raft, as described above"
            if self.violations
            else "show at most one leader in each term"
        )
        return f"The logs {result}. They do not contain the entries, so raftviz could not check the other properties."

    def as_text(self) -> Iterator[str]:
        """Yield the lines of the report for a terminal."""
        yield from (one.text for one in self.headlines())
        yield from self.summary()
        yield ""
        for sentence in self.sentences():
            yield f"{self.clock(sentence.time_us)}  {sentence.text}"
        yield ""
        yield self.unchecked()

    def as_json(self) -> dict[str, Any]:
        """Return the report as JSON data."""
        story, files = self._story, self._story.log.files
        names = ("", *story.log.servers).__getitem__
        read = sum(file.line_count for file in files)
        recognized = sum(file.recognized for file in files)
        return {
            "servers": list(story.log.servers),
            "elections": [
                {
                    "term": one.term,
                    "time": self._json_time(one.time_us),
                    "leader": names(one.leader) if one.leader else None,
                    "votes": [names(server) for server in one.voters],
                    "cause": one.cause,
                    "without_leader_ms": None
                    if one.without_leader_us is None
                    else one.without_leader_us / US_PER_MS,
                    **({"at_least": True} if one.is_open else {}),
                }
                for one in story.elections
            ],
            "violations": [
                {
                    "property": one.name,
                    "time": self._json_time(one.time_us),
                    "explanation": one.explanation,
                }
                for one in self.violations
            ],
            "clocks": {
                name: offset / US_PER_MS for name, offset in story.log.shifted_clocks.items()
            },
            "notes": list(self.notes),
            "lines": {"read": read, "recognised": recognized, "ignored": read - recognized},
        }

    def _json_time(self, time_us: int) -> str | float:
        if not self._story.has_dates:
            return (time_us - self._story.start_us) / US_PER_MS
        moment = datetime.fromtimestamp(time_us / US_PER_S, UTC)
        return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")
