"""Read and write a class plan: a list of slides with minutes, titles and notes.

These are a page of a PDF file, a step of a lesson, and a slide run from a scenario:

    - 2 min: ![Elections](deck.pdf#page=3)
    - 5 min: [Two votes each](lesson:split-votes#two-and-two) Vote, then argue.
    - 2 min: **The leader crashes**

      ```{moment}
      scenario: leader-crashes
      ```

A slide that begins like ``- 3 points:`` is homework. Each slide keeps its text. So a change in the window
rewrites only the slide that has changed. Lines that begin no slide are the teacher's note. If such a line
was probably meant as something else, the plan still opens, and the slide lists the mistake.

The copies of the slides' lessons are at the end of the file, so the slides stay easy to read.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain
from pathlib import Path

import attrs

from raftviz.compat.plans import resolve_link
from raftviz.core.scenario.typed_text import COMMAS, list_item
from raftviz.files.document_kind import (
    SLIDE_ENDINGS,
    DocumentKind,
    is_assignment_page,
    kind_of_file,
)
from raftviz.system.input_errors import ScriptError
from raftviz.system.plain_text import plain
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.markup.escapes import escaped, escaped_line, one_line, unescaped
from raftviz.teaching.lessons.markup.markdown import LINKS, block_parser, references
from raftviz.teaching.lessons.model.ids import id_from
from raftviz.teaching.lessons.parsing.directive import (
    Directive,
    blaming,
    color_mistakes,
    contains_fence,
    directive_mistake,
    directive_text,
    markup_mistakes,
    missing_end,
)
from raftviz.teaching.lessons.parsing.foreign_blocks import foreign_block_warning
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.lessons.parsing.question_lines import answer_warnings
from raftviz.teaching.slides.slide_titles import intended_title
from raftviz.teaching.slides.stop_choices import STOPS

ENDING = ".plan.md"
MAX_SIZE = 16_000_000
MAX_SLIDES = 200
MAX_POINTS = 999
LONGEST_SLIDE_TITLE = 300
HEAD_KEYS = ("id", "form", "attacks")
FILE, POOL = "file", "pool"
QUESTIONS = ("predict", "point", "decide")
RUNS = ("session", "recording")
SLIDE_RUN_DIRECTIVES = ("moment", *QUESTIONS, *RUNS)
DIRECTIVES = (*SLIDE_RUN_DIRECTIVES, "sliders", STOPS, FILE, POOL)
_COPIES = "<!-- copies of lessons -->"

_SLIDE = re.compile(
    r"\s*+(?:(?:[-–—•*+]|\d{1,3}[.)])\s++)?(?=\d)(?:(?P<minutes>\d{1,3})\s+min(?:utes?)?(?:\s*,\s*(?=\d))?)?"
    r"(?:(?P<points>\d{1,3})\s+points?)?\s*:\s+(?P<rest>\S.*)",
    re.IGNORECASE,
)
_TYPED_SLIDE = re.compile(
    r"\s*+(?:(?:[-–—•*+]|\d{1,3}[.)])\s++)?(?=\d)"
    rf"(?:(?P<minutes>\d{{1,3}})\s*min(?:ute)?s?\.?(?:\s*[{COMMAS}]\s*(?=\d))?)?"
    r"(?:(?P<points>\d{1,3})\s*points?)?\s*[:：]\s*(?P<rest>\S.*)",
    re.IGNORECASE,
)
"""Also matches spellings such as ``3 Min.:`` and ``3min：``. If such a line is indented, it is a note."""
_WRONG_POINTS = re.compile(r"-[^:：]{0,40}\b(?:points?|pts?)\b", re.IGNORECASE)
_OTHER_UNIT = re.compile(r"-\s++\d++\s*+(?!(?i:min|points?)\b)(\w{1,12})\.?\s*[:：]")
_LIST_MARK = re.compile(r"\s*+(?:[-–—•*+]|\(?\w{1,3}[.)])\s")
_AMOUNT = re.compile(r"\d\s*+(?:min|points?|pts?)\b", re.IGNORECASE)
_LESSON = re.compile(r"\[([^\[\]]*)\]\(lesson:([^()\s]+)\)")
_ACTIVITY = re.compile(r"\[([^\[\]]*)\]\(((?:exercise|test):[^()\s]*)\)")
_ENDING = "|".join(map(re.escape, SLIDE_ENDINGS))
_PICTURE = re.compile(
    r"!?\[((?:[^\[\]]|\[[^\[\]]*\])*)\]"
    rf"""\( ?<?(?!https?:)([^<>]{{1,600}}?(?:{_ENDING})(?:#[^#.()<>"]*?)?)>?( "[^"]*")? ?\)""",
    re.IGNORECASE,
)
"""A picture that a slide can show. Other pictures, such as SVG files or those on the web, cause a warning."""
_ANY_PICTURE = re.compile(r"!\[|<img\s", re.IGNORECASE)
_PICTURE_TARGET = re.compile(rf"(?:{_ENDING})(?:#|>?\))", re.IGNORECASE)
_ID = re.compile(r"[^\s/\\.:#]{0,80}")
_BOLD = re.compile(r"\*\*(.+?)\*\*")
_BACKUP = re.compile(r"(?:Backup|Reserve)(?P<on_paper>, on paper)?:\s+(?P<title>\S.*)")
"""The prefix that marks a backup slide. Both words are part of the file format."""
CASE_NEEDS_LESSON = (
    "a slide can't contain a “{case}”. Put it in a lesson next to the plan and link to that, as in “[My "
    "case](lesson:my-case)”"
)

_DIRECTIVE = re.compile(r"(\s*)```\{([\w-]+)\}\s*(.*)")
_DIRECTIVE_SIGNS = re.compile(r"[{｛]|[`~'\"’‘‚‛´′“”„]{2}")
"""Characters that suggest a directive. A note without them needs no check for broken directives."""
_MARKUP_IN_LINK = r"[\[\]]|\((?=lesson:)"
_MARKUP_IN_BOLD = r"\*(?=\*|$)|(?<=\])\(|\((?=lesson:)"
_FALSE_LINK = rf"(?<=\])(?::|\((?!(?:{'|'.join(LINKS)}|https):))|<(?=\S+>)"
"""The signs with which a text such as ``log[i](x)`` would become a link that leads nowhere."""
_LONGEST_LINE = 2_000
"""The number of characters of a slide's first line in which raftviz looks for the title."""

UNSHOWN_PICTURE = (
    "this picture won't appear on the slide. Put a PDF, PNG, or JPEG file in the plan's folder and give it "
    "its own slide, such as “- 2 min: ![Title](deck.pdf#page=3)”"
)
UNSHOWN_LESSON = (
    "this lesson won't appear on the slide. Write “[Title](lesson:NAME)”, with no extra brackets in the title "
    "and no spaces in the link"
)
UNREAD_TITLE = (
    "the slide can't show the markup on this line. Write “[Title](lesson:NAME)” for a lesson or “**Title**” "
    "for a text slide, followed by your notes"
)


@attrs.frozen(eq=False)
class Slide:
    """A part of a class. ``title`` is plain text. ``note`` is Markdown for the teacher."""

    minutes: int
    title: str
    note: str = ""
    lesson: str = ""
    """The lesson that the slide shows, such as ``split-votes``, or one of its steps: ``split-votes#summary``."""
    directives: tuple[Directive, ...] = ()
    """The description of a slide run. ``raftviz.teaching.slides.preparation`` reads it."""
    line: int = 0
    source: str = ""
    """The text in the file. It is empty if the slide is not from a file."""
    points: int = 0
    """The points that the slide gives as homework. It is 0 if the slide is no homework."""
    activity: str = ""
    """Homework that is no lesson: ``test:questions``, or an exercise such as ``exercise:may_vote``."""
    stops: Directive | None = None
    """The teacher's choice of stops, and their sentences. ``stop_choices.py`` reads it."""
    mistakes: tuple[ScriptError, ...] = ()
    """The lines that probably do not have the effect that the teacher wants. The check reports them."""
    markup_mistakes: tuple[ScriptError, ...] = ()
    """Broken directives and terminal color codes. They fail the check and can cause more errors."""
    has_bullet: bool = True
    """Whether the slide begins with a bullet at the margin. Earlier releases read other slides as notes."""
    pool: Directive | None = None
    """The drawn tests of a personal test. ``homework/quiz_pool.py`` reads it."""
    picture: str = ""
    """The link to a picture or a page, such as ``deck.pdf#page=3 "title"``. ``slide_pictures.py`` reads it."""
    needs_picture: bool = False
    """Whether an unreadable picture is an error. This holds only for the form ``![Title](deck.pdf#page=3)``.

    Plans of earlier releases can contain any other form, or a poll, and showed only the text.
    """
    warnings: tuple[ScriptError, ...] = ()
    """Markup that stays plain text, such as images. Only ``markup_mistakes`` fail the check."""
    note_source: str = ""
    """The note as it stands in ``source``, with its escapes."""
    lesson_versions: tuple[str, ...] = ("",)
    """The texts the link may stand for, the likeliest first. An empty text means the installed lesson."""
    default_homework: tuple[str, str] | None = None
    """The name and text of the lesson students get if the assignment has no copy."""
    was_shipped: bool = False
    """Whether this homework's lesson came with raftviz, even if its copy doesn't say so."""

    @property
    def lesson_copy(self) -> Directive | None:
        """The directive that contains the slide's lesson, or None if the slide only links to it."""
        wanted = FILE, f"{self.lesson_name}.md"
        return next((file for file in self.directives if (file.name, file.rest) == wanted), None)

    @property
    def is_backup(self) -> bool:
        """Whether the title marks a backup slide."""
        return _BACKUP.fullmatch(self.title) is not None

    @property
    def shown_title(self) -> str:
        """The title that the class reads. Only the teacher sees that a slide is a backup."""
        if (marked := _BACKUP.fullmatch(self.title)) is None:
            return self.title
        return f"On paper: {marked['title']}" if marked["on_paper"] else marked["title"]

    @property
    def lesson_name(self) -> str:
        """The name of the slide's lesson without a step, or an empty text."""
        return self.lesson.partition("#")[0]

    @cached_property
    def content(self) -> tuple[str, ...]:
        """A value that is equal for slides that differ only in their minutes, titles and notes."""
        return (
            self.lesson or self.picture,
            *(f"{directive.name} {directive.whole_text}" for directive in self._all_directives),
        )

    @property
    def _all_directives(self) -> tuple[Directive, ...]:
        """The directives in the order of the file. The stops stand before a long run."""
        return (*filter(None, [self.stops, self.pool]), *self.directives)

    @property
    def links(self) -> list[str]:
        """The targets of the links, such as ``lesson:split-votes#summary``, except an embedded lesson."""
        note = self.note_source if self.source else self.note
        in_note = [target for kind, target, _ in references(note) if kind == "link"]
        is_linked = self.lesson and all(directive.name != "file" for directive in self.directives)
        return [f"lesson:{self.lesson}", *in_note] if is_linked else in_note

    @property
    def text(self) -> str:
        """The slide as text for the file."""
        if self.source:
            return self.source
        title = one_line(self.title)
        if target := f"lesson:{self.lesson}" if self.lesson else self.activity or self.picture:
            title = f"[{escaped(title, _MARKUP_IN_LINK)}]({target})"
            title = f"!{title}" if self.picture else title
        else:
            title = f"**{escaped(title, _MARKUP_IN_BOLD)}**"
        blocks = [
            directive_text(directive.name, directive.lines, directive.rest)
            for directive in self._all_directives
        ]
        note = "\n".join(map(_note_line, self.note.strip().splitlines()))
        lines = (
            f"  {line}".rstrip()
            for block in filter(None, (note, *blocks))
            for line in ("", *block.splitlines())
        )
        amounts = [f"{self.minutes} min"] if self.minutes or not self.points else []
        amounts += [points_text(self.points)] if self.points else []
        return "\n".join((f"- {', '.join(amounts)}: {title}", *lines))


def _note_line(line: str) -> str:
    """Escape a line of a note, so that the parser does not read it as a slide or a directive."""
    is_like_slide = _SLIDE.match(line) or (_LIST_MARK.match(line) and _AMOUNT.search(line))
    is_markup = (
        is_like_slide
        or directive_mistake(line, DIRECTIVES)
        or foreign_block_warning(line, DIRECTIVES)
    )
    return escaped_line(line, f"^.|{_FALSE_LINK}" if is_markup else _FALSE_LINK)


def points_text(points: int) -> str:
    """Return a text such as ``1 point`` or ``3 points``."""
    return f"{points} point" if points == 1 else f"{points} points"


@attrs.frozen
class ClassPlan:
    """The title of a class plan, and its slides in order. ``head`` is the text before the first slide."""

    title: str
    slides: tuple[Slide, ...]
    head: str = ""
    id: str = ""
    """Identifies an assignment, even if its title changes. It can be empty."""
    is_page: bool = False
    """Whether students can also do the assignment on a web page. See ``homework/page_form.py``."""
    has_attacks: bool = False
    """Whether the code for exercises has to survive attacks, and not only examples and random runs."""

    @property
    def assignment_id(self) -> str:
        """The id of the plan as an assignment. If the file sets none, it comes from the title."""
        return self.id or id_from(self.title)[:80].strip("-")

    def renamed(self, title: str) -> "ClassPlan":
        """Return the plan with another title. An assignment keeps its id."""
        own_id = self.assignment_id if self.has_points else self.id
        return attrs.evolve(self, title=title, id=own_id).with_comments_of(self)

    def with_comments_of(self, earlier: "ClassPlan") -> "ClassPlan":
        """Return the plan with the comments in the front matter of ``earlier``, such as its former versions."""
        lines = (line.strip() for line in earlier.head.splitlines())
        comments = "".join(f"{line}\n" for line in lines if line.startswith("#"))
        return attrs.evolve(self, head=self._front_matter(comments))

    @property
    def has_points(self) -> bool:
        """Whether the plan is an assignment."""
        return any(slide.points for slide in self.slides)

    @property
    def has_exercises(self) -> bool:
        """Whether students get points for writing a rule."""
        return any(slide.points and slide.activity.startswith("exercise:") for slide in self.slides)

    def with_attacks_after(self, earlier: "ClassPlan | None") -> "ClassPlan":
        """Return the plan with attacks on its exercises, unless an ``earlier`` version assigned some without."""
        is_exempt = earlier is not None and earlier.has_exercises and not earlier.has_attacks
        return attrs.evolve(self, has_attacks=self.has_exercises and not is_exempt)

    @property
    def text(self) -> str:
        """The text of the file."""
        return "\n\n".join((self.head or self._front_matter(), *self._paragraphs())) + "\n"

    def _front_matter(self, comments: str = "") -> str:
        title = json.dumps(one_line(self.title), ensure_ascii=False)
        own_id = f"id: {self.id}\n" if self.id else ""
        form = "form: page\n" if self.is_page else ""
        attacks = "attacks: on\n" if self.has_attacks else ""
        return f"---\n{comments}title: {title}\n{own_id}{form}{attacks}---"

    def _paragraphs(self) -> Iterator[str]:
        """Yield the text of each slide, and then one copy of each lesson they show."""
        # A copy at the end would also apply to these slides.
        linked = {slide.lesson_name for slide in self.slides if not slide.lesson_copy}
        copies: dict[str, list[str]] = {}
        for slide in self.slides:
            name, copy = slide.lesson_name, slide.lesson_copy
            if copy is None or 0 < copy.line - slide.line < slide.source.count("\n"):
                yield slide.text
                continue
            files = [
                directive_text(FILE, file.lines, file.rest).strip() for file in slide.directives
            ]
            is_plain = slide.directives[0] is copy and all(
                file.name == FILE for file in slide.directives
            )
            can_share = is_plain and not self.has_points and name not in linked
            if not can_share or copies.setdefault(name, files) != files:
                yield attrs.evolve(slide, source="").text
            else:
                yield attrs.evolve(slide, directives=()).text
        if copies:
            yield from chain([_COPIES], *copies.values())


def read_plan(data: bytes) -> ClassPlan:
    """Read a class plan from the bytes of its file. Raises ScriptError."""
    lines = decode_text(data, MAX_SIZE, "class plan").splitlines()
    with blaming(color_mistakes(lines)):
        return _plan(lines)


def _plan(lines: Sequence[str]) -> ClassPlan:
    head = FrontMatter(lines, HEAD_KEYS)
    if not _ID.fullmatch(own_id := head.words("id", "")):
        raise head.error(
            "“id” must be a single word of up to 80 letters, digits, and hyphens", "id"
        )
    if (form := head.words("form", "window").lower()) not in ("window", "page"):
        raise head.error("“form” must be “window” or “page”", "form")
    if (attacks := head.words("attacks", "off").lower()) not in ("on", "off"):
        raise head.error("“attacks” must be “on” or “off”", "attacks")
    starts = [*_slide_starts(lines, head.end)]
    if not 0 < len(starts) <= MAX_SLIDES:
        raise ScriptError(
            f"a class plan needs 1 to {MAX_SLIDES} slides, such as “- 5 min: Discuss the answers.”",
            len(lines),
            1,
        )
    ends = (*starts[1:], len(lines))
    slides, copies = [], dict[str, tuple[Directive, ...]]()
    for at, end in zip(starts, ends, strict=True):
        cut = next((cut for cut in range(at, end) if lines[cut].rstrip() == _COPIES), end)
        slides.append(_slide(lines[at:cut], at + 1))
        copies |= _copies(enumerate(lines[cut + 1 : end], cut + 2))
    for at, slide in enumerate(slides):
        files = slide.directives or copies.get(f"{slide.lesson_name}.md", ())
        has_copy = attrs.evolve(slide, directives=files).lesson_copy is not None
        link = resolve_link(slide.lesson, slide.stops, slide.points, has_copy=has_copy)
        slides[at] = attrs.evolve(slide, directives=files, **link)
    return ClassPlan(
        head.title,
        tuple(slides),
        "\n".join(lines[: head.end]),
        own_id,
        form == "page",
        attacks == "on",
    )


def _copies(lines: Iterable[tuple[int, str]]) -> dict[str, tuple[Directive, ...]]:
    """Return each lesson with the pictures that follow it, by its file name. Raises ScriptError."""
    copies: dict[str, tuple[Directive, ...]] = {}
    name = ""
    for block in _blocks(lines):
        if isinstance(block, ScriptError):
            raise block
        if isinstance(block, Directive) and block.name == FILE:
            name = block.rest if block.rest.endswith(".md") else name
            copies[name] = *copies.get(name, ()), block
        elif isinstance(block, Directive) or block[1].strip():
            line = block.line if isinstance(block, Directive) else block[0]
            raise ScriptError(f"this isn't part of any slide. Move it above “{_COPIES}”", line, 1)
    return copies


def _slide_starts(lines: Sequence[str], first: int) -> Iterator[int]:
    """Yield the index of the first line of each slide. Raises ScriptError.

    As in Markdown, a list that is indented by two spaces belongs to the note. But homework is never a note.
    """
    margin = None
    has_points = any((found := _SLIDE.match(line)) and found["points"] for line in lines[first:])
    for at, line in enumerate(lines[first:], first):
        # A line that an earlier release read as a note must not change the items of an assignment.
        is_outermost = margin is None or (_indent(line) <= margin and not has_points)
        pattern = _TYPED_SLIDE if is_outermost or line.startswith("-") else _SLIDE
        match = pattern.fullmatch(line.rstrip())
        if match and (margin is None or _indent(line) < margin + 2):
            margin = _indent(line) if margin is None else min(margin, _indent(line))
            yield at
        elif match and match["points"] and _is_link(match["rest"]):
            yield at
        elif _WRONG_POINTS.match(line):
            message = (
                f"expected a whole number of points (up to {MAX_POINTS}) and a title, such as “- 3 points: …” "
                "or “- 10 min, 3 points: …”"
            )
            raise ScriptError(message, at + 1, 1)
        elif line.startswith("-") or (line.strip() and margin is None):
            raise ScriptError(_why_no_slide(line, lines[first:at]), at + 1, 1)


def _why_no_slide(line: str, earlier: Sequence[str]) -> str:
    """Return the error message for a line that stands in the place of a slide."""
    fence = next((text.strip() for text in reversed(earlier) if "```" in text), "")
    if fence.startswith("```{case}"):  # A case that is copied from a lesson is not indented.
        return CASE_NEEDS_LESSON
    message = "expected a slide, such as “- 5 min: Vote on the first question.”"
    if unit := _OTHER_UNIT.match(line):
        message += f" Write “min” or “points” instead of “{unit[1]}”."
    return message


def _indent(line: str) -> int:
    spaced = line.expandtabs(4)
    return len(spaced) - len(spaced.lstrip())


def _is_link(title: str) -> bool:
    """Return whether a title begins with a link to a lesson, an exercise or a test."""
    return bool(_LESSON.match(title) or _ACTIVITY.match(title))


def read_plan_bytes(path: Path) -> bytes:
    """Return the contents of a class plan's file, or the assignment in a page of homework. Raises OSError."""
    if is_assignment_page(path):
        from raftviz.files.page_file import assignment_in  # noqa: PLC0415 - slow to import

        return assignment_in(path, MAX_SIZE)
    if path.is_file() and kind_of_file(path) is DocumentKind.PAGE:
        raise OSError(
            f"this page doesn't contain an assignment. Choose the file that ends in {ENDING}"
        )
    with path.open("rb") as file:
        return file.read(MAX_SIZE + 1)


def editable_bytes(path: Path) -> bytes:
    """Like ``read_plan_bytes``, but refuse a page of homework. An editor would show its answers, or replace it."""
    if is_assignment_page(path):
        raise OSError(
            f"this is the students' page. Choose the teacher's file, which ends in {ENDING}"
        )
    return read_plan_bytes(path)


def _slide(lines: Sequence[str], line: int) -> Slide:
    """Read a slide. Its title is a link, a picture, bold text, or else the plain first line."""
    match = _TYPED_SLIDE.fullmatch(lines[0].rstrip())
    assert match is not None
    whole = match["rest"]
    first = whole[:_LONGEST_LINE]
    activity = _ACTIVITY.match(first)
    link = None if activity else _LESSON.search(first)
    blocks = [*_blocks(enumerate(lines[1:], line + 1))]
    written = [block for block in blocks if isinstance(block, Directive)]
    # A poll can stand beside a picture. A run needs the picture's place, and homework shows no pictures.
    beside_picture = () if int(match["points"] or 0) else ("predict", STOPS)
    is_full = activity or link or any(block.name not in beside_picture for block in written)
    picture = None if is_full else _picture_link(first)
    found = activity or link or picture or _BOLD.match(first)
    title, rest = first, whole[_LONGEST_LINE:]
    if found:
        title = found[1]
        rest = whole if found.start() else whole[found.end() :].lstrip(",.:; ，、。：；")
    notes = dict(block for block in blocks if isinstance(block, tuple))
    note = "\n".join((rest, *map(str.strip, notes.values()))).strip()
    special = (STOPS, POOL) if activity else (STOPS,)
    directives = tuple(directive for directive in written if directive.name not in special)
    stops = next((directive for directive in written if directive.name == STOPS), None)
    pool = next((directive for directive in written if activity and directive.name == POOL), None)
    source = "\n".join(lines).strip()
    minutes, points = int(match["minutes"] or 0), int(match["points"] or 0)
    lesson, target = link[2] if link else "", activity[2] if activity else ""
    slide = Slide(minutes, title, note, lesson, directives, line, source, points, target, stops)
    mistakes = *_stray_lines({line: lines[0], **notes}, line), *_unused_directives(slide, written)
    has_bullet = list_item(lines[0])[:2].rstrip() == "-"
    if picture:
        link_and_title = picture[2] + (picture[3] or "")
        slide = attrs.evolve(slide, title=title.strip() or picture[2], picture=link_and_title)
        is_page = _is_usual(picture) and "#page=" in picture[2].lower()
        slide = attrs.evolve(slide, needs_picture=is_page and not written)
    slide = attrs.evolve(
        slide, title=unescaped(slide.title), note=unescaped(note), note_source=note
    )
    unclosed = (block for block in blocks if isinstance(block, ScriptError))
    broken = *color_mistakes(lines, line), *unclosed, *_broken_directives(notes, line)
    warnings = [*_unshown_links("" if picture else title, {line: rest, **notes}, line)]
    can_be_raw = not found or (found.re is _BOLD and title.startswith("[") and "](" in title)
    if can_be_raw and (intended := intended_title(title)):
        # ``note_source`` lacks the first line, so that its links do not fail the check.
        note = "\n".join((whole, *map(str.strip, notes.values()))).strip()
        slide = attrs.evolve(slide, title=unescaped(intended), note=unescaped(note))
        if all(warning.line != line for warning in warnings):
            warnings.insert(0, ScriptError(UNREAD_TITLE, line, 1))
    for number, text in notes.items():
        if message := foreign_block_warning(text, DIRECTIVES):
            warnings.append(ScriptError(message, number, 1))
    warnings += (warning for directive in directives for warning in answer_warnings(directive))
    return attrs.evolve(
        slide,
        mistakes=mistakes,
        markup_mistakes=broken,
        has_bullet=has_bullet,
        pool=pool,
        warnings=(*broken, *warnings),
    )


def _broken_directives(notes: Mapping[int, str], after: int) -> Iterator[ScriptError]:
    """Yield an error for each line of a note that is probably meant as a directive."""
    numbers = range(after + 1, max(notes, default=0) + 1)
    text = "\n".join(notes.get(number, "").strip() for number in numbers)
    if _DIRECTIVE_SIGNS.search(text):
        yield from markup_mistakes(block_parser().parse(text), after, DIRECTIVES, is_note=True)


def _picture_link(text: str) -> re.Match[str] | None:
    """Match the picture at the beginning of a text. A link to a page needs no exclamation mark."""
    found = _PICTURE.match(text)
    if found is None or _is_usual(found):
        return found
    # Further links would become a note, and the check of a note's links could fail a valid plan.
    is_alone = text.count("](") == 1
    return found if is_alone and (text.startswith("!") or "#page=" in found[2].lower()) else None


def _is_usual(picture: re.Match[str]) -> bool:
    """Return whether a picture has its exclamation mark, and no brackets in its title."""
    return picture[0].startswith("!") and "[" not in picture[1]


def _unshown_links(title: str, notes: Mapping[int, str], first: int) -> Iterator[ScriptError]:
    """Yield a warning for each line with a picture or a lesson that has remained a text."""
    if "(lesson:" in title:
        yield ScriptError(UNSHOWN_LESSON, first, 1)
    is_in_title = _ANY_PICTURE.search(title) or _PICTURE_TARGET.search(title)
    for number, note in notes.items():
        if _ANY_PICTURE.search(note) or (number == first and is_in_title):
            yield ScriptError(UNSHOWN_PICTURE, number, 1)


def _stray_lines(lines: Mapping[int, str], first: int) -> Iterator[ScriptError]:
    """Yield an error for each line of a note that looks like a slide, or stands between two slides."""
    for number, line in lines.items():
        if number == first or not line.strip():
            continue
        mark, has_amount = _LIST_MARK.match(line), _AMOUNT.search(line)
        continues = lines.get(number - 1, "").strip() and not (mark or has_amount)
        if _indent(line) <= min(_indent(lines[first]), 1) and not continues:
            advice = (
                "start it with “- 5 min: …” or “- 3 points: …”. If it's meant as a note, indent it"
            )
        elif mark and (_SLIDE.fullmatch(line.rstrip()) or (has_amount and "](" in line)):
            advice = (
                "remove the indent and start it with “- 5 min: …” or “- 3 points: …”. If it's meant as a "
                "note, reword it"
            )
        else:
            continue
        message = f"this line counts as a note for the slide on line {first}. To make it a slide, {advice}"
        yield ScriptError(message, number, 1)


def _unused_directives(slide: Slide, directives: Iterable[Directive]) -> Iterator[ScriptError]:
    """Yield an error for each directive that a slide ignores."""
    seen: dict[str, int] = {}
    for directive in directives:
        kind = "question" if directive.name in QUESTIONS else f"“{{{directive.name}}}”"
        if directive.name == FILE:
            continue
        if directive.rest and directive.name in ("moment", *RUNS):
            yield directive.error(directive.unused_rest)
        if kind in seen:
            yield directive.error(
                f"this slide already has a {kind} on line {seen[kind]}. Start a new slide"
            )
        elif directive in slide.directives and (
            slide.lesson or (slide.activity and not slide.minutes)
        ):
            yield directive.error(
                f"this {kind} is ignored because the slide's title is a link. Start a new slide"
            )
        seen[kind] = directive.line


def _blocks(
    lines: Iterable[tuple[int, str]],
) -> Iterator[tuple[int, str] | Directive | ScriptError]:
    """Yield each directive, each other line with its number, and errors for unclosed directives."""
    directive, indent = None, 0
    for number, line in lines:
        if directive is not None and plain(line).strip() == "```":
            if contains_fence("\n".join(map(str.strip, directive.lines))):
                yield missing_end(directive.line)
            directive = None
        elif directive is not None:
            directive.lines.append(line[:indent].lstrip() + line[indent:])
        elif found := _DIRECTIVE.fullmatch(line.rstrip()):
            directive, indent = Directive(found[2].lower(), found[3], [], number), len(found[1])
            yield directive
        else:
            yield number, line
    if directive is not None:
        yield missing_end(directive.line)
