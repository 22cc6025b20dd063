"""Join the lines of a question, and find explanations that have become a part of an answer.

Such an explanation causes only a warning, because stored homework can contain it.
"""

import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import takewhile

import attrs

from raftviz.core.scenario.typed_text import list_item
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.answer_settings import shown_setting_warning, without_settings
from raftviz.teaching.lessons.markup.fences import WAS
from raftviz.teaching.lessons.parsing.directive import MISSING_COLON, Directive

PREDICT_SETTINGS = {
    "check", "answer", "answers", "until", "within", "stop_at", "because", "id", "shuffle", "lesson",
    "try_again", "you", "guess",
}  # fmt: skip
OPTION_START = re.compile(r"-(?:\s|\[|$)")
_ITEM_NUMBER = re.compile(r"^\s*\(?[0-9]+[.)](?=\s)")
_ANSWER_SETTING = re.compile(r"answers?\s*[:：]", re.IGNORECASE)
_KEYS = "|".join(
    PREDICT_SETTINGS - {"you", "guess"}
)  # A continued text can begin with these words.
_SETTING_START = re.compile(
    rf"\s*(?:{_KEYS})\s*[:：]|\w+\s*[:：]|(?P<bare>{_KEYS})\b",
    re.IGNORECASE,
)
"""The beginning of a setting. ``bare`` is the name of a setting without its colon."""
_SHORT_SETTING = re.compile(
    r"(you)\s+s\d+|(guess|recovery)\s+(?:yes|no|true|false|on|off)|(choose)\s+(?:one|all)|(decision)\s+[\w-]+"
    r"|(cause|attack)\s.*"
)
"""Matches settings that lack their colon, such as “guess yes”. They are read as continued text."""
_COLON_OR_INDENT = f"{MISSING_COLON}, or indent this line if it continues the previous one"

JOINED_LINE = (
    "students will see “{}” as part of the previous answer. If it's the explanation, put “because:” in front "
    "of it. If not, join the two lines"
)

INDENTED_WAS = "students will see this line as part of the answer; if it's the original wording, don't indent it"


def with_hyphens(directive: Directive) -> Directive:
    """Replace the numbers of a list with hyphens. If a question has other answers, its numbers are prose."""
    items = (list_item(line.strip()) for line in directive.lines)
    if any(OPTION_START.match(item) or _ANSWER_SETTING.match(item) for item in items):
        return directive
    return attrs.evolve(directive, lines=[_ITEM_NUMBER.sub("-", line) for line in directive.lines])


def joined_lines(
    directive: Directive, known: Collection[str], links: dict[tuple[str, str], int]
) -> list[str]:
    """Return the lines of the question. If an answer or a setting has several lines, join them.

    An empty line replaces each line that is joined with the previous one. If such a line looks like one of the
    ``known`` settings, add a mistake to ``links``.
    """
    joined: list[str] = []
    first = None
    for at, line in enumerate(directive.lines):
        item = list_item(line.strip())
        setting = _SETTING_START.match(line)
        if setting and setting["bare"]:
            raise directive.error(_COLON_OR_INDENT.format(setting["bare"]), at)
        if setting or OPTION_START.match(item):
            first = at
        elif not item:
            first = None
        elif first is not None and not item.startswith("```"):
            short = _SHORT_SETTING.fullmatch(line.lower().rstrip())
            if short and (key := "".join(short.groups(""))) in known:
                links.setdefault(("mistake", _COLON_OR_INDENT.format(key)), directive.line_at(at))
            joined[first] += f" {item}"
            item = ""
        joined.append(item)
    return joined


def answer_warnings(directive: Directive) -> Iterator[ScriptError]:
    """Yield a warning for each line that probably shows an explanation in an answer."""
    if directive.name not in ("predict", "case"):
        return
    with suppress(ScriptError):  # The parser of the question reports the error.
        numbered = with_hyphens(directive)
        lines = joined_lines(numbered, (), {})
        for first, answer in enumerate(lines):
            if not OPTION_START.match(answer):
                continue
            if message := shown_setting_warning(answer):
                yield directive.error(message, first)
            elif at := _indented_was(directive.lines, lines, first):
                yield directive.error(INDENTED_WAS, at)
            elif at := _separate_line(numbered.lines, first, without_settings(answer)):
                yield directive.error(JOINED_LINE.format(directive.lines[at].strip()), at)


def _indented_was(lines: list[str], joined: list[str], first: int) -> int:
    """Return the index of a line that continues the answer in the line ``first`` with “was:”, or 0."""
    continued = takewhile(lambda at: not joined[at], range(first + 1, len(lines)))
    return next((at for at in continued if WAS.match(lines[at].strip())), 0)


def _separate_line(lines: list[str], first: int, answer: str) -> int:
    """Return the index of a line that is probably not meant as a part of this answer, or 0.

    The answer begins in the line ``first``. A line that continues it is indented, and is no sentence of its own.
    """
    length = len(lines[first].strip())
    for at in range(first + 1, len(lines)):
        if length >= len(answer):
            break
        line = lines[at].strip()
        is_indented = lines[at].find(line) > lines[first].find(lines[first].strip())
        is_sentence = not line[:1].islower() and line.endswith((".", "!", "。", "！"))
        if is_sentence or not is_indented:
            return at
        length += 1 + len(line)
    return 0
