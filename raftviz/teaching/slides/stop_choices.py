"""Read and write the directive ``{stops}``, with which a teacher chooses the stops of a slide.

Each line names a stop, and gives it a sentence or removes it:

    ```{stops} bookmarks
    (a): S1 is the leader of term 2.
    412.5ms: remove
    ```
"""

import re
from collections.abc import Collection, Iterator, Mapping

import attrs

from raftviz.core.scenario.typed_text import keyword
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.escapes import escaped, one_line, unescaped
from raftviz.teaching.lessons.parsing.directive import Directive

STOPS, INSTALLED = "stops", "installed"
_BOOKMARKS, _REMOVE = "bookmarks", "remove"
_OTHER_ANSWER, _OTHER_ENDING, _ON_REQUEST = "other-answer", "other-ending", "on-request"


@attrs.frozen
class StopChoices:
    """The teacher's sentences by the names of their stops, and the names of the removed stops."""

    only_bookmarks: bool = False
    sentences: Mapping[str, str] = attrs.field(factory=dict)
    removed: frozenset[str] = frozenset()
    shows_other_answer: bool = False
    """Whether the effects of a wrong answer follow the right answer, even if no votes were entered."""
    skips_to_ending: bool = False
    """Whether a wrong answer takes one press, which shows how its story ends."""
    waits_for_request: bool = False
    """Whether a wrong answer appears only if the teacher asks for it, even if the class has voted for it."""

    @property
    def names(self) -> set[str]:
        """The names of the stops that have a sentence or are removed."""
        return {*self.sentences, *self.removed}

    def renamed(self, names: Mapping[str, str]) -> "StopChoices":
        """Return the same choices, with the values of ``names`` in place of its keys."""
        return attrs.evolve(
            self,
            sentences={names.get(name, name): text for name, text in self.sentences.items()},
            removed=frozenset(names.get(name, name) for name in self.removed),
        )

    @property
    def directive(self) -> Directive | None:
        """The directive for the file, or None if the slide has its usual stops."""
        sentences = {name: _as_sentence(text) for name, text in self.sentences.items()}
        lines = [f"{name}: {text}" for name, text in sentences.items() if text]
        lines += [f"{name}: {_REMOVE}" for name in sorted(self.removed)]
        words = {
            _BOOKMARKS: self.only_bookmarks,
            _OTHER_ENDING if self.skips_to_ending else _OTHER_ANSWER: self.shows_other_answer,
            _ON_REQUEST: self.waits_for_request and not self.shows_other_answer,
        }
        rest = " ".join(word for word, is_chosen in words.items() if is_chosen)
        return Directive(STOPS, rest, lines, 0) if lines or rest else None


def _as_sentence(text: str) -> str:
    """Return a text as one line that does not remove its stop."""
    line = one_line(text)
    return escaped(line, "^." if keyword(line) == _REMOVE else "`(?=``)")


def stop_name(text: str) -> str:
    """Return the name of the stop at a bookmark with this name."""
    name = " ".join(re.sub("[:`]", " ", text).split()).lstrip("- ")
    return re.sub(r"(?<=\d) ms$", "ms", name) or "bookmark"


def read_choices(directive: Directive | None) -> StopChoices:
    """Read the directive ``{stops}``. Raises ScriptError."""
    if directive is None:
        return StopChoices()
    words = keyword(directive.rest).split()
    if {*words} - {_BOOKMARKS, INSTALLED, _OTHER_ANSWER, _OTHER_ENDING, _ON_REQUEST}:
        raise directive.error(
            f"only these words can follow “{{{STOPS}}}”: “{_BOOKMARKS}”, “{INSTALLED}”, “{_OTHER_ANSWER}”, "
            f"“{_OTHER_ENDING}”, and “{_ON_REQUEST}”"
        )
    shows_other_answer = _OTHER_ANSWER in words or _OTHER_ENDING in words
    if shows_other_answer and _ON_REQUEST in words:
        raise directive.error(
            f"“{_ON_REQUEST}” can't be combined with “{_OTHER_ANSWER}” or “{_OTHER_ENDING}”. Keep just one of them"
        )
    lines = [(name, text) for name, text, _ in _lines(directive)]
    removed = frozenset(name for name, text in lines if keyword(text) == _REMOVE)
    sentences = {name: unescaped(text) for name, text in lines if keyword(text) != _REMOVE}
    return StopChoices(
        _BOOKMARKS in words,
        sentences,
        removed,
        shows_other_answer=shows_other_answer,
        skips_to_ending=_OTHER_ENDING in words,
        waits_for_request=_ON_REQUEST in words,
    )


def unknown_stops(
    directive: Directive | None, names: Collection[str], others: str
) -> Iterator[ScriptError]:
    """Yield an error for each line that names a stop that is neither in ``names`` nor matches ``others``."""
    for name, _, at in _lines(directive) if directive else ():
        if directive and name not in names and not re.fullmatch(others, name):
            yield directive.unknown("stop", name, names, at)


def _lines(directive: Directive) -> list[tuple[str, str, int]]:
    found = []
    for at, line in enumerate(directive.lines):
        # The name of a bookmark can contain “：”. So this sign counts only if all other colons are in links.
        colon = ":" if ":" in re.sub(r"\]\([^)]{,200}\)", "", line) or "：" not in line else "："
        name, _, text = map(str.strip, line.partition(colon))
        if line.strip() and not (name and text):
            message = f"expected a stop and its caption, such as “(a): S1 is the leader.” or “(a): {_REMOVE}”"
            raise directive.error(message, at)
        if name:
            found.append((stop_name(name), text, at))
    return found
