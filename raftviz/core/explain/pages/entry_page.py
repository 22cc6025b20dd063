"""Collect the sentences of an answer about an entry, and keep the answer within its length limit."""

import attrs

from raftviz.core.explain.causes import entry_facts as facts
from raftviz.core.explain.causes.blames import blamed_by, cause_words
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.setting_causes import effective_bugs
from raftviz.core.explain.event_words.bug_text import bug_words
from raftviz.core.explain.pages.answer import RollCall, WhyAnswer, WhySentence
from raftviz.core.explain.pages.answer_form import MOST_SENTENCES, MOST_WORDS
from raftviz.core.explain.pages.election_words import word_count
from raftviz.core.explain.pages.entry_questions import entry_name
from raftviz.core.explain.pages.roll_words import (
    ExchangeLine,
    WhyFragment,
    is_denied_by,
    line_of,
    sum_up,
)
from raftviz.core.session.selection import PickedQuestion
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.quorum_counts import QuorumCount
from raftviz.core.sim.server_cluster import replaced_rules
from raftviz.raft.log import Entry
from raftviz.raft.sentences import NOTHING_SAID, Phrase, capitalized, paragraph
from raftviz.raft.state_machine import passenger_of

UNTOLD = "The recording doesn't show what happened to the copies of {entry}."

_RULES = frozenset((
    "leader_commit_index", "replicated_index", "match_index_after_success", "commit_index_from",
    "entries_match", "merge_entries", "keeps_committed", "kept_at_conflict", "log_with_new_leader",
    "acknowledged_index",
))  # fmt: skip
"""The functions of ``Rules`` that affect entries. Bugs in other functions, such as those for votes, are not named."""


@attrs.define
class EntryPage:
    """Builds an answer about an entry, sentence by sentence. If it gets too long, the last sentences are omitted."""

    past: RunPast
    entry: Entry
    picked: PickedQuestion
    question: Phrase
    event: int = -1
    rule: str = ""
    parts: list[WhyFragment] = attrs.Factory(list)
    roll_call: RollCall | None = None
    what_follows: Phrase = NOTHING_SAID

    @property
    def count(self) -> QuorumCount | None:
        """What the leader has counted in the roll call."""
        return self.roll_call.count if self.roll_call else None

    @property
    def lines(self) -> list[ExchangeLine]:
        """The lines of the roll call that describe messages, which excludes the leader's own line."""
        lines = self.roll_call.lines if self.roll_call else ()
        return [line for line in lines if isinstance(line, ExchangeLine)]

    def say(self, template: str, /, **values: object) -> Phrase:
        """Fill a template, in which ``{entry}`` names the entry."""
        past = self.past
        if (
            template.startswith("{entry}")
            and self.entry.command
            and not passenger_of(self.entry.text)
        ):
            template = "The entry " + template  # A capital letter would change the command.
        was = "was" if past.is_over else "is"
        return past.say(template, entry=entry_name(past, self.entry), be=was, **values)

    def add(self, template: str, /, *events: int, **values: object) -> None:
        """Add a sentence about ``events``. In the template, ``{cause}`` blames the action of the first event."""
        blamed = events[:1] if "{cause}" in template else ()
        text = self.say(template, cause=cause_words(self.past, *blamed, link="when"), **values)
        self.parts.append(WhyFragment(text, tuple(it for it in events if it >= 0), blamed))

    def add_summary(
        self,
        template: str,
        then: RunPast,
        spare: int = 0,
        *,
        blames: bool = False,
        **values: object,
    ) -> bool:
        """Add a sentence in which ``{summary}`` sums up the roll call. Leave ``spare`` words for later sentences.

        If it ``blames``, the summary tells what actions stopped instead of what became of the last requests.
        """
        roll_call = (
            _only_blamed(then, self.roll_call) if self.roll_call and blames else self.roll_call
        )
        room = (
            MOST_WORDS
            - spare
            - word_count(*self.parts, WhyFragment(self.say(template, summary="", **values)))
        )
        if summary := roll_call and sum_up(then, roll_call, min(room, 26)):
            text = self.say(template, summary=summary.text, **values)
            self.parts.append(attrs.evolve(summary, text=text))
        return bool(summary)

    def add_changed_rule(self, event: int) -> None:
        """Name the changed rule about logs or commits that has decided an event, unless it is secret."""
        changed = () if hides_rules(self.past.moment) else effective_bugs(self.past.index, event)
        if bugs := tuple(bug for bug in changed if not _RULES.isdisjoint(replaced_rules((bug,)))):
            self.add("This happened because of {bugs}.", event, bugs=bug_words(bugs))

    def finished(self) -> WhyAnswer:
        """Return the finished answer. Sentences are dropped from its end until it fits the length limit."""
        parts = [part for part in self.parts if part][:MOST_SENTENCES]
        while parts[1:] and word_count(*parts) > MOST_WORDS:
            parts.pop()
        moment, entry = self.past.moment, self.entry
        event = self.picked.event if self.picked.event >= 0 else self.event
        event = event if event >= 0 else moment.count - 1
        holders = facts.known_hosts(self.past.as_of(event).moment)
        return WhyAnswer(
            self.question,
            tuple(WhySentence(paragraph(capitalized(it.text)), it.events) for it in parts),
            event,
            self.rule,
            frozenset((host.id, entry.index) for host in holders if facts.has_entry(host, entry)),
            roll_call=self.roll_call,
            blamed=blamed_by(part.blamed for part in parts),
            what_follows=NOTHING_SAID if self.past.is_over else self.what_follows,
        )


def _only_blamed(past: RunPast, roll_call: RollCall) -> RollCall:
    """Return a roll call for a summary of what actions stopped, whatever became of later requests.

    If one action alone stopped enough requests to prevent the majority, the others are left out.
    """
    lines = [
        line
        for line in roll_call.lines
        if isinstance(line, ExchangeLine) and line.decides and line.blamed
        if line.fate is not Fate.NEVER_SENT and not line.exchanges[0].agrees
    ]
    actions = blamed_by(line.blamed for line in lines)
    for action in actions:
        if is_denied_by(roll_call.count, own := [it for it in lines if action in it.blamed]):
            actions, lines = (action,), own
            roll_call = attrs.evolve(roll_call, lines=tuple(own))
            break
    stopped = {
        line.server: [it for it in line.exchanges if not {*actions}.isdisjoint(it.blamed)]
        for line in lines
    }
    is_partial = any(line.exchanges[0] not in stopped[line.server] for line in lines)
    retold = {
        line.server: line_of(
            past,
            attrs.evolve(line.wording, is_partial=is_partial),
            stopped[line.server],
            decides=True,
        )
        for line in lines
    }
    return attrs.evolve(roll_call, lines=tuple(retold.get(it.server, it) for it in roll_call.lines))


def next_heartbeat(past: RunPast, leader: Host) -> str:
    """Return when a leader sends its next heartbeat, such as “ at 459 ms”, or "" if no simulated timer is running."""
    moment = past.moment
    has_clock = leader.is_up and not (moment.network.is_whiteboard or moment.history.is_recording)
    return moment.history.times.when("at", leader.timer_us, 0) if has_clock else ""
