"""A seeded teacher points at random things on the slides of both classes, and takes random actions.

The bar below the slide must offer all actions of the selected thing, and Esc must restore the slide.
"""

from random import Random

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.offers.listing import offers_for
from raftviz.ui.teaching.slides.what_if.pointing import things_at
from tests.random_runs import runs
from tests.teaching.slides.ready_classes import CLASSES, slides_of
from tests.ui.teaching.slides.class_window import click_remote, one_screen, person
from tests.ui.teaching.slides.what_if_bar import actions, bar_of, present
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("shipped", "one_screen")]

__all__ = ["one_screen", "person"]

SLIDES = [
    (plan, number)
    for plan in CLASSES
    for number, slide in enumerate(slides_of(plan))
    if (slide.lesson or slide.directives) and not slide.picture
]


def slide_state(person: Person) -> tuple[object, ...]:
    QApplication.processEvents()
    window, session = person.window, person.session
    return (
        session,
        session.cursor,
        len(session.history.branches),
        window.controller.selected,
        window.controller.given_caption_text,
        window.lessons.audience.slide_text,
        window.stage.size(),
    )


def act(person: Person, random: Random) -> None:
    """Point at a thing, compare the bar with its list, and choose digits until an action happens."""
    show = person.window.class_plans.show
    show.detours.rest()
    if show.detours.is_voting():
        click_remote(person, "/")
    things = [*things_at(show.detours.position)]
    kind = random.choice([type(things[0]), *dict.fromkeys(map(type, things))])
    thing = random.choice([thing for thing in things if type(thing) is kind])
    bar_of(person).point_at(thing)
    listed, page = [*offers_for(show.detours.position, thing)], show.pointer.page
    labels = [offer.label for offer in listed if not offer.obstacle]
    behind_more = [offer.label for offer in page.rest if not offer.obstacle]
    shown = [*actions(person)]
    assert (shown[:-1] + behind_more if behind_more else shown) == labels
    while digits := [*actions(person).values()]:
        click_remote(person, random.choice(digits))
        if not show.pointer.path:
            break


@pytest.mark.parametrize(("plan", "number"), SLIDES[:: runs(9, 1)])
def test_escape_restores_a_slide_after_random_actions(person: Person, plan, number) -> None:
    show, random = present(person, plan, number, -1), Random(f"{plan} {number}")
    if not show.shows_cluster:
        pytest.skip("this slide has no cluster")
    for _ in range(runs(1, 2)):
        show.open(number, random.randrange(len(show.shown.stops)))
        before = slide_state(person)
        for _ in range(5):
            act(person, random)
            for key in random.choices(("PgDown", "PgDown", "PgUp", "Tab"), k=random.randrange(4)):
                if show.detours.current:
                    click_remote(person, key)
        if show.detours.current or show.pointer.is_active:
            click_remote(person, "Esc")
        assert slide_state(person) == before
