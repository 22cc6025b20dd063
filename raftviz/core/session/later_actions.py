"""Find the actions and bookmarks that the user left behind by acting in the past."""

import attrs

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.edits import bookmarks_on
from raftviz.core.session.session import Session
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Moment


@attrs.frozen
class LaterStep:
    """A ``bookmark`` at a moment of an old branch, or else the action that follows this moment."""

    moment: Moment
    bookmark: Bookmark | None = None


def later_steps(session: Session) -> list[LaterStep]:
    """Return what the shown branch can repeat, in order. Outside free play, there's nothing."""
    is_guided = session.spoilers.has_author or session.waits_before is not None
    if is_guided or not session.moment.is_free_play:
        return []
    return _steps_after(session, session.branch)


def has_left_steps(session: Session, branch: Branch, old: Branch) -> bool:
    """Return whether an action in the past of ``old`` opened ``branch``, and left something to repeat."""
    return any(step.moment.branch is old for step in _steps_after(session, branch)[:1])


def _steps_after(session: Session, branch: Branch) -> list[LaterStep]:
    first = branch.original
    if first not in session.changed_pasts or first.parent is None:
        return []
    old = session.visible_branch(first.parent)
    if old.hidden:
        return []
    steps = [
        LaterStep(Moment(session.history, old, bookmark.count, bookmark.time_us), bookmark)
        for bookmark in bookmarks_on(session, old)
        if not bookmark.is_on(branch)
    ]
    for number in old.act_numbers(old.shared_with(branch), len(old)):
        event = old[number].event
        if isinstance(event, ActionPerformed) and not event.note:
            steps.append(LaterStep(Moment(session.history, old, number, old[number].time_us)))
    steps.sort(key=lambda step: (step.moment.count, step.bookmark is None))
    # Going back twice leaves two branches behind. If their steps overlap, they're alternatives.
    older = _steps_after(session, old)
    if steps and older and older[0].moment.time_us < steps[-1].moment.time_us:
        return steps
    return steps + older
