"""Asks the model what the ring shows in a frame, and passes these plain values to the ring's scene.

If you draw cards beside a ring, pass their state through ``beside_ring``.
"""

from collections.abc import Sequence

import attrs

from raftviz.core.session.moves import drops_until
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.messages import faint_messages, lost_message, subject_messages
from raftviz.ui.stage.model.ring import ring_occupants, ring_state
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.traffic import TrafficTracker
from raftviz.ui.stage.ring.message_data import Pairs, Trajectory
from raftviz.ui.stage.ring.picture import NO_MARKS, ClusterPicture, Marks
from raftviz.ui.stage.ring.scene import RingScene
from raftviz.ui.stage.ring.shrinking import MOST_WITH_WORDS, TokenSizes
from raftviz.ui.stage.ring.signs import layout_of
from raftviz.ui.stage.ring.tally_layout import tally_signs
from raftviz.ui.stage.ring.trajectories import TrajectoryPlanner


def cluster_picture(
    frame: StageFrame, size: tuple[float, float], text_scale: float = 1.0, marks: Marks = NO_MARKS
) -> ClusterPicture:
    """Return the cluster diagram for a single frame. ``size`` is in logical pixels."""
    return RingPictures().picture(frame, size, text_scale, marks)


class RingPictures:
    """Calculates the diagrams of successive frames, and keeps the parts that stay the same."""

    def __init__(self) -> None:
        self._of: tuple[object, ...] = ()
        self._tracker, self._planner = TrafficTracker(), TrajectoryPlanner(_best_course)
        self._sizes = TokenSizes()

    def picture(
        self,
        frame: StageFrame,
        size: tuple[float, float],
        text_scale: float = 1.0,
        marks: Marks = NO_MARKS,
        *,
        reduced_motion: bool = False,
    ) -> ClusterPicture:
        """Return the cluster diagram for a frame."""
        of = (frame.state, size, text_scale, frame.subject, frame.is_still, marks)
        if of != self._of:
            ring = ring_state(frame.state, frame.subject)
            plan = layout_of(ring.occupants, size, text_scale)
            traffic = self._tracker.traffic(frame.state, has_words=plan.has_labels)
            trajectories = self._planner.trajectories(plan, traffic)
            moment = frame.state.moment
            # A teacher sets up several drops before anything else happens.
            drops = drops_until(moment.branch, moment.count) if moment.staging.is_slide else ()
            lost = [
                message
                for number in sorted({*drops, *(frame.subject.losses or (frame.subject.number,))})
                if (message := lost_message(frame.state, number, has_words=plan.has_labels))
            ]
            faint = faint_messages(frame.state, frame.subject) if plan.has_labels else set()
            has_many = plan.has_labels and len(trajectories) > MOST_WITH_WORDS
            kept = subject_messages(frame.state, frame.subject) if has_many else set()
            self._scene = RingScene(
                plan,
                ring,
                trajectories,
                lost,
                marks,
                faint=faint,
                kept=kept,
                is_still=frame.is_still,
            )
            self._of = of
        self._sizes.advance(frame.real_ms)
        return self._scene.picture(frame.time_us, self._sizes, reduced_motion=reduced_motion)


def beside_ring(
    state: StageState, size: tuple[float, float], text_scale: float = 1.0
) -> StageState:
    """Return the state for cards beside a ring of this size. They do not repeat the names in its tallies."""
    if not (state.tallies and size[0]):
        return state
    plan = layout_of(ring_occupants(state), size, text_scale)
    signs = tally_signs(plan, state.tallies, state.servers, state.clients)
    named = {sign.tally.server: sign.tally.label for sign in signs if sign.form.has_names}
    return attrs.evolve(state, named_tallies=named) if named else state


def _best_course(
    trajectory: Trajectory,
    others: Sequence[Trajectory],
    before: Trajectory | None,
    time_us: float,
    weights: Pairs,
) -> tuple[Trajectory, Pairs]:
    """Load the search only when tokens can meet. The heartbeats on the home page need none."""
    from raftviz.ui.stage.ring.course_search import best_course  # noqa: PLC0415 - numpy loads slowly

    return best_course(trajectory, others, before, time_us, weights)
