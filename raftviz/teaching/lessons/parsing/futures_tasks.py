"""Read the directive ``{futures}``."""

import re

from raftviz.core.scenario.typed_text import keyword, whole_number
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.tools.futures.question import RUNS, FollowedEntry, FuturesQuestion

MOST_RUNS = 10_000
"""The highest number of runs that a student can choose in the window."""


def read_futures_question(directive: Directive) -> FuturesQuestion:
    """Return the question that a task asks for. Raises ScriptError."""
    values = directive.settings({"fresh_timers", "runs", "entry", "until_leader"})
    text, at = values.get("runs", (str(RUNS), 0))
    runs, followed = whole_number(text), None
    if not runs or runs > MOST_RUNS:
        raise directive.error(f"“runs” must be a number from 1 to {MOST_RUNS}", at)
    if "entry" in values:
        text, at = values["entry"]
        match = re.fullmatch(r"([1-9]\d{0,8})\s+of\s+term\s+([1-9]\d{0,19})", keyword(text))
        if match is None:
            raise directive.error("“entry” needs an index and a term, such as “3 of term 1”", at)
        followed = FollowedEntry(int(match[1]), int(match[2]))
    return FuturesQuestion(
        runs=runs,
        fresh_timers=directive.is_yes(values, "fresh_timers", "no"),
        followed=followed,
        until_leader=directive.is_yes(values, "until_leader", "no") and followed is None,
    )
