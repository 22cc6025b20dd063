"""In all lessons, the verdict on a decision stands beside the arrival of its message."""

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.explain.rule_checks.decision_text import verdict_line, verdict_text
from raftviz.core.session.selection import PickedEntry
from raftviz.core.session.session import Session
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.settings import Settings
from raftviz.raft.addresses import name
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.markdown import rich_sentences
from raftviz.ui.stage.logs.marks import OUTLINE, box_of, subject_marks
from raftviz.ui.stage.model.tallies import tallies_at
from tests.course import shipped_lessons
from tests.teaching.lessons.lesson_steps import archived_file
from tests.teaching.lessons.sample_lessons import HEAD
from tests.ui.teaching.lessons.lesson_panel import panel, play

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

DECISIONS = [
    (found.name, number)
    for found in shipped_lessons()
    for number, step in enumerate(found.lesson.steps)
    if step.all(DecisionQuestion)
]


@pytest.fixture
def person(shared_window):
    return shared_window.open(Session.of_settings(Settings()))


def open_step(person, lesson, number):
    lessons = person.window.lessons
    assert lessons.open(lesson)
    lessons.steps.begin_at(number)
    return lessons


def decide(person, *, is_right):
    """Restart the step, answer its decision, and wait for the verdict. A wrong answer is followed by the right one."""
    lessons = person.window.lessons
    lessons.steps.reset()
    run = lessons.run
    solving = run.solving(run.current.step)
    while (decision := run.current.open_decision) is None:
        next(solving)
    at = run.current.block_index
    if not is_right:
        lessons.steps.answer(other_answer(decision))
        lessons.side_trips.close()
    lessons.steps.answer(decision.right)
    person.window.controller.set_speed(1)
    play(person)
    return run.current.answers[at]


def sizes_of_texts(person):
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    place = panel(person)
    labels = (label for label in place.findChildren(QLabel) if label is not place.step_title)
    return {label.text(): label.font().pointSizeF() for label in labels if label.isVisible()}


def explanation_of(answer):
    own = rich_sentences(answer.question.own_because, LIGHT)
    if own and answer.is_right:
        return {own}
    return {str(verdict_text(answer.decision, int(answer.value))), own} - {""}


def check_tally(moment, decision):
    """If the server counts this response, its tally has the sender, and an empty slot while it waits."""
    is_count = decision.name == d.COMMIT and isinstance(decision.server.role, Leader)
    if (is_count or decision.name == d.LEAD) and decision.case not in (
        d.EARLIER_TERM,
        d.STALE_VOTE,
    ):
        (tally,) = tallies_at(moment, [moment.state.hosts[decision.server.id]])
        assert any(name(decision.flight.source) in row.names for row in tally.rows)
        waits = decision.right == (decision.server.commit_index if is_count else d.NO)
        assert any(row.empty for row in tally.rows) == waits


@pytest.mark.long
@pytest.mark.parametrize(("lesson", "number"), DECISIONS)
def test_after_any_answer_the_largest_text_explains_the_arrived_message(person, lesson, number):
    open_step(person, lesson, number)
    for is_right in (True, False):
        answer = decide(person, is_right=is_right)
        moment, sizes = person.session.moment, sizes_of_texts(person)
        assert answer.decision.flight.id not in moment.state.flights
        check_tally(moment, answer.decision)
        assert verdict_line(answer.decision, int(answer.value)) in sizes
        largest = {text for text, size in sizes.items() if size == max(sizes.values())}
        assert largest == explanation_of(answer)


@pytest.mark.long
@pytest.mark.parametrize(
    ("lesson", "number", "compared"),
    [
        pytest.param("repairing-a-follower", 1, [(1, 4, 3), (4, 4, 2)], id="other previous entry"),
        pytest.param("repairing-a-follower", 3, [(1, 3, 3), (4, 3, 2)], id="deleted conflict"),
        pytest.param("repairing-a-follower", 4, [(1, 4, 3), (5, 2, 1)], id="short log"),
        pytest.param("repairing-a-follower", 6, [(1, 6, 4), (4, 6, 4)], id="no conflict"),
        pytest.param("who-may-lead", 2, [(2, 2, 3), (5, 4, 2)], id="vote"),
    ],
)
def test_a_verdict_outlines_the_compared_entries(person, tmp_path, lesson, number, compared):
    open_step(person, str(archived_file(tmp_path, lesson)), number)
    for is_right in (True, False):
        decide(person, is_right=is_right)
        table, grid = person.window.logs.table, person.window.logs.grid
        boxes = [box_of(PickedEntry(*entry), table, grid) for entry in compared]
        outlines = [piece.box for piece in subject_marks(table, grid)]
        assert outlines == [box.grown(OUTLINE, OUTLINE) for box in boxes]


@pytest.mark.long
def test_the_explanation_is_away_only_while_the_consequence_is_shown(person):
    trips = open_step(person, *DECISIONS[0]).side_trips
    answer = decide(person, is_right=False)
    explanation = explanation_of(answer)
    trips.show(answer)
    trips.player.finish_search()
    assert explanation.isdisjoint(sizes_of_texts(person))
    trips.player.leave()
    assert explanation.issubset(sizes_of_texts(person))


def test_show_me_ends_at_the_deciding_event(person, tmp_path):
    path = tmp_path / "late.md"
    question = "```{predict} Who leads?\nanswer: leader\nwithin: 300 ms\n```"
    path.write_text(
        f"{HEAD}\n# Step\n\nText.\n\n{question}\n\n```{{do}}\ntimeout S2\n```\n", "utf-8"
    )
    lessons = open_step(person, str(path), 0)
    lessons.steps.show_me()
    person.window.controller.set_speed(1)
    play(person)
    answer = lessons.run.current.closing_answer
    assert (
        person.session.count == stop_position(person.session.history, answer).count < answer.count
    )
