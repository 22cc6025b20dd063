"""The pieces of a text with typed logs, and the errors about them."""

import re
from enum import Enum, auto

import attrs

from raftviz.system.input_errors import ScriptError

EXAMPLE = (
    "Write one log per line, like “S1: 1 1 2”, or put them all on one line, like “1,1,2 | 1,3 | -”"
)
NUMBER = r"[0-9]{1,9}(?![0-9])"


class MistakeKind(Enum):
    """Why typed logs are refused. The kind decides whether another reading is tried."""

    WRONG_FORM = auto()
    """The words and numbers can still be clear without the signs between them."""
    MISSING_ENTRY = auto()
    """The gap can be an empty column of a table."""
    TWO_MEANINGS = auto()
    """Any other reading would be a guess."""


class TypedLogError(ScriptError):
    """A mistake in typed logs, with its kind."""

    def __init__(
        self, cause: str, line: int = 0, column: int = 0, kind: MistakeKind = MistakeKind.WRONG_FORM
    ) -> None:
        super().__init__(cause, line, column)
        self.kind = kind


@attrs.frozen
class TextPiece:
    """A part of the typed text, and the place at which it begins."""

    text: str
    line: int
    column: int = 1

    def error(
        self, message: str, at: int = 0, kind: MistakeKind = MistakeKind.WRONG_FORM
    ) -> TypedLogError:
        """Return an error about the character at an offset in this piece."""
        return TypedLogError(message, self.line, self.column + at, kind)

    def missing_entry(self, at: int) -> TypedLogError:
        """Return the error about a gap in a log."""
        message = (
            "an entry is missing here. That's impossible because Raft never leaves gaps in a log"
        )
        return self.error(message, at, MistakeKind.MISSING_ENTRY)

    def ambiguity(self, message: str) -> TypedLogError:
        """Return an error that asks the user to choose between the meanings of this piece."""
        return self.error(message, kind=MistakeKind.TWO_MEANINGS)


def pattern(text: str) -> re.Pattern[str]:
    """Compile a regular expression that ignores case, and in which spaces are only layout."""
    return re.compile(text, re.IGNORECASE | re.VERBOSE)


def numbers_in(text: str) -> list[int]:
    """Return the numbers in a text."""
    return [*map(int, re.findall(NUMBER, text))]


def counts_up(numbers: list[int]) -> bool:
    """Return whether each of some numbers is one more than the previous one."""
    return bool(numbers) and numbers == [*range(numbers[0], numbers[0] + len(numbers))]
