"""A student gives the same answers in the window and on the page, and gets the same screens and points."""

from collections.abc import Iterator
from itertools import chain, cycle
from pathlib import Path
from typing import NamedTuple

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QTextDocumentFragment
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QWidget

from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import read_submission
from raftviz.ui.base.widgets.answer_forms import AnswerForm, ListForm, NumberForm
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.teaching.homework.identity_dialog import IdentityDialog
from raftviz.ui.teaching.homework.item_list import ItemList
from raftviz.ui.teaching.lessons.column.folded_lines import FoldedLine
from raftviz.ui.teaching.lessons.questions.decide_card import DecidedCard
from raftviz.ui.teaching.lessons.questions.mistake_card import MistakeCard
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from raftviz.ui.teaching.student_decisions.cards import VerdictCard
from raftviz.ui.teaching.student_decisions.consequence_view import SKIP, ConsequenceView
from tests.browsers.browser import BROWSERS
from tests.browsers.homework_tablet import Tablet
from tests.browsers.sample_lessons import NUMBER
from tests.teaching.lessons.sample_ideas import CURE
from tests.teaching.lessons.sample_lessons import HEAD
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.homework.assignment_steps import wait_for_list, window_of
from tests.ui.teaching.homework.homework_window import identify, open_item, save_in, shown
from tests.ui.teaching.homework.page_student import buttons_of, press, run_of
from tests.ui.user import Person

pytestmark = pytest.mark.long

ITEMS = f"""{OWN_LESSON}- 4 points: [Split votes](lesson:split-votes)
- 5 points: [Test](test:questions?questions=3)
- 1 point: [Number](lesson:number)
"""
NAME, STUDENT_ID = "Zoë", "ab 41"


class Screen(NamedTuple):
    """What a student sees when nothing plays. ``buttons`` has the enabled buttons that lead on."""

    step: str
    verdicts: list[str]
    question: str
    choices: list[str]
    buttons: list[str]
    sentence: str
    explanations: list[str]
    """What the verdicts of decisions say after the student's answer."""
    folded_lines: int


class Move(NamedTuple):
    """The ``marks`` that the student makes on a screen, and the button that the student then presses."""

    screen: Screen
    marks: list[float]
    button: str


_PAGE_SCREEN = """
const texts = (selector) => [...document.querySelectorAll(selector)].filter(e => !e.hidden).map(e => e.textContent);
const later = () => document.querySelector('[name=later]:enabled');
if (texts('#go')[0] === 'Pause' || texts('.own-story').length) while (later()) later().click();
// After a wrong decision, the window has only the first sentence of the outcome, and calls no answer unsafe.
const told = [
  ...texts('.own-story li'), ...texts('.own-story .outcome').map(text => text.split(/(?<=[.]) /)[0]),
  ...texts('.own-story .judged:not(.broken)'),
];
return [
  texts('.story h2').join(), texts('.own-story').length ? told : texts('.outcome, .judged'), texts('.asked').join(), texts('.question .choices button'),
  texts('.confirm:enabled, .lead, .later, #go:enabled'), texts('.sentence').join(),
  [...document.querySelectorAll('.verdict:has(.reason)')].map(verdict =>
    [...verdict.querySelectorAll('.reason, .reason ~ *')].map(e => e.textContent).join(' ').trim()),
  texts('.earlier button').length,
]
"""

_PRESS = "[...document.querySelectorAll('.lesson button')].findLast(e => e.textContent === arguments[0]).click()"


def widgets(person: Person, *kinds: type) -> list:
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    found = person.window.panels["lessons"].view.findChildren(QWidget)
    return [widget for widget in found if isinstance(widget, kinds)]


def leading_buttons(person: Person) -> dict[str, QPushButton]:
    buttons = [form.confirm for form in widgets(person, AnswerForm)]
    buttons += [view.main for view in widgets(person, ConsequenceView)]
    buttons += buttons_of(person).later, buttons_of(person).on
    usable = (button for button in buttons if button.isEnabled() and not button.isHidden())
    return {button.accessibleName() or button.text(): button for button in usable}


def verdict_of(card: PredictCard | VerdictCard) -> str:
    """Return the sentence that says whether the answer is correct."""
    if isinstance(card, VerdictCard):
        return card.title.text()
    labels = card.findChildren(QLabel)
    return next(label.text() for label in labels if label.property("tone") in ("good", "broken"))


def story_of(card: MistakeCard) -> list[str]:
    """Return the sentences of a wrong decision that has played, its outcome, and its verdict if it's safe."""
    view = card.view
    labels = view.findChildren(QLabel, options=Qt.FindChildOption.FindDirectChildrenOnly)
    others = view.premise, view.sentence, view.outcome, view.cause
    verdicts = [f"✗ {label.text()}" for label in labels if label not in others]
    for _ in range(2):  # Only the diagram has the list of moves.
        view.link.click()
    return [*view.story.sentences, view.outcome.text(), *verdicts]


def explanation_of(card: DecidedCard) -> str:
    """Return Raft's reason, and the author's explanation if the card shows it."""
    labels = card.findChildren(QLabel, options=Qt.FindChildOption.FindDirectChildrenOnly)[1:]
    texts = (QTextDocumentFragment.fromHtml(label.text()).toPlainText() for label in labels)
    return " ".join((card.findChild(VerdictCard).reason.text(), *texts)).strip()


def sentence_of(person: Person) -> str:
    """Return the sentence about the picture. Before a story's first move, it heads the list of the moves."""
    for view in widgets(person, ConsequenceView):
        opening = view.story.findChild(QLabel)
        if opening.isVisibleTo(view) and not view.story.sentences:
            return opening.text()
    return person.window.panels["lessons"].view.sentence.text


def window_screen(person: Person) -> Screen:
    cards = widgets(person, PredictCard, VerdictCard)
    judged = (card for card in cards if isinstance(card, VerdictCard) or card.is_finished)
    step, forms = run_of(person).current, widgets(person, AnswerForm)
    lists = (form for form in forms if isinstance(form, ListForm))
    choices = [button for form in lists for button in form.buttons.values()]
    choices += [form.none_button for form in forms if form.none_button]
    return Screen(
        step.step.title,
        [*map(verdict_of, judged), *chain(*map(story_of, widgets(person, MistakeCard)))],
        step.question.question if forms else "",
        [button.text() for button in choices],
        [*leading_buttons(person)],
        sentence_of(person),
        [*filter(None, map(explanation_of, widgets(person, DecidedCard)))],
        len(widgets(person, FoldedLine)),
    )


def select_answer(person: Person, *, is_right: bool) -> list[float]:
    """Select the correct answer or another one, and return the values of its parts."""
    run, (form,) = run_of(person), widgets(person, AnswerForm)
    question = run.current.question
    correct = run.questions.correct_answer(question).value
    others = question.choices(run.lesson.settings.servers) or [correct + 1]
    value = correct if is_right else next(other for other in others if other != correct)
    assert not form.confirm.isEnabled(), "an answer is chosen in advance"
    form.select(value)
    if isinstance(form, NumberForm):
        return [value]
    return [other for other in others if question.is_part_of(other, value)]


def window_moves(qtbot, person: Person, turns: Iterator[str]) -> Iterator[Move]:
    """Do the open item. ``turns`` says for each question whether the answer is right, wrong or put off."""
    while not any(dialog.isVisible() for dialog in person.window.findChildren(ItemList)):
        qtbot.waitUntil(
            lambda: all(view.main.isEnabled() for view in widgets(person, ConsequenceView)),
            timeout=60_000,
        )
        for view in widgets(person, ConsequenceView):
            if widgets(person, MistakeCard) and view.main.text() == SKIP:
                view.main.click()
        screen, marks = window_screen(person), []
        turn = next(turns) if screen.question else ""
        if turn == "later" and "Answer later" in screen.buttons:
            text = "Answer later"
        else:
            marks = select_answer(person, is_right=turn != "wrong") if turn else []
            text = next(iter(leading_buttons(person)))
        if not run_of(person).current.slider_task:  # The page shows prepared pictures instead.
            yield Move(screen, marks, text)
        if text == "Watch what happens":
            leading_buttons(person)[text].click()
        else:
            press(person, leading_buttons(person)[text])
        if text == "Back to homework":
            wait_for_list(qtbot, person)


def window_list(person: Person) -> list[str]:
    dialog = shown(person, ItemList)
    rows = [
        widget.text()
        for widget in dialog.findChildren(QWidget)
        if isinstance(widget, QLabel | WrappingButton) and widget.text()
    ]
    return sorted(text.removeprefix(f"{NAME} {STUDENT_ID}: ") for text in rows if text != "Week 3")


@pytest.fixture(scope="module")
def assignment(qapp, tmp_path_factory: pytest.TempPathFactory) -> tuple[Assignment, Path]:
    page = tmp_path_factory.mktemp("players") / "week.html"
    page.with_name("number.md").write_text(NUMBER, encoding="utf-8")
    return write_homework(page, ITEMS), page


@pytest.fixture(params=BROWSERS)
def tablet(request: pytest.FixtureRequest, tmp_path_factory) -> Iterator[Tablet]:
    tablet = Tablet(request.param, tmp_path_factory.mktemp("downloads"))
    yield tablet
    tablet.close()


def repeat(tablet: Tablet, move: Move) -> None:
    assert Screen(*tablet.run(_PAGE_SCREEN)) == move.screen
    for value in move.marks:
        if tablet.texts(".question input"):
            tablet.find(".question input").send_keys(f"{value:.0f}")
        else:
            tablet.tap(f"main button[value='{value:.0f}']")
    tablet.run(_PRESS, move.button)


def test_a_wrong_idea_fails_before_its_explanation_on_the_page_too(qapp, tablet, tmp_path):
    write_homework(tmp_path / "week.html", OWN_LESSON, HEAD + CURE)
    tablet.open_unused(tmp_path / "week.html")
    tablet.run("const wait = setTimeout; window.setTimeout = run => wait(run)")
    tablet.sign_in(NAME, STUDENT_ID)
    tablet.tap(".item")
    tablet.answer(1)
    tablet.wait_until(lambda: tablet.texts("[name=cards-or-diagram]"))
    assert not tablet.texts(".explanation, .outcome")
    if not tablet.texts(".endings"):
        tablet.tap("[name=cards-or-diagram]")
    assert tablet.texts(".endings p")[0] == "The client waits."
    tablet.skip_own_story()
    assert "A majority" in tablet.text(".explanation")


def test_the_same_answers_give_the_same_screens_and_points(qtbot, tablet, assignment, tmp_path):
    homework, page = assignment
    (tmp_path / "week.plan.md").write_bytes(homework.data)
    tablet.open_unused(page)
    tablet.run("window.setTimeout = () => {}")
    tablet.sign_in(NAME, STUDENT_ID)
    turns, pressed = cycle(["right", "wrong", "later"]), set()
    with window_of(qtbot, tmp_path, "") as person:
        shown(person, ItemList).reject()
        person.window.lessons.progress.store.identify(NAME, STUDENT_ID)
        person.window.homework.show_list()
        wait_for_list(qtbot, person)
        for number, item in enumerate(homework.items):
            before = run_of(person)
            open_item(person, number)
            qtbot.waitUntil(lambda before=before: run_of(person) is not before, timeout=60_000)
            tablet.tap(".item", item.title)
            for move in window_moves(qtbot, person, turns):
                repeat(tablet, move)
                pressed.add(move.button)
            rules = "\n".join(tablet.texts(".rules, .file-rule"))
            assert sorted([*tablet.texts(".summary, .item > *"), rules]) == window_list(person)
        points = tuple(state.score.points for state in shown(person, ItemList).states)
        shown(person, ItemList).hand_in.click()
        qtbot.waitUntil(
            lambda: any(map(QWidget.isVisible, person.window.findChildren(IdentityDialog))),
            timeout=60_000,
        )
        identify(person, NAME, STUDENT_ID)
        from_window = save_in(person, tmp_path).read_bytes()
    assert pressed >= {"Play", "Answer later", "Continue with Raft's answer"}
    assert 0 < sum(points) < homework.points
    for file in (from_window, tablet.hand_in()):
        assert tuple(item.points for item in score(homework, read_submission(file)).items) == points
