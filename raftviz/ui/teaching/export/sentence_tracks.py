"""Lists what a shared page says in words: the sentence below the stage, its steps, and the chronicle."""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache

import attrs

from raftviz.core.explain.captions.caption import Caption, caption_at
from raftviz.core.explain.captions.hidden_ideas import shown_headline, shown_text
from raftviz.core.explain.events.outcomes import (
    Headline,
    milestone_headline,
    moment_headline,
    protection_note,
    silence,
)
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.history.chronicle_lines import ChronicleLine
from raftviz.core.explain.pages.waiting_clients import waiting_note
from raftviz.core.explain.rule_checks.decision_steps import (
    ARROW,
    Decision,
    decider_prefix,
    decision_at,
    notable_decision,
)
from raftviz.core.properties.properties import Violation
from raftviz.core.reason_words.table import reason_phrase
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.session.moves import rests
from raftviz.core.session.notability import Notability, notability
from raftviz.core.session.significance import (
    after_last_significant,
    after_main_event,
    ends_fine_step,
    matters,
)
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.messages import carries_data
from raftviz.raft.reasons import ALREADY_DURABLE, HEAR_HEARTBEAT, NOTHING_NEW, SEND_HEARTBEAT
from raftviz.raft.sentences import Text, paragraph
from raftviz.ui.teaching.export.drawings import Table, ValueTrack
from raftviz.ui.teaching.export.wave_tracks import WaveTracks

MOST_DECISIONS = 5_000
"""In a page with more events, the events of background traffic have a sentence, but no steps.

To find the steps, raftviz repeats the server's decision. This takes longer than the simulation.
To save time, such a page also omits the values of heartbeats, and messages that still wait for a disk.
"""

_MOST_LINES = 1_000
"""The chronicle of a page begins with the line before this number of lines."""

_REPEATED = frozenset({SEND_HEARTBEAT.id, HEAR_HEARTBEAT.id, NOTHING_NEW.id, ALREADY_DURABLE.id})
"""The ids of frequent reasons whose sentences name no entry."""

_Texts = tuple[int, ...]
"""How notable an event is, and the numbers of its headline, other sentences, section, details, check and outcome."""


class SentenceTracks:
    """Collects the texts about each event. Call ``prepare`` for the next moments, then ``observe`` for each."""

    def __init__(
        self, texts: Table, stretch: Stretch, *, tells_significant_events: bool = False
    ) -> None:
        """Find the milestones of the stretch, and begin with empty tracks. ``texts`` numbers the sentences."""
        self._texts, self._stretch, self._tells_significant_events = (
            texts,
            stretch,
            tells_significant_events,
        )
        self._milestones = milestones = stretch.cursor.milestones
        period = stretch.branch, stretch.start.count, stretch.end.count
        self._told = {
            milestone.number + 1: milestone for milestone in milestones.told_between(*period)
        }
        between = milestones.between(*period)
        self._stops = [
            milestone.number + 1
            for milestone in between
            if milestone.priority and milestones.is_stop(stretch.branch, milestone.number)
        ]
        self._by_count = {milestone.number + 1: milestone for milestone in between}
        self._detailed = {milestone.number + 1 for milestone in between if milestone.priority}
        self._has_all_steps = len(stretch) <= MOST_DECISIONS
        self._events: list[tuple[int, ...]] = []
        self._is_visible: list[int] = []
        """0 if an event is not significant. Otherwise 1, plus the number of events since the one that its step tells."""
        self._waves = WaveTracks(stretch)
        self.wave: Caption | None = None
        """The caption of the wave up to the last observed moment, if its event belongs to one."""
        self._captions: dict[int, Caption | None] = {}
        """The result of ``WaveTracks.observe`` for each prepared count that tells waves."""
        self._wave_steps: dict[int, Decision | None] = {}
        """The decisions of the prepared waves, by the counts of their main events."""
        self._repeated: dict[object, tuple[Headline, _Texts]] = {}
        self._reasons = lru_cache(maxsize=1)(self._reasons_before)
        """The steps of a growing wave are mostly about the same event."""
        self._silence = ValueTrack()
        self._before_us = int(stretch.start.time_us)
        self._secret: dict[bool, Moment] = {}
        """The last moments that readers can see before they give an answer (True), and before they know it."""

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        start = self._stretch.start.count
        told = [
            (
                count - start,
                milestone.priority,
                milestone.is_urgent and milestone.kind is not MilestoneKind.RESPONSE,
            )
            for count, milestone in self._told.items()
        ]
        return {
            "events": [*zip(*self._events, strict=True)],
            "isVisible": self._is_visible,
            "waves": self._waves.data if self._tells_significant_events else None,
            "milestones": told,
            "stops": [count - start for count in self._stops if count not in self._told],
            "silence": self._silence,
        }

    def prepare(
        self, moments: Sequence[Moment], violations: Mapping[int, Sequence[Violation]]
    ) -> None:
        """Tell the waves of the next moments. As for the logs, separate loops are faster."""
        telling = [
            moment
            for moment in moments
            if self._tells_significant_events
            and not (moment.network.is_whiteboard or moment.secrecy.hides_explanations)
        ]
        self._captions = self._waves.observe(telling, violations)
        mains = {
            main.count: (main, caption.headline.reason)
            for count, caption in self._captions.items()
            if caption and (main := caption.explained) and self._wave_has_steps(count, main)
        }
        # ``notable_decision`` omits heartbeats, but in a wave they are significant.
        self._wave_steps = {count: decision_at(*main) for count, main in mains.items()}

    def _wave_has_steps(self, count: int, main: Moment) -> bool:
        is_first = count == self._stretch.start.count
        return self._has_all_steps or is_first or main.count in self._detailed

    def observe(
        self,
        count: int,
        moment: Moment,
        violated: Sequence[Violation],
        *,
        lacks_leader: bool,
        all_follow: bool = False,
    ) -> Headline:
        """Add the texts after the first ``count`` events of the page, and return the sentence.

        The last of these events has ``violated`` properties.
        """
        last = moment.last
        if moment.secrecy.hides_conclusions:
            self._secret[moment.secrecy.hides_explanations] = moment
        tells_significant_events = (
            self._tells_significant_events and not moment.network.is_whiteboard
        )
        tells_waves = moment.count in self._captions
        self.wave = self._captions.get(moment.count)
        if self.wave:
            told, texts = self._about_wave(self.wave, moment)
        elif not count and tells_significant_events:
            told, texts = self._about(
                after_last_significant(moment, self._milestones), violated, has_steps=True
            )
        elif not count or moment.network.is_whiteboard:
            told, texts = self._about(
                self._milestones.told_moment(moment), violated, has_steps=True
            )
        elif last and not violated and self._is_repeated(moment, last, is_idle=tells_waves):
            told, texts = self._about_repeated(moment, last)
        else:
            has_steps = self._has_all_steps or moment.count in self._detailed
            told, texts = self._about(moment, violated, has_steps=has_steps)
        if violated or not count or self.wave:
            self._is_visible.append(1)
        elif not tells_waves and ends_fine_step(moment):
            self._is_visible.append(1 + min(moment.count - after_main_event(moment).count, count))
        else:
            self._is_visible.append(0)
        self._events.append((moment.time_us - self._before_us, *texts))
        self._before_us = moment.time_us
        remark = silence(moment) if lacks_leader else ""
        if not (lacks_leader or all_follow):  # Only a server without a leader wants an election.
            remark = protection_note(moment)
        if tells_waves and not remark:
            remark = waiting_note(moment)
        self._silence.observe(count, self._texts.number(remark) if remark else 0)
        return told

    def rest(self, caption: Caption) -> dict[str, object]:
        """Return the event that a resting caption tells, and its texts."""
        told, explained = caption.headline, caption.explained
        lines = [self._texts.number(str(line)) for line in told.lines]
        if explained is None:
            return {"told": 0, "texts": (Notability.ROUTINE, *lines, 0, 0, 0, 0)}
        _, (level, _, _, section, details, check, _) = self._about(
            explained, [told.violation] if told.violation else [], has_steps=True
        )
        steps = self._steps(explained, told) if check else (0, 0)
        return {
            "told": max(0, explained.count - self._stretch.start.count),
            "texts": (level, *lines, section, details, *steps),
        }

    def captions(self) -> list[tuple[int, ...]]:
        """Return the notes of a scenario: their first and last counts, whether they end it, and their lines."""
        stretch, start = self._stretch, self._stretch.start.count
        return [
            (
                note.mark.count - start,
                note.last_count_on(stretch.branch) - start,
                note.end_us is not None,
                *(self._texts.number(str(line)) for line in Headline(note.phrase, "").lines),
            )
            for note in stretch.cursor.narration.notes(stretch.moment(stretch.end.count))
            if start <= note.last_count and note.mark.count <= stretch.end.count
        ]

    def _is_repeated(self, moment: Moment, last: Record, *, is_idle: bool) -> bool:
        """Return whether the last event is routine, so that its reason decides its sentence.

        If it ``is_idle``, it is already known to be insignificant.
        """
        because = last.because
        is_routine = (is_idle or not self._has_all_steps) and moment.count not in self._by_count
        sends_data = any(carries_data(flight.message) for flight in last.flights)
        if sends_data and not last.has(ALREADY_DURABLE):
            return False
        may_matter = not is_idle and last.has(SEND_HEARTBEAT)
        if may_matter and any(matters(flight, moment) for flight in last.flights):
            return False
        return is_routine and len(because) == 1 and because[0].reason.id in _REPEATED

    def _about(
        self, moment: Moment, violated: Sequence[Violation], *, has_steps: bool
    ) -> tuple[Headline, _Texts]:
        secrecy = moment.secrecy
        last = None if secrecy.hides_explanations else moment.last
        if secrecy.hides_explanations and rests(moment):
            told = caption_at(moment, self._milestones).headline
        elif last is None or has_steps or violated:
            told = moment_headline(moment, violated)
        else:
            told = milestone_headline(moment, self._by_count.get(moment.count))
        return self._numbered(told, moment, has_steps=has_steps)

    def _about_repeated(self, moment: Moment, last: Record) -> tuple[Headline, _Texts]:
        because = last.because[0]
        key = because.reason.id, because.wording, *because.values.items()
        if key not in self._repeated:
            self._repeated[key] = self._about(moment, (), has_steps=False)
        told, texts = self._repeated[key]
        if self._has_all_steps and moment.secrecy.shows_terms:
            texts = (*texts[:-2], *self._steps(moment, told))
        return told, texts

    def _about_wave(self, wave: Caption, moment: Moment) -> tuple[Headline, _Texts]:
        main = wave.explained or moment
        has_steps = self._wave_has_steps(moment.count, main)
        told, texts = self._numbered(wave.headline, main, has_steps=has_steps)
        if moment.last and main is not moment and not told.is_violation:
            texts = (notability(moment.last), *texts[1:])
        return told, texts

    def _numbered(
        self, told: Headline, moment: Moment, *, has_steps: bool
    ) -> tuple[Headline, _Texts]:
        """Store a sentence together with the reasons of the last event before a moment."""
        secrecy, number = moment.secrecy, self._texts.number
        last = None if secrecy.hides_explanations else moment.last
        details: Text = self._reasons(moment.count) if last else ""
        if told.is_violation and (violation := told.violation):
            name = secrecy.property_name(violation.property.title)
            details = paragraph(f"{name} is violated.", violation.account)
        if not secrecy.shows_terms:
            told, details = shown_headline(told, moment), shown_text(details, moment)
            has_steps = False
        if (naming := moment.naming).clients:
            told = attrs.evolve(told, phrase=naming.renamed(told.phrase))
            details = naming.renamed(details)
        level = notability(last) if last else Notability.ROUTINE
        return told, (
            Notability.VIOLATION if told.is_violation else level,
            *(number(str(line)) for line in told.lines),
            number(told.section),
            number(str(details)),
            *(self._steps(moment, told) if has_steps and last else (0, 0)),
        )

    def _reasons_before(self, count: int) -> Text:
        return paragraph(*map(reason_phrase, self._stretch.branch[count - 1].because))

    def _steps(self, moment: Moment, told: Headline) -> tuple[int, int]:
        """Return the numbers of the check that has decided, and of its outcome."""
        is_known = moment.count in self._wave_steps
        decision = self._wave_steps[moment.count] if is_known else notable_decision(moment)
        if decision is None or (check := decision.check) is None:
            return 0, 0
        server = moment.branch[moment.count - 1].part
        prefix = decider_prefix(server, told.phrase, moment.naming)
        outcome = decision.outcome and f" {ARROW}{decision.outcome}"
        return self._texts.number(prefix + check.text), self._texts.number(outcome)

    def chronicle(self, secrecy: Secrecy) -> Iterator[ChronicleLine]:
        """Yield the lines of the chronicle that are about events of the page, with the headings of their terms."""
        stretch, heading = self._stretch, None
        lines = self._lines(stretch.moment(stretch.end.count))
        for secret in sorted(self._secret.values(), key=lambda moment: -moment.count):
            lines = [*self._lines(secret), *(line for line in lines if line.number >= secret.count)]
        for line in lines:
            if line.is_heading:
                heading = None if secrecy.precedes_terms else line
            elif line.number >= stretch.start.count and not line.is_violation:
                moment = stretch.moment(line.number + 1, secrecy)
                phrase = shown_headline(Headline(line.phrase, ""), moment).phrase
                yield from (heading,) if heading else ()
                yield attrs.evolve(line, phrase=phrase)
                heading = None

    def _lines(self, moment: Moment) -> list[ChronicleLine]:
        chronicle = Chronicle(
            self._milestones, moment.branch, tells_waves=self._tells_significant_events
        )
        return chronicle.lines(moment, most=_MOST_LINES)
