"""Write a typed text into a lesson or a class plan, so that none of its signs becomes markup.

Such a sign is written as a character reference of Markdown with two leading zeros: ``&#0042;`` is ``*``.
Backslashes and the usual references cannot serve, because stored titles and answers show them as they are.
"""

import re

from raftviz.system.text_rules import without_control_characters

ESCAPE = re.compile(r"&#00([1-9]\d{0,4});")

INLINE_MARKUP = r"[\\`*{｛]|~(?=~)|(?<![^\W_])_|(?<=\])\(|<(?=\S+>)|&(?=#?\w+;)"
_LINE_MARKUP = r"^\s|\s$|^`(?=``)|^[’‘‚‛´′“”„](?=[’‘‚‛´′“”„]{2})"


def escaped(text: str, signs: str = INLINE_MARKUP) -> str:
    """Escape each character that the pattern ``signs`` matches. The default suits questions and answers."""
    return re.sub(rf"&(?=#00)|{signs}", lambda sign: f"&#00{ord(sign[0])};", text)


def escaped_line(line: str, *signs: str) -> str:
    """Escape a line of a note, so that it keeps its spaces and is no fence. ``signs`` are further patterns."""
    return escaped(line.replace("\0", " "), "|".join((_LINE_MARKUP, *signs)))


def unescaped(text: str) -> str:
    """Return the text that was typed. An escape gives no control character except a tab."""

    def sign(found: re.Match[str]) -> str:
        character = chr(int(found[1]))
        return character if character == "\t" else without_control_characters(character)

    return ESCAPE.sub(sign, text)


def one_line(text: str) -> str:
    """Join the lines of a text. The spaces within a line stay, also those that prevent a line break."""
    lines = (without_control_characters(line).strip() for line in text.splitlines())
    return " ".join(filter(None, lines))
