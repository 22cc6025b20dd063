"""Write what lines say from which raftviz concludes nothing: topics, and lines whose writer is unknown."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import attrs

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.conclusions.evidence import CitedLine, Statement
from raftviz.extras.report.conclusions.server_events import EPISODE_US
from raftviz.extras.report.observations import Sight
from raftviz.extras.report.patterns.log_facts import TOPIC_VALUES
from raftviz.extras.report.patterns.log_pattern import LineTopic
from raftviz.extras.report.sentences.event_sentences import WHY, when_repeated
from raftviz.extras.report.sentences.wording import ReportWording, span_text
from raftviz.extras.report.times.log_times import read_duration

WRITER_UNKNOWN = "The log doesn't say which server this is."

_EVENTS = {
    "lost-data": LineTopic("A server reported missing data{when}."),
    "panic": LineTopic("A server exited with an error{when}. Error: “{subject}”", is_fatal=True),
    "slow-disk": LineTopic("A server's disk was slow{when}. One write took {delay}."),
    "late-heartbeat": LineTopic(
        "A leader sent heartbeats late{when}. The longest delay was {delay}."
    ),
    "no-majority": LineTopic("A leader stepped down{when} because it couldn't reach a majority."),
    "not-leader": LineTopic("A server stopped being leader{when}."),
    "removed-self": LineTopic("A server learned{when} that it was no longer a member."),
    "leave": LineTopic("A server started leaving the cluster{when}."),
    "stop": LineTopic("A server started shutting down{when}."),
}
_VICTORY = LineTopic("A server won the term {subject} election{when}.")
_LEADS = LineTopic("A server was the leader{when}.")
_LEADER = LineTopic("A server saw {subject} as the leader{when}.")
_REMOVAL = LineTopic("A server logged{when} that {subject} was no longer a member.")
_NO_LEADER = LineTopic("A server didn't know of a leader{when}.")
_FAILURE = LineTopic("A server's requests to {subject} failed{when}.")
_NEWER_TERM = LineTopic("A server couldn't stay leader{when} because {subject} had a higher term.")
_REFUSAL = LineTopic("A server denied {subject} a vote or pre-vote{when}.")
_REFUSALS = {why: LineTopic(f"{_REFUSAL.says} Reason: {words}.") for why, words in WHY.items()}

_STRAY = (
    *_EVENTS.values(), _NEWER_TERM, _VICTORY, _LEADS, _LEADER, _REMOVAL, _NO_LEADER, _FAILURE,
    *_REFUSALS.values(), _REFUSAL,
)  # fmt: skip
"""What lines without a writer can say, the most serious first."""

_MOST_ALIKE = 3
"""The number of statements about one topic."""

_PLACEHOLDER = re.compile(r"\{(server|subject|error|delay|value|other_value|when)\}")


@attrs.define
class _Trend:
    """How a number changes in the lines of an episode."""

    first: int
    last: int
    has_changed: bool = False

    def text(self, line_count: int) -> str:
        if not self.has_changed:
            return f"{'stayed at' if line_count > 1 else 'was'} {self.first}"
        return f"{'grew' if self.last > self.first else 'went'} from {self.first} to {self.last}"


@attrs.define
class _Episode:
    """Lines that say the same about one subject, without a long time between them."""

    subject: str
    first: CitedLine
    last: CitedLine
    longest: CitedLine
    longest_us: int = 0
    count: int = 0
    trends: dict[str, _Trend] = attrs.Factory(dict)
    error: tuple[str, CitedLine] | None = None
    """The text of the first error, and its line."""


class LineSentences:
    """Collects the topics of a cluster and its lines without a writer, and writes the statements about them."""

    def __init__(self, words: ReportWording) -> None:
        self._words, self._account = words, words.account
        account, log = self._account, self._account.log
        self._episodes: dict[LineTopic, list[_Episode]] = defaultdict(list)
        self._current: dict[tuple[LineTopic, int, str], _Episode] = {}
        self._errors: dict[int, tuple[str, CitedLine]] = {}
        """For each server, its last fatal error. The line about the consequence often has no reason."""
        self._won = {election.term for election in account.elections if election.leader}
        self._told: set[tuple[str, int]] = {(event.kind, event.server) for event in account.events}
        self._told |= {("leader", leadership.leader) for leadership in account.leaderships}
        for sight in log.sights(frozenset({"topic"})):
            self._note(sight, *self._topic_of(sight))
        for sight in log.stray_sights():
            if "topic" in sight.facts:
                self._note(sight, *self._topic_of(sight))
            elif found := self._event_of(sight.facts):
                self._note(sight, *found)
            else:
                for topic, other in self._others_in(sight.facts):
                    self._note(sight, topic, self._words.name(other))

    def _topic_of(self, sight: Sight) -> tuple[LineTopic, str]:
        topics = self._account.log.files[sight.file].pattern.topics
        return topics[int(sight.facts["topic"])], sight.facts.get("subject", "")

    def _event_of(self, facts: Mapping[str, Any]) -> tuple[LineTopic, str] | None:
        """Return what a line without a writer says about that writer, unless other lines already tell it."""
        event = facts.get("event", "")
        if newer := facts.get("newer"):
            return _NEWER_TERM, self._words.name(newer)
        if event in _EVENTS:
            return _EVENTS[event], facts.get("error", "") if event == "panic" else ""
        if facts.get("role") == "leader" and facts.get("term") and facts["term"] not in self._won:
            return _VICTORY, str(facts["term"])
        if facts.get("role") == "leader" and not (
            facts.get("term") or self._account.stray_victories
        ):
            return _LEADS, ""
        if event in ("timeout", "no-leader") and not (
            self._account.views or self._account.elections
        ):
            return _NO_LEADER, ""
        return None

    def _others_in(self, facts: Mapping[str, Any]) -> Iterator[tuple[LineTopic, int]]:
        """Yield what a line without a writer says about other servers, unless other lines already tell it."""
        refusal = _REFUSALS.get(facts.get("why", ""), _REFUSAL)
        for topic, kind, other in (
            (_LEADER, "leader", facts.get("leader") or facts.get("elected")),
            (_REMOVAL, "removed", facts.get("removed")),
            (_FAILURE, "unreachable", facts.get("unreachable")),
            (refusal, "refused", facts.get("refused") or facts.get("pre_refused")),
        ):
            if other and (kind, other) not in self._told:
                yield topic, other

    def _note(self, sight: Sight, topic: LineTopic, subject: str) -> None:
        line, key = self._account.evidence(sight), (topic, sight.server, subject)
        episode = self._current.get(key)
        if episode is None or line.time_us - episode.last.time_us > EPISODE_US:
            episode = self._current[key] = _Episode(subject, line, line, line)
            self._episodes[topic].append(episode)
        episode.last, episode.count = line, episode.count + 1
        episode.error = episode.error or self._error_of(sight, topic, line)
        for name in sight.facts.keys() & TOPIC_VALUES:
            value = int(sight.facts[name])
            trend = episode.trends.setdefault(name, _Trend(value, value))
            trend.last = value
            trend.has_changed |= value != trend.first
        delay_us = read_duration(sight.facts.get("delay") or sight.facts.get("duration", "")) or 0
        if delay_us > episode.longest_us:
            episode.longest, episode.longest_us = line, delay_us

    def _error_of(
        self, sight: Sight, topic: LineTopic, line: CitedLine
    ) -> tuple[str, CitedLine] | None:
        """Return the error in a line. A fatal line without one gets the fatal error just before it."""
        error = (sight.facts["error"], line) if "error" in sight.facts else None
        if not (topic.is_fatal and sight.server):
            return error
        if error:
            self._errors[sight.server] = error
        last = self._errors.get(sight.server)
        return last if last and line.time_us - last[1].time_us <= US_PER_S else None

    def fatal_errors(self) -> Iterator[Statement]:
        """Yield the errors that have stopped the Raft of a server."""
        return self._about((*_STRAY, *self._account.log.files[0].pattern.topics), is_fatal=True)

    def strays(self) -> Iterator[Statement]:
        """Yield the other problems in the lines whose writer is unknown, the most serious first."""
        return self._about(_STRAY, is_fatal=False)

    def topics(self) -> Iterator[Statement]:
        """Yield what the other topics say, in the order of their pattern."""
        return self._about(self._account.log.files[0].pattern.topics, is_fatal=False)

    def _about(self, topics: Sequence[LineTopic], *, is_fatal: bool) -> Iterator[Statement]:
        for topic in topics:
            if topic.is_fatal == is_fatal:
                yield from self._statements(topic)

    def advice(self) -> list[str]:
        """Return which lines tell more about the topics."""
        return [*dict.fromkeys(topic.fetch for topic in self._episodes if topic.fetch)]

    def _statements(self, topic: LineTopic) -> Iterator[Statement]:
        """Yield the episodes with the longest delays, or else the last ones."""
        episodes = self._episodes.get(topic, [])
        chosen = sorted(episodes, key=lambda episode: episode.longest_us)[-_MOST_ALIKE:]
        for at, episode in enumerate(sorted(chosen, key=lambda episode: episode.first.time_us), 1):
            text = self._text(topic, episode)
            if not episode.first.server:
                text = f"{text.removesuffix('.')}. {WRITER_UNKNOWN}"
            if at == len(chosen) < len(episodes):
                text += f" The logs show at least {len(episodes) - at:,} more like this."
            lines = [
                episode.first,
                episode.longest,
                episode.last,
                episode.error and episode.error[1],
            ]
            yield Statement(text, "seen", lines, episode.first.server)

    def _text(self, topic: LineTopic, episode: _Episode) -> str:
        """Fill in the sentences of a topic. A later sentence is left out if the lines lack its value."""
        server = episode.first.server
        values = {
            "server": self._words.name(server) if server else "a server",
            "subject": episode.subject,
            "error": episode.error[0] if episode.error else "",
            "delay": span_text(episode.longest_us) if episode.longest_us else "",
            **dict.fromkeys(TOPIC_VALUES, ""),
            **{name: trend.text(episode.count) for name, trend in episode.trends.items()},
            "when": when_repeated(self._words, episode.first, episode.last, episode.count),
        }
        first, *later = re.split(r"(?<=\.) ", topic.says)
        kept = [text for text in later if all(map(values.get, _PLACEHOLDER.findall(text)))]
        text = _PLACEHOLDER.sub(lambda found: values[found[1]], " ".join([first, *kept]))
        return text if server else text[:1].upper() + text[1:]
