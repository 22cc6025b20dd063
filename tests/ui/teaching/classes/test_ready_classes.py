"""A teacher finds the included classes, and takes their slides into an own plan."""

import pytest

from raftviz.teaching.classes.class_plan import ENDING, read_plan
from raftviz.teaching.lessons.library.catalog import plans_in, shipped_folder
from tests.teaching.classes.prepared_slides import prepared
from tests.ui.teaching.classes.class_window import begin, person
from tests.ui.teaching.classes.slide_editing import choose
from tests.ui.user import Person

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

__all__ = ["person"]


def test_the_home_page_offers_each_included_plan(person: Person) -> None:
    names = {path.name.removesuffix(ENDING) for path in plans_in(shipped_folder())}
    assert names <= {*person.home("classes")}


@pytest.mark.long
def test_added_slides_of_the_second_class_open_again_with_their_stops(person: Person) -> None:
    *live, _ = read_plan((shipped_folder() / "second-class.plan.md").read_bytes()).slides
    begin(person)
    for slide in live:
        choose(person, slide.title)
    _, *added, _ = read_plan(person.window.class_plans.path.read_bytes()).slides
    assert [slide.text for slide in added] == [slide.text for slide in live]
    assert all(stop.sentence for slide in added for stop in prepared(slide).stops)
