"""A proof grows by one line with each finished step."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.parser import read_lesson
from tests.ui.teaching.lessons.lesson_panel import panel, words
from tests.ui.user import open_window

CLAIMS = ("Majorities overlap.", "Servers vote once.")
LESSON = "---\ntitle: A proof\n---\n" + "".join(
    f"# Step {number}\nThink.\n```{{predict}} Is {number} true?\n- [x] Yes\n- [ ] No\n```\n"
    f"```{{proof}}\n{claim}\n```\n"
    for number, claim in enumerate(CLAIMS)
)


@pytest.mark.slow
def test_a_line_appears_when_its_step_is_done_and_stays(qtbot, tmp_path):
    (path := tmp_path / "proof.md").write_text(LESSON, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        lessons = person.window.lessons

        def shown():
            return [words(panel(person)).count(claim) for claim in CLAIMS]

        lessons.load(str(path))
        assert shown() == [0, 0]
        lessons.steps.answer(0)
        assert shown() == [1, 0]
        lessons.steps.next()
        assert shown() == [1, 0]
        lessons.steps.answer(1)
        assert shown() == [1, 1]


@pytest.mark.slow
def test_the_goal_stays_above_the_lines_in_later_steps(qtbot, tmp_path):
    goal = "A term has one leader."
    text = LESSON.replace("Think.", f"```{{claim}}\n{goal}\n```", 1)
    (path := tmp_path / "proof.md").write_text(text, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        person.window.lessons.load(str(path))
        person.window.lessons.steps.answer(0)
        person.window.lessons.steps.next()
        shown = words(panel(person))
        assert shown.index(goal) < shown.index(CLAIMS[0])


def test_a_line_has_its_number_on_paper():
    line = read_lesson(LESSON, "proof").steps[1].blocks[-1]
    assert on_paper(line) == "**Proof, line 2:** Servers vote once."


def test_a_reworded_line_keeps_the_edition():
    assert edition_of(LESSON.encode()) == edition_of(LESSON.replace("overlap", "meet").encode())


def test_an_empty_line_is_an_error():
    with pytest.raises(ScriptError, match="needs some text"):
        read_lesson(LESSON.replace(CLAIMS[0], ""), "proof")
