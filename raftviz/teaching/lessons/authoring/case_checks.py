"""Find out why a case has no single answer, or no harm on which it could open."""

from collections.abc import Iterator

from raftviz.core.properties.properties import harmful
from raftviz.core.sim.history import Moment
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.model.cases import CASE_RULES, CaseQuestion, functions_of
from raftviz.teaching.lessons.running.case_moves import comparisons, why_no_moves
from raftviz.teaching.lessons.running.runner import LessonRun


def check_case(case: CaseQuestion, run: LessonRun) -> Iterator[LessonFault]:
    """Yield the first error of the posed case of the current step."""
    if sentence := _error(case, run):
        yield LessonFault(case.line, sentence)


def _error(case: CaseQuestion, run: LessonRun) -> str:
    position, illegal = run.current.position, case.illegal_moves
    end = Moment(run.session.history, position.branch, position.count, int(position.time_us))
    if not case.moves:
        return why_no_moves(end, len(case.own_reasons))
    if any(found.wrong_functions for found in comparisons(end, 0, case.moves[0].first)):
        return "the bug already has an effect before the case's first move; change the setup"
    if not illegal:
        return "every move follows Raft's rules; turn on a bug in “start” and make sure it affects one move"
    if len(illegal) > 1:
        numbers = listed(str(move + 1) for move in illegal)
        return f"moves {numbers} each break Raft's rules; make sure the bug only affects one move"
    if not harmful(run.session.checker.violations_at(end.branch, end.count)):
        return "the run doesn't violate any of Raft's properties; add the moves that lead to a violation"
    return _rule_error(case, illegal[0])


def _rule_error(case: CaseQuestion, move: int) -> str:
    broken = [f"“{case.rules[at]}”" for at in case.rules_broken_by(move)]
    if len(broken) > 1:
        return f"move {move + 1} breaks the rules {listed(broken)}; list only one of them"
    if not broken:
        wrong = case.moves[move].wrong_functions
        fitting = " or ".join(f"“{rule}”" for rule in CASE_RULES if wrong & functions_of(rule))
        advice = f"add {fitting}" if fitting else "choose a bug that breaks a safety rule"
        return f"move {move + 1} doesn't break any of the listed rules; {advice}"
    if case.own_reasons[move]:
        return f"move {move + 1} is the illegal one, so its explanation belongs on the “because: …” line"
    return ""
