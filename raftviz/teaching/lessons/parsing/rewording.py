"""Read the lines ``was:``, in which an author keeps the first wording of a reworded text.

    ```{predict} Who wins the election?
    was: Which server becomes the leader?
    - [x] S3 does
    was: The server S3
    - [ ] Nobody
    ```

Students read today's wording, but their work is stored under the first one.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import takewhile
from typing import NamedTuple

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.answer_settings import TEXT_AND_SETTINGS, without_settings
from raftviz.teaching.lessons.markup.fences import WAS
from raftviz.teaching.lessons.markup.markdown import block_parser
from raftviz.teaching.lessons.parsing.directive import SENTENCE, Directive, read_directive
from raftviz.teaching.lessons.parsing.outline import front_matter_lines
from raftviz.teaching.lessons.parsing.question_lines import OPTION_START, joined_lines, with_hyphens

MISPLACED = (
    "put “was:” right below the question, answer, caption or comment you reworded, and keep only the original "
    "wording"
)
INSIDE_ANSWER = "move “was:” below the last line of its answer"
EMPTY = "after “was:”, write the answer's original wording"
QUOTED = "after “was:”, give the original wording of each quoted text in the line above, including the quotes"

_QUESTIONS = ("predict", "point", "decide", "case")
_WITH_SENTENCE = (*_QUESTIONS, "futures", "measure", "sliders", "until", "play")
_WITH_STATEMENTS = ("do", "play", "solution", "sliders", "idea")
_REWORDABLE = (*_WITH_SENTENCE, *_WITH_STATEMENTS, "bugfix")

_ANSWER = re.compile(rf"\s*(?:\(?\d+[.)]|\S)\s*(?:\[\s?\S?\s?\]\s*)?{TEXT_AND_SETTINGS}", re.DOTALL)
_MARK = re.compile(r"^(?:-\s+)?(?:\[\s?\S?\s?\]\s+)?")
_WITH_CAPTION = re.compile(r"(?:bookmark|branch|omits|slider)\s", re.IGNORECASE)
_CAPTION = re.compile(r'["“„](?:\\.|[^"“”\\])*["“”]')


class _Rewording(NamedTuple):
    """A line ``was:``. The reworded text begins in the line ``above``, and the next text at ``end``."""

    above: int
    at: int
    end: int
    words: str


def _rewordings(directive: Directive) -> Iterator[_Rewording]:
    """Yield the lines ``was:`` of a directive. In free text, such a line is only text."""
    if directive.name not in _REWORDABLE or not WAS.search(directive.text):
        return
    if directive.name in _QUESTIONS:
        lines = joined_lines(with_hyphens(directive), (), {})
    else:
        lines = [line.strip() for line in directive.lines]
    starts = [at for at, line in enumerate(lines) if line]
    for above, at, end in zip([SENTENCE, *starts], starts, [*starts[1:], len(lines)], strict=False):
        if found := WAS.match(lines[at]):
            if any(line.strip().startswith("`") for line in directive.lines[at + 1 : end]):
                raise directive.error(INSIDE_ANSWER, at)
            words = lines[at][found.end() :].strip()
            if directive.name == "predict" and above != SENTENCE:
                words = without_settings(_MARK.sub("", words))  # Authors paste the whole old line.
            if mistake := _mistake(
                directive.name, "" if above == SENTENCE else lines[above], words
            ):
                raise directive.error(mistake, at)
            yield _Rewording(above, at, end, words)


def _mistake(name: str, above: str, words: str) -> str:
    """Return why these words can't be the first wording of the line above, or "" if they can."""
    if not above:
        return "" if name in _WITH_SENTENCE else MISPLACED
    if name == "bugfix":
        return ""
    if name == "predict" and OPTION_START.match(above):
        return "" if words else EMPTY
    if name in _WITH_STATEMENTS and _WITH_CAPTION.match(above):
        return "" if len(_CAPTION.findall(words)) == len(_CAPTION.findall(above)) else QUOTED
    return "" if name in _WITH_STATEMENTS and above.startswith("#") else MISPLACED


def without_was(directive: Directive) -> Directive:
    """Move the lines ``was:`` to ``first_wordings``, and keep the line numbers. Raises ScriptError."""
    if directive.name == "paragraph":
        return attrs.evolve(directive, rest=WAS.split(directive.rest)[0].strip())
    lines, first_wordings = [*directive.lines], {}
    for above, at, end, words in _rewordings(directive):
        lines[at:end] = [""] * (end - at)
        first_wordings[above] = words
    return attrs.evolve(directive, lines=lines, first_wordings=first_wordings)


def first_directive(directive: Directive) -> Directive:
    """Return a directive as if it had never been reworded."""
    rest, *lines = _first_lines(directive, [directive.rest, *directive.lines])
    return attrs.evolve(directive, rest=rest, lines=lines)


def first_text(text: str) -> str:
    """Return a lesson as if it had never been reworded, with the same line numbers."""
    lines = text.splitlines()
    for directive in _directives(lines):
        span = slice(directive.line - 1, directive.line + len(directive.lines))
        opening, *contents = lines[span]
        fence = opening.rstrip().removesuffix(directive.rest)
        rest, *contents = _first_lines(directive, [directive.rest, *contents])
        lines[span] = [opening if rest == directive.rest else f"{fence} {rest}", *contents]
    return text if lines == text.splitlines() else "\n".join(lines)


def _directives(lines: Sequence[str]) -> Iterator[Directive]:
    """Yield the directives of a lesson. The statements of ``start`` count as a ``{do}``."""
    _, head = front_matter_lines(lines)
    for number, line in enumerate(lines[:head], 1):
        if line.lstrip().startswith("start:"):
            indented = takewhile(lambda below: not below[:1].strip(), lines[number : head - 1])
            yield Directive("do", "", [*indented], number)
    for block in block_parser().parse("\n".join(lines[head:])):
        if block.type == "fence" and block.map and not block.level:
            with suppress(ScriptError):  # The parser of the lesson reports the error.
                if directive := read_directive(block, head + block.map[0]):
                    yield directive


def _first_lines(directive: Directive, written: Sequence[str]) -> list[str]:
    """Put the first wordings into ``written``: a directive's ``rest``, then its lines as the file indents them.

    Only words are replaced, so a changed mark, condition or action still makes another edition.
    """
    rest, *lines = written
    if directive.name == "paragraph" and WAS.search(rest):
        return [WAS.sub("", rest, count=1), *("" for _ in lines)]
    with suppress(ScriptError):  # The parser of the lesson reports the error.
        for above, at, end, words in _rewordings(directive):
            if above == SENTENCE:
                rest, restored = words, []
            else:
                restored = _restored(directive.name, "\n".join(lines[above:at]), words).split("\n")
            begin = at if above == SENTENCE else above
            lines[begin:end] = restored + [""] * (end - begin - len(restored))
    return [rest, *lines]


def _restored(name: str, text: str, words: str) -> str:
    """Return an answer, a comment, a statement or a line of code with these words instead of its own."""
    if name == "bugfix":
        return words
    if name == "predict" and (answer := _ANSWER.fullmatch(text)):
        return text[: answer.start("text")] + words + answer["settings"]
    if comment := re.match(r"\s*#+\s*", text):
        return comment[0] + words
    captions = iter(_CAPTION.findall(words))
    return _CAPTION.sub(lambda _: next(captions), text)
