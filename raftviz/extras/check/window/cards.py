"""The parts of a report in the panel: its verdicts, its findings and its problems."""

from collections.abc import Callable, Sequence

from PySide6.QtGui import Qt
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QSizePolicy, QWidget

from raftviz.extras.check.report import Finding, LabPart, PartState, Problem, Report, Severity
from raftviz.extras.check.report_text import (
    plain,
    plain_lines,
    practice_topic,
    roles_text,
    rule_section,
    rule_text,
    shown_omissions,
    state_text,
)
from raftviz.extras.check.window.controller import CheckController
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import link_button, small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.base.widgets.whole_contents import WholeContents

_SEVERITY_TIPS = {
    Severity.SAFETY: "This bug can make a cluster lose data or return wrong results.",
    Severity.LIVENESS: "This bug can stop a cluster from making progress.",
    Severity.NOTE: "This differs from the paper, but it's usually harmless.",
}

_STATE_TONES = {PartState.PASSED: "good", PartState.FAULTY: "broken"}


def paragraph(text: str = "", tone: str = "") -> QLabel:
    """Return a label whose text the user can copy. A long path in it does not widen the panel."""
    label = text_label(text, tone=tone)
    label.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
    policy = label.sizePolicy()
    policy.setHorizontalPolicy(QSizePolicy.Policy.Ignored)
    label.setSizePolicy(policy)
    return label


def _last_lines(lines: Sequence[str]) -> list[QWidget]:
    if not lines:
        return []
    page = PageBrowser("Last lines of the program's output")
    page.setFont(mono_font(CODE_POINTS))
    WholeContents(page)
    page.setPlainText("\n".join(plain_lines(lines)))
    return [page]


class PartTable(QWidget):
    """Shows the verdict for each part of the lab."""

    def __init__(self) -> None:
        super().__init__()
        self.states = {part: paragraph() for part in LabPart}
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 2, 0, 4)
        grid.setHorizontalSpacing(16)
        grid.setVerticalSpacing(2)
        grid.setColumnStretch(1, 1)
        for row, (part, label) in enumerate(self.states.items()):
            grid.addWidget(QLabel(part.title()), row, 0)
            grid.addWidget(label, row, 1)

    def show_report(self, report: Report) -> None:
        """Show the verdicts of a report."""
        for part, state in report.parts.items():
            self.states[part].setText(state_text(state))
            set_style_property(self.states[part], "tone", _STATE_TONES.get(state, "muted"))


class OmissionList(QWidget):
    """Counts the situations that were not judged, and names them after a click."""

    def __init__(self) -> None:
        super().__init__()
        self.button = link_button("", self._turn, tip="Show or hide these situations.")
        self.button.setObjectName("show-omissions")
        self.names = paragraph(tone="muted")
        column_layout(self, FlowRow(self.button), self.names, margins=0, spacing=4)
        self.names.hide()

    def show_report(self, report: Report) -> None:
        """Show the omissions of a report."""
        omissions = shown_omissions(report)
        count = sum(len(omission.situations) for omission in omissions)
        self.button.setText(f"No verdict for {counted(count, 'situation')}")
        texts = ("\n• ".join((plain(omission.reason), *omission.titles)) for omission in omissions)
        self.names.setText("\n\n".join(texts))

    def _turn(self) -> None:
        self.names.setVisible(self.names.isHidden())


class _Card(QFrame):
    def _fill(self, *parts: QWidget) -> None:
        self.setProperty("card", "true")
        column_layout(self, *parts, margins=(10, 8, 10, 8), spacing=6)


class ProblemCard(_Card):
    """Shows what kept raftviz from judging the program."""

    def __init__(self, problem: Problem) -> None:
        super().__init__()
        self._fill(paragraph(plain(problem.sentence)), *_last_lines(problem.lines))


class FindingCard(_Card):
    """Shows a finding with its rule. ``show_rule`` opens the rule book, and ``practice`` begins a topic."""

    def __init__(
        self,
        finding: Finding,
        checks: CheckController,
        show_rule: Callable[[str], object],
        practice: Callable[[str], object],
    ) -> None:
        super().__init__()
        self.finding, self._checks = finding, checks
        tone = "strong" if finding.severity is Severity.NOTE else "broken"
        title = paragraph(f"{finding.severity.capitalize()}: {finding.title}", tone)
        title.setToolTip(_SEVERITY_TIPS[finding.severity])
        self.setAccessibleName(title.text())
        watch = small_button(
            "watch-finding",
            "Watch",
            lambda: checks.watch(finding),
            "Replay the messages that led to this finding.",
        )
        cause = small_button(
            "show-effect",
            "What can go wrong?",
            lambda: checks.show_effect(finding.variant),
            "Watch a run where raftviz's own servers make the same mistake.",
        )
        book = link_button(
            "Show the rule", lambda: show_rule(finding.rule), tip="Open the rule book."
        )
        book.setObjectName("show-rule")
        topic = practice_topic(finding)
        rounds = link_button(
            "Practice the rule",
            lambda: practice(topic),
            tip="Practice this rule in a few short rounds.",
        )
        rounds.setObjectName("practice-rule")
        rule = paragraph(f"Rule ({rule_section(finding)}): {rule_text(finding)}", "muted")
        sentences = plain(finding.sentence), finding.remark, roles_text(finding)
        buttons, links = FlowRow(watch, cause), FlowRow(book, rounds)
        self.effect = paragraph()
        self._fill(
            title,
            paragraph(" ".join(filter(None, sentences))),
            *_last_lines(finding.lines),
            buttons,
            self.effect,
            rule,
            links,
        )
        buttons.setVisible(bool(finding.transcript.events))
        cause.setVisible(bool(finding.variant))
        rule.setVisible(finding.proves_rule)
        links.setVisible(finding.proves_rule)
        rounds.setVisible(bool(topic))
        self.refresh()

    def refresh(self) -> None:
        """Show what the mistake can cause, if the user has asked."""
        effect = self._checks.effects.get(self.finding.variant, "")
        self.effect.setVisible(bool(effect))
        self.effect.setText(effect)
