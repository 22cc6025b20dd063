"""Writes a ``{fix}`` for paper: the picture of the attack, the rules, and what becomes of each."""

from html import escape

import attrs

from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.running.attacks import Attack
from raftviz.teaching.lessons.running.rule_trials import try_rule
from raftviz.ui.teaching.lessons.control.fix_stories import attack_at_end, verdict_of
from raftviz.ui.teaching.lessons.handouts.handout_picture import picture_html


def attack_html(attack: Attack, secrecy: Secrecy) -> str:
    """Return the picture after the attack's last move."""
    run = attack_at_end(attack, attack.run.session)
    end = attrs.evolve(run.moment, secrecy=secrecy)
    return f"<p>{picture_html(end, violations=run.violations)}</p>"


def rules_form(fix: Fix) -> str:
    """Return the rules, each with a box to tick."""
    return "".join(f'<p class="option">☐ &nbsp;{escape(option.text)}</p>' for option in fix.options)


def outcomes_html(fix: Fix, attack: Attack) -> str:
    """Return each rule with its mark, its outcome and the reason."""
    paragraphs = []
    for option in fix.options:
        verdict = verdict_of(try_rule(fix, option, attack).outcome, attack)
        mark, reason = ("✓", fix.failed) if option.is_rafts else ("✗", option.because)
        paragraphs.append(
            f"<p>{mark} <i>{escape(option.text)}</i><br>{escape(f'{verdict} {reason}')}</p>"
        )
    return "".join(paragraphs)
