"""The page of the panel *Write Raft* that shows the progress and the report of a check."""

from collections.abc import Callable

from PySide6.QtWidgets import QWidget

from raftviz.extras.check.report import CheckVerdict, Report
from raftviz.extras.check.report_text import (
    caveats,
    legend,
    needs_mapping,
    shown_omissions,
    shown_problems,
    summary,
    was_judged,
)
from raftviz.extras.check.window.cards import (
    FindingCard,
    OmissionList,
    PartTable,
    ProblemCard,
    paragraph,
)
from raftviz.extras.check.window.controller import CheckController
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.background_job import ThinProgressBar
from raftviz.ui.base.widgets.buttons import link_button, small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import ElidedLabel
from raftviz.ui.base.widgets.layouts import column_layout, row_layout

_MAPPING = (
    "The mapping file says what the fields in your messages mean. Correct it in your editor, and raftviz will "
    "check again when you save."
)


class CheckPage(QWidget):
    """Replaces the exercises while raftviz checks a program. See ``FindingCard`` for the functions."""

    def __init__(
        self,
        checks: CheckController,
        show_rule: Callable[[str], object],
        practice: Callable[[str], object],
    ) -> None:
        super().__init__()
        self._checks, self._show_rule, self._practice = checks, show_rule, practice
        self._shown: Report | None = None
        self.cards: list[FindingCard | ProblemCard] = []
        self.name = ElidedLabel()
        self.name.setProperty("tone", "strong")
        back = link_button("‹ Exercises", checks.close, tip="Stop checking this program.")
        back.setObjectName("close-check")
        self.run_button = small_button("run-check", "", self._turn, "")
        other = small_button(
            "choose-program", "Change…", checks.ask_for_target, "Choose a different program."
        )
        self.bar = ThinProgressBar("Check progress")
        self.status, self.verdict = paragraph(tone="muted"), paragraph(tone="strong")
        self.mapping_note, self.scope = paragraph(), paragraph(tone="muted")
        self.legend = paragraph(tone="muted")
        self.parts, self.omissions = PartTable(), OmissionList()
        self.mapping_button = small_button("edit-mapping", "", checks.edit_mapping, "")
        self._mapping = QWidget()
        column_layout(self._mapping, self.mapping_note, FlowRow(self.mapping_button), margins=0)
        self._cards = column_layout(None, margins=0, spacing=8)
        column_layout(
            self,
            row_layout(None, (self.name, 1), back, margins=0, spacing=6),
            FlowRow(self.run_button, other),
            self.bar,
            self.status,
            self.verdict,
            self.parts,
            self.omissions,
            self._cards,
            self.legend,
            self._mapping,
            self.scope,
            None,
            margins=(14, 10, 14, 8),
            spacing=6,
        )
        self.setFocusProxy(self.run_button)
        checks.changed.connect(self.refresh)
        self.refresh()

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self.bar.set_theme(theme)

    def refresh(self) -> None:
        """Show the current progress and the latest report."""
        runs = self._checks.runs
        target, progress, report = runs.target, runs.progress, runs.report
        if target is None:
            return
        self.name.show_text(target.name)
        self.name.setToolTip(f"{target.command}\n{target.folder}".strip())
        self.run_button.setText("Cancel" if progress else "Check again")
        self.bar.setVisible(progress is not None)
        if progress is not None:
            self.bar.setRange(0, progress.total)
            self.bar.setValue(progress.done)
        self.status.setText(self._status())
        if report is not self._shown:
            self._show_report(report)
        for label in (self.verdict, self.legend, self.scope):
            label.setVisible(report is not None and bool(label.text()))
        self.parts.setVisible(report is not None and was_judged(report))
        self.omissions.setVisible(report is not None and bool(shown_omissions(report)))
        for card in self.cards:
            if isinstance(card, FindingCard):
                card.refresh()
        has_file = target.mapping is not None and target.mapping.is_file()
        self._mapping.setVisible(
            report is not None and needs_mapping(report) and (has_file or bool(report.mapping))
        )
        self.mapping_note.setText(f"{_MAPPING} {self._checks.editor_note}".strip())
        self.mapping_button.setText("Edit mapping" if has_file else "Save mapping…")

    def _status(self) -> str:
        runs = self._checks.runs
        previous = " The previous result is below." if runs.report else ""
        if progress := runs.progress:
            count = f": {progress.done} of {progress.total}." if progress.total else "…"
            return f"{progress.activity}{count}{previous}"
        if runs.is_cancelled:
            return f"You canceled the check.{previous}"
        if runs.is_outdated:
            return "Some files changed during the check, so this result may be out of date."
        return "raftviz checks again whenever you save a file."

    def _show_report(self, report: Report | None) -> None:
        self._shown = report
        for card in self.cards:
            card.hide()
            card.deleteLater()
        self.cards = []
        if report is None:
            return
        self.verdict.setText(summary(report))
        self.legend.setText(legend(report))
        tone = "good" if report.verdict is CheckVerdict.CLEAN else "strong"
        set_style_property(self.verdict, "tone", tone)
        self.cards += [
            FindingCard(finding, self._checks, self._show_rule, self._practice)
            for finding in report.findings
        ]
        self.cards += map(ProblemCard, shown_problems(report))
        for card in self.cards:
            self._cards.addWidget(card)
        self.parts.show_report(report)
        self.omissions.show_report(report)
        self.scope.setText(" ".join(caveats(report)))

    def _turn(self) -> None:
        runs = self._checks.runs
        (runs.cancel if runs.progress else self._checks.check_again)()
