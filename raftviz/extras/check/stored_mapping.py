"""Read the user's mapping file. ``dialect/mapping_file.py`` interprets its text."""

from pathlib import Path

from raftviz.extras.check.program import ProgramError, Trouble
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import MAX_SIZE, decode_text


def stored_mapping(path: Path | None) -> str:
    """Return the text of a mapping file, which is empty without a file. Raises ProgramError."""
    if path is None:
        return ""
    try:
        with path.open("rb") as file:
            return decode_text(file.read(MAX_SIZE + 1), kind="mapping file")
    except (OSError, ScriptError) as error:
        reason = getattr(error, "strerror", None) or error
        raise ProgramError(Trouble.INPUT, f"Can't read {path}: {reason}") from error
