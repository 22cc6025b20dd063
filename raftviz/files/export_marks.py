"""The marks that tell an export, which a command can write again, from a user's own file.

Pictures and documents name ``GENERATOR`` in their metadata. Runs and recordings get a mark only from commands and
from Python, because what a user saves in the window may be the only copy.
"""

import json
import re
import zlib

GENERATOR = "raftviz"
EXAM_GENERATOR = "raftviz exam"

RECORDING_FIELD = "x-exported-by"

_RUN_MARK = "# exported by raftviz, checksum "
_LAST_LINE_MARK = re.compile(rf"{_RUN_MARK}\w+\s*\Z")


def marked_run(text: str) -> str:
    """Add a comment to the text of a run. Its checksum shows whether someone edits the file later."""
    checksum = zlib.crc32("\n".join(text.splitlines()).encode())
    return f"{text}{_RUN_MARK}{checksum:08x}\n"


def unmarked_run(text: str) -> str:
    """Return the text of a run without its mark."""
    return _LAST_LINE_MARK.sub("", text)


def is_exported_run(text: str) -> bool:
    """Return whether a run has the mark, and hasn't been edited since."""
    return marked_run(unmarked_run(text)).splitlines() == text.splitlines()


def marked_recording(text: str) -> str:
    """Add a field to the header of a recording. ``text`` is the whole recording, or just its first line."""
    header, line_break, events = text.partition("\n")
    fields = json.loads(header) | {RECORDING_FIELD: GENERATOR}
    return json.dumps(fields, ensure_ascii=False, separators=(",", ":")) + line_break + events
