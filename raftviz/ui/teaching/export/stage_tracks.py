"""Lists what the stage of a shared page shows after each event: its subject, its ring and its logs."""

from collections.abc import Generator, Iterable, Mapping, Sequence

from raftviz.core.explain.captions.caption import caption_at
from raftviz.core.explain.events.subject import SentenceSubject, milestone_subject, subject_of
from raftviz.core.properties.properties import Violation
from raftviz.core.session.moves import rests
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.ui.stage.layout import StageLayout
from raftviz.ui.stage.model.state import StageState, quieted, stage_state, without_bug_badge
from raftviz.ui.stage.motion.cues import cues_between, is_continuous
from raftviz.ui.stage.ring.frames import beside_ring
from raftviz.ui.teaching.export.diagram_tracks import DiagramTracks
from raftviz.ui.teaching.export.drawings import Drawings, ValueTrack
from raftviz.ui.teaching.export.log_tracks import LogTracks
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols


class StageTracks:
    """Collects what the stage shows. Pass all moments of the stretch to ``observing``, in order.

    The reader decides which event the sentence is about, so the script outlines its subject. All
    other remarks in the logs are about the last milestone that has a sentence.
    """

    def __init__(
        self,
        drawings: Drawings,
        family: str,
        stretch: Stretch,
        areas: StageLayout,
        text_scale: float,
    ) -> None:
        """Create the tracks of the ring and the logs. ``family`` names the font, and ``areas`` has their sizes."""
        self._stretch, symbols = stretch, ShapeSymbols(drawings, family)
        self.diagram = DiagramTracks(symbols, stretch, areas.ring[2:], text_scale)
        self._ring = areas.ring[2:], text_scale
        self._logs = LogTracks(drawings, family, stretch, areas)
        milestones = stretch.cursor.milestones
        period = stretch.branch, stretch.start.count, stretch.end.count
        self._milestones = {
            milestone.number + 1: milestone for milestone in milestones.between(*period)
        }
        self._told = {milestone.number + 1 for milestone in milestones.told_between(*period)}
        self.has_bug_badge = True
        self.is_quiet = False
        """Whether the stage leaves all sentences and outlines to a lesson."""
        self.observed_subjects: dict[int, tuple[SentenceSubject, SentenceSubject]] = {}
        """For each count in the last call of ``observing``, the subjects of its event and of the logs."""
        self._subjects = ValueTrack()
        self._state: StageState | None = None
        self._shown_state: StageState | None = None
        self._violations: tuple[Violation, ...] = ()
        self._told_subject: SentenceSubject | None = None

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        return {
            "subjects": self._subjects,
            "diagram": self.diagram.data,
            "logs": self._logs.data,
        }

    @property
    def kinds(self) -> set[str]:
        """The ids of the rows of the legend that explain the symbols so far."""
        return self._logs.kinds | self.diagram.kinds

    def rest(self, subject: SentenceSubject, state: StageState) -> dict[str, object]:
        """Return what the stage marks and draws at a resting caption whose moment has been observed."""
        return {
            "subject": outlined(self._shown(subject), state),
            "groups": self.diagram.groups(subject, state),
            "named": self.diagram.messages.named(subject),
            "fields": self.diagram.messages.fields(subject, state),
        }

    def _shown(self, subject: SentenceSubject) -> SentenceSubject:
        return subject.unmarked() if self.is_quiet else subject

    def observing(
        self, moments: Iterable[Moment], violations: Mapping[int, Sequence[Violation]]
    ) -> Generator[None, None, list[StageState]]:
        """Add the next moments, and return their states. ``violations`` has those of each moment's count."""
        start, steps, cued = self._stretch.start.count, [], {}
        states = [(at, self._next_state(at, violations.get(at.count, ()))) for at in moments]
        for moment, state in states:
            count, violated = moment.count, violations.get(moment.count, ())
            before, self._shown_state = self._shown_state, state
            is_next = before and is_continuous(before.moment, state.moment)
            if before and is_next and (cues := [*cues_between(before, state)]):
                cued[count - start] = before, state, cues
            if state.is_whiteboard and rests(moment):
                caption = caption_at(moment, self._stretch.cursor.milestones)
                self._told_subject = subject = caption.subject
            elif self._told_subject is None:
                told = self._stretch.cursor.milestones.told_moment(moment)
                self._told_subject = subject = subject_of(told, violated)
            else:
                subject = milestone_subject(moment, self._milestones.get(count), violated)
                if violated or count in self._told:
                    self._told_subject = subject
            self._subjects.observe(count - start, outlined(self._shown(subject), state))
            steps.append((count - start, state, subject, self._told_subject))
        self.observed_subjects = {start + count: (own, told) for count, _, own, told in steps}
        yield
        self.diagram.observe([(count, state, subject) for count, state, subject, _ in steps])
        for count, event in cued.items():
            self.diagram.observe_motions(count, *event)
        yield
        self._logs.observe(
            [(count, beside_ring(state, *self._ring), told) for count, state, _, told in steps],
            {count: cues for count, (_, _, cues) in cued.items()},
        )
        return [state for _, state in states]

    def _next_state(self, moment: Moment, violated: Sequence[Violation]) -> StageState:
        if violated:
            self._violations += tuple(violated)
        state = self._state = stage_state(moment, self._violations, before=self._state)
        if not self.has_bug_badge:
            state = without_bug_badge(state)
        return quieted(state) if self.is_quiet else state


def outlined(subject: SentenceSubject, state: StageState) -> tuple[object, ...]:
    """Return the actors of a subject, and the first and the last index of its entries, unless they are deleted.

    A resting caption instead lists the server and the index of each marked entry.
    """
    if not subject.is_outlined:
        return ((),)
    actors, entries = subject.actors, subject.entries
    if subject.messages is not None:
        hosts = state.cluster.hosts
        own = [
            (actor, entry.index)
            for actor in actors
            for entry in entries
            if actor in hosts and shown_log(hosts[actor]).term_at(entry.index) == entry.term
        ]
        return actors, 0, 0, (*own, *subject.copies)
    host = state.cluster.hosts.get(actors[0]) if actors and entries else None
    if host is None or host.server.log.term_at(entries[0].index) not in (None, entries[0].term):
        return (actors,)
    return actors, entries[0].index, entries[-1].index
