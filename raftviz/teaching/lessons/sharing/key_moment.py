"""Choose the moment that a slide is about, for a handout that has only one picture of the slide."""

from collections.abc import Sequence

from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.history import Moment

_TOPICS = (MilestoneKind.VIOLATION, MilestoneKind.OVERWRITE, MilestoneKind.TIE)
"""Events that the end of a run may no longer show, the most important first."""


def key_moments(stretches: Sequence[Stretch]) -> list[Moment]:
    """Return the same time in each stretch: the first event of the most important topic, or else the end.

    If nothing important happens, return the start, which the teacher has chosen.
    """
    found = [
        (milestone, stretch)
        for stretch in stretches
        for milestone in stretch.cursor.milestones.between(
            stretch.branch, stretch.start.count, stretch.end.count
        )
    ]
    at_start = {topic for stretch in stretches for topic in _topics_at_start(stretch)}
    for topic in _TOPICS:
        if topic in at_start:  # The teacher has paused there.
            return start_moments(stretches)
        for milestone, chosen in found:
            if milestone.kind is topic:
                return _beside(chosen.moment(milestone.number + 1), stretches)
    if not found:
        return start_moments(stretches)
    return [
        Moment(stretch.history, stretch.branch, stretch.end.count, int(stretch.end.time_us))
        for stretch in stretches
    ]


def start_moments(stretches: Sequence[Stretch]) -> list[Moment]:
    """Return the start of each stretch."""
    return [stretch.moment(stretch.start.count) for stretch in stretches]


def _topics_at_start(stretch: Stretch) -> set[MilestoneKind]:
    """Return the topics of the event that the sentence tells at the start, and of simultaneous events."""
    milestones, branch, count = stretch.cursor.milestones, stretch.branch, stretch.start.count
    told = milestones.told(branch, count)
    first = branch.count_at(branch[told.number].time_us - 1) if told else count
    return {milestone.kind for milestone in milestones.between(branch, first, count)}


def _beside(moment: Moment, stretches: Sequence[Stretch]) -> list[Moment]:
    time_us = moment.time_us
    return [
        moment
        if stretch.branch is moment.branch
        else Moment(stretch.history, stretch.branch, stretch.branch.count_at(time_us), time_us)
        for stretch in stretches
    ]
