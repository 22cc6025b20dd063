"""Create versions of the Raft algorithm that contain a typical bug.

If a variant is always unsafe, keep the defaults of ``replaces``. Otherwise, set ``safety=False``, and name
in ``unsafe_if`` the extension with which it becomes unsafe. If it is always safe, give ``progress``
instead. Choose ``SLOWER`` only if a connected majority still commits, whichever minority is down.
``Variant`` explains the other fields, such as ``counts_like`` and ``slowdown``.
"""

from collections import ChainMap
from collections.abc import Callable, Mapping
from enum import StrEnum
from typing import Any

import attrs

from raftviz.raft.rules import RULES, ChangedRule, Rules
from raftviz.raft.variants.conditions import CONDITION_RULES, WrittenCondition

Replacement = Callable[..., Any]
"""The type of a function that contains a bug and replaces a correct function of the algorithm.

The two functions have the same parameters.
"""


class Liveness(StrEnum):
    """Whether a healthy cluster with changed rules still elects leaders and commits entries."""

    STUCK = "stuck"
    SLOWER = "slower"
    UNCHANGED = "unchanged"
    UNKNOWN = "unknown"


class Extension(StrEnum):
    """An addition to Figure 2 with which a changed rule can become unsafe. Its value follows the word “if”."""

    MEMBERS = "the members change"
    FAST_READS = "servers answer reads without the log"
    """This includes leases."""
    LEASES = "leaders answer reads with a lease"


@attrs.frozen
class SafetyArgument:
    """Why Raft stays safe with some changes, and what they mean for progress.

    The argument says nothing about the ``excepted`` extensions. Without ``sizes``, it holds for any cluster.
    """

    text: str
    progress: Liveness = Liveness.UNKNOWN
    excepted: frozenset[Extension] = frozenset()
    sizes: range | None = None


@attrs.frozen
class Variant:
    """A version of the algorithm with a bug in one rule.

    - ``rule`` is the name of the rule in ``Rules``. The function ``replacement`` replaces it.
    - ``section`` is where the paper or the dissertation says what the bug breaks, or ``RAFTVIZ_RULE``.
    - ``violates`` is the name of the property that the bug violates, or ``PROGRESS``.
    - ``safety`` is true if the bug violates a safety property of the paper.
    - ``slowdown`` says what becomes worse if the bug slows the cluster down, such as “how long the
      cluster has no leader”.
    - ``unsafe_if`` is an extension with which the bug breaks safety although ``safety`` is false.
    - ``counts_like`` is a condition for ``wins`` or ``commits`` that decides alike with fixed members.
    - ``progress`` is known for a safe variant, whose docstring has a paragraph “Safe: …”.
    - ``is_figure_2`` is true if it only turns off one of raftviz's optimizations, so that servers follow the
      paper's Figure 2. Such a variant is never called a bug, or slower than Raft.
    - ``lesson`` is the id of the lesson about the bug.
    - ``needs_state`` is true if ``replacement`` first receives the server and its configuration.
    - ``condition`` is the condition that a user wrote for the rule. Then ``violates`` is empty, because
      only a search can find out what such a change does.
    """

    name: str
    title: str
    rule: str
    section: str
    violates: str
    safety: bool
    replacement: Replacement
    slowdown: str = ""
    unsafe_if: Extension | None = None
    counts_like: str = ""
    progress: Liveness = Liveness.UNKNOWN
    is_figure_2: bool = False
    lesson: str = ""
    needs_state: bool = False
    condition: WrittenCondition | None = None

    @classmethod
    def of_condition(cls, condition: WrittenCondition) -> "Variant":
        """Return the version of the algorithm in which a written condition decides."""
        rule = CONDITION_RULES[condition.rule]
        function, replacement = rule.replaced[0], rule.replacement(condition.holds)
        name, title = f"{condition.rule}: {condition.text}", f"{rule.sentence} {condition.text}"
        return cls(name, title, function, rule.section, "", False, replacement, condition=condition)  # noqa: FBT003 - a field

    @property
    def replacements(self) -> dict[str, Replacement]:
        """The functions that this variant replaces in ``Rules``, by name."""
        names = CONDITION_RULES[self.condition.rule].replaced if self.condition else (self.rule,)
        function = self.replacement
        if self.needs_state:
            function = ChangedRule(function, needs_state=True)
        return dict.fromkeys(names, function)

    @property
    def changed_rules(self) -> frozenset[str]:
        """The names of the rules that this variant replaces, and of the other parts of the same decision."""
        others = CONDITION_RULES[self.condition.rule].other_parts if self.condition else ()
        return frozenset((*self.replacements, *others))

    @property
    def explanation(self) -> str:
        """A description of the bug in three paragraphs: the correct behavior, the mistake and its effect.

        The text is the docstring of the function that contains the bug.
        """
        if self.condition is None:
            return self.replacement.__doc__ or ""
        return f"Mistake: {self.title}.\n\nEffect: the result of a condition you write isn't known in advance."

    def paragraph(self, label: str) -> str:
        """Return the paragraph of the explanation after a label such as “Effect”, or an empty text."""
        words = self.explanation.partition(f"{label}: ")[2].partition("\n\n")[0]
        first, *rest = words.split() or [""]
        # A name from the code keeps its small letter.
        is_name = "_" in first or not first.islower()
        return " ".join((first if is_name else first.capitalize(), *rest))

    @property
    def argument(self) -> SafetyArgument | None:
        """Why Raft stays safe with this variant alone, or None if the variant has no such argument."""
        text = self.paragraph("Safe")
        excepted = frozenset([self.unsafe_if] if self.unsafe_if else [])
        return SafetyArgument(text, self.progress, excepted) if text else None


PROGRESS = "progress"
"""The value of ``violates`` for a bug that only slows the cluster down, and violates no property of Raft."""


def replaces(
    rule: str, section: str, title: str, violates: str, *, safety: bool = True, **details: Any
) -> Callable[[Replacement], Variant]:
    """Return a decorator that turns a function into a ``Variant``, with ``details`` as further fields.

    The function is a version of ``rule`` with a bug. The name of the function is the name of the bug.
    """

    def variant(function: Replacement) -> Variant:
        name = function.__name__
        return Variant(name, title, rule, section, violates, safety, function, **details)

    return variant


def alternative(
    rule: str, section: str, progress: Liveness = Liveness.UNKNOWN, **details: Any
) -> Callable[[Replacement], Variant]:
    """Return a decorator for another version of ``rule``, whose title is the first line of its docstring.

    As with a written condition, ``violates`` is empty: a search finds out what an unsafe version does.
    """

    def variant(function: Replacement) -> Variant:
        title = (function.__doc__ or "").partition("\n")[0].removesuffix(".")
        decorate = replaces(rule, section, title, "", safety=False, progress=progress, **details)
        return decorate(function)

    return variant


def rules_of(variants: tuple[Variant, ...]) -> Rules:
    """Return the rules of the algorithm with these bugs.

    Raises ValueError if two of the bugs are in the same rule.
    """
    if not variants:
        return RULES
    replaced: dict[str, Variant] = {}
    for variant in variants:
        for rule in sorted(variant.changed_rules):
            other = replaced.setdefault(rule, variant)
            if other.name != variant.name:
                raise ValueError(
                    f"the variants “{other.name}” and “{variant.name}” both replace the rule {rule}. "
                    "Enable only one of them"
                )
    return with_replacements(RULES, ChainMap(*(variant.replacements for variant in variants)))


def with_replacements(rules: Rules, replacements: Mapping[str, Replacement]) -> Rules:
    """Return a copy of ``rules`` in which each function in ``replacements`` replaces the rule of this name.

    This also disables ``keeps_committed``. This rule is not part of Raft, and it would hide the
    effects of mistakes in the other rules.
    """
    changes: dict[str, Any] = {"keeps_committed": _allow_any_conflict, **replacements}
    return attrs.evolve(rules, **changes)


def _allow_any_conflict(conflict: int | None, commit_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    return True
