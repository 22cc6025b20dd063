"""Choose what *Why?* explains when it opens."""

from raftviz.core.explain.pages.answer import WhyQuestion
from raftviz.core.explain.pages.waiting_clients import (
    RESPONSE_LOST,
    waiting_reasons,
    why_waiting,
)
from raftviz.core.session.selection import (
    PickedClient,
    PickedEvent,
    PickedQuestion,
    PickedViolation,
    QuestionKind,
    Subject,
)
from raftviz.core.sim.history import Moment
from raftviz.ui.base.session.controller import SessionController


def caption_subject(controller: SessionController) -> Subject | None:
    """Return what the sentence below the stage is about, or None before the first event."""
    if controller.caption.headline.is_violation and (violation := last_violation(controller)):
        return violation
    event = controller.caption.event
    if event is None:
        if not controller.given_caption_text and waiting_reasons(controller.session.moment):
            return _waiting_client(controller.session.moment)
        event = controller.explained.moment.count - 1
    return PickedEvent(event) if event >= 0 else None


def first_subject(questions: list[WhyQuestion]) -> Subject:
    """Return the subject to explain first: why a server leads, or else the first question."""
    subjects = [question.subject for question in questions]
    leads = (
        it for it in subjects if isinstance(it, PickedQuestion) and it.kind is QuestionKind.LEADS
    )
    return next(leads, subjects[0])


def _waiting_client(moment: Moment) -> PickedClient:
    """Return a client that waits. Prefer one whose response was lost, because a caption can omit the others."""
    waiting = [
        client for client in moment.state.own_clients.values() if why_waiting(moment, client)
    ]
    lost = [client for client in waiting if why_waiting(moment, client) == RESPONSE_LOST]
    return PickedClient((lost or waiting)[0].id)


def last_violation(controller: SessionController) -> PickedViolation | None:
    """Return the violation that the caption tells, or else the last one before the displayed time."""
    violations, told = controller.session.violations, controller.caption.headline.violation
    if not violations:
        return None
    wanted = told if told and told in violations else violations[-1]
    return PickedViolation(controller.session.checker.violations.index(wanted))
