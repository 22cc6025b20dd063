"""The settings at the end of an answer to a question, such as “`because: Too many.`”."""

import re
import unicodedata

from raftviz.system.plain_text import QUOTES

_NAME = r"if |(?:believes|because)(?:: |：|:(?=[^\0-\x7f]))"
_SETTING = re.compile(rf"`({_NAME})([^`]+)`")

TEXT_AND_SETTINGS = (
    rf"(?P<text>(?:.*?\S)??)(?P<settings>(?:(?:\s+|(?<=[^\s\]]))`(?:{_NAME})[^`]+`){{0,9}})\s*"
)
"""The pattern of an answer. Chinese and Japanese need no space before a setting or after its colon.

The text cannot end with a space, and the number of settings is limited. Otherwise, a long line would take
quadratic time.
"""

_ACCENTS = "´｀ˋˊ′‵·"
_SIGNS = f"{_ACCENTS}{QUOTES}\"'‘’‚‛「"
_KEY = r"(?:because|believes) ?[:：]"
# An answer can quote words that begin with “if”. So only accents are suspicious there.
_FALSE_BACKTICK = re.compile(
    rf"([{_SIGNS}]) ?{_KEY}|([{_ACCENTS}])if |`(?:{_KEY}|if )[^`]*([{_SIGNS}])$", re.IGNORECASE
)
_BARE_KEY = re.compile(r"\b(because|believes|explanation|feedback)[*_ ]{0,3}[:：].*", re.IGNORECASE)

BARE_SETTING = "students will see “{}” in this answer; to make it a setting, put it in backticks at the end: `{}: …`"


def settings_in(text: str) -> list[tuple[str, str]]:
    """Return the name and the value of each setting in a text."""
    return [(name.rstrip(":： "), value) for name, value in _SETTING.findall(text)]


def without_settings(answer: str) -> str:
    """Return a stored answer without the settings that an earlier release took for a part of its text."""
    found = re.fullmatch(TEXT_AND_SETTINGS, answer)
    return found["text"] if found else answer


def shown_setting_warning(answer: str) -> str:
    """If a setting lacks its backticks, or has other signs in their place, say how to write it. Else return ""."""
    text = without_settings(answer)
    found = _FALSE_BACKTICK.search(text)
    if found is None:
        if (bare := _BARE_KEY.search(text)) is None:
            return ""
        key = "believes" if bare[1].lower() == "believes" else "because"
        return BARE_SETTING.format(bare[0], key)
    sign = "".join(found.groups(""))
    return (
        f"students will see “{text[found.start() :]}” in this answer; replace the "
        f"{unicodedata.name(sign).lower()} ({sign}) so there's a backtick (`) at each end"
    )
