"""Parse a file that contains a JSON object in each line. Errors name the line."""

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, NoReturn

from raftviz.core.recordings import schema
from raftviz.core.recordings.json_validation import InvalidValue, Json, mapping
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import NOT_UTF_8
from raftviz.system.text_rules import elided

_LONG = 1 << 16
_SHOWN_PATH = 80

_BOM = b"\xef\xbb\xbf"


class JsonLine(NamedTuple):
    """A parsed line of a recording: its number (from 1) and its JSON object.

    ``end`` is the number of bytes from the start of the file to the end of the line.
    """

    number: int
    data: dict[str, Json]
    end: int


def objects(lines: Iterable[bytes]) -> Iterator[JsonLine]:
    """Parse all lines of a file. Skip empty lines. If a line is invalid, raise ScriptError."""
    read = 0
    for number, raw in enumerate(lines, 1):
        read += len(raw)
        check_size(read, number)
        check_line(raw, number)
        if raw.isspace() or not raw:
            continue
        if number == 1:
            raw = raw.removeprefix(_BOM)  # noqa: PLW2901 - the same line without its byte order mark
        text = _decoded(raw, number)
        yield JsonLine(number, _parsed(text, number, whole=raw.endswith(b"\n")), read)


def check_size(size: int, number: int = 0) -> None:
    """Raise ScriptError if a recording with this number of bytes is too large.

    ``number`` is the number of the line up to which the bytes were counted.
    """
    if size > schema.MAX_SIZE:
        raise ScriptError(f"the recording is larger than {schema.MAX_SIZE >> 30} GiB", number, 1)


def check_line(line: bytes, number: int) -> None:
    """Raise ScriptError if a line is too long. ``number`` is the number of the line."""
    if len(line) > schema.MAX_LINE:
        raise ScriptError(f"the line is longer than {schema.MAX_LINE >> 20} MiB", number, 1)
    if len(line) > _LONG and sum(map(line.count, (b",", b"[", b"{", b":"))) > schema.MAX_VALUES:
        raise ScriptError(f"the line has more than {schema.MAX_VALUES:,} values", number, 1)


def part_count(data: Mapping[str, Json]) -> int:
    """Return the number of log entries and messages in a JSON object that has no invalid fields."""
    count = 0
    for key, value in data.items():
        if type(value) is dict and not key.startswith("x-"):
            count += part_count(value)
        elif type(value) is list:
            if key in ("entries", "sends"):
                count += len(value)
            if key in ("sends", "writes", "messages"):
                count += sum([part_count(item) for item in value if type(item) is dict])
    return count


def _decoded(raw: bytes, number: int) -> str:
    try:
        return raw.decode()
    except UnicodeDecodeError as error:
        column = len(raw[: error.start].decode(errors="replace")) + 1
        raise ScriptError(NOT_UTF_8, number, column) from None


def _parsed(text: str, number: int, *, whole: bool) -> dict[str, Json]:
    """Return the JSON object in a line. ``whole`` is true if the line ends with a line break.

    If the last line of the file has no line break, the file may be incomplete.
    """
    try:
        found = _DECODER.decode(text)
    except json.JSONDecodeError as error:
        if not whole and text.lstrip().startswith("{"):
            message = "the file is incomplete: it ends in the middle of this line"
            raise ScriptError(message, number, len(text) + 1) from None
        message = "this line isn't valid JSON. Each line must contain one JSON object."
        raise ScriptError(message, number, error.colno) from None
    except RecursionError:
        raise ScriptError(
            "the lists or objects on this line are nested too deeply", number, 1
        ) from None
    except ValueError as error:  # the line contains NaN, or a number with thousands of digits
        message = (
            str(error) if isinstance(error, InvalidValue) else "a number on this line is too large"
        )
        raise ScriptError(message, number, 1) from None
    try:
        return mapping(found)
    except InvalidValue as wrong:
        raise error_at(wrong, number) from None


def _no_constant(word: str) -> NoReturn:
    raise InvalidValue(f"{word} isn't a valid JSON number")


_DECODER = json.JSONDecoder(parse_constant=_no_constant)


def error_at(wrong: InvalidValue, number: int) -> ScriptError:
    """Return an error that names an invalid value's line and its path, such as ``sends[0].to``."""
    steps = (f"[{step}]" if isinstance(step, int) else f".{step}" for step in wrong.path)
    path = elided("".join(steps).removeprefix("."), _SHOWN_PATH)
    return ScriptError(f"field “{path}”: {wrong.message}" if path else wrong.message, number)
