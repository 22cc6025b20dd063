"""Choose what *Why?* explains if the user has selected nothing."""

from raftviz.core.session.selection import PickedEvent, PickedViolation, Subject
from raftviz.ui.base.session.controller import SessionController


def caption_subject(controller: SessionController) -> Subject | None:
    """Return what the sentence below the stage is about, or None before the first event."""
    if controller.point.headline.is_violation and (violation := last_violation(controller)):
        return violation
    event = controller.subject_event
    if event is None:
        event = controller.explained_moment.count - 1
    return PickedEvent(event) if event >= 0 else None


def last_violation(controller: SessionController) -> PickedViolation | None:
    """Return the violation that the caption tells, or else the last one before the displayed time."""
    violations, told = controller.session.violations, controller.point.headline.violation
    if not violations:
        return None
    wanted = told if told and told in violations else violations[-1]
    return PickedViolation(controller.session.checker.violations.index(wanted))
