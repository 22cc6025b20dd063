"""Choose the important waves, after which time stands still at *Auto* speed: this is an *auto-pause*.

Only these waves get a caption during playback. If the user steps or pauses, the others get one, too.
"""

from collections.abc import Hashable

import attrs

from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority
from raftviz.core.session.waves import belongs_to_wave, continues_wave, wave_reach
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft.extensions.reasons import GRANT_PRE_VOTE, START_AFTER_PRE_VOTES
from raftviz.raft.reasons import GRANT_VOTE

WORDS_PER_S = 4
"""The speed at which people read a headline."""

GLANCE_S = 0.3
"""The seconds that the eye needs to find a new headline."""

LEAST_AUTO_PAUSE_S = 1.0
"""The seconds to see what a headline outlines."""

SILENT_AUTO_PAUSE_S = 0.4
"""The length of an auto-pause without a headline, in seconds."""

_RESULTS = (
    MilestoneKind.WIN,
    MilestoneKind.STEP_DOWN,
    MilestoneKind.OVERWRITE,
    MilestoneKind.VIOLATION,
)


@attrs.frozen(order=True)
class AutoPause:
    """The position of an auto-pause: its time, and the number of events before it."""

    time_us: float
    count: int


def reading_s(words: int) -> float:
    """Return for how many seconds a headline with this number of words must stay."""
    return GLANCE_S + words / WORDS_PER_S


def auto_pause_s(words: int, travel_s: float) -> float:
    """Return the length of an auto-pause. The reader also has the ``travel_s`` seconds until the next one."""
    return max(LEAST_AUTO_PAUSE_S, reading_s(words) - travel_s) if words else SILENT_AUTO_PAUSE_S


def is_left_to_notes(milestone: Milestone, record: Record) -> bool:
    """Return whether a scenario's notes tell enough about a milestone: its script's commands and losses."""
    is_command = milestone.is_own and milestone.kind not in (MilestoneKind.ACTION, *_RESULTS)
    return is_command or isinstance(record.event, Lost)


class Importance:
    """Decides which milestones are important. It must see them in order, because a repetition is not."""

    def __init__(self) -> None:
        self._told: set[Hashable] = set()
        """The topics that were told since the last action."""
        self._candidates: dict[int, int] = {}
        """For each candidate whose open election was told, the number of that event."""

    def note(self, milestone: Milestone, record: Record) -> bool:
        """Read the next milestone, and return whether it is important."""
        match milestone.kind:
            case MilestoneKind.ACTION:
                self._told.clear()
            case MilestoneKind.WIN:
                self._candidates.clear()
            case kind if kind in _RESULTS:
                pass
            case MilestoneKind.CAMPAIGN:
                return self._note_campaign(milestone, record)
            case MilestoneKind.TIE:
                return self._note_tie()
            case _:
                topic = self._topic(milestone, record)
                return topic is not None and self._is_first(topic)
        return True

    def _is_first(self, topic: Hashable) -> bool:
        is_first = topic not in self._told
        self._told.add(topic)
        return is_first

    def _note_campaign(self, milestone: Milestone, record: Record) -> bool:
        if record.has(START_AFTER_PRE_VOTES):
            return record.part in self._candidates
        had_leader = isinstance(record.before, Host) and record.before.server.leader_id
        if (
            self._is_first(MilestoneKind.CAMPAIGN)
            or had_leader
            or isinstance(record.event, ActionPerformed)
        ):
            self._candidates[record.part] = milestone.number
            return True
        self._candidates.pop(record.part, None)
        return False

    def _note_tie(self) -> bool:
        self._candidates.clear()
        is_first = self._is_first(MilestoneKind.TIE)
        if is_first:  # The next timeout shows how Raft resolves a split vote.
            self._told.discard(MilestoneKind.CAMPAIGN)
        return is_first

    def _topic(self, milestone: Milestone, record: Record) -> Hashable:
        """Return a value that the repetitions of a milestone share, or None if it is never important."""
        kind, entries = milestone.kind, milestone.entries
        if kind is MilestoneKind.LOG_BEHIND or record.has(GRANT_VOTE, GRANT_PRE_VOTE):
            candidate = record.event.flight.source if isinstance(record.event, Delivered) else 0
            return (kind, self._candidates[candidate]) if candidate in self._candidates else None
        if kind in (MilestoneKind.VOTE, MilestoneKind.COPY, MilestoneKind.REPAIR):
            return None
        if kind in (MilestoneKind.DETOUR, MilestoneKind.OTHER):
            return milestone.request, *(because.reason.id for because in record.because)
        if milestone.is_own:
            return kind, milestone.request, entries[-1].term if entries else 0
        has_content = any(entry.content is not None for entry in entries)
        if kind is MilestoneKind.CATCH_UP and has_content:
            return kind, record.part
        # A commit is a result if it includes a no-op, new members, or a command without a client.
        is_result = kind is MilestoneKind.COMMIT and milestone.priority is not Priority.BACKGROUND
        return milestone.number if is_result and has_content else None


class AutoPauseFinder:
    """Finds the ends of the important waves among events that it reads in order."""

    def __init__(self) -> None:
        self.auto_pauses: list[AutoPause] = []
        self.is_in_wave = False
        """Whether further events can still move the last auto-pause. Otherwise, only important events matter."""

    def note(self, moment: Moment, *, is_important: bool, is_violation: bool) -> bool:
        """Read the last event before a moment, and return whether it belongs to an important wave."""
        previous = self.auto_pauses[-1].count if self.is_in_wave else 0
        if not (is_violation or belongs_to_wave(moment)):
            self.is_in_wave = self.is_in_wave and moment.count - previous < wave_reach(moment)
            return False
        continues = self.is_in_wave and continues_wave(previous - 1, moment)
        if continues:
            self.auto_pauses.pop()
        belongs = continues or is_important or is_violation
        if belongs:
            self.auto_pauses.append(AutoPause(moment.time_us, moment.count))
        self.is_in_wave = belongs and not is_violation
        return belongs

    def forget_before(self, time_us: float) -> None:
        """Remove the auto-pauses before a time, except for the newest one."""
        while self.auto_pauses[1:] and self.auto_pauses[0].time_us < time_us:
            del self.auto_pauses[0]
