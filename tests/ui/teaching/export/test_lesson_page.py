"""A lesson as a web page shows no more than the lesson does."""

from pathlib import Path

import pytest

from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.sharing.lesson_parts import PagePart, glossary_of
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.help.legend_model import TITLES
from raftviz.ui.teaching.export.page_form import PageForm
from tests.teaching.lessons.sample_lessons import lesson, watching
from tests.ui.base.files.file_dialogs import choose_file
from tests.ui.teaching.export.pages import block_of, everything_in, write_page
from tests.ui.teaching.slides import class_window
from tests.ui.user import Person

person = class_window.person

REVEALED_BUG = """
# What is wrong?

```{do}
variant-on no_log_check
run 5ms
```

```{predict} Do the voters compare logs?
- [x] No
- [ ] Yes
```

This is [the mistake](variant:no_log_check).
"""


@pytest.mark.slow
def test_the_export_saves_all_steps_with_the_glossary(person: Person, tmp_path: Path) -> None:
    person.window.lessons.ask_to_open("mine")
    form = PageForm(person.window.context)
    form.contents.setCurrentIndex(form.contents.findData("lesson"))
    form.save()
    choose_file(person, tmp_path / "mine.html")
    data = block_of(tmp_path / "mine.html", "data")
    assert len(data["slides"]) == len(person.window.lessons.run.lesson.steps) == 2
    assert "leader" in dict(data["glossary"])


def test_the_glossary_has_only_the_used_and_the_linked_words() -> None:
    entries = glossary_of(["Two *leaders* share [a number](word:term)."])
    assert [entry.word for entry in entries] == ["leader", "term"]


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("Look.", set()),
        ("Look at the timeline.", {PagePart.TIMELINE}),
        ("Look.\n\n```{watch}\npanels: story\n```", {PagePart.CHRONICLE}),
    ],
)
def test_a_page_has_only_the_panels_of_its_step(text: str, parts: set[PagePart]) -> None:
    assert shared_step(lesson(f"\n# A step\n\n{text}\n"), 0).parts - {PagePart.BUG_BADGE} == parts


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_the_pictures_do_not_name_a_bug_that_only_the_answer_reveals(tmp_path: Path) -> None:
    page = write_page(tmp_path / "step.html", shared_step(lesson(REVEALED_BUG), 0))
    assert VARIANTS["no_log_check"].title not in everything_in(page)


@pytest.mark.usefixtures("qapp")
def test_the_legend_explains_only_what_the_steps_so_far_show(tmp_path: Path) -> None:
    steps = lesson(watching("hide: terms") + "\n# Terms\n\nLook again.\n")
    page = write_page(tmp_path / "steps.html", shared_step(steps, 0), shared_step(steps, 1))
    first_slides = {title: slide for slide, _, title, *_ in block_of(page, "data")["legend"]}
    kinds = "role:leader", "term", "cell:snapshot"
    assert [first_slides.get(TITLES[kind]) for kind in kinds] == [0, 1, None]
