"""Read the directive ``{idea}``, which an answer names after ``believes:``."""

import re
from itertools import pairwise

import attrs

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import ScenarioParser, read_statements
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.scenario.syntax_tree import NumberedStatement, OpenBranch
from raftviz.core.scenario.typed_text import keyword, list_item
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.markup.pointer_marks import POINTER
from raftviz.teaching.lessons.model.ideas import IdeaScene, WrongIdea
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.drawn_bug import without_name

MOST_SCENES = 8

ON_OTHER_CLUSTER = "Let's try this answer on a different cluster."

_KEYS = ("from", "ending", "cause", "check")
_SETTING = re.compile(r"\w+\s*[:：]")


def read_idea(directive: Directive, lesson: ScenarioDraft) -> WrongIdea:
    """Parse an idea, which can use the names and bookmarks of the ``lesson``. Raises ScriptError."""
    if POINTER.search(directive.text):
        raise directive.error("“{idea}” can't contain links; use plain text")
    lines = [list_item(line.strip()) for line in directive.lines]
    for key in _KEYS:
        directive.check_colon(key)
    own = attrs.evolve(directive, lines=[line if _SETTING.match(line) else "" for line in lines])
    settings = own.settings(_KEYS)
    if not all(settings.get(key, ("", 0))[0] for key in ("ending", "check")):
        raise directive.error(
            "“{idea}” needs both an “ending: SENTENCE” line and a “check: CONDITION” line"
        )
    lines = ["" if _SETTING.match(line) else line for line in lines]
    starts = [at for at, line in enumerate(lines) if line.startswith("- ")]
    if not 0 < len(starts) <= MOST_SCENES:
        message = f"“{{idea}}” needs 1 to {MOST_SCENES} sentences, such as “- S1 crashes.”"
        raise directive.error(message)

    def statements(first: int, end: int) -> tuple[NumberedStatement, ...]:
        read = read_statements("\n".join(lines[first:end]), draft, directive.line_at(first))
        return _checked(read)

    is_new = any(keyword(line).startswith("cluster ") for line in lines[: starts[0]])
    if is_new:
        draft = ScenarioDraft()
        parser = ScenarioParser("", draft)
        for at, line in enumerate(lines[: starts[0]]):
            parser.read_line(line, directive.line_at(at))
        preparation = _checked(tuple(draft.statements))
    else:
        draft = ScenarioDraft(
            lesson.settings,
            names={*lesson.names},
            bookmarks={*lesson.bookmarks},
            new_servers=lesson.new_servers,
        )
        preparation = statements(0, starts[0])
    scenes = tuple(
        IdeaScene(directive.line_at(at), unescaped(lines[at][2:].strip()), statements(at + 1, end))
        for at, end in pairwise([*starts, len(lines)])
    )
    lesson.warnings += draft.warnings
    bookmark, at = settings.get("from", ("", 0))
    bookmark = bookmark.strip('"“”„')
    if bookmark and is_new:
        raise directive.error(
            "a new cluster has no bookmarks; delete either “from” or “cluster”", at
        )
    if bookmark and bookmark not in lesson.bookmarks:
        raise directive.unknown("bookmark", bookmark, lesson.bookmarks, at)
    assert draft.settings is not None  # a line “cluster” has set them
    check, at = settings["check"]
    servers = draft.settings.servers + draft.new_servers
    opening = "Let's go back and try this answer." if bookmark else "Let's try this answer."
    return WrongIdea(
        directive.line,
        ON_OTHER_CLUSTER if is_new else opening,
        preparation,
        scenes,
        unescaped(settings["ending"][0]),
        parse_condition(check, servers, directive.line_at(at), 1),
        draft.settings if is_new else None,
        bookmark,
        unescaped(settings.get("cause", ("", 0))[0]),
    )


def _checked(statements: tuple[NumberedStatement, ...]) -> tuple[NumberedStatement, ...]:
    """Return the statements without the names of bugs. Raises ScriptError if they open a branch."""
    for placed in statements:
        if isinstance(placed.statement, OpenBranch):
            message = "“{idea}” can't open a branch; to go back in time, write “from: BOOKMARK”"
            raise ScriptError(message, placed.line, 1)
    return tuple(map(without_name, statements))
