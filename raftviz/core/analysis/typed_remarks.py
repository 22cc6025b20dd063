"""Tells the captions and remarks in a typed position from its logs.

Exercises print prose beside their logs. raftviz does not interpret it, and the answer lists it as not read. A few
words about a server, such as “old leader”, are probably meant for raftviz. So they must be read or refused.
"""

import re

import attrs

from raftviz.core.analysis.typed_row import SERVER_WORD, TextPiece, pattern, readable_row

_DATA = pattern(
    rf"""^\W*(?:\S+\s+){{0,3}}\W*(?:t?[0-9]+[\s,;|\[\]]+){{2}}t?[0-9]  # terms near the beginning
    | (?:[:|;]|\D/|\)\ )[\s(\[]*(?:t?[0-9]|[-–—∅_\]])  # the beginning of a log
    | ^\W*(?:[snpr]|{SERVER_WORD}\ ?)[0-9]+\W*:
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
    return not remark and readable_row(row) is None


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
