"""The mark for words that only make sense in the window, such as ``{window: Click a server.}``.

Handouts, slides and pages omit these words, or show those after ``| else:`` instead. They keep all other words.
"""

import re

_CODE = r"(?<!`)(?P<ticks>`++)[^`]*+(?P=ticks)"
_MARK = re.compile(
    rf"{_CODE}|(?P<space>(?<! ) *+)"
    r"\{window:(?P<window>[^{}]*?)(?:\|\s*+else:(?P<other>[^{}]*+))?\}"
)
_BROKEN_MARK = re.compile(rf"{_CODE}|(?P<start>[{{｛]\s*+window\b)", re.IGNORECASE)
_EMPTY_ITEM = re.compile(r"^ *+(?:[-*+]|\d++[.)]) *+(?:\n|\Z)", re.MULTILINE)


def in_window(text: str) -> str:
    """Return a text as the window shows it."""
    return _MARK.sub(lambda found: _chosen(found, "window"), text)


def outside_window(text: str) -> str | None:
    """Return a text as handouts, slides and pages show it, or None if it has no mark."""
    other = _MARK.sub(lambda found: _chosen(found, "other"), text)
    return None if other == text else _EMPTY_ITEM.sub("", other).strip()


def _chosen(found: re.Match[str], part: str) -> str:
    """Return one part of a mark. Code stays as it is."""
    if found["ticks"]:
        return found[0]
    words = (found[part] or "").strip()
    return words and found["space"] + words


def mark_mistake(shown: str) -> str:
    """If the text that students see still contains a mark, return a sentence that says how to write it."""
    if not any(found["start"] for found in _BROKEN_MARK.finditer(shown)):
        return ""
    return (
        "students will see “{window” as plain text; write it like {window: Click a server.} and keep it "
        "within one paragraph or the first line of a task or question"
    )
