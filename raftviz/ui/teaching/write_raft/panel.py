"""The *Write Raft* panel: the student's file, the exercises with their results, and the selected exercise."""

from html import escape

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QWidget

from raftviz import extras_loader
from raftviz.core.session.session import Session
from raftviz.teaching.write_raft.exercises import MARKS, correct_results, exercise_of
from raftviz.teaching.write_raft.starting_code import signature_of
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import link_button, small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.plain_text import literal, with_full_stop
from raftviz.ui.base.widgets.python_code import code_block
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.base.widgets.whole_contents import WholeContents
from raftviz.ui.teaching.write_raft.controller import LabController
from raftviz.ui.teaching.write_raft.duel_card import DuelCard
from raftviz.ui.teaching.write_raft.model import RuleRow, rule_rows, summary
from raftviz.ui.teaching.write_raft.rule_list import RuleList, color_of


def exercise_html(row: RuleRow, failure: str, theme: Theme, note: str = "") -> str:
    """Return the page about a rule as HTML.

    ``failure`` says why the cluster does not use the student's rule, or is empty. ``note`` is the first
    paragraph.
    """
    exercise = exercise_of(row.rule)
    parts = [f'<p style="margin: 0 0 8px 0"><b>{escape(note)}</b></p>'] if note else []
    if row.message:
        mark = f'<span style="color: {color_of(row.state, theme)}">{MARKS[row.state]}</span>'
        parts.append(f'<p style="margin: 0 0 8px 0">{mark} {escape(row.message)}</p>')
    if failure:
        parts.append(_paragraph(failure, theme.text))
    first, *rest = exercise.task.split("\n\n")
    if exercise.section:
        first = f"{first.removesuffix('.')} ({exercise.section})."
    parts += [_paragraph(text, theme.text) for text in (first, *rest)]
    parts.append(_code(signature_of(row.rule), theme))
    if exercise.examples:
        parts.append(_paragraph("Examples", theme.muted))
        results = zip(exercise.examples, correct_results(exercise), strict=True)
        lines = [exercise.preparation] if exercise.preparation else []
        lines += [f"{call}\n# {result!r}" for call, result in results]
        parts.append(_code("\n".join(lines), theme))
    return "".join(parts)


def _paragraph(text: str, color: str) -> str:
    return f'<p style="margin: 8px 0 0 0; color: {color}">{escape(text)}</p>'


def _code(code: str, theme: Theme) -> str:
    block = code_block(code, theme)
    return (
        f'<table width="100%" cellpadding="8" style="margin-top: 8px"><tr>'
        f'<td bgcolor="{theme.raised}">{block}</td></tr></table>'
    )


_START = (
    "Write Raft's rules yourself in Python, using your own editor. raftviz tests your code every time you "
    "save. If there's a bug, you can watch a short run that shows what goes wrong."
)


class LabView(View):
    """Shows the student's file and the results of its rules."""

    practice_wanted = Signal(str)
    """Emitted with the id of a topic to practice."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.lab = lab = context.get(LabController)
        self._theme: Theme = LIGHT
        self._shown: tuple[object, ...] = ()
        """The values on which the page about the selected exercise depends."""
        self.file, self.title = ElidedLabel(), ElidedLabel()
        for label in (self.file, self.title):
            label.setProperty("tone", "strong")
        self.status = text_label()
        self.new_button = small_button(
            "new-rules", "New file…", lab.ask_new_file, "Create a file with all the exercises."
        )
        open_button = small_button(
            "open-rules",
            "Open file…",
            lab.ask_file,
            "Open a file with the Raft rules you've written.",
        )
        self.continue_button = small_button(
            "continue-rules", "", self._continue, "Reopen this file and run your code."
        )
        self.restart_button = link_button(
            "Restart cluster", lab.cluster.restart, tip="Start a new cluster that runs your code."
        )
        self.restart_button.setObjectName("restart-cluster")
        self.cluster_button = small_button(
            "show-cluster", "", self._show_cluster, "Show the cluster that runs your code."
        )
        edit_button = small_button(
            "edit-rule", "Edit", self._edit, "Open your file in your editor."
        )
        self.watch_button = small_button(
            "watch-rule",
            "Watch",
            self._watch,
            "Watch a run where your code fails, side by side with the same run using the correct code.",
        )
        self.duel_button = small_button(
            "duel-rule",
            "Duel",
            self._duel,
            "Challenge another student to break your rule, either on this computer or by sending them a file.",
        )
        self.check_button = small_button(
            "check-implementation",
            "Check my implementation…",
            context.actions["check-implementation"].trigger,
            context.actions["check-implementation"].statusTip(),
        )
        self.check_page: extras_loader.CheckPage | None = None
        self.duel = DuelCard(context, lab.duels)
        for button in (self.continue_button, self.cluster_button, self.watch_button):
            set_style_property(button, "primary", "true")
        self.list = RuleList()
        self.page = PageBrowser("About the selected exercise")
        self.page.document().setDocumentMargin(14)
        below = QWidget()
        buttons = edit_button, self.duel_button, self.watch_button
        title = row_layout(None, (self.title, 1), *buttons, margins=(14, 8, 14, 0), spacing=6)
        column_layout(below, title, (self.page, 1), margins=0, spacing=0)
        WholeContents(self.list)
        WholeContents(self.page)
        restart = self.restart_button, 0, Qt.AlignmentFlag.AlignTop
        head = column_layout(
            None,
            row_layout(None, (self.file, 1), self.new_button, open_button, spacing=6),
            row_layout(None, (self.status, 1), restart, spacing=6),
            FlowRow(self.continue_button, self.cluster_button, self.check_button),
            margins=(14, 10, 14, 8),
            spacing=6,
        )
        self._exercises = QWidget()
        column_layout(self._exercises, head, self.list, below, None, margins=0, spacing=0)
        self._pages = column_layout(self, self._exercises, self.duel, margins=0)
        self.setFocusProxy(self.list)
        self.list.chosen.connect(self._choose)
        lab.changed.connect(self.refresh)
        self.refresh()

    # Show the file and the results

    def show_session(self, session: Session) -> None:  # noqa: ARG002 - the controller knows the session
        """Update the panel, because the window shows another session."""
        self._show_status()

    def refresh(self) -> None:
        """Show the current results."""
        self.list.show_rows(rule_rows(self.lab.rules, self.lab.results, self.lab.runs))
        self._show_status()
        self._show_exercise()

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.list.set_theme(theme)
        if self.check_page is not None:
            self.check_page.set_theme(theme)
        self._show_status()
        self._show_exercise()

    def look_at(self, thing: object) -> None:
        """Select a rule by its name, such as ``may_vote``."""
        self.lab.close_check()
        self.list.choose(str(thing))

    def _show_check(self) -> bool:
        """Show the page of the check if the user has chosen a program. Return whether it is shown."""
        checks = self.lab.checks
        is_shown = checks is not None and checks.runs.target is not None
        if checks is not None and self.check_page is None:
            self.check_page = extras_loader.check_page_class()(
                checks, self.rule_wanted.emit, self.practice_wanted.emit
            )
            self.check_page.set_theme(self._theme)
            self._pages.addWidget(self.check_page)
        if self.check_page is not None:
            self.check_page.setVisible(is_shown)
            self.setFocusProxy(self.check_page if is_shown else self.list)
        return is_shown

    def _show_status(self) -> None:
        lab, last = self.lab, self.lab.last_file
        has_file = lab.path is not None
        shows_check = self._show_check()
        self._exercises.setHidden(shows_check or lab.duels.cluster.is_shown)
        self.duel.setVisible(lab.duels.cluster.is_shown and not shows_check)
        if lab.duels.cluster.is_shown:
            self.duel.refresh(self._theme)
        self.file.show_text(lab.path.name if lab.path is not None else "No file")
        self.file.setToolTip(str(lab.path or ""))
        if lab.fault:
            text = f"{with_full_stop(lab.fault)} The cluster is still using your previous rules."
        else:
            text = summary(self.list.rules.rows, lab.cluster.rules) if has_file else _START
        self.status.setText(text)
        is_first = not has_file and last is None
        set_style_property(self.new_button, "primary", "true" if is_first else "false")
        self.continue_button.setVisible(not has_file and last is not None)
        self.continue_button.setText(
            literal(f"Continue with {last.name}") if last is not None else ""
        )
        self.check_button.setVisible(not has_file)  # It would seem to check this file.
        is_shown = lab.cluster.is_shown
        self.restart_button.setVisible(is_shown)
        self.cluster_button.setVisible(has_file and not is_shown)
        self.cluster_button.setText(
            literal(lab.way_back_title) if lab.is_watching else "Show your cluster"
        )

    def _show_exercise(self) -> None:
        row = self.list.row
        if row is None:
            return
        self.title.show_text(row.title)
        self.title.setToolTip(row.title)
        self.watch_button.setVisible(row.can_be_watched)
        written = self.lab.rules.get(row.rule)
        self.duel_button.setVisible(bool(written and written.is_written and not self.lab.fault))
        failed = self.lab.cluster.failures.get(row.rule)
        failure = ""
        if failed is not None:
            failure = "The cluster will use the correct rule until you save the file again."
            if failed.message != row.message:
                failure += f" Line {failed.line}: {with_full_stop(failed.message)}"
        shown = row.rule, row.state, row.message, failure, self._theme, self.lab.editor_note
        if shown != self._shown:  # The results change often, and creating a page takes some ms.
            self._shown = shown
            self.page.setHtml(exercise_html(row, failure, self._theme, self.lab.editor_note))

    # Handle user actions

    def _choose(self) -> None:
        if self.list.row is not None:
            self.lab.prefer(self.list.row.rule)
        self._show_exercise()

    def _edit(self) -> None:
        if self.list.row is not None:
            self.lab.write_rule(self.list.row.rule)

    def _duel(self) -> None:
        if self.list.row is not None:
            self.lab.offer_duel(self.list.row.rule)

    def _watch(self) -> None:
        if self.list.row is not None:
            self.lab.watch(self.list.row.rule)

    def _continue(self) -> None:
        if self.lab.last_file is not None:
            self.lab.open_file(self.lab.last_file)

    def _show_cluster(self) -> None:
        lab = self.lab
        (lab.go_back if lab.is_watching else lab.cluster.show)()

    @guarded(default=QSize(400, 500))
    def sizeHint(self) -> QSize:
        """Return a size with room for the list and the beginning of the page."""
        return QSize(400, 500)
