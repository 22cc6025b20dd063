"""The marks that tell an export, which a command can write again, from a user's own file.

Text files end in a checksum, and other formats name a generator in their metadata. Runs and recordings get a mark
only from commands and from Python, because what a user saves in the window may be the only copy.
"""

import json
import re
import zlib
from enum import Enum

GENERATOR = "raftviz"
EXAM_GENERATOR = "raftviz exam"
HANDOUT_GENERATOR = "raftviz handout"
ANSWERS_GENERATOR = "raftviz handout with answers"

RECORDING_FIELD = "x-exported-by"


class TextMark(Enum):
    """The last line of a text file. Its checksum shows whether someone edits the file later."""

    RUN = "# exported by raftviz, checksum {}"
    PAGE = "<!-- page exported by raftviz, checksum {} -->"
    SVG = "<!-- picture exported by raftviz, checksum {} -->"
    HANDOUT = "<!-- handout exported by raftviz, checksum {} -->"
    ANSWERS = "<!-- handout with answers exported by raftviz, checksum {} -->"

    def add_to(self, text: str) -> bytes:
        """Return the content of a file with this mark. ``text`` ends in a line break."""
        return f"{text}{self._line(text.splitlines())}\n".encode()

    def is_intact(self, text: str) -> bool:
        """Return whether a text has this mark and hasn't been edited since."""
        lines = text.splitlines()
        return lines[-1:] == [self._line(lines[:-1])]

    def _line(self, lines: list[str]) -> str:
        checksum = zlib.crc32("\n".join(lines).encode())
        return self.value.format(f"{checksum:08x}")


def unmarked_run(text: str) -> str:
    """Return the text of a run without its mark."""
    return re.sub(TextMark.RUN.value.format(r"\w+\s*\Z"), "", text)


def marked_recording(text: str) -> str:
    """Add a field to the header of a recording. ``text`` is the whole recording, or just its first line."""
    header, line_break, events = text.partition("\n")
    fields = json.loads(header) | {RECORDING_FIELD: GENERATOR}
    return json.dumps(fields, ensure_ascii=False, separators=(",", ":")) + line_break + events
