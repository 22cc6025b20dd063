"""Rules for names and other texts, which people write in any language.

Many languages and emoji need invisible characters, such as the joiner in the Persian name علی‌رضا. So
``str.isprintable`` would refuse correct names. Only control characters can disturb a display: they can
erase a terminal, start a new line, or reverse the order of letters.
"""

import re
import unicodedata

LONGEST_NAME = 60
"""The maximum number of characters in a name, so that names fit into the window."""

_MOST_SHOWN = 1_000
"""The maximum number of characters of a command or a value that a sentence or a cell of a table shows."""

_CONTROL = re.compile("[\0-\x1f\x7f-\x9f\u2028\u2029\u202d\u202e\ud800-\udfff]")
"""Control characters, line separators, overrides of the writing direction, and unpaired surrogates."""

_INVISIBLE = ("Cc", "Cf", "Cs", "Zl", "Zp", "Zs")
"""The Unicode categories of spaces and invisible characters."""

_FORMULA = re.compile(r"(?:^|(?<=[;\t\r\n]))(?=[ \"]*[=+\-@＝＋－＠])|^(?=[\t\r\n])")
"""The start of a formula. In many countries, spreadsheets begin a new cell after a semicolon."""

_LATIN_LETTER = re.compile(r"LATIN SMALL LETTER (?:DOTLESS |OPEN )?([A-Z])(?: WITH .*)?")
"""The Unicode name of a letter such as ł or ø, which normalization does not split into letter and accent."""

_SPELLINGS = str.maketrans({"æ": "ae", "œ": "oe", "ð": "d", "þ": "th", "ŋ": "n", "ə": "e"})


def as_spreadsheet_text(text: str) -> str:
    """Put an apostrophe before each part of a text that a spreadsheet would run as a formula."""
    return _FORMULA.sub("'", text)


def without_control_characters(text: str) -> str:
    """Replace each control character by a space, so that a display can show the text in one line."""
    return _CONTROL.sub(" ", text)


def for_display(text: str) -> str:
    """Return a command or a value as one line. If it is very long, return only its beginning.

    Qt would need seconds to measure the width of a megabyte of text.
    """
    text = text if len(text) <= _MOST_SHOWN else f"{text[:_MOST_SHOWN]}…"
    return without_control_characters(text)


def elided(text: str, longest: int) -> str:
    """Return a text with at most ``longest`` characters. An ellipsis replaces the end of a longer text."""
    return text if len(text) <= longest else f"{text[: longest - 1]}…"


def name_fault(name: str, what: str = "the name", longest: int = LONGEST_NAME) -> str:
    """Return why a name is not allowed. If the name is allowed, return an empty text."""
    if all(unicodedata.category(character) in _INVISIBLE for character in name):
        return f"{what} is empty"
    if len(name) > longest:
        return f"{what} is {len(name):,} characters long, but the limit is {longest}"
    if found := _CONTROL.search(name):
        kind = unicodedata.name(found[0], "control character").lower()
        return f"{what} can't contain U+{ord(found[0]):04X} ({kind}), so delete that character"
    return ""


def normal_id(student_id: str) -> str:
    """Return a student id without extra spaces, and with ordinary digits instead of full-width digits."""
    return " ".join(unicodedata.normalize("NFKC", student_id).split())


def spelling_key(text: str) -> str:
    """Return a text that is equal for names or ids that differ only in spaces and capital letters."""
    return "".join(text.split()).casefold()


def id_fault(student_id: str) -> str:
    """Return why a student id is not allowed. If the id is allowed, return an empty text."""
    return name_fault(student_id, "the student ID")


def words_in(text: str) -> list[str]:
    """Return the words of a text in any language. They consist of letters, accents and digits."""
    return "".join(c if unicodedata.category(c)[0] in "LMN" else " " for c in text).split()


def alphabetical(text: str) -> tuple[str, str]:
    """Return a key that sorts Łukasz among the names with L, and 9 before 10.

    The order does not depend on the language of the system, so a table is the same on each computer.
    """
    letters = unicodedata.normalize("NFKD", text).casefold().translate(_SPELLINGS)
    plain = "".join(_base_letter(c) for c in letters if unicodedata.category(c)[0] in "LNZ")
    return re.sub(r"\d+", lambda number: number[0].zfill(LONGEST_NAME), plain), text


def _base_letter(letter: str) -> str:
    found = _LATIN_LETTER.fullmatch(unicodedata.name(letter, ""))
    return found[1].lower() if found else letter


def page_id(student_id: str) -> str:
    """Return a student id without spaces and case, as a web page does. JavaScript has no ``casefold``."""
    return normal_id(student_id).replace(" ", "").lower().upper()
