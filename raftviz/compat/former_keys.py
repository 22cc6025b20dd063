"""The keys that commands had in earlier releases, which users' lessons still name."""

import re

_FORMER_KEYS = (
    ("B", "Delay", "delay"),
    ("G", "Hold or release", "hold|release"),
    ("U", "Duplicate", "duplicate"),
    ("W", "Make the next write fail", "fail"),
    ("Y", "Fill or free the disk", "fill|free"),
    ("Z", "Take a snapshot", "snapshot"),
)
"""Rows of the key, the command's title, and a pattern for a word that each of its labels has."""

_BLANK_SCREEN = "B"
"""A presenter can still press this key."""


def without_former_keys(text: str) -> str:
    """Drop a former key after its command's name, and name the command where a text says to press the key."""
    for key, title, word in _FORMER_KEYS:
        if f"`{key}`" in text:
            text = re.sub(rf"((?i:{word})[^.`\n]*?) \((?:or )?(?:press )?`{key}`\)", r"\1", text)
            if key != _BLANK_SCREEN:
                text = re.sub(rf"\bPress `{key}`", f"Choose *{title}*", text)
                text = re.sub(rf"\bpress `{key}`", f"choose *{title}*", text)
    return text
