"""The lines of the chronicle, and how those of one wave become one line."""

from collections.abc import Hashable, Iterable
from functools import lru_cache

import attrs

from raftviz.core.changes.change import Change, ChangeKind
from raftviz.core.changes.detection import changes_of, kinds_of
from raftviz.core.explain.event_words.action_text import act_sentence
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.events.facts import fact_sentence
from raftviz.core.explain.events.milestone_text import milestone_words
from raftviz.core.explain.events.outcomes import event_headline, headline
from raftviz.core.explain.events.wave_text import headline_events, is_summed_up, short_wave_text
from raftviz.core.properties.checker import Checker
from raftviz.core.session.milestone_index import Milestones, moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority
from raftviz.core.session.waves import Wave, wave_at, wave_reach
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft.sentences import Phrase, Text, as_phrase, paragraph

_MOST_IN_WAVE = 30
"""After a milestone, the rest of its wave is searched among this number of minor events."""

_CACHED_WAVES = 4_096
"""Each new milestone lists all lines again, so their waves and their texts are cached."""

_OF_RECEIVERS = frozenset({
    MilestoneKind.VOTE, MilestoneKind.LOG_BEHIND, MilestoneKind.FIRST_COPY, MilestoneKind.COPY,
    MilestoneKind.MAJORITY, MilestoneKind.CATCH_UP, MilestoneKind.REPAIR,
})  # fmt: skip
_CONCLUSIONS = frozenset({MilestoneKind.TIE, MilestoneKind.VIOLATION})
_LAST_IN_WAVE = frozenset({
    MilestoneKind.WIN, MilestoneKind.COMMIT, MilestoneKind.ACTION, MilestoneKind.REQUEST, MilestoneKind.RETRY,
})  # fmt: skip
"""No line follows these in the same wave, so their waves need not be searched."""


@attrs.frozen
class ChronicleLine:
    """A line of the chronicle. It leads to the event ``number``. A heading leads to the start of its term."""

    phrase: Phrase = attrs.field(converter=as_phrase)
    number: int
    time_us: int
    term: int
    note: str = ""
    """A remark below the text, such as the time without a leader."""
    is_heading: bool = False
    is_violation: bool = False
    stands_for_earlier: bool = False
    """Whether this first line replaces all earlier lines."""
    is_result: bool = False
    """Whether the line tells a win, a commit, a deletion or a violation."""
    priority: Priority = Priority.NORMAL
    """Among the lines of one event, the most important comes last, because the others have led to it."""
    fold: Hashable = None
    """The key with which ``Chronicle.lines`` unfolds the lines that this line stands for."""
    folded: int = 0
    """The number of these lines. It is negative while they are unfolded."""
    kind: MilestoneKind | None = None

    @property
    def text(self) -> str:
        """The text of the line."""
        return str(self.phrase)


class WaveLines:
    """Joins the lines of each wave of a branch."""

    def __init__(self, milestones: Milestones) -> None:
        self._milestones = milestones
        self._wave_at = lru_cache(_CACHED_WAVES)(wave_at)
        self._joined_line = lru_cache(_CACHED_WAVES)(_joined_line)

    def _wave(self, number: int, kind: MilestoneKind | None, moment: Moment) -> Wave | None:
        """Return the wave of a milestone up to a moment, or None if no further line can join it."""
        if kind is None or kind in _LAST_IN_WAVE:
            return None
        after = moment_after(moment, number + 1)
        if after.network.is_whiteboard:
            return None
        # Search only as far as necessary, so that later moments repeat the same cached call.
        until, reach = after.count, wave_reach(moment)
        while True:
            until = min(until + 2 * reach, moment.count)
            violations = self._milestones.checker.violations_at(moment.branch, until)
            wave = self._wave_at(after, frozenset(found.event for found in violations), until)
            if wave is None or until == moment.count or wave.end.count + reach <= until:
                return wave

    def count(self, milestones: Iterable[Milestone], moment: Moment) -> int:
        """Return the number of lines that these milestones need."""
        firsts: set[int] = set()
        wave: Wave | None = None
        for milestone in milestones:
            if not wave or milestone.number not in wave.numbers or milestone.kind in _LAST_IN_WAVE:
                wave = self._wave(milestone.number, milestone.kind, moment)
            firsts.add(wave.numbers[0] if wave else milestone.number)
        return len(firsts)

    def late_arrivals(self, moment: Moment) -> int:
        """Count the events after the last milestone that can belong to its wave, and so change its line."""
        branch = moment.branch
        newest = self._milestones.newest(branch, moment.count)
        if newest is None or not newest.priority or newest.kind in _LAST_IN_WAVE:
            return 0
        if not isinstance(first := branch[newest.number].event, Delivered):
            return 0
        minor = self._milestones.minor_between(branch, newest.number, moment.count)
        return sum(
            isinstance(event, Wrote)
            or (isinstance(event, Delivered | Lost) and event.flight.cause == first.flight.cause)
            for event in (branch[number].event for number in minor[:_MOST_IN_WAVE])
        )

    def joined(self, lines: list[ChronicleLine], moment: Moment) -> list[ChronicleLine]:
        """Return one line for each wave."""
        groups: list[tuple[Wave | None, list[ChronicleLine]]] = []
        last = -1
        for line in lines:
            if line.is_heading or line.stands_for_earlier:
                groups.append((None, [line]))
                last = -1
            elif line.number <= last:
                groups[-1][1].append(line)
            else:
                wave = self._wave(line.number, line.kind, moment)
                groups.append((wave, [line]))
                last = wave.numbers[-1] if wave else -1
                if line.kind is MilestoneKind.COMMIT and line.priority is Priority.DETAIL:
                    last = line.number  # The same event has another line.
        return [self._line(wave, group, moment) for wave, group in groups]

    def _line(self, wave: Wave | None, lines: list[ChronicleLine], moment: Moment) -> ChronicleLine:
        if len(lines) == 1 and not (wave and (wave.numbers[1:] or lines[0].kind in _OF_RECEIVERS)):
            return lines[0]
        return self._joined_line(wave, tuple(lines), moment.branch)


def _joined_line(
    wave: Wave | None, lines: tuple[ChronicleLine, ...], branch: Branch
) -> ChronicleLine:
    main = max(lines, key=lambda line: (bool(line.folded), line.priority))
    is_violation = any(line.is_violation for line in lines)
    number = headline_events(wave)[-1] if wave and not is_violation else lines[-1].number
    current = (line for line in lines if not (wave and is_summed_up(line.number, wave)))
    phrases, note = [line.phrase for line in current], main.note
    if wave and (
        all(line.kind in _OF_RECEIVERS for line in lines)
        or all(line.number != number for line in lines)
        or len({branch[number].part for number in wave.numbers}) > 1
    ):
        phrases = [
            short_wave_text(wave),
            *(line.phrase for line in lines if line.kind in _CONCLUSIONS),
        ]
    if main.folded and phrases != [main.phrase]:
        note = ""  # It counts the repetitions of another sentence.
    sentences = {str(sentence): sentence for phrase in phrases for sentence in phrase.items}
    return attrs.evolve(
        main,
        phrase=paragraph(*sentences.values()),
        number=number,
        time_us=branch[number].time_us,
        note=note,
        is_violation=is_violation,
        is_result=any(line.is_result for line in lines),
    )


def hides_step_down(milestone: Milestone, record: Record) -> bool:
    """Return whether a leader has stepped down in an event whose milestone tells something else."""
    tells_other = milestone.kind in (MilestoneKind.OVERWRITE, MilestoneKind.VIOLATION)
    return tells_other and ChangeKind.STEP_DOWN in kinds_of(record)


def rejection_in(record: Record) -> Change | None:
    """Return the change in which a server has rejected the request of a leader, or None."""
    changes = changes_of(record)
    return next((change for change in changes if change.kind is ChangeKind.REJECTION), None)


def milestone_line(
    milestone: Milestone, moment: Moment, checker: Checker, *, tells_waves: bool
) -> Text:
    """Return the short sentence about a milestone."""
    record, naming = moment.branch[milestone.number], moment.naming
    after, event = record.after, record.event
    if moment.secrecy.hides_explanations:
        return fact_sentence(record, milestone, moment)
    if milestone.kind is MilestoneKind.VIOLATION:
        violations = checker.violations_at(moment.branch, milestone.number + 1)
        sentences = dict.fromkeys(
            f"{violation.heading}."
            if violation.is_difference
            else f"{violation.property.title} was violated."
            for violation in violations
            if violation.event == milestone.number
        )
        return " ".join(sentences)
    rejection = rejection_in(record) if milestone.kind is MilestoneKind.REPAIR else None
    words = ChangeText(rejection, moment) if rejection else milestone_words(milestone, moment)
    is_wave = (
        tells_waves and not moment.history.network_at(moment.branch, milestone.number).is_whiteboard
    )
    has_reason = milestone.kind in (MilestoneKind.LOG_BEHIND, MilestoneKind.STEP_DOWN) or (
        is_wave and milestone.kind is MilestoneKind.COMMIT
    )
    line = words.with_reason if has_reason else words.sentence
    if line and not record.is_part:
        return line
    if milestone.kind is not MilestoneKind.ACTION or record.is_part:
        return event_headline(moment_after(moment, milestone.number + 1)).phrase
    if isinstance(event, ActionPerformed) and not (isinstance(after, Host) or record.has(DECIDED)):
        return act_sentence(event, record.part, naming=naming)
    return headline(record, naming).phrase
