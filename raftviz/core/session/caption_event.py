"""Choose the event that the sentence below the stage tells, and keep it long enough to be read."""

from collections.abc import Callable

from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority
from raftviz.core.session.session import Session
from raftviz.core.session.waves import continues_wave
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.secrecy.rules import NO_SECRETS

CAPTION_STAYS_S = 2.0
"""Without auto-pauses, a caption stays for these seconds of playback, or until a milestone of higher priority."""


class CaptionEvent:
    """Chooses the event that the sentence tells: a milestone, or the event onto which the user has stepped.

    Call ``follow`` whenever the displayed time changes, and when playback starts or stops.
    A milestone for which ``is_outdated`` is true gives way to a later one at once.
    """

    def __init__(self, is_outdated: Callable[[Milestone, Moment], bool]) -> None:
        self._is_outdated = is_outdated
        self._branch: Branch | None = None
        self._read = 0
        """The number of events in the branch that have been read so far."""
        self._count = 0
        """The number of events up to and including the event that the sentence tells."""
        self._priority = Priority.BACKGROUND
        self._waiting: list[Milestone] = []
        """The milestones that can be told next: the highest in priority since the told event, and the last one."""
        self._since_s = 0.0
        self._secrecy = NO_SECRETS

    def follow(self, session: Session, now_s: float) -> bool:
        """Choose an event for the new displayed time. Return whether the sentence can have changed.

        ``now_s`` is the real time in seconds.
        """
        before, branch, count = self._shown, session.branch, session.count
        is_next = branch is self._branch and self._read <= count
        # In a lesson, an auto-pause can end on a minor event of the same instant.
        has_stepped = session.is_on_event and (session.tells_waves or not session.is_auto_paused)
        if (
            session.playback.playing
            and is_next
            and not session.is_on_whiteboard
            and not (has_stepped and self._read < count)
        ):
            if session.plays_with_auto_pauses and session.tells_waves:
                self._waiting = []  # The sentence stays until playback steps onto the next auto-pause.
                if self._read < count and self._has_term_ended(session):
                    self._tell(session.told_moment.count, Priority.DETAIL, now_s)
            elif self._read < count:
                self._waiting += session.milestones.told_between(branch, self._read, count)
            self._tell_next(session, now_s)
        else:
            told, moment = session.milestones.told(branch, count), session.told_moment
            is_told = told is not None and told.number + 1 == moment.count
            self._tell(moment.count, told.priority if told and is_told else Priority.DETAIL, now_s)
            self._waiting = []
        self._branch, self._read, self._secrecy = branch, count, session.spoilers.secrecy
        return before != self._shown

    @property
    def _shown(self) -> tuple[object, ...]:
        """Everything on which the words and the subject of the sentence depend."""
        return self._branch, self._count, self._priority, self._secrecy.wording_key

    def _has_term_ended(self, session: Session) -> bool:
        """Return whether the server of the told event has a later term. Repeated elections have no auto-pauses."""
        record = session.branch[self._count - 1] if self._count else None
        if record is None or not isinstance(record.after, Host):
            return False
        host = session.history.host_at(session.branch, record.part, session.count)
        return host.server.current_term > record.after.server.current_term

    def _tell_next(self, session: Session, now_s: float) -> None:
        """Switch to the best waiting milestone if it outranks the current one, or that one has had its time."""
        if not self._waiting:
            return
        moment, last = session.moment, self._waiting[-1]
        ranked = sorted(self._waiting, key=lambda milestone: milestone.priority)[::-1]
        current = (milestone for milestone in ranked if not self._is_outdated(milestone, moment))
        best = next(current, last)
        told = session.milestones.at(session.branch, self._count - 1) if self._count else None
        if (
            best.priority > self._priority
            or (
                best.is_urgent
                and best.priority == self._priority
                and best.kind is not MilestoneKind.RESPONSE
            )
            or now_s - self._since_s >= CAPTION_STAYS_S
            or not self._count
            or (told is not None and self._is_outdated(told, moment))
            or (
                session.tells_waves
                and continues_wave(self._count - 1, moment_after(moment, best.number + 1))
            )
        ):
            self._tell(best.number + 1, best.priority, now_s)
            self._waiting = [] if last is best else [last]
        else:
            self._waiting = [best, last]

    def _tell(self, count: int, priority: Priority, now_s: float) -> None:
        self._count, self._priority, self._since_s = count, priority, now_s

    def moment(self, session: Session) -> Moment:
        """Return the state of the cluster after the chosen event."""
        return moment_after(session.moment, self._count)
