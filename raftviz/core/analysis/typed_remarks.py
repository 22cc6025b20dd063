"""Tells the captions and remarks in a typed position from its logs.

Exercises print prose beside their logs. raftviz does not interpret it, and the answer lists it as not read. The same
holds for variables on which no answer depends, such as the commit index. A few words about the role or the term of a
server can be meant for raftviz. They are ignored only if brackets or a sign mark them as a remark.
"""

import re

import attrs

from raftviz.core.analysis.typed_names import SERVER_WORD
from raftviz.core.analysis.typed_row import readable_row
from raftviz.core.analysis.typed_text import (
    NUMBER,
    TextPiece,
    pattern,
)

_DATA = pattern(
    rf"""^\W*(?:\S+\s+){{0,3}}\W*(?:t?[0-9]+[\s,;|\[\]]+){{2}}t?[0-9]  # terms near the beginning
    | (?:[:|;]|\D/|\)\ |\)\ ?=)[\s(\[]*(?:t?[0-9]|[-–—∅_\]])  # the beginning of a log
    | ^\W*(?:[snpr]|{SERVER_WORD}\ ?)[0-9]+\W*:
    | [)\]]\ ?:\W*(?:empty|none)\W*$
    | \w\ *[|\t]\ *\w | [a-z][,;][a-z] | \w\ {{2,}}\w.*\w\ {{2,}}\w  # cells"""
)
_OTHER_WORD = pattern(
    rf"(?<![a-z])(?!(?:term|current|highest|leader|follower|down|crashed|empty|{SERVER_WORD})\b)[^\W\d_]{{3}}|q[0-9]"
)
_STATE = pattern(r"\b(?:lead(?!er\ election)|down|crash|dead|term\b|epoch|commit|empty)(?!.*\?$)")
_CAPTION = pattern(
    r"""(?:exercise|question|problem|task|example|part|case|scenario|figure|table|slide|section|step|time|quiz
    |exam|homework|assignment|sheet|lab|lecture|week|aufgabe|übung|fig\.?|situation|q)\s?\#?[0-9]"""
)
_HEADER = pattern(
    r"^\W*(?:log\ )?(?:ind|idx|slot) | [0-9][\s,]+[0-9]+$ | (?:\b[a-z][0-9]?\s+){2}[a-z][0-9]?$"
)
_NO_TITLE = pattern(r"[|\t] | [0-9][\s,;]+[0-9] | [:=]\W*[0-9]+\W*$ | ^\W*[snpr][0-9]")
_BEGINNING = pattern(r"(?P<sign>←|<-+|\#|//)|(?<=\s)\((?![0-9]+\))|(?<=\s\s)(?=\w)")
_WORD = pattern(r"[\u2e80-\u9fff]{1,2}|[^\W\u2e80-\u9fff]+")
"""Chinese and Japanese have no spaces, and about two characters in a word."""
_WORDS_OF_SENTENCE, _WORDS_OF_REMARK = 5, 3
_MOST_BEGINNINGS = 10

UNUSED_FIELD = r"""(?:(?:commit(?:ted)?|applied|next|match|(?:last|prev)(?:[ _-]?log)?)[ _-]?(?:index|idx)
    | (?:last|prev)(?:[ _-]?log)?[ _-]?term | leader_?commit | (?:last[ _-]?)?(?:applied|commit(?:ted)?)
    | voted?(?:[ _-]?for)? | ci)"""
"""The names of a server's variables on which no answer depends."""
_FIELD = pattern(
    rf"""(?:^\ *(?:the\ )?leader(?:'s)?\ (?=[a-z_\ ]+\W*[0-9]+\W*$))? \b(?<![0-9]:){UNUSED_FIELD}
    (?: \ *=\ *{NUMBER}(?=\ )
      | (?:\ *[=:]|\ is|\ up\ to)?\ *(?:[snpr]?{NUMBER}(?![ ,]*t?[0-9])|(?<![a-z])(?:[a-z]|none|null|nil|self)\b|-(?![0-9])))
    | \b(?:next|match)[ _]?index(?:\[\w*\])?\ *[=:]?\ *(?:\[[^\]]*\]|\{{[^}}]*\}}|{NUMBER})"""
)
_BRACKET = pattern(r"\([^()]*\)(?=\s*(?:$|[:|;(]))")
_SHORT_REMARK = pattern(
    r"(?:(?<=[(,;])|(?<=[,;]\ ))[a-z_-]{3,}(?:\ ?[=:]\ ?\w+|\ [a-z]+)?(?=[,;)])"
)
_MEANINGFUL_WORD = pattern(r"lead|down|crash|dead|term|empty|log|entries|snapshot|included")


def _is_prose(text: str, least_words: int = _WORDS_OF_SENTENCE) -> bool:
    if _DATA.search(text.strip(" \t|,;")) or not _OTHER_WORD.search(text):
        return False
    return len(_WORD.findall(text)) >= least_words or not _STATE.search(text.strip())


def is_caption(piece: TextPiece) -> bool:
    """Return whether a piece above or below the logs is prose. A word with a number can also be a server."""
    text = piece.text.strip(" \t|,;")
    has_number = len(_WORD.findall(text)) < _WORDS_OF_SENTENCE - 1 and re.search(r"[0-9]", text)
    is_clear = not has_number or _CAPTION.search(text) or text.endswith((":", "?"))
    if not is_clear or _HEADER.search(text) or not _is_prose(text):
        return False
    row, remark = split_remark(piece)
    read = readable_row(row)
    only_lists_names = (
        read and read.other_names and not (read.has_log or read.notes or text.endswith(":"))
    )
    return not remark and (read is None or bool(only_lists_names))


def can_be_title(piece: TextPiece) -> bool:
    """Return whether a piece has words, but neither logs nor facts. Unlike a caption, it can look like a name."""
    if _NO_TITLE.search(piece.text.strip()) or not re.search(r"[^\W\d]{2}", piece.text):
        return False
    row = readable_row(piece)
    return row is None or not (row.name or row.notes or row.has_log)


def split_remark(piece: TextPiece) -> tuple[TextPiece, str]:
    """Return a row and the remark at its end, which follows an arrow, a bracket or a gap. It can be empty."""
    beginnings = [] if readable_row(piece) else [*_BEGINNING.finditer(piece.text)]
    for beginning in reversed(beginnings[-_MOST_BEGINNINGS:]):
        start = attrs.evolve(piece, text=piece.text[: beginning.start()])
        remark = piece.text[beginning.start() :]
        if (beginning["sign"] or " " in remark.strip()) and _is_prose(remark, _WORDS_OF_REMARK):
            row = readable_row(start)
            if (row and row.has_log) or (
                beginning["sign"] and re.search(r"[0-9]\W*\s$", start.text)
            ):
                return start, remark
    return piece, ""


def without_variables(text: str) -> str:
    """Return a text without the unused variables and their values."""
    return _FIELD.sub("", text)


def without_remarks(piece: TextPiece, *, has_commands: bool) -> tuple[TextPiece, list[str]]:
    """Return a row in which spaces replace the remarks and the unused variables, and return their texts.

    If the logs have commands, a word in brackets is a command.
    """
    unused = [*_FIELD.finditer(piece.text)]
    for bracket in () if has_commands else _BRACKET.finditer(piece.text):
        unused += [
            words
            for words in _SHORT_REMARK.finditer(piece.text, *bracket.span())
            if not (
                _MEANINGFUL_WORD.search(words[0])
                or _FIELD.search(words[0])
                or readable_row(TextPiece(words[0], 0))
            )
        ]
    spans, text = sorted(map(_span_with_brackets, unused)), piece.text
    for start, end in spans:
        text = text[:start].ljust(end) + re.sub(r"^,", " ", text[end:])
    row, _ = split_remark(attrs.evolve(piece, text=text))
    whole_row, whole_remark = split_remark(piece)
    if whole_remark and not _has_more_notes(row, whole_row):
        row = attrs.evolve(piece, text=text[: len(whole_row.text)])
    remarks = [piece.text[start:end] for start, end in spans if start < len(row.text)]
    return row, [*filter(None, [*remarks, piece.text[len(row.text) :]])]


def _span_with_brackets(words: re.Match[str]) -> tuple[int, int]:
    """Return the place of a remark, with the brackets or the sign of a comment that belong only to it."""
    before, after = words.string[: words.start()], words.string[words.end() :]
    if before[-1:] + after[:1] in ("()", "[]", "{}"):
        return words.start() - 1, words.end() + 1
    return len(re.sub(r"(?:←|<-+|#|//|--) *$", "", before)), words.end()


def _has_more_notes(piece: TextPiece, other: TextPiece) -> bool:
    row, other_row = readable_row(piece), readable_row(other)
    return bool(row and other_row and len(row.notes) > len(other_row.notes))
