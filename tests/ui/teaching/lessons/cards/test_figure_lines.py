"""Lessons show lines of Figure 2: after an answer, and in a summary."""

import pytest

from raftviz.core.explain.trace.line import Mark
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import RULES
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.running import taught_lines
from raftviz.ui.panels.rules.rich_buttons import LineButton
from raftviz.ui.teaching.lessons.cards.figure_lines import RanLinesCard
from raftviz.ui.teaching.lessons.column.step_navigation import StepIndicator
from raftviz.ui.teaching.lessons.column.step_rules import StepRules
from raftviz.ui.teaching.lessons.column.step_widgets import GOOD_PLACE_TO_STOP
from tests.ui.teaching.lessons.handouts.handout_html import handout
from tests.ui.teaching.lessons.lesson_panel import click, panel, play, reopen, words
from tests.ui.user import open_window

VOTE = """---
title: Votes
servers: 5
cluster: no_op=off
start: |
  whiteboard on
  elect S1 with S2 S3
---
# Vote
You're S2.
```{do}
elect S5 with S2
```
```{decide}
message: RequestVote S5 -> S2
decision: vote
```
You get [one vote](rule:vote-once).
# Summary
One vote is enough.
```{rules}
voted-for, vote-once, step-down
```
"""
UNLINKED = VOTE.replace("[one vote](rule:vote-once)", "one vote")
PARTS = """---
title: Parts
---
# One
Text.
# Two
Text.
# Three
```{part} The rest
```
Text.
# Four
Text.
# Five
Text.
"""


@pytest.fixture
def opened(qtbot, tmp_path):
    with open_window(qtbot, Session.of_settings(Settings())) as person:

        def open_lesson(text):
            (path := tmp_path / "mine.md").write_text(text, encoding="utf-8")
            person.window.lessons.load(str(path))
            return person

        yield open_lesson


def answer(person, *, is_right=True):
    lessons = person.window.lessons
    decision = lessons.run.current.open_decision
    lessons.steps.answer(float(decision.right if is_right else 1 - decision.right))
    play(person)


def ran(person):
    cards = [card for card in panel(person).findChildren(RanLinesCard) if card.isVisible()]
    return "".join(card.lines.text() for card in cards)


def test_the_deciding_line_appears_only_after_the_answer(opened):
    person = opened(VOTE)
    assert ran(person) == ""
    answer(person)
    assert RULES["vote-once"].title in ran(person)
    assert "decided" in ran(person)


def test_an_untaught_line_is_left_out(opened):
    answer(person := opened(VOTE))
    assert ran(person).count("<tr>") == 1


def test_a_granted_vote_marks_the_check_that_the_lesson_teaches(opened):
    answer(person := opened(VOTE.replace("elect S1 with S2 S3", "elect S1 with S2 S3 S5")))
    deciding = taught_lines.lines_after_answer(person.window.lessons.run).deciding
    assert (deciding.rule, deciding.mark) == ("vote-once", Mark.PASSED)


def test_a_decision_marks_its_own_line_and_not_the_main_reason_of_the_event(opened):
    text = VOTE.replace(
        "elect S5 with S2\n", "request x=1 to S1\ncopy S1 -> S2 S3\ncopy S1 -> S5\n"
    )
    text = text.replace(
        "RequestVote S5 -> S2\ndecision: vote", "AppendEntries S1 -> S5\ndecision: commit"
    )
    links = "[a](rule:step-down), [b](rule:store-entries), [c](rule:follower-commits)"
    answer(person := opened(text.replace("[one vote](rule:vote-once)", links)))
    deciding = taught_lines.lines_after_answer(person.window.lessons.run).deciding
    assert deciding.rule == "follower-commits"


def test_without_the_deciding_line_there_are_none(opened):
    answer(person := opened(UNLINKED.replace("You're S2.", "[Terms](rule:refuse-old-candidate)")))
    assert ran(person) == ""


def test_a_link_in_a_later_step_has_taught_nothing_yet(opened):
    answer(person := opened(UNLINKED.replace("One vote is", "[One vote](rule:vote-once) is")))
    assert ran(person) == ""


@pytest.mark.parametrize(("number", "is_shown"), [(3, False), (4, True)])
def test_the_lines_of_earlier_lessons_are_taught(opened, monkeypatch, number, is_shown):
    numbers = {RULES["vote-once"].lesson: 3, "mine": number}
    monkeypatch.setattr(taught_lines, "lesson_numbers", lambda: numbers)
    answer(person := opened(UNLINKED))
    assert bool(ran(person)) is is_shown


def test_a_wrong_answer_shows_no_line_before_the_next_try(opened):
    answer(person := opened(VOTE), is_right=False)
    assert ran(person) == ""
    person.window.lessons.side_trips.close()
    assert ran(person) == ""


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("# Summary", "```{predict} Why?\n- [x] A\n- [ ] B\n```\n# Summary"),
        (
            "# Summary",
            (
                "# Break it\n[Bug](variant:vote_not_persisted)\n```{do}\nvariant-on vote_not_persisted\n```\n"
                "```{until} Crash S1.\ncrashed(S1)\n```\n```{solution}\ncrash S1\n```\n"
                "# Fix it\nText.\n```{fix} Which?\nfailed: No.\n- [x] A\n- [ ] B `rule: no_log_check` "
                "`because: No.`\n```\n# Summary"
            ),
        ),
        (
            "You're S2.\n```{do}\n",
            "[Bug](variant:no_log_check)\n```{do}\nvariant-on no_log_check\n",
        ),
    ],
    ids=["open question", "later fix", "bug"],
)
def test_no_line_gives_anything_away_or_misstates_a_bug(opened, old, new):
    answer(person := opened(VOTE.replace(old, new)))
    assert person.window.lessons.run.current.answers
    assert ran(person) == ""


def summary_lines(person):
    person.window.lessons.steps.go(1)
    return [line for line in person.window.findChildren(LineButton) if line.isVisible()]


def test_a_summary_has_its_lines_in_place_of_the_cluster(opened):
    lines = summary_lines(person := opened(VOTE))
    assert len(lines) == 3
    assert all(map(person.window.findChild(StepRules).isAncestorOf, lines))


def test_a_summary_that_points_at_the_cluster_has_its_lines_in_the_text(opened):
    lines = summary_lines(person := opened(VOTE.replace("One vote is", "[S2](card:S2) is")))
    assert len(lines) == 3
    assert all(map(panel(person).isAncestorOf, lines))


def test_a_summary_only_shows_what_a_beginner_needs_of_the_implied(opened):
    shown = " ".join(line.accessibleDescription() for line in summary_lines(opened(VOTE)))
    assert "A new term clears it" in shown
    assert "A former leader" not in shown


def test_a_line_leads_to_the_figure(opened):
    click(summary_lines(person := opened(VOTE))[0])
    assert person.window.context.is_panel_shown(PanelId.RULES)
    assert not person.window.findChild(StepRules).isVisible()


def test_a_handout_has_the_lines(qapp):
    lesson = read_lesson("---\ntitle: A\n---\n# One\nText.\n```{rules}\nwin\n```\n", "test")
    assert RULES["win"].detail in handout(lesson)


def test_each_part_counts_its_own_steps(opened):
    person, shown = opened(PARTS), []
    for number in (1, 2):
        person.window.lessons.steps.go(number)
        bars = panel(person).findChild(StepIndicator)
        shown.append((panel(person).part_link.text(), bars.accessibleDescription()))
    assert shown == [("Part 1 of 2", "Step 2 of 2: Two"), ("Part 2 of 2", "Step 1 of 3: Three")]


def test_only_the_end_of_a_part_is_a_place_to_stop(opened):
    place = panel(person := opened(PARTS))
    assert GOOD_PLACE_TO_STOP not in words(place)
    click(place.buttons.on)
    assert GOOD_PLACE_TO_STOP in words(place)
    assert place.buttons.on.accessibleName() == "Start part 2: The rest"
    click(place.buttons.on)
    assert person.window.lessons.run.number == 2


def test_a_student_who_stops_resumes_there(opened):
    click(panel(person := opened(PARTS)).buttons.on)
    assert reopen(person.window.lessons).number == 1


def test_the_label_of_the_part_leads_to_the_other_part(opened):
    click(panel(person := opened(PARTS)).part_link)
    assert person.window.lessons.run.number == 2


def test_the_course_names_the_parts(opened):
    store = opened(PARTS).window.lessons.progress.store
    item = Course(store).lessons[0]._replace(part_starts=(1,), minutes=14)
    assert (item.result, item.state) == ("2 parts,\n14 min", "2 parts · about 14 minutes")
