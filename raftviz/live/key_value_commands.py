"""The commands that set, read or delete a key of the replicated map, such as ``city=Berlin``.

Spaces separate the words of a command. So inside a key or a value, this module replaces each space by
``␣``, as in ``name=Ada␣Lovelace``. It writes other special characters as in web addresses, such as
``%0A`` for the end of a line. The command ``key=`` deletes a key. So the command that sets an empty value
is ``key=""``.
"""

import re
from urllib.parse import quote, unquote

_SPACE = "␣"
_EMPTY = '""'

_SPECIAL = re.compile(rf"[^\S ]|[\x00-\x1f\x7f{_SPACE}]|%(?=[0-9A-Fa-f]{{2}})")
"""The characters that are replaced in keys and values. In keys, ``=`` is replaced, too."""


def put_command(key: str, value: str) -> str:
    """Return the command that sets the value of a key. Raises ValueError if the key is empty."""
    written = quote(_EMPTY) if value == _EMPTY else _encode(value, "value") or _EMPTY
    return f"{_encode_key(key)}={written}"


def get_command(key: str) -> str:
    """Return the command that reads the value of a key. Raises ValueError if the key is empty."""
    return f"get {_encode_key(key)}"


def delete_command(key: str) -> str:
    """Return the command that deletes a key. Raises ValueError if the key is empty."""
    return f"del {_encode_key(key)}"


def value_in(result: str) -> str | None:
    """Return the value in the result of ``get_command``, or None if the key has no value."""
    if not result:
        return None
    return "" if result == _EMPTY else unquote(result.replace(_SPACE, " "))


def _encode_key(key: str) -> str:
    if key == "":
        raise ValueError("the key is empty")
    return _encode(key, "key").replace("=", "%3D")


def _encode(text: str, subject: str) -> str:
    if not isinstance(text, str):
        raise TypeError(f"the {subject} must be a str, not {type(text).__name__}")
    try:
        text.encode()
    except UnicodeEncodeError:
        raise ValueError("the text contains invalid Unicode characters") from None
    return _SPECIAL.sub(lambda found: quote(found[0]), text).replace(" ", _SPACE)
