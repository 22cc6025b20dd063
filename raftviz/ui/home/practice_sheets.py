"""The sheets of practice: the map of the rules, and a sheet for each rule."""

from collections.abc import Callable, Sequence
from functools import partial
from math import ceil

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QFrame, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import FigureBox
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.parsing.outline import lesson_numbers, shipped_summaries
from raftviz.teaching.practice.diagnosis import suspected_rule
from raftviz.teaching.practice.schedule import DAY_S, Mastery, RuleStanding, topics_to_practice
from raftviz.teaching.practice.sitting import Sitting
from raftviz.teaching.puzzles.kinds import LEVELS, PUZZLES, level_after
from raftviz.teaching.rounds.topics import BOXES, FURTHER_BOXES, TOPICS
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font, sized_font, word_scale
from raftviz.ui.base.theme.sizes import CAPTION_PX, ROLE_PX
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.home.entrances import PRACTICE
from raftviz.ui.home.sheet import HomeRequests, HomeSheet
from raftviz.ui.home.tiles import CHECK_MARK, Tile, heading_label, note_label
from raftviz.ui.teaching.practice.controller import PracticeController

_ABOUT = "You're the server: make a decision and see what happens"

_HEADINGS: dict[str, str] = {
    FigureBox.STATE: "What a server remembers",
    FigureBox.REQUEST_VOTE: "When a candidate asks for your vote",
    FigureBox.APPEND_ENTRIES: "When a leader sends you entries",
    FigureBox.SERVERS: "When you're a candidate or a leader",
}
"""The boxes of Figure 2, for a student who doesn't know the paper's names yet."""


class PracticeSheets:
    """Creates the sheets with the progress of the current student."""

    def __init__(
        self, context: AppContext, wanted: HomeRequests, practice: PracticeController
    ) -> None:
        self._context, self._wanted, self._practice = context, wanted, practice
        self._rules = practice.standings()

    def sheet(self, id_: str, summary: Sitting | None = None) -> HomeSheet:
        """Return the map, or a rule for an id such as ``practice/terms``. ``summary`` has just ended."""
        topic = id_.partition("/")[2]
        sheet = self._rule(id_, self._rules[topic]) if topic else self._map(summary)
        sheet.column.addStretch(1)
        return sheet

    def _map(self, summary: Sitting | None) -> HomeSheet:
        sheet = HomeSheet(PRACTICE, "Practice", _ABOUT, self._wanted)
        title, about = _summary(summary) if summary else _invitation([*self._rules.values()])
        word = "Practice again" if summary else "Start"
        _add_main_card(sheet, title, about, word, self._practice.start)
        sheet.add_section("Puzzles", [*map(self._puzzle, PUZZLES)], narrowest=225, most=4)
        self._add_suspected_rules(sheet, [*self._rules.values()])
        boxes = [self._box(box) for box in BOXES]
        sheet.add_section("Raft's basic rules", boxes, narrowest=380, most=2)
        boxes = [self._box(box) for box in FURTHER_BOXES]
        sheet.add_section("Raft in real systems", boxes, narrowest=380, most=2)
        return sheet

    def _puzzle(self, topic: str) -> Tile:
        results = self._practice.puzzle_results(topic)
        about = f"Level {level_after(results)} of {LEVELS[-1]} · {sum(results)} solved"
        start = partial(self._practice.start, topic)
        return Tile(f"puzzle/{topic}", PUZZLES[topic].title, about, start).arrange()

    def _add_suspected_rules(self, sheet: HomeSheet, rules: Sequence[RuleStanding]) -> None:
        tiles = []
        for rule in rules:
            if suspected := suspected_rule(rule.topic, rule.reviews):
                title = f"Wrong: “{suspected.rule.text}”"
                about = (
                    f"{TOPICS[rule.topic].title}: this rule would explain your last {suspected.mistakes} "
                    "mistakes. Click to see a case where Raft decides differently."
                )
                show = partial(self._practice.show_case, suspected)
                tiles.append(Tile(f"case/{rule.topic}", title, about, show).arrange())
                if change := suspected.rule.change:
                    show = partial(self._context.show_in_panel, PanelId.RULES, change)
                    title, about = (
                        "What if Raft used this rule?",
                        "Try it on a cluster and see what happens.",
                    )
                    tiles.append(Tile(f"verdict/{rule.topic}", title, about, show).arrange())
        if tiles:
            sheet.add_section("You may be following a bad rule", tiles, narrowest=380, most=2)

    def _box(self, title: str) -> QFrame:
        box = QFrame()
        box.setProperty("block", "plain")
        rules = (
            standing
            for standing in self._rules.values()
            if TOPICS[standing.topic].place.box == title
        )
        heading = heading_label(_HEADINGS.get(title, title))
        heading.setContentsMargins(10, 0, 0, 4)
        column_layout(box, heading, *map(self._row, rules), None, margins=(8, 12, 8, 8), spacing=0)
        return box

    def _row(self, rule: RuleStanding) -> Tile:
        id_, title = f"{PRACTICE}/{rule.topic}", TOPICS[rule.topic].title
        row = Tile(id_, title, rule.mastery.value, partial(self._wanted.sheet.emit, id_))
        row.setProperty("row", "true")
        row.title.setFont(changed_font(row.about.font(), 1.08))
        row.about.setWordWrap(False)
        row.about.setProperty("tone", "accent" if rule.mastery is Mastery.DUE else "muted")
        arrow = text_label("›", tone="accent", scale=1.2, wraps=False)
        parts = MasteryMark(rule.mastery), (row.title, 1), row.about, arrow
        row_layout(row, *parts, margins=(10, 8, 10, 8), spacing=10)
        return row

    def _rule(self, id_: str, rule: RuleStanding) -> HomeSheet:
        place, wanted = TOPICS[rule.topic].place, self._wanted
        about = _HEADINGS.get(place.box, place.box)
        if isinstance(place.box, FigureBox) and rule.has_finished_lesson:
            about += f" (“{place.box.short_title}” in Figure 2 of the Raft paper)"
        sheet = HomeSheet(id_, TOPICS[rule.topic].title, about, wanted, up=(PRACTICE, "Practice"))
        start = partial(self._practice.start, rule.topic)
        _add_main_card(sheet, rule.mastery.value, _record(rule), "Practice this rule", start)
        self._add_suspected_rules(sheet, [rule])
        lesson = next(
            summary for summary in shipped_summaries() if summary.name == place.lessons[0]
        )
        number, show = lesson_numbers()[lesson.name], partial(wanted.lesson.emit, lesson.name)
        learn = Tile("lesson", f"Lesson {number}", lesson.title, show)
        exercise = EXERCISES.get(place.exercise)
        about = exercise.title if exercise else "There's no exercise for this rule."
        show = partial(self._context.show_in_panel, PanelId.WRITE_RAFT, place.exercise)
        write = Tile("exercise", "Write Raft", about, show)
        write.setEnabled(exercise is not None)
        write.title.setProperty("tone", None if exercise else "muted")
        sheet.add_section("Learn this rule", [learn.arrange(), write.arrange()], most=2)
        return sheet


def _add_main_card(
    sheet: HomeSheet, title: str, about: str, word: str, start: Callable[[], object]
) -> None:
    sheet.main_button = button = option_button(word, start)
    button.setObjectName("main")
    button.setAccessibleDescription(f"{title}. {about}")
    button.setProperty("primary", "true")
    button.setFont(sized_font(ROLE_PX, bold=True))
    texts = heading_label(title, CAPTION_PX), note_label(about)
    card = QFrame()
    card.setProperty("block", "plain")
    column = column_layout(None, *texts, spacing=2)
    row_layout(card, (column, 1), button, margins=(18, 14, 24, 14), spacing=22)
    add_items(sheet.column, card)


def _invitation(rules: Sequence[RuleStanding]) -> tuple[str, str]:
    """Return the title and the sentence beside the button that starts a sitting."""
    due = sum(rule.mastery is Mastery.DUE for rule in rules)
    if not any(rule.has_finished_lesson for rule in rules):
        about = "You haven't finished a lesson on these rules yet, but you can still try them all."
    else:
        about = f"You'll practice {counted(len(topics_to_practice(rules)), 'rule')}."
        verb = "is" if due == 1 else "are"
        about += f" {due} {verb} due for review." if due else " Nothing is due for review."
    return "Five minutes of practice", about


def _summary(sitting: Sitting) -> tuple[str, str]:
    """Return the title and the sentence after a sitting."""
    right = sum(is_right for _, is_right in sitting.answers)
    topics = TOPICS | PUZZLES
    wrong = dict.fromkeys(topics[id_].title for id_, is_right in sitting.answers if not is_right)
    about = f"Review soon: {' · '.join(wrong)}" if wrong else "You made the same decisions as Raft."
    return f"{right} of {counted(len(sitting.answers), 'decision')} correct", about


def _record(rule: RuleStanding) -> str:
    """Return what the student has done about a rule, and when the rule is due."""
    rounds = [review.is_right for review in rule.reviews if not review.lesson]
    text = "You haven't practiced this rule yet."
    if rounds:
        text = f"You got {sum(rounds)} of {len(rounds)} right."
    if rule.went_wrong:
        where = " in a lesson" if rule.reviews[-1].lesson else ""
        return f"{text} Your last answer{where} was wrong."
    if rule.wait_s > 0:
        return f"{text} The next review is in {counted(ceil(rule.wait_s / DAY_S), 'day')}."
    return text


class MasteryMark(QWidget):
    """A circle whose shape shows how well the student knows a rule."""

    def __init__(self, mastery: Mastery) -> None:
        super().__init__()
        self._mastery = mastery
        side = round(20 * word_scale())
        self.setFixedSize(side, side)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        palette, circle = self.palette(), QRectF(2, 2, 16, 16)
        accent = palette.link().color()
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setWindow(0, 0, 20, 20)
            p.setPen(QPen(accent, 1.5))
            if self._mastery is Mastery.NOT_LEARNED:
                p.setPen(QPen(palette.placeholderText().color(), 1.5, Qt.PenStyle.DotLine))
            p.drawEllipse(circle)
            p.setBrush(accent)
            if self._mastery is Mastery.DUE:
                p.drawEllipse(circle.center(), 2.5, 2.5)
            elif self._mastery is Mastery.LEARNING:
                p.drawPie(circle, 90 * 16, -180 * 16)
            elif self._mastery is Mastery.MASTERED:
                p.drawEllipse(circle)
                p.setPen(QPen(palette.base().color(), 2))
                p.drawPolyline(CHECK_MARK)
