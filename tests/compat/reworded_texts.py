"""Rewords every text of a lesson or an assignment mechanically, as its author would by hand.

A text that was reworded before keeps its “was:”, because work is stored under the first wording.
"""

import re
from collections.abc import Iterator

NEW = "Reworded:"
"""Each reworded text begins with this word."""

_OPENING = re.compile(r"(```\{(\w+)\}) ?(.*)")
_ANSWER = re.compile(r"(- (?:\[.\] )?)(.+?)((?: `(?:if|because:|believes:) [^`]+`)*)")
_WAS = re.compile(r" *was:")
_CAPTION = re.compile(r'"([^"]*)"')
_WITH_CAPTION = re.compile(r"(bookmark|branch|omits|slider) .*\"")
_BOOKMARK_USE = re.compile(r'((?:diagram|from): )"?(.+?)"?')
_WITH_WAS = ("predict", "point", "decide", "case", "futures", "measure")
_WITH_STATEMENTS = ("start", "do", "play", "solution", "sliders", "idea")


def reworded(text: str, *, with_was: bool = True) -> str:
    """Return a lesson with other questions, answers, captions, comments and paragraphs."""
    return "".join(f"{line}\n" for line in _lines(text, with_was=with_was))


def reworded_plan(text: str, *, with_was: bool = True) -> str:
    """Reword the teacher's own questions and the copies of lessons in an assignment."""

    def own(found: re.Match[str]) -> str:
        return _behind(found[1], found[0], with_was=with_was)

    text = re.sub(r"^( *)```\{predict\}.*\n(?:.*\n)*?\1```\n", own, text, flags=re.MULTILINE)
    return re.sub(r"^( *\| )---\n(?: *\|.*\n)+", own, text, flags=re.MULTILINE)


def _behind(margin: str, text: str, *, with_was: bool) -> str:
    inner = "\n".join(line[len(margin) :] for line in text.splitlines())
    return "".join(f"{margin}{line}".rstrip() + "\n" for line in _lines(inner, with_was=with_was))


def _lines(text: str, *, with_was: bool) -> Iterator[str]:
    name, lines = "", text.splitlines()
    for at, line in enumerate(lines):
        if _WAS.match(line):
            yield line
            continue
        new, was = line, ""
        if opening := _OPENING.fullmatch(line):
            name = opening[2]
            if name in _WITH_WAS and opening[3]:
                new, was = f"{opening[1]} {NEW} {opening[3]}", opening[3]
            elif name == "paragraph" and with_was and "was:" not in line:
                new = f"{line} was: {' '.join(lines[at + 1 : lines.index('```', at)])}"
        elif line == "start: |":
            name = "start"
        elif line == "```" or (line == "---" and name == "start"):
            name = ""
        elif (use := _BOOKMARK_USE.fullmatch(line)) and f'bookmark "{use[2]}"' in text:
            new = f"{use[1]}{NEW} {use[2]}"
        else:
            new, was = _reworded_line(name, line)
        yield new
        if was and with_was and not _WAS.match(lines[at + 1]):
            yield f"{line.removesuffix(line.lstrip())}was: {was}"


def _reworded_line(name: str, line: str) -> tuple[str, str]:
    """Return a line of the directive ``name`` in other words, and what belongs after “was:”."""
    if name == "predict" and (answer := _ANSWER.fullmatch(line)):
        return f"{answer[1]}{NEW} {answer[2]}{answer[3]}", answer[2]
    if name in _WITH_STATEMENTS and _WITH_CAPTION.match(line.strip()):
        captions = (caption[0] for caption in _CAPTION.finditer(line))
        return _CAPTION.sub(rf'"{NEW} \1"', line), " ".join(captions)
    if name in _WITH_STATEMENTS and line.strip().startswith("# "):
        return line.replace("# ", f"# {NEW} ", 1), line.strip().removeprefix("# ")
    return f"{NEW} {line}" if name == "paragraph" else line, ""
