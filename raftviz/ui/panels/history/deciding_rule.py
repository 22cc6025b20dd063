"""The rule that decided in an event, and the steps of this decision with their values."""

from html import escape

from raftviz.core.explain.decisions.decision_steps import (
    ARROW,
    CHANGED,
    MARKS,
    DecisionStep,
    deciding_rule,
    decision_at,
)
from raftviz.core.reference.rulebook import RULES, fired
from raftviz.core.sim.history import Moment
from raftviz.raft import rules as functions
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.glossary_label import with_words


def rule_html(moment: Moment, theme: Theme) -> str:
    """Return the rule and the steps of the last event, or "" if none can be shown.

    The rule and each step are links to their clause and their code.
    """
    decision = decision_at(moment)
    if decision is None or moment.last is None or not (deciding := deciding_rule(moment.last)):
        return ""
    used = (deciding, *fired(moment.last))
    lines = [_step_html(step, used, theme, is_safe=decision.is_safe) for step in decision.steps]
    if decision.result:
        lines.append(f"<b>{ARROW}{escape(decision.result)}</b>")
    rule = RULES[deciding]
    link = f'<a href="{rule.id}">{escape(rule.section)}: rule and code</a>'
    return f'{"<br>".join(lines)}</p><p style="margin: 3px 0">{with_words(rule.text)} {link}'


def _step_html(step: DecisionStep, used: tuple[str, ...], theme: Theme, *, is_safe: bool) -> str:
    phrase, note = step.phrase, ""
    text = escape(phrase.with_effect)
    color = theme.muted if phrase.is_detail else theme.text
    if step.correct:
        color, text = theme.text if is_safe else theme.broken, f"<b>{CHANGED}{text}</b>"
        note = f"<br>Raft: {escape(step.correct)}"
    elif phrase.holds is False and not phrase.is_detail:
        text = f"<b>{text}</b>"
    mark_color = theme.good if phrase.holds and not step.correct else color
    mark = f'<span style="color: {mark_color}">{MARKS[phrase.holds] or "· "}</span>'
    function = getattr(functions.RULES, step.rule)
    rule = next((rule for rule in (*used, *RULES) if function in RULES[rule].code), used[0])
    style = f"color: {color}; text-decoration: none"
    return f'{mark}<a href="{rule}#{step.rule}" style="{style}">{text}</a>{note}'
