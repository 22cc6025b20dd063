"""The dialog in which the user describes what the lines of a log mean."""

import zlib
from collections import Counter
from collections.abc import Callable, Generator, Sequence
from html import escape
from pathlib import Path

from PySide6.QtCore import QTimer
from PySide6.QtGui import QColor, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QFileDialog, QPlainTextEdit, QSplitter, QWidget

from raftviz.extras.report.log_choice import known_programs
from raftviz.extras.report.patterns.log_facts import EVENTS, FACTS, IDENTITY, role_in
from raftviz.extras.report.patterns.log_pattern import (
    LogPattern,
    SlowPatternError,
    pattern_text,
    read_pattern,
    shipped_patterns,
)
from raftviz.extras.report.patterns.pattern_draft import (
    draft_pattern,
    expression_for,
    recognized_parts,
)
from raftviz.extras.report.reading.log_file import possible_patterns, read_log, some_lines
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.reading.source_names import inputs_title
from raftviz.extras.report.reading.source_search import SourceSearch
from raftviz.resources import asset_path
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_copy import InputName
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.theme import LIGHT, THEMES
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, movable_parts, row_layout
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.base.widgets.save_dialog import SaveDialog

_AT_ONCE = 300
"""The number of lines that the dialog shows first. It adds as many when the user scrolls to the end."""

_TYPING_MS = 300
"""The pattern is checked this time in ms after the last key."""

_COLORED = (
    ("time",),
    (*IDENTITY, "other_name", "leader", "last_leader", "elected", "members", "added", "removed", "cluster"),
    ("role", "event", "election_timeout", "duration"),
    ("term", "index", "log_term", "commit", "candidate_index", "candidate_log_term"),
    ("voted_for", "voter", "refuser", "refused", "pre_voter", "pre_refuser", "pre_refused", "why"),
)  # fmt: skip
"""Facts with a similar meaning have the same color. All other facts share one more color."""

UNKNOWN_LOG = (
    "raftviz can read these logs: {}. Your lines don't match any of them, so write a pattern."
)

_PATTERNS = "Patterns (*.toml)"

NO_ROLE = "So far, no line says which server became leader. Add a “role” group."

NOT_A_ROLE = (
    "“{}” isn't a role. If your log uses different words, write one expression per role and name the role "
    'below it, like this: role = "leader".'
)

_ERRORS = (ScriptError, SlowPatternError, OSError)

_HELP = (
    "<p>Each <b>[[line]]</b> has a regular expression that matches some lines in your log. A group like "
    "<b>(?P&lt;term&gt;\\d+)</b> says what that part of the line means. If the meaning isn't in the text, "
    'write it below the expression: <b>role = "leader"</b>. raftviz uses the first expression that matches '
    "a line.</p>"
)

_EVENT_HELP = "<p>Here's what each <b>event</b> means:</p>" + "".join(
    f'<p style="margin: 3px 0"><b>{event}</b>: {escape(meaning)}</p>'
    for event, meaning in EVENTS.items()
)


class ImportDialog(Dialog):
    """Shows the lines of a log, with a color for each part that the pattern recognizes."""

    def __init__(
        self,
        context: AppContext,
        folder: str,
        names: Sequence[InputName],
        open_logs: Callable[[Sequence[InputName], LogPattern], object],
    ) -> None:
        """Create the dialog. The preferences keep the user's last pattern for each choice of files."""
        super().__init__("Import a log", context.window, width=1180, height=660)
        self._folder, self._preferences, self._open_logs = folder, context.preferences, open_logs
        self._suggested = ""
        self.finished.connect(self._keep_text)
        theme = THEMES.get(context.preferences.theme, LIGHT)
        self._colors = dict.fromkeys(FACTS, theme.term(len(_COLORED) + 1)) | {
            fact: theme.term(number) for number, facts in enumerate(_COLORED, 1) for fact in facts
        }
        self.names: tuple[InputName, ...] = ()
        self._sources: list[LogSource] = []
        self.pattern: LogPattern | None = None
        """The pattern in the editor, or None if it has a mistake."""
        self._shown = 0
        """The number of lines in the preview."""
        self._lines = self._recognized = 0
        self._facts: Counter[str] = Counter()
        self._unknown_roles: set[str] = set()
        """How often the lines contain each fact."""
        self._counting = BackgroundTask(
            self, context.controller.clock, self._finish_count, _ERRORS, self._show_count
        )
        self._searching = BackgroundTask(
            self, context.controller.clock, self._finish_search, _ERRORS
        )
        self._typing = QTimer(self, singleShot=True, interval=_TYPING_MS)
        self._typing.timeout.connect(self.check)
        self._create_widgets()
        self._show_fault("")
        if names:
            self.choose(names)

    def _create_widgets(self) -> None:
        self.files = text_label("First, choose your cluster's log files.", tone="muted")
        self.hint = text_label(UNKNOWN_LOG.format(known_programs()))
        self.hint.hide()
        self.kinds = ComboBox("Pattern", [("For my own log", "")])
        for log_pattern in shipped_patterns():
            self.kinds.addItem(log_pattern.title, log_pattern.name)
        self.kinds.activated.connect(self._take_kind)
        self.count = text_label(tone="strong")
        self.lines, self.editor = _text_area("Log lines"), _text_area("Pattern")
        self.lines.setReadOnly(True)
        self.lines.setLineWrapMode(QPlainTextEdit.LineWrapMode.NoWrap)
        self.lines.verticalScrollBar().valueChanged.connect(self._show_more)
        self.editor.textChanged.connect(self._typing.start)
        self.fault = text_label(tone="broken")
        self.fault.hide()
        help_page = PageBrowser("Group names")
        help_page.setHtml(_HELP + "".join(map(self._help_row, FACTS)) + _EVENT_HELP)
        self.add = push_button(
            "Add line to pattern",
            self.add_line,
            tip="Add an expression for the line your cursor is on. Then say what its parts mean.",
        )
        log, pattern = QWidget(), QWidget()
        column_layout(log, self.count, (self.lines, 1), row_layout(None, self.add, None), margins=0)
        parts = movable_parts(self.editor, help_page, heights=(300, 200))
        column_layout(pattern, (parts, 1), self.fault, margins=0)
        sides = QSplitter()
        sides.setChildrenCollapsible(False)
        for side in (log, pattern):
            sides.addWidget(side)
        sides.setSizes([600, 540])
        top = row_layout(
            None,
            push_button("Choose log files…", self._ask_for_logs),
            (self.files, 1),
            text_label("Pattern:", wraps=False),
            self.kinds,
            push_button("Open pattern…", self._ask_for_pattern),
        )
        self.save = push_button("Save pattern…", self._ask_where_to_save)
        self.open_button = push_button("Open", self._open)
        self.open_button.setProperty("primary", "true")
        self.open_button.setDefault(True)
        foot = row_layout(
            None, self.save, None, push_button("Cancel", self.reject), self.open_button
        )
        column_layout(self, top, self.hint, (sides, 1), foot, margins=(20, 16, 20, 16), spacing=10)

    def _help_row(self, fact: str) -> str:
        color = self._colors[fact]
        style = f"background-color: {color.fill}; color: {color.on_fill}"
        return f'<p style="margin: 3px 0"><span style="{style}">&nbsp;{fact}&nbsp;</span> {escape(FACTS[fact])}</p>'

    # Choose files and a pattern

    def _ask_for_logs(self) -> None:
        dialog = QFileDialog(self, "Choose the logs from one cluster", self._folder)
        dialog.setFileMode(QFileDialog.FileMode.ExistingFiles)
        dialog.filesSelected.connect(self.choose)
        dialog.open()

    def choose(self, names: Sequence[InputName]) -> None:
        """Show the first lines of these files, folders or archives, with the pattern that fits them best."""
        self._keep_text()
        self._searching.begin_now(self._search(names))

    def _finish_search(self, error: Exception | None) -> None:
        if error is not None:
            self._show_fault(fault_text(error))

    def _search(self, names: Sequence[InputName]) -> Generator[None, None, None]:
        search = SourceSearch(names)
        yield from search.working()
        if not search.places:
            raise (search.skipped or [ScriptError(f"no logs found in {inputs_title(names)}")])[0]
        sources = sorted(search.places, key=lambda source: ".log" not in source.name)
        lines = some_lines(sources[0], 0, _AT_ONCE)
        patterns = possible_patterns(sources[0])
        self.names, self._sources = tuple(names), sources
        self.files.setText(inputs_title(names))
        counts = {pattern.name: sum(1 for _ in pattern.facts_in(lines)) for pattern in patterns}
        best = max(counts, key=counts.__getitem__)
        self.kinds.setCurrentIndex(self.kinds.findData(best if counts[best] else ""))
        self.hint.setVisible(not counts[best])
        self._take_kind()
        self._suggested = self.editor.toPlainText()
        if own := self._preferences.value(self._key):
            self._set_text(str(own))

    @property
    def _key(self) -> str:
        paths = (Path(name).absolute() if isinstance(name, str) else name for name in self.names)
        return f"patterns/{zlib.crc32(ascii(sorted(map(str, paths))).encode()):08x}"

    def _keep_text(self) -> None:
        if self.names:
            text = self.editor.toPlainText()
            self._preferences.keep(self._key, "" if text == self._suggested else text)

    def _take_kind(self) -> None:
        """Show the text of the chosen pattern. For own logs, guess the times and the servers."""
        if name := self.kinds.currentData():
            file = asset_path("log-patterns") / f"{name}.toml"
            self._set_text(file.read_text(encoding="utf-8"))
        elif self.names:
            lines = some_lines(self._sources[0], 0, _AT_ONCE)
            self._set_text(draft_pattern([line.decode("utf-8", "replace") for line in lines]))

    def _set_text(self, text: str) -> None:
        """Replace the text in the editor, so that the user can undo this."""
        cursor = self.editor.textCursor()
        cursor.select(QTextCursor.SelectionType.Document)
        cursor.insertText(text)
        self.editor.moveCursor(QTextCursor.MoveOperation.Start)
        self.check()

    def _ask_for_pattern(self) -> None:
        dialog = QFileDialog(self, "Open pattern", self._folder, _PATTERNS)
        dialog.fileSelected.connect(self.open_pattern)
        dialog.open()

    def open_pattern(self, name: str) -> None:
        """Show the pattern in a file of the user."""
        try:
            self._set_text(pattern_text(Path(name)))
        except (ScriptError, OSError) as error:
            self._show_fault(str(error))

    # Check the pattern

    def check(self) -> None:
        """Check the pattern in the editor, and show what it recognizes. If it has a mistake, say where."""
        self._typing.stop()
        self._counting.stop()
        try:
            self.pattern = read_pattern(self.editor.toPlainText(), "own")
            self._show_fault("")
            self._show_lines()
        except _ERRORS as error:
            self._show_fault(fault_text(error))
            return
        self._counting.begin(self._count(self.pattern))

    def _show_fault(self, text: str) -> None:
        if text:
            self.pattern = None
        self.fault.setText(text)
        self.fault.setVisible(bool(text))
        for button in (self.save, self.open_button, self.add):
            button.setEnabled(bool(self.pattern and (self.names or button is self.save)))

    def _count(self, pattern: LogPattern) -> Generator[None, None, None]:
        self._lines = self._recognized = 0
        self._facts.clear()
        self._unknown_roles.clear()
        for source in self._sources:
            lines, recognized, seen = self._lines, self._recognized, 0
            for file in read_log(source, pattern):
                self._lines = lines + file.line_count
                self._recognized = recognized + file.recognized
                for observation in file.observations.chosen(range(seen, len(file.observations))):
                    self._facts.update(observation.facts.keys())
                    role = observation.facts.get("role", "leader")
                    if not role_in(role):
                        self._unknown_roles.add(role)
                seen = len(file.observations)
                yield

    def _show_count(self) -> None:
        found = ", ".join(f"{fact} {count:,}" for fact, count in self._facts.most_common())
        self.count.setText(
            f"{self._recognized:,} of {counted(self._lines, 'line')} recognized"
            + (f": {found}" if found else "")
        )

    def _finish_count(self, error: Exception | None) -> None:
        self._show_count()
        if error is not None:
            self._show_fault(fault_text(error))
        elif self._unknown_roles:
            self.count.setText(
                f"{self.count.text()}. {NOT_A_ROLE.format(min(self._unknown_roles))}"
            )
        elif self.names and not self._facts.keys() & {"role", "leader"}:
            self.count.setText(f"{self.count.text()}. {NO_ROLE}")

    # Show the lines

    def _show_lines(self) -> None:
        """Color the lines again, and stay at the same place."""
        bar = self.lines.verticalScrollBar()
        place, count = bar.value(), max(self._shown, _AT_ONCE)
        self.lines.clear()
        self._shown = 0
        self._add_lines(count)
        bar.setValue(place)

    def _show_more(self, place: int) -> None:
        bar = self.lines.verticalScrollBar()
        if self._shown and bar.maximum() and place == bar.maximum():
            self._add_lines(_AT_ONCE)

    def _add_lines(self, count: int) -> None:
        if not self.names or self.pattern is None:
            return
        lines = some_lines(self._sources[0], self._shown, count)
        cursor = QTextCursor(self.lines.document())
        cursor.beginEditBlock()
        for line in lines:
            cursor.movePosition(QTextCursor.MoveOperation.End)
            if self._shown:
                cursor.insertBlock()
            self._shown += 1
            self._insert(cursor, line, self.pattern)
        cursor.endEditBlock()

    def _insert(self, cursor: QTextCursor, line: bytes, pattern: LogPattern) -> None:
        text, at = for_display(line.decode("utf-8", "replace").rstrip()), 0
        for part in sorted(recognized_parts(pattern, line)):
            if part.start >= at:
                cursor.insertText(text[at : part.start], QTextCharFormat())
                cursor.insertText(text[part.start : part.end], self._format(part.fact))
                at = part.end
        cursor.insertText(text[at:], QTextCharFormat())

    def _format(self, fact: str) -> QTextCharFormat:
        form, color = QTextCharFormat(), self._colors[fact]
        form.setBackground(QColor(color.fill))
        form.setForeground(QColor(color.on_fill))
        form.setToolTip(f"{fact}: {FACTS[fact]}")
        return form

    # Use the pattern

    def add_line(self) -> None:
        """Add an expression for the line with the cursor, before all other expressions."""
        line = self.lines.textCursor().block().text()
        text = self.editor.toPlainText()
        at = text.find("[[line]]")
        at = text.rfind("\n\n", 0, at) + 2 if at >= 0 else len(text)
        cursor = self.editor.textCursor()
        cursor.setPosition(at)
        cursor.insertText(f"[[line]]\nexpression = '{expression_for(line, self.pattern)}'\n\n")
        self.editor.setTextCursor(cursor)
        self.editor.setFocus()

    def _ask_where_to_save(self) -> None:
        dialog = SaveDialog(self, "Save pattern", {_PATTERNS: self.save_pattern})
        dialog.open(Path(self._folder, "pattern.toml"))

    def save_pattern(self, path: Path) -> None:
        """Save the pattern to a file."""
        try:
            write_atomically(path, self.editor.toPlainText().encode())
        except OSError as error:
            self._show_fault(f"Can't save {path}: {error.strerror or error}")

    def _open(self) -> None:
        """Open the logs with the pattern."""
        self.check()
        if self.pattern is not None:
            self.accept()
            self._open_logs(self.names, self.pattern)


def fault_text(error: Exception) -> str:
    """Return what is wrong with a pattern."""
    if isinstance(error, SlowPatternError):
        return f"The expression “{error}” took too long on one line and was stopped. Simplify it."
    return str(error)


def _text_area(name: str) -> QPlainTextEdit:
    area = QPlainTextEdit()
    area.setAccessibleName(name)
    area.setFont(mono_font(CODE_POINTS))
    return area
