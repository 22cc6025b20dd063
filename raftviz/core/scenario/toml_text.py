"""Read the TOML files that users write, such as patterns and mappings."""

import re
import tomllib
from typing import Any

from raftviz.system.input_errors import ScriptError

_POSITION = re.compile(r"(.*) \(at line (\d+), column (\d+)\)", re.DOTALL)


def read_toml(text: str) -> dict[str, Any]:
    """Return the tables of a TOML file. Raises ScriptError with the line of the mistake, if it's known."""
    text = re.sub(r"\r\n?", "\n", text.removeprefix("\ufeff"))
    try:
        # tomllib only names the line of an unclosed 'string if another ' comes later in the file.
        return tomllib.loads(f"{text}\n#'")
    except RecursionError:
        raise ScriptError("the brackets in this file are nested too deeply") from None
    except ValueError as error:
        found = _POSITION.fullmatch(str(error))
        reason, line, column = found.groups() if found else (error, 0, 0)
        message = f"this isn't a valid TOML file: {reason}"
        raise ScriptError(message, int(line), int(column)) from None
