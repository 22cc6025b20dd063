"""What must stay secret while the questions of a step are open."""

import re
from functools import lru_cache

from raftviz.core.sim.secrecy import NO_SECRETS, Secrecy
from raftviz.teaching.lessons.model import Question, ViewDirective
from raftviz.teaching.lessons.running.step_progress import StepProgress


def secrecy_of(progress: StepProgress, servers: int) -> Secrecy:
    """Return what must not be shown. A question is open until the lesson shows its correct answer.

    This includes the time in which the student still works on the tasks before the question.
    """
    questions = {
        at: block
        for at, block in enumerate(progress.step.blocks)
        if isinstance(block, Question) and not progress.is_revealed(at)
    }
    # A step can also hide what would answer a later question, or what students have not learned yet.
    hidden = {part for view in progress.step.all(ViewDirective) for part in view.hide}
    terms = "terms" in hidden
    if not questions:
        return Secrecy("conclusions" in hidden, hides_terms=terms) if hidden else NO_SECRETS
    unmarked = frozenset[int]().union(*(_servers_of(one, servers) for one in questions.values()))
    asked = questions.get(progress.block_index)
    # To find a bug, students experiment and move freely in time.
    if asked is None or asked.about_bug:
        return Secrecy(hides_conclusions=True, unmarked_servers=unmarked, hides_terms=terms)
    position = progress.position
    return Secrecy(
        hides_conclusions=True,
        known_count=position.count,
        known_us=int(position.time_us),
        unmarked_servers=unmarked,
        hides_terms=terms,
    )


def _servers_of(question: Question, servers: int) -> frozenset[int]:
    """Return the servers between which a question lets students choose, unless its own text names them."""
    if question.kind == "point":
        return frozenset(range(1, servers + 1)) - _named_in(question.question)
    named = [_named_in(option.text) for option in question.options]
    if len({*filter(None, named)}) < 2:
        return frozenset()
    return frozenset[int]().union(*named) - _named_in(question.question)


@lru_cache(maxsize=64)
def _named_in(text: str) -> frozenset[int]:
    return frozenset(map(int, re.findall(r"\bS(\d)\b", text)))
