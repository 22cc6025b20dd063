"""Finds Raft's own rule for a link such as ``rule:vote-once`` or ``variant:no_log_check``."""

from raftviz.core.reference.rulebook import RULES, Rule, broken_rule


def rule_at(link: str) -> Rule | None:
    """Return the rule that a link names, or that its bug breaks."""
    kind, _, name = link.partition(":")
    return broken_rule(name) if kind == "variant" else RULES.get(name) if kind == "rule" else None


def linked_rule(link: str) -> str:
    """Return the ``rule_at`` a link in plain words. Other links get an empty text."""
    rule = rule_at(link)
    return rule.plain if rule else ""
