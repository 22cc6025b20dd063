"""The title and the settings of a slide that keeps an improvised position."""

from raftviz.core.explain.moves.titles import move_title
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.core.sim.details import FACT_DETAILS, USUAL_DETAILS
from raftviz.core.sim.events import ActionPerformed
from raftviz.teaching.slides.prepared_slide import PreparedSlide


def what_if_title(detour: Session) -> str:
    """Return a title with the teacher's first action, or an empty text if there is none."""
    if not isinstance(detour, Detour):
        return ""
    numbers = sorted(detour.branch.act_numbers(detour.first_count, detour.count))
    for number in numbers:
        event, history = detour.branch[number].event, detour.history
        if isinstance(event, ActionPerformed) and not event.note:
            title = move_title(
                event.act, history.state_at(detour.branch, number), detour.moment.naming
            )
            return f"What if: {title}" if number == numbers[-1] else f"What if: {title}, …"
    return ""


def picture_settings(slide: PreparedSlide, session: Session) -> dict[str, str]:
    """Return the settings with which a position looks like the slide on which it was played."""
    secrecy = session.spoilers.secrecy
    hidden = USUAL_DETAILS - secrecy.shown_details
    if secrecy.hides_conclusions:  # The new slide has no question that could hide anything.
        hidden &= FACT_DETAILS
    settings = {"hide": ", ".join(sorted(hidden))}
    if slide.picture == "figure" and session.is_on_whiteboard:
        settings.update(picture="figure", labels=", ".join(slide.labels))
    return settings
