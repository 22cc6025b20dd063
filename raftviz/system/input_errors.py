"""The exception for errors in the files that users write, and spelling suggestions."""

from collections.abc import Collection, Iterable

from raftviz.system.text_rules import without_control_characters


class ScriptError(ValueError):
    """An error in a text file, such as a scenario or a lesson, with its line and column.

    The first line and the first column have the number 1. A line or column of 0 is unknown.
    The ``message`` consists of the ``cause``, and of an ``advice`` that a window can show separately.
    """

    def __init__(self, cause: str, line: int = 0, column: int = 0, advice: str = "") -> None:
        # The message can quote the file. In a terminal, control characters could erase the message.
        self.cause = without_control_characters(cause)
        self.message = f"{self.cause}. {advice}" if advice else self.cause
        super().__init__(self.message)
        self.line = line
        self.column = column

    def __str__(self) -> str:
        if not self.line:
            return self.message
        column = f", column {self.column}" if self.column else ""
        return f"line {self.line}{column}: {self.message}"


def check_name(what: str, name: str, known: Collection[str]) -> None:
    """Raise ValueError if a name that the user typed is unknown. ``what`` says what it names."""
    if name not in known:
        raise ValueError(f"unknown {what} “{name}”" + did_you_mean(name, known))


def did_you_mean(word: str, known: Iterable[str], prefix: str = "") -> str:
    """Return ``". Did you mean “crash”?"`` if ``known`` contains a word that is similar to ``word``.

    If no word is similar, return an empty text. A ``prefix`` is shown, but not compared.
    """
    near = similar_word(word, (other for other in known if other != word))
    return f". Did you mean “{prefix}{near}”?" if near else ""


def similar_word(word: str, known: Iterable[str]) -> str:
    """Return the word in ``known`` that is most similar to ``word``, or an empty text if none is similar."""
    import difflib  # noqa: PLC0415 - only needed after an error

    words = {other.lower(): other for other in known}
    near = difflib.get_close_matches(word.lower(), words, n=1)
    return words[near[0]] if near else ""
