"""Read and write a class plan: a list of slides with minutes, titles and notes.

These are a step of a lesson, and a moment of a scenario:

    - 5 min: [Who can win?](lesson:split-votes#two-and-two) Vote, then argue.
    - 2 min: **The leader crashes**

      ```{moment}
      scenario: leader-crashes
      ```

Each slide keeps its text. So a change in the window rewrites only the slide that has changed.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

import attrs

from raftviz.lessons.directive import Directive, directive_text
from raftviz.lessons.markdown import references
from raftviz.lessons.outline import FrontMatter
from raftviz.scenario.errors import ScriptError
from raftviz.scenario.text_file import decode_text
from raftviz.scenario.typed_text import list_item, plain

ENDING = ".plan.md"
MAX_SIZE = 16_000_000
MAX_SLIDES = 200

_SLIDE = re.compile(r"-\s+(\d{1,3})\s+min(?:utes?)?\s*:\s+(\S.*)", re.IGNORECASE)
_LESSON = re.compile(r"\[([^\[\]]*)\]\(lesson:([^()\s]+)\)")
_BOLD = re.compile(r"\*\*(.+?)\*\*")
_DIRECTIVE = re.compile(r"(\s*)```\{([\w-]+)\}\s*(.*)")
_LONGEST_LINE = 2_000
"""The number of characters of a slide's first line in which raftviz looks for the title."""


@attrs.frozen(eq=False)
class Slide:
    """A part of a class. ``title`` is plain text that the class sees. ``note`` is Markdown for the teacher."""

    minutes: int
    title: str
    note: str = ""
    lesson: str = ""
    """The lesson that the slide shows, such as ``split-votes``, or one of its steps: ``split-votes#summary``."""
    directives: tuple[Directive, ...] = ()
    """The description of a moment. ``raftviz.lessons.slides`` reads it."""
    line: int = 0
    source: str = ""
    """The text in the file. It is empty if the slide is not from a file."""

    @property
    def content(self) -> tuple[str, ...]:
        """A value that is equal for slides that differ only in their minutes, titles and notes."""
        return (self.lesson, *(f"{one.name} {one.whole_text}" for one in self.directives))

    @property
    def links(self) -> list[str]:
        """The targets of the links, such as ``lesson:split-votes#summary``."""
        in_note = [target for kind, target, _ in references(self.note) if kind == "link"]
        return [f"lesson:{self.lesson}", *in_note] if self.lesson else in_note

    @property
    def text(self) -> str:
        """The slide as text for the file."""
        if self.source:
            return self.source
        title = " ".join(self.title.split())
        if self.lesson:
            title = f"[{title.replace('[', '(').replace(']', ')')}](lesson:{self.lesson})"
        else:
            title = f"**{title.replace('*', '∗').replace('](', '] (')}**"
        blocks = [directive_text(one.name, one.lines, one.rest) for one in self.directives]
        lines = (
            f"  {line}".rstrip()
            for block in filter(None, (self.note.replace("```", "~~~").strip(), *blocks))
            for line in ("", *block.splitlines())
        )
        return "\n".join((f"- {self.minutes} min: {title}", *lines))


@attrs.frozen
class ClassPlan:
    """The title of a class plan, and its slides in order. ``head`` is the text before the first slide."""

    title: str
    slides: tuple[Slide, ...]
    head: str = ""

    @property
    def text(self) -> str:
        """The text of the file."""
        title = " ".join(self.title.replace('"', "'").replace("\\", "/").split())
        head = self.head or f'---\ntitle: "{title}"\n---'
        return "\n\n".join((head, *(slide.text for slide in self.slides))) + "\n"


def read_plan(data: bytes) -> ClassPlan:
    """Read a class plan from the bytes of its file. Raises ScriptError."""
    lines = decode_text(data, MAX_SIZE, "class plan").splitlines()
    head = FrontMatter(lines)
    starts: list[int] = []
    for at, line in enumerate(lines[head.end :], head.end):
        if _SLIDE.fullmatch(list_item(line).rstrip()):
            starts.append(at)
        elif line.startswith("-") or (line.strip() and not starts):
            message = "expected a part of the class, such as “- 5 min: Vote on the first question.”"
            raise ScriptError(message, at + 1, 1)
    if not 0 < len(starts) <= MAX_SLIDES:
        raise ScriptError(
            f"a class plan must have 1 to {MAX_SLIDES} parts, such as “- 5 min: Discuss the answers.”",
            len(lines),
            1,
        )
    ends = (*starts[1:], len(lines))
    slides = (_slide(lines[at:end], at + 1) for at, end in zip(starts, ends, strict=True))
    return ClassPlan(head.title, tuple(slides), "\n".join(lines[: head.end]))


def read_plan_bytes(path: Path) -> bytes:
    """Return the contents of a class plan's file. Raises OSError."""
    with path.open("rb") as file:
        return file.read(MAX_SIZE + 1)


def _slide(lines: Sequence[str], line: int) -> Slide:
    """Read a slide. Its title is a link to a lesson, or bold text, or else the whole first line."""
    match = _SLIDE.fullmatch(list_item(lines[0]).rstrip())
    assert match is not None
    first = match[2][:_LONGEST_LINE]
    link = _LESSON.search(first)
    found = link or _BOLD.match(first)
    title, rest = first, match[2][_LONGEST_LINE:]
    if found:
        title = found[1]
        rest = match[2] if found.start() else match[2][found.end() :].lstrip(",.:; ")
    blocks = [*_blocks(enumerate(lines[1:], line + 1))]
    note = "\n".join((rest, *(one for one in blocks if isinstance(one, str)))).strip()
    directives = tuple(one for one in blocks if isinstance(one, Directive))
    source = "\n".join(lines).rstrip()
    return Slide(int(match[1]), title, note, link[2] if link else "", directives, line, source)


def _blocks(lines: Iterable[tuple[int, str]]) -> Iterator[str | Directive]:
    """Yield the lines of a note, and the directives between them."""
    directive, indent = None, 0
    for number, line in lines:
        if directive is not None and plain(line).strip() == "```":
            directive = None
        elif directive is not None:
            directive.lines.append(line[:indent].lstrip() + line[indent:])
        elif found := _DIRECTIVE.fullmatch(line.rstrip()):
            directive, indent = Directive(found[2].lower(), found[3], [], number), len(found[1])
            yield directive
        else:
            yield line.strip()
