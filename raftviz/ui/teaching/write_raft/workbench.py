"""The page on which a student writes one function of Raft and attacks it."""

from functools import partial

from PySide6.QtCore import QEvent, QObject, QSize, QTimer
from PySide6.QtWidgets import QSizePolicy, QStackedWidget, QWidget

from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.text_rules import elided
from raftviz.teaching.write_raft.exercises import ERROR, EXERCISES, NOT_WRITTEN, STORM, exercise_of
from raftviz.teaching.write_raft.student_file import StudentFile
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import EXERCISE_CODE_POINTS, changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import link_button, push_button, small_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal, set_html
from raftviz.ui.base.widgets.python_code import code_block
from raftviz.ui.teaching.write_raft.code_editor import CodeEditor
from raftviz.ui.teaching.write_raft.controller import LabController
from raftviz.ui.teaching.write_raft.file_notice import FileNotice
from raftviz.ui.teaching.write_raft.outcome_card import AttackOutcomeCard
from raftviz.ui.teaching.write_raft.prompt import Prompt
from raftviz.ui.teaching.write_raft.workbench_menus import (
    fill_exercises,
    fill_file_menu,
    menu_button,
)

STORM_TITLE = "You've written Raft's rules. Here they run together."

_TITLE_SCALE = 1.35
_FEWEST_RESULT_LINES = 6
_LONGEST_FILE_NAME = 20
_LAYOUT_MS = 50
"""The time for nested layouts to settle."""


class _ResultArea(PageArea):
    """Takes the height of its contents, and scrolls if the window is too low for them."""

    def __init__(self, *parts: QWidget) -> None:
        super().__init__()
        self._page = QWidget()
        self._column = column_layout(self._page, *parts, margins=0, spacing=6)
        self.setWidget(self._page)
        self.setAccessibleName("Result")
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)
        self._settling = QTimer(self, singleShot=True, interval=_LAYOUT_MS)
        self._settling.timeout.connect(self._scroll_to_end)

    def show_end(self) -> None:
        """Scroll to the end, once the new contents have their height."""
        self._settling.start()

    @guarded
    def _scroll_to_end(self) -> None:
        self.verticalScrollBar().setValue(self.verticalScrollBar().maximum())

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Qt calls this with the page's events."""
        if event.type() in (QEvent.Type.LayoutRequest, QEvent.Type.Resize):
            self.updateGeometry()
        return super().eventFilter(watched, event)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        height = self._column.totalHeightForWidth(self.viewport().width())
        return QSize(0, height if height >= 0 else self._column.sizeHint().height())

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        least = _FEWEST_RESULT_LINES * self.fontMetrics().lineSpacing()
        return QSize(0, min(self.sizeHint().height(), least))


class Workbench(QWidget):
    """Shows one exercise: its prompt, the student's code, and what came of the last attack."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._lab = lab = context.get(LabController)
        self._theme = LIGHT
        self._file: StudentFile | None = None
        self._editors: dict[str, CodeEditor] = {}
        """An editor for each exercise that was shown, so that each keeps its own undo steps."""
        self._shown: tuple[object, ...] = ()
        self._tells_mistake = False
        self.previous = small_button(
            "previous-rule", "‹", partial(self._step, -1), "Go to the previous exercise."
        )
        self.next = small_button(
            "next-rule", "›", partial(self._step, 1), "Go to the next exercise."
        )
        self.previous.setAccessibleName("Previous exercise")
        self.next.setAccessibleName("Next exercise")
        self.exercises = menu_button(
            "exercise-list", "List all exercises.", partial(fill_exercises, lab)
        )
        self.back = link_button("", lab.go_back)
        self.back.setObjectName("back-to-lesson")
        self.back.setProperty("accent", "true")
        self.title, self.prompt, self.header = text_label(), Prompt(), text_label()
        self._stack = QStackedWidget()
        self.attack_button = push_button(
            "Attack my code",
            self._attack,
            tip=native_keys("Look for a run in which it does harm (Ctrl+Enter)."),
        )
        self.attack_button.setObjectName("attack-rule")
        self.file_button = menu_button(
            "file-menu",
            "See earlier versions, use your own editor or another file, run your cluster, or start a duel.",
            partial(fill_file_menu, context),
        )
        for button in (self.exercises, self.file_button):
            button.setProperty("small", "true")
        self.notice, self.card = FileNotice(lab), AttackOutcomeCard(context, lab.attacks)
        self._result = _ResultArea(self.notice, self.card)
        self._lay_out()
        self.card.grew.connect(self._result.show_end)
        self.card.next_wanted.connect(self._open_next_unsolved)
        self.card.line_wanted.connect(self._go_to_line)
        self.card.exercise_wanted.connect(lab.choose)

    def _lay_out(self) -> None:
        column_layout(
            self,
            row_layout(None, self.previous, self.exercises, self.next, None, self.back, spacing=4),
            self.title,
            self.prompt,
            6,
            self.header,
            self._stack,
            self._result,
            self.card.buttons,
            row_layout(None, self.attack_button, None, self.file_button, spacing=6),
            margins=(14, 4, 14, 8),
            spacing=6,
        )
        self.card.buttons.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)

    @property
    def editor(self) -> CodeEditor:
        """The editor of the shown exercise."""
        return self._editors[self._rule]

    @property
    def _rule(self) -> str:
        return self._lab.rule or next(iter(EXERCISES))

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme and the current text size."""
        self._theme, self._shown = theme, ()  # The text size can change with the same theme.
        self.title.setFont(changed_font(self.font(), _TITLE_SCALE, bold=True))
        self.card.set_theme(theme)
        for editor in self._editors.values():
            editor.set_theme(theme)

    # Show the exercise

    def refresh(self) -> None:
        """Show the controller's exercise with the student's present code."""
        lab, file, rule = self._lab, self._lab.file, self._rule
        had_focus = self.isAncestorOf(self.window().focusWidget())
        if file is not self._file:  # The next student mustn't get this code back with Undo.
            for editor in self._editors.values():
                self._stack.removeWidget(editor)
                editor.deleteLater()
            self._file, self._editors = file, {}
        if rule not in self._editors:
            self._add_editor(rule)
        if self.focusProxy() is not self.editor:
            self._tells_mistake = False
            self._stack.setCurrentWidget(self.editor)
            for editor in self._editors.values():  # A stack is as high as its highest page.
                policy = QSizePolicy.Policy
                height = policy.Expanding if editor is self.editor else policy.Ignored
                editor.setSizePolicy(policy.Expanding, height)
            self.setFocusProxy(self.editor)
            if had_focus:
                self.editor.setFocus()
        header = file.function(rule).header if file else ""
        if (shown := (rule, header, self._theme)) != self._shown:
            self._shown = shown
            self._show_task(rule, header)
        self._show_code(file, rule)
        self.back.setVisible(lab.origin is not None)
        self.back.setText(f"Back to {lab.origin.value}" if lab.origin else "")
        self.notice.refresh(tells_mistake=self._tells_mistake)
        self.card.show_exercise(rule)
        self._show_subject(rule)
        has_mistake = self._tells_mistake and file is not None and rule in file.mistakes
        for part in (self.card, self.card.buttons):  # The last verdict is about other code.
            part.setVisible(not has_mistake)

    def _show_subject(self, rule: str) -> None:
        """Let the storm replace the exercise's task, unless it ends in a harm that needs fixing."""
        attacks = self._lab.attacks
        outcome = attacks.outcome_of(STORM)
        is_storm = attacks.subject == STORM and not (outcome and outcome.result.harm)
        self.title.setText(STORM_TITLE if is_storm else exercise_of(rule).title)
        self.prompt.setHidden(is_storm)

    def _add_editor(self, rule: str) -> None:
        editor = self._editors[rule] = CodeEditor()
        editor.set_theme(self._theme)
        editor.show_code(self._file.code(rule) if self._file else "")
        editor.document().clearUndoRedoStacks()
        editor.setAccessibleName(f"Your code for {rule}")
        editor.edited.connect(partial(self._take_edit, rule))
        editor.submitted.connect(self._attack)
        editor.save_wanted.connect(self._save)
        self._stack.addWidget(editor)
        QWidget.setTabOrder(self.prompt, editor)
        QWidget.setTabOrder(editor, self.attack_button)

    def _show_task(self, rule: str, header: str) -> None:
        rules = [*EXERCISES]
        number = rules.index(rule) + 1 if rule in rules else 0
        self.exercises.setText(f"Exercise {number} of {len(rules)}" if number else "All exercises")
        self.previous.setEnabled(number > 1)
        self.next.setEnabled(0 < number < len(rules))
        self.prompt.show_exercise(rule, self._theme)
        code = code_block(_on_one_line(header), self._theme, points=EXERCISE_CODE_POINTS)
        set_html(self.header, code)

    def _show_code(self, file: StudentFile | None, rule: str) -> None:
        editor, name = self.editor, file.path.name if file else "No file"
        editor.setReadOnly(file is None or not file.is_editable(rule))
        self.attack_button.setEnabled(file is not None)
        outcome = self._lab.attacks.outcome_of(rule)
        is_judged = outcome is not None and not outcome.is_earlier
        set_style_property(self.attack_button, "primary", "false" if is_judged else "true")
        self.file_button.setText(literal(elided(name, _LONGEST_FILE_NAME)))
        if file is not None:
            for other, its_editor in self._editors.items():
                # Saving drops the empty lines at the end, where the student may be about to type.
                if other in file.drafts or not _is_same(its_editor.source, file.code(other)):
                    its_editor.show_code(file.code(other))
            editor.first_number = file.function(rule).start + 1
            editor.mark_error(self._error_line(file, rule))

    def _error_line(self, file: StudentFile, rule: str) -> int:
        if rule in file.drafts:
            mistake = file.mistakes.get(rule)
            return mistake.line if mistake and self._tells_mistake else 0
        result = self._lab.results.get(rule)
        is_error = result and result.verdict == ERROR and result.message != NOT_WRITTEN
        return result.line if result and is_error else 0

    # Handle user actions

    def _take_edit(self, rule: str) -> None:
        self._lab.keeper.edit(rule, self._editors[rule].source)
        self._tells_mistake = False
        self.refresh()

    def _save(self) -> None:
        self._tells_mistake = True
        self._lab.save()

    def _attack(self) -> None:
        self._tells_mistake = True
        self.editor.setFocus()  # Elsewhere, the next letters would be shortcuts.
        self._lab.attack()

    def _step(self, offset: int) -> None:
        rules = [*EXERCISES]
        self._lab.choose(rules[rules.index(self._rule) + offset])

    def _open_next_unsolved(self) -> None:
        rules, solved = [*EXERCISES], self._lab.solved
        start = rules.index(self._rule) + 1 if self._rule in rules else 0
        following = rules[start:] + rules[:start]
        self._lab.choose(next((rule for rule in following if rule not in solved), following[0]))

    def _go_to_line(self, line: int) -> None:
        """Put the cursor on a line of the file. A line in a helper needs the student's own editor."""
        assert self._file is not None
        rule = self._rule if self.editor.has_line(line) else self._file.rule_at(line)
        if rule is None:
            self._lab.open_own_editor()
        else:
            self._lab.choose(rule)
            self.editor.go_to(self.editor.cursor_at(line))


def _on_one_line(header: str) -> str:
    """Join a header that has a line for each parameter, since the editor needs the height."""
    if "#" in header:
        return header
    return " ".join(header.split()).replace("( ", "(").replace(", )", ")").replace(" )", ")")


def _is_same(typed: str, saved: str) -> bool:
    """Return whether two bodies differ only in the white space that saving removes."""
    return [*map(str.rstrip, typed.strip().split("\n"))] == [
        *map(str.rstrip, saved.strip().split("\n"))
    ]
