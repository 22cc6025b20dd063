"""Keep the lines about Raft that a pattern does not recognize: one example of each kind."""

import re

import attrs

from raftviz.extras.report.patterns.log_pattern import LogPattern
from raftviz.extras.report.reading.log_levels import LogLevel, severity_of
from raftviz.system.text_rules import elided, for_display

_MOST_KINDS = 200
"""The number of kinds that are kept for each severity."""

_HEAD = 1_000
"""Only this number of bytes at the beginning of a line is used."""

_WORD = re.compile(r"(?<![\w-])[A-Za-z_]{2,}(?![\w-])")
"""Times, ids and addresses contain digits, so they are no such words."""

_COMPARED_WORDS = 20

_LONGEST_QUOTE = 320


@attrs.define
class SimilarLines:
    """Lines that begin with the same words. ``text`` and ``line`` are those of the first one."""

    text: str
    line: int
    severity: LogLevel
    count: int = 1

    @property
    def quoted(self) -> str:
        """The beginning of the first line in quotation marks."""
        text = for_display(" ".join(self.text.split()))
        return f"“{elided(text, _LONGEST_QUOTE)}”"

    @property
    def words(self) -> tuple[str, ...]:
        """The words that the lines have in common."""
        return tuple(_WORD.findall(self.text)[:_COMPARED_WORDS])


@attrs.define
class UnknownLines:
    """Lines of one file, by their severity and their words."""

    _kinds: dict[LogLevel, dict[tuple[str, ...], SimilarLines]] = attrs.Factory(dict)

    def add(self, number: int, line: bytes, pattern: LogPattern) -> None:
        """Keep a line if it is about Raft and is no routine. Raises SlowPatternError."""
        text = line[:_HEAD].decode("utf-8", "replace").strip()
        if not pattern.is_worth_quoting(text, number):
            return
        similar = SimilarLines(text, number, severity_of(text))
        kinds, words = self._kinds.setdefault(similar.severity, {}), similar.words
        if words in kinds:
            kinds[words].count += 1
        elif len(kinds) < _MOST_KINDS:
            kinds[words] = similar

    def kinds(self) -> list[SimilarLines]:
        """Return all kinds of lines, the most serious first."""
        return [similar for _, kinds in sorted(self._kinds.items()) for similar in kinds.values()]
