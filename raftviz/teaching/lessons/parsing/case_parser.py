"""Parse the directive ``{case}``, in which the student finds the one illegal move of a finished run.

```{case} Which move broke which rule?
rules: vote-once, up-to-date, count-copies, commit
- elect S1 with S2 S3
- copy S1 -> S2 `because: Why this move is legal.`
```
"""

import re
from itertools import chain

from raftviz.core.reference.rulebook import RULES
from raftviz.core.scenario.parser import read_statements
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.scenario.tokens import without_comment
from raftviz.core.scenario.typed_text import comma_separated, keyword
from raftviz.core.sim.actions.types import VariantAction, Whiteboard
from raftviz.system.input_errors import ScriptError
from raftviz.system.plain_text import QUOTES
from raftviz.teaching.lessons.markup.answer_settings import TEXT_AND_SETTINGS, settings_in
from raftviz.teaching.lessons.model.blocks import Block, LessonAction
from raftviz.teaching.lessons.model.cases import CASE_RULES, CaseQuestion, accusation_options
from raftviz.teaching.lessons.model.passages import is_work
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.question_lines import with_hyphens
from raftviz.teaching.lessons.parsing.question_parser import QuestionParser

FEWEST_MOVES, MOST_MOVES = 3, 14
FEWEST_RULES, MOST_RULES = 4, 6

SECOND_REASON = (
    "only one line can start with “because”; to explain a move, put the reason on that move's line"
)

_REASON = re.compile(r"because\s*[:：]", re.IGNORECASE)
_BARE_REASON = re.compile(
    rf'(?P<move>(?:[^#"{QUOTES}]|["{QUOTES}][^"{QUOTES}]*["{QUOTES}])+?)'
    rf"\s(?P<bracket>\()?{_REASON.pattern}(?P<reason>.+)(?(bracket)\))",
    re.IGNORECASE,
)
"""A move with a reason that has no backticks, and is not part of a quoted command or a comment."""
_SETTINGS = {"rules", "because", "id", "lesson"}
_MOVE = re.compile(rf"-\s*{TEXT_AND_SETTINGS}")


def parse_case(
    directive: Directive, draft: ScenarioDraft, servers: int, links: dict[tuple[str, str], int]
) -> tuple[LessonAction, CaseQuestion]:
    """Return the action that makes the moves of a case, and the question about them. Raises ScriptError."""
    reasons = [at for at, line in enumerate(directive.lines) if _REASON.match(line.strip())]
    if len(reasons) > 1:
        raise directive.error(SECOND_REASON, reasons[0])
    directive.check_colon("rules")
    parser = QuestionParser(with_hyphens(directive), servers, links, _SETTINGS)
    if not FEWEST_MOVES <= len(parser.options) <= MOST_MOVES:
        raise directive.error(
            f"“{{case}}” needs {FEWEST_MOVES} to {MOST_MOVES} moves, one per line, such as “- elect S1 with S2 S3”"
        )
    rules = _rules(directive, *parser.settings.get("rules", ("", -1)))
    moves = [_move(directive, draft, at, line) for at, line in parser.options]
    question = CaseQuestion(
        directive.line,
        directive.sentence,
        parser.question_id(),
        accusation_options(len(moves), rules, directive.line),
        parser.settings.get("because", ("", 0))[0],
        is_shuffled=False,
        lesson=parser.lesson(),
        allows_retry=True,
        rules=rules,
        own_reasons=tuple(reason for _, reason in moves),
    )
    return LessonAction(directive.line, tuple(move for move, _ in moves), None), question


def check_case_is_alone(blocks: list[Block]) -> None:
    """Raise ScriptError if a step with a case has other work or later actions, which would change its run."""
    for at, case in enumerate(blocks):
        if isinstance(case, CaseQuestion):
            later = (block for block in blocks[at + 1 :] if isinstance(block, LessonAction))
            for other in chain(filter(is_work, blocks), later):
                if other is not case:
                    message = (
                        "a step with a “{case}” can't have other questions, tasks or later actions; move this "
                        "block to a new step"
                    )
                    raise ScriptError(message, other.line, 1)


def _rules(directive: Directive, text: str, at: int) -> tuple[str, ...]:
    rules = tuple(keyword(rule) for rule in comma_separated(text) if rule)
    for number, rule in enumerate(rules):
        if rule not in RULES:
            raise directive.unknown("rule", rule, CASE_RULES, at)
        if rule not in CASE_RULES:
            message = (
                f"the rule “{rule}” can't be used in a case; choose from {', '.join(CASE_RULES)}"
            )
            raise directive.error(message, at)
        if rule in rules[:number]:
            raise directive.error(f"the rule “{rule}” is listed twice", at)
    if not FEWEST_RULES <= len(rules) <= MOST_RULES:
        raise directive.error(
            f"“{{case}}” needs {FEWEST_RULES} to {MOST_RULES} rule IDs, as in “rules: vote-once, up-to-date, "
            "count-copies, commit”",
            at,
        )
    return rules


def move_without_comment(line: str) -> str:
    """Return the line of a move, with its reason but without its comment."""
    found = _MOVE.fullmatch(line)
    if found is None or (not found["settings"] and _BARE_REASON.fullmatch(found["text"])):
        return line
    return without_comment(line[: found.end("text")]) + found["settings"]


def _move(
    directive: Directive, draft: ScenarioDraft, at: int, line: str
) -> tuple[NumberedStatement, str]:
    """Return the action in a line, and the author's words on why it is legal."""
    found = _MOVE.fullmatch(line)
    assert found is not None  # any text after the hyphen matches
    settings = dict(settings_in(found["settings"]))
    if settings.keys() - {"because"}:
        raise directive.error("the only setting allowed after a move is `because: …`", at)
    text = found["text"]
    if not settings and (bare := _BARE_REASON.fullmatch(text)):
        text, settings["because"] = bare["move"], bare["reason"].strip()
    read = read_statements(text, draft, directive.line_at(at))
    statement = read[0].statement if len(read) == 1 else None
    if not isinstance(statement, ActionStatement):
        raise directive.error("each move must be a single action, such as “copy S1 -> S2”", at)
    if isinstance(statement.act, VariantAction | Whiteboard):
        message = "the bug and the whiteboard have to stay on for the whole case; move this line to “start”"
        raise directive.error(message, at)
    return read[0], settings.get("because", "")
