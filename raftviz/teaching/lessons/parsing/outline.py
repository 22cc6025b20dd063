"""Read the title, the settings, the headings and the ids of a lesson file.

Progress is stored under the ids of steps and questions. If a teacher edits a lesson, the line numbers change,
but the ids stay the same. The id of a step comes from its title, and the id of a question comes from its text.
The lesson file can also set ids.

The home page shows this information. To open the window quickly, this module does not use the
lesson parser, which is slower. The lesson parser uses this module.
"""

import re
from bisect import bisect
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from textwrap import dedent

import attrs

from raftviz.core.scenario.typed_text import COMMAS, keyword, whole_number
from raftviz.resources import lesson_path
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.plain_text import QUOTES
from raftviz.teaching.lessons.markup.fences import CODE_IN_DIRECTIVE
from raftviz.teaching.lessons.markup.window_marks import in_window
from raftviz.teaching.lessons.model.ids import LessonIds, id_from

_KEYS = (
    "title", "part", "order", "minutes", "servers", "seed", "cluster", "start", "goals", "challenge",
    "allow", "forbid", "moves", "acts", "former_names", "variant", "show", "hide", "needs",
    "former_links", "count", "about", "optional_after", "copy_of", "skill",
)  # fmt: skip
_LISTS = ("goals", "allow", "forbid", "moves", "former_names", "former_links")

_QUOTED = re.compile(r"""(["'])((?:\\.|\1\1|(?!\1)[^\\])*)\1\s*(?:#.*)?""", re.DOTALL)
_TYPOGRAPHIC = re.compile(rf"""["{QUOTES}]([^"{QUOTES}]*)["{QUOTES}]\s*(?:#.*)?""")
_COLON = re.compile("[:：]")
_COMMENT = re.compile(r"(?:^|[ \t])#.*")
_COMMENT_IN_TEXT = re.compile(r"(?:^|[ \t])#(?!\d).*")
_COMMENT_IN_ID = re.compile(r"(?:^| )#(?!\d).*")
"""Without an id, a plan's title identifies its handed-in homework, so the same text must give the same title."""
_LIST = re.compile(r"[\[［【](.*)[\]］】]\s*(?:#.*)?", re.DOTALL)
_QUOTED_ITEM = r"""(?:"(?:\\.|[^"\\])*"|'(?:''|[^'])*')"""
_QUOTED_ITEM_OR_COMMENT = re.compile(rf"(?<![^\s\[,])({_QUOTED_ITEM})|(?<![^\s\]])#.*")
_LIST_LINE = re.compile(r"^\s*-(?:\s|$)", re.MULTILINE)
_MARKS = ("#", "`", "~", " ")
"""The first characters of headings and of blocks of code. All other lines are skipped to save time.
"""
_FENCE = re.compile(rf" {{0,3}}(`{{3,}}+(?!.*`)|{CODE_IN_DIRECTIVE}|~{{3,}}+)(.*)")
_MARK = re.compile(r"(?:-{3,}|-*[–—][-–—]*)\s*")
"""The line before and after the front matter. Some text editors replace ``---`` by a dash."""
_PART = re.compile(r" {0,3}(?:`{3,}|~{3,})\s*\{part\}", re.IGNORECASE)
LONGEST_TITLE = 200
_QUESTION = re.compile(
    r"^`{3,}\{(?:predict|point|decide)\}([^\n]*)(.*?)^```", re.MULTILINE | re.DOTALL
)


def front_matter_lines(lines: Sequence[str]) -> tuple[int, int]:
    """Return the numbers of the two lines ``---`` around the settings, or (0, 0) if one is missing.

    Only empty lines can come before the settings.
    """
    marks = (number for number, line in enumerate(lines, 1) if _MARK.fullmatch(line))
    first = next((number for number, line in enumerate(lines, 1) if keyword(line)), 0)
    begin, end = next(marks, 0), next(marks, 0)
    return (begin, end) if end and begin == first else (0, 0)


class FrontMatter:
    """The settings at the beginning of a lesson file: lines such as ``key: value`` between two lines ``---``.

    The settings are written in YAML, but only a part of YAML is supported. A value is text, with or
    without quotes. Lists are written as ``[a, b]``, or as one line ``- a`` for each item. After ``|``,
    the value is the indented text below. After ``>``, all lines of this text become one line. ``#``
    begins a comment. In a title, ``#1`` is text.
    """

    def __init__(self, lines: Sequence[str], more_keys: Sequence[str] = ()) -> None:
        """Read the settings at the beginning of the text. If they are invalid, raise ScriptError."""
        begin, self.end = front_matter_lines(lines)
        if not self.end:
            message = "the file must start with its settings, between two “---” lines"
            raise ScriptError(message, 1, 1)
        keys, self._needs_id = (*_KEYS, *more_keys), "id" in more_keys
        self._lines: dict[str, int] = {}
        self._values: dict[str, list[str]] = {}
        value: list[str] = []
        is_in_brackets = False
        text = dedent("\n".join(lines[begin : self.end - 1]))
        for number, line in enumerate(text.split("\n"), begin + 1):
            key, *rest = _COLON.split(line, maxsplit=1)
            key = keyword(key).strip(" \"'")
            is_setting = rest and key in keys and not (self._lines and _is_unfinished(value))
            is_item = is_in_brackets and not (rest and key.isidentifier())
            if is_item or (line[:1] in ("", " ", "\t", "-", "#") and not is_setting):
                value.append(line)
                is_in_brackets = is_in_brackets and "]" not in _without_comments(line)
            elif rest:
                if key not in keys:
                    hint = did_you_mean(key, keys)
                    raise ScriptError(f"unknown setting “{key}”{hint}", number, 1)
                if key in self._lines:
                    message = f"“{key}” is set twice; delete one of the lines"
                    raise ScriptError(message, number, 1)
                value = [rest[0].strip()]
                is_in_brackets = value[0].startswith("[") and "]" not in _without_comments(line)
                self._lines[key], self._values[key] = number, value
            else:
                message = "expected a setting such as “title: A leader crashes”"
                raise ScriptError(message, number, 1)

    @property
    def title(self) -> str:
        """The lesson's title."""
        title = self.words("title")
        if len(title) > LONGEST_TITLE:
            raise self.error(f"“title” can't be longer than {LONGEST_TITLE} characters", "title")
        return title

    @property
    def part(self) -> str:
        """The chapter that contains the lesson."""
        return self.words("part", "My lessons")

    @property
    def order(self) -> int:
        """The number that determines the position of the lesson in the list of lessons."""
        return self.number("order", 0, 9_999, 1_000)

    @property
    def minutes(self) -> int:
        """The time that students need for the lesson."""
        return self.number("minutes", 1, 240, 10)

    @property
    def is_challenge(self) -> bool:
        """Whether the lesson is a challenge."""
        word = self.words("challenge", "false").lower()
        if word not in ("true", "false"):
            raise self.error("“challenge” must be true or false", "challenge")
        return word == "true"

    @property
    def counts_moves(self) -> bool:
        """Whether the lesson is a challenge that counts moves instead of actions."""
        unit = self.words("count", "moves").lower()
        if unit not in ("moves", "actions"):
            raise self.error("“count” must be “moves” or “actions”", "count")
        return self.has("moves") and unit == "moves"

    @property
    def former_names(self) -> tuple[str, ...]:
        """Names that the lesson had before."""
        return self.several("former_names", "[split-votes]")

    @property
    def keys(self) -> list[str]:
        """The keys, in the order of the file."""
        return [*self._lines]

    def written_without_comments(self, key: str) -> list[str]:
        """Return lines that give a key the same value. Raises ScriptError."""
        if key in _LISTS:
            return [f"{key}: [{', '.join(map(_quoted, self.several(key, '[a, b]')))}]"]
        text = self.words(key, "")
        if self._values[key][0].startswith("|"):
            return [f"{key}: |", *(f"  {line}" for line in text.split("\n"))]
        is_plain = text[:1].isalnum() and "#" not in text
        return [f"{key}: {text if is_plain else _quoted(text)}"]

    def has(self, key: str) -> bool:
        """Return whether the settings contain this key."""
        return key in self._lines

    def line_of(self, key: str) -> int:
        """Return the number of the line that contains this key, or 1 if the key is missing."""
        return self._lines.get(key, 1)

    def error(self, message: str, key: str) -> ScriptError:
        """Create an error that refers to the line of the lesson file with this key."""
        return ScriptError(message, self.line_of(key), 1)

    def words(self, key: str, otherwise: str | None = None) -> str:
        """Return the value of this key as text. If the key is missing, return ``otherwise``.

        Raises ScriptError if the key is missing and ``otherwise`` is None.
        """
        first, *below = self._values.get(key, [""])
        if first.startswith("|"):
            # The statements of ``start`` have comments of their own, and need their line numbers.
            return dedent("\n".join(line for line in below if key == "start" or line[:1] != "#"))
        lines = below if re.fullmatch(r">[-+]?", first) else (first, *below)
        comment = _COMMENT_IN_TEXT if key in ("title", "part") else _COMMENT
        if key == "title" and self._needs_id and not self.has("id"):
            comment = _COMMENT_IN_ID
        text = _plain("\n".join(lines), comment) or otherwise
        if text is None:
            raise self.error(f"the “{key}: …” line is missing", key)
        return text

    def number(self, key: str, low: int, high: int, otherwise: int) -> int:
        """Return the value of this key as an integer.

        Raises ScriptError if the value is not an integer from ``low`` to ``high``.
        """
        number = whole_number(self.words(key, str(otherwise)).replace("_", ""))
        if number is None or not low <= number <= high:
            raise self.error(f"“{key}” must be a number from {low} to {high}", key)
        return number

    def several(self, key: str, example: str) -> tuple[str, ...]:
        """Return the value of this key as a list. Raises ScriptError if the value is not a list."""
        lines = self._values.get(key, [])
        text = "\n".join(line for line in lines if not line.lstrip().startswith("#")).strip()
        # Unlike YAML, this also accepts a list whose only closing bracket is in a comment.
        in_brackets = _LIST.fullmatch(_without_comments(text)) or _LIST.fullmatch(text)
        if in_brackets:
            # The name of a file can contain the other commas, and progress is stored under it.
            commas = "," if key in ("former_names", "former_links") else COMMAS
            item = rf"\s*({_QUOTED_ITEM}|[^{commas}]*)\s*(?:[{commas}]|$)"
            items = re.findall(item, in_brackets[1])
        elif not text or _LIST_LINE.match(text):
            items = _LIST_LINE.split(text)
        else:
            raise self.error(f"“{key}” must be a list of words, such as {example}", key)
        return tuple(filter(None, map(_plain, items)))


def _without_comments(text: str) -> str:
    """Remove the comments from a list in brackets, because they can contain brackets and commas."""
    return _QUOTED_ITEM_OR_COMMENT.sub(r"\1", text)


def _quoted(text: str) -> str:
    return '"{}"'.format(re.sub(r'["\\]', r"\\\g<0>", text))


def _is_unfinished(value: list[str]) -> bool:
    """Return whether the next indented line belongs to this value, even if it looks like a setting."""
    text = "\n".join(value).strip()
    return text[:1] in ("", "|", ">") or (text[0] in "\"'" and text[0] not in text[1:])


def _plain(text: str, comment: re.Pattern[str] = _COMMENT) -> str:
    """Return a value from the settings of a lesson on one line, without quotation marks and comments."""
    text = text.strip()
    if quoted := _QUOTED.fullmatch(text):
        text = re.sub(r"\\(.)", r"\1", quoted[2].replace(quoted[1] * 2, quoted[1]))
        return re.sub(r"\s*\n\s*", " ", text)
    if typographic := _TYPOGRAPHIC.fullmatch(text):
        text = typographic[1]
    lines = (comment.sub("", line).strip() for line in text.split("\n"))
    return " ".join(filter(None, lines))


def step_headings(lines: Sequence[str], after: int) -> Iterator[tuple[int, str]]:
    """Yield the line number and the text of the heading of each step. Ignore headings in code."""
    fence = ""
    for number, line in enumerate(lines[after:], after + 1):
        if not line.startswith(_MARKS):
            continue
        mark = _FENCE.match(line)
        if fence:
            if mark and mark[1].startswith(fence) and not mark[2].strip():
                fence = ""
        elif mark:
            fence = mark[1]
        elif line[:1] == "#" and line[1:2] in ("", " ", "\t"):
            yield number, line[1:].strip()


STEP_ID, QUESTION_ID = "{{#{}}}", "id: {}"
"""How a lesson file sets ids. The first text stands after the title of a step. The second text is a
line of a question.
"""


def own_or_derived_id(own_id: str | None, text: str, example: str, line: int) -> str:
    """Return the id that a lesson file sets for a step or a question. If there is none, derive it from ``text``.

    ``example`` shows how to write the id in the file, such as ``STEP_ID``. Raises ScriptError if the
    id is invalid.
    """
    derived = id_from(text)
    if own_id is not None and (not own_id or own_id != id_from(own_id)):
        written = example.format(derived)
        message = f"an ID must be lowercase words joined by hyphens, such as {written}"
        raise ScriptError(message, line, 1)
    return own_id or derived


def split_title(heading: str) -> tuple[str, str | None, tuple[str, ...]]:
    """Split a heading such as ``A title {#its-id #former-id}`` into the title, the id and the former ids."""
    heading = heading.strip()
    title, opened, own = heading.rpartition("{#")
    if not opened or not own.endswith("}"):
        return heading, None, ()
    own, *former = re.split(r"\s+#", own.removesuffix("}"))
    return title.strip(), own, tuple(former)


def name_of(path: Path) -> str:
    """Return the name of the lesson in this file, such as ``a-leader-falls`` for ``03-a-leader-falls.md``."""
    return re.sub(r"^\d+-", "", path.stem)


CASES, BUG_HUNTS, FURTHER_TOPICS = "Find the wrong move", "Find the bug", "Think further"
_OPTIONAL_PARTS = (CASES, BUG_HUNTS, FURTHER_TOPICS)


ListPlace = tuple[int, bool, bool, str]


def place_in_list(
    order: int, path: Path, *, is_challenge: bool = False, counts_moves: bool = False
) -> ListPlace:
    """Return the key that sorts lessons.

    Challenges follow the lessons with the same ``order``, and those that count moves come first. So a
    challenge takes the ``order`` of its chapter's last lesson. To insert a lesson into the course, raise the
    ``order`` of all later lessons and challenges, and the numbers of the later files in ``course``.
    """
    return order, is_challenge, not counts_moves, path.name if is_challenge else name_of(path)


@attrs.frozen
class LessonSummary:
    """The information about a lesson that the home page shows, such as its title."""

    name: str
    path: Path
    title: str
    part: str
    """The chapter that contains the lesson."""
    order: int
    minutes: int
    is_challenge: bool
    ids: LessonIds
    """The ids of the lesson and its steps. Of its questions, only the guesses are known."""
    counts_moves: bool = False
    """See ``ChallengeRules``."""
    needs: str = ""
    """For a case or a hunt, the name of the last lesson that teaches a rule which it needs."""
    former_links: tuple[str, ...] = ()
    """Links such as ``lesson#step`` to steps that have moved here. Unlike ``former_names``, they share no progress."""
    optional_after: str = ""
    """For an optional lesson, the name of the lesson after which it is offered."""
    part_starts: tuple[int, ...] = ()
    """The indexes of the steps with a ``{part}``."""

    @property
    def steps(self) -> int:
        """The number of steps in the lesson."""
        return len(self.ids.steps)

    @property
    def place(self) -> ListPlace:
        """The key that sorts lessons."""
        return place_in_list(
            self.order, self.path, is_challenge=self.is_challenge, counts_moves=self.counts_moves
        )


def shipped_files() -> list[Path]:
    """Return the files of the lessons and challenges that come with raftviz, without opening them.

    The course comes first, in its order.
    """
    files = (path for path in lesson_path().rglob("*.md") if ".plan" not in path.suffixes)
    return sorted(files, key=lambda path: (path.parent.name != "course", path))


def shipped_summaries() -> list[LessonSummary]:
    """Return a summary of each lesson and challenge that comes with raftviz, sorted as on the home page."""
    return sorted(map(shipped_summary, shipped_files()), key=lambda found: found.place)


def shipped_summary(path: Path) -> LessonSummary:
    """Return the summary of one of the ``shipped_files``. The file is read again only if it has changed."""
    file = path.stat()
    return _read_summary(path, file.st_mtime_ns, file.st_size)


def lesson_numbers(summaries: Sequence[LessonSummary] = ()) -> dict[str, int]:
    """Return the names and numbers of the lessons of the course. Challenges and optional chapters have none.

    A caller that has the ``shipped_summaries`` can pass them to save time.
    """
    lessons = (
        found.name
        for found in summaries or shipped_summaries()
        if not found.is_challenge and found.part not in _OPTIONAL_PARTS
    )
    return {name: number for number, name in enumerate(lessons, 1)}


def main_path(summaries: Sequence[LessonSummary] = ()) -> list[str]:
    """Return the names of the numbered lessons that are not optional, in order."""
    summaries = summaries or shipped_summaries()
    numbers = lesson_numbers(summaries)
    return [found.name for found in summaries if found.name in numbers and not found.optional_after]


@cache
def _read_summary(path: Path, _changed_ns: int, _size: int) -> LessonSummary:
    """Read the summary of a lesson. If the file has not changed, return the cached result.

    The window needs the numbers of the lessons each time it shows a step.
    """
    return lesson_summary(path, path.read_text(encoding="utf-8"))


def _guesses(text: str) -> Iterator[str]:
    """Yield the id of each question with ``guess: yes``."""
    for sentence, body in _QUESTION.findall(text) if "\nguess:" in text else ():
        settings = dict(re.findall(r"^(guess|id): *(\S+)", body, re.MULTILINE))
        if settings.get("guess") == "yes":
            was = re.match(r"\nwas:(.*)", body)
            yield settings.get("id") or id_from(in_window(was[1] if was else sentence))


def lesson_summary(path: Path, text: str) -> LessonSummary:
    """Return the summary of the lesson with this text."""
    lines = text.splitlines()
    head, name = FrontMatter(lines), name_of(path)
    headings = dict(step_headings(lines, head.end))
    titles = [*map(split_title, headings.values())]
    marks = (number for number, line in enumerate(lines, 1) if _PART.match(line))
    steps = tuple(own_id or id_from(title) for title, own_id, _ in titles)
    former = {id_: step for step, (*_, ids) in zip(steps, titles, strict=True) for id_ in ids}
    ids = LessonIds(name, head.former_names, steps, {}, former, frozenset(_guesses(text)))
    return LessonSummary(
        name,
        path,
        head.title,
        head.part,
        head.order,
        head.minutes,
        head.is_challenge,
        ids,
        head.counts_moves,
        head.words("needs", ""),
        head.several("former_links", "[split-votes#summary]"),
        head.words("optional_after", ""),
        tuple(bisect([*headings], mark) - 1 for mark in marks),
    )
