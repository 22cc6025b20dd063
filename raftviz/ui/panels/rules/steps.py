"""The page above the rules, which lists all steps of a server's decision with their values."""

from html import escape

from PySide6.QtCore import Signal

from raftviz.core.explain.decision_steps import (
    ARROW,
    BUG,
    MARKS,
    Decision,
    DecisionStep,
    decision_at,
    hides_steps,
)
from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.safe_html import PageBrowser

NO_EVENT = "Nothing has happened yet. Press Space to play."
NO_DECISION = "No server checked a rule in this event."
HIDDEN = "The steps of this event are hidden, because they could reveal the answer."
NOT_REPEATABLE = "raftviz shows steps only if its own rules repeat the event with the same result."


class StepsPage(PageBrowser):
    """Lists the steps of an event. Each step is a link to the code of its rule."""

    code_wanted = Signal(str)
    """Emitted with the name of a function in ``Rules`` when the user clicks a step."""

    def __init__(self) -> None:
        super().__init__("Steps of the decision", margin=12)
        self._html = ""
        self.anchorClicked.connect(lambda link: self.code_wanted.emit(link.toString()))

    def show_moment(self, moment: Moment, theme: Theme) -> None:
        """Show the steps of the last event before a moment, or say why there are none."""
        decision = decision_at(moment)
        if decision is None:
            html = f'<p style="color: {theme.muted}">{_why_none(moment)}</p>'
        else:
            html = _table(decision, moment.naming.name(decision.server), theme)
        if html != self._html:
            self._html = html
            self.setHtml(html)


def _why_none(moment: Moment) -> str:
    if not moment.count:
        return NO_EVENT
    if hides_steps(moment):
        return HIDDEN
    return NO_DECISION if moment.history.is_repeatable else NOT_REPEATABLE


def _table(decision: Decision, name: str, theme: Theme) -> str:
    rows = "".join(_row(step, theme) for step in decision.steps)
    if decision.result:
        rows += f"<tr><td>{ARROW}</td><td><b>{escape(decision.result)}</b></td></tr>"
    hint = f'<span style="color: {theme.muted}">· click one for its code</span>'
    return f'<b>Steps of {escape(name)}</b> {hint}<table cellspacing="2">{rows}</table>'


def _row(step: DecisionStep, theme: Theme) -> str:
    phrase, note = step.phrase, ""
    text = escape(phrase.text)
    color = theme.muted if phrase.is_detail else theme.text
    if step.correct:
        color, text = theme.broken, f"<b>{BUG}{text}</b>"
        note = f"<br>Correct: {escape(step.correct)}"
    elif phrase.holds is False and not phrase.is_detail:
        text = f"<b>{text}</b>"
    mark_color = theme.good if phrase.holds and not step.correct else color
    mark = f'<td style="color: {mark_color}">{MARKS[phrase.holds] or "·"}&nbsp;</td>'
    link = f'<a href="{step.rule}" style="color: {color}; text-decoration: none">{text}</a>'
    return f"<tr>{mark}<td>{link}{note}</td></tr>"
