"""Remove what other programs put around the lines of a log: prefixes, JSON objects and CSV rows.

Each line is unwrapped by itself, because people mix the output of several tools. Some wrappers look like
a part of the program's own line. So the result is a list of *layers*, and the pattern chooses among them.
"""

import csv
import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from raftviz.extras.report.observations import NO_WRITER, Writer
from raftviz.extras.report.reading.json_lines import flattened, object_in, usual_form
from raftviz.extras.report.reading.log_blocks import without_colors
from raftviz.extras.report.times.log_times import read_time


class Layer(NamedTuple):
    """A line without some of its wrappers, and what these wrappers say."""

    text: bytes
    writer: Writer
    time: bytes = b""
    is_sure: bool = False
    """Whether the text around this layer is certainly not from the program."""
    is_decoded: bool = False
    """Whether the layer around this one is JSON or CSV, which write some characters in another way."""


_LEVEL = rb"(?!\[?(?i:trace|debug|info|notice|warn|warning|error|fatal|panic)[^\w.-]|[CDEINW]\ \|)"
_FRACTION = rb"(?:[.,]\d{1,9})?"
_CLOCK = rb"\d\d:\d\d:\d\d" + _FRACTION
_ISO = rb"\d{4}-\d\d-\d\d[T\ ]" + _CLOCK + rb"(?:Z|[+-]\d\d:?\d\d)?"
_SYSLOG_TIME = rb"(?:[^\s\d:|]{2,30}(?:\ ?\d\d?)?|\ ?\d\d?[\x80-\xff]{3})\ {1,5}\d\d?\ " + _CLOCK
_HOST = _LEVEL + rb"(?P<host>[\w.-]{1,200})"
_PROGRAM = rb"(?P<program>[\w./@:\\()-]{1,200}?)"
_LINE_START = (
    rb"(?=\ *(?:\{\ ?\"|(?:\[\d+\]\ |\[|raft)?\d{4}[-/]\d\d[-/]\d\d[T\ ]\d|\d{6}\ [A-Z]{3}|==>\ ))"
)
"""How the lines of known programs begin."""

_FILE = (
    rb"(?P<file>[^\s:\"{\[]{0,300}?(?:\.(?:log|txt|out|err|json|jsonl|csv)|/syslog|/messages)"
    rb"(?:[.-]\d{1,10}(?=[.:]))?(?:\.(?:gz|bz2|xz))?)"
)
_GREP_NUMBER = rb"\d{1,12}:(?!\d\d(?::\d\d(?!:\d)|[\ .,]))"

_PREFIXES = tuple(
    (re.compile(form, re.VERBOSE), is_sure)
    for form, is_sure in (
        # goreman and foreman, pm2, and the end-to-end tests of etcd
        (rb"(?P<time>" + _CLOCK + rb")\ +" + _HOST + rb"\ +\|(?:\ |$)", True),
        (rb"\d{1,4}\|" + _HOST + rb"\ *\|(?:\ |$)", True),
        (rb"(?:[\w./-]{1,300}\ )?\(" + _HOST + rb"\)\ \((?P<pid>\d{1,10})\):(?:\ |$)", True),
        # docker compose logs, kubectl logs --prefix, and the files of Kubernetes
        (_HOST + rb"\ +\|(?:\ |$)(?:(?P<time>\d{4}-\d\d-\d\dT[\d:]{8}\.\d{9}Z)\ )?", True),
        (rb"\[pod/(?P<host>[^/\]]{1,300})/(?P<program>[^\]]{1,300})\]\ ", True),
        (rb"(?P<time>" + _ISO + rb")\ std(?:out|err)\ [PF](?:\ |$)", True),
        # journalctl and syslog
        (
            rb"(?:<\d+>)?(?:(?P<time>" + _SYSLOG_TIME + rb"|\d{9,10}\.\d{6}|(?:[^\s\d]{2,12}\ )?" + _ISO
            + rb"(?:\ [A-Z]{3,5}|\ [+-]\d{2,4})?)|\[\ *(?P<uptime>\d+\.\d{6})[\ <>\d.*]{0,30}\])\ (?:"
            + _HOST + rb"\ )?" + _PROGRAM + rb"\[(?P<pid>\d+)\]:(?:\ |$)",
            True,
        ),
        (
            rb"(?:<\d+>)?(?P<time>" + _SYSLOG_TIME + rb"|\d{4}-\d\d-\d\dT[\d:.]{8,18}[+-]\d\d:?\d\d|[^\s\d]{2,12}\ "
            + _ISO + rb"\ [A-Z]{3,5})\ " + _HOST + rb"\ " + _PROGRAM + rb":\ ",
            True,
        ),
        (
            rb"<\d+>1\ (?P<time>\S+)\ (?P<host>\S+)\ (?P<program>\S+)\ (?P<pid>\S+)\ \S+\ (?:-|\[.{0,2000}?\])\ ",
            True,
        ),
        # the time of syslog without a host
        (rb"(?P<time>" + _SYSLOG_TIME + rb")\ " + _LINE_START, False),
        # NATS
        (rb"\[(?P<pid>\d{1,10})\]\ (?=\d{4}/\d\d/)", False),
        # kubectl logs --timestamps, and the text files of Grafana
        (rb"(?:\d{13,19}\t)?(?P<time>" + _ISO + rb")[\ \t]", False),
        # the search of an editor, grep, cat -n, and the tests of Go
        (rb"Line\ {1,12}\d{1,12}:\ ", False),
        (_FILE + rb"(?::(?:" + _GREP_NUMBER + rb")?|-\d{1,12}-(?!\d\d-\d\d[T\ ])|-)", False),
        (rb"\w{1,100}\.go:\d+:\ ", False),
        (rb"(?P<file>[A-Za-z./][\w./@-]{0,300}):(?:" + _GREP_NUMBER + rb"|" + _LINE_START + rb")", False),
        (_GREP_NUMBER + rb"|\d{1,12}[\t-]" + _LINE_START, False),
        # Markdown, diff, indentation, marks of byte order and of records, and zero bytes after a crash of the computer
        (rb"(?:[>\ \t\0\x1e]|\xef\xbb\xbf)+|(?:[-*]\ )?`+|[-*+]\ ?(?!\ )" + _LINE_START + rb"|\+", False),
    )
)  # fmt: skip
"""What other programs write before a line, and whether a program never begins its own lines in this way."""

_NAME = rb"[a-z][\w.-]{0,200}"
_NAMES = re.compile(
    _LEVEL + rb"(?:\[(?!raft\]|store\])(?P<label>[A-Za-z][\w.-]{0,200})\]|(?:(?:" + _NAME + rb"\ )??(?P<pod>" + _NAME
    + rb")\ (?P<program>" + _NAME + rb")|(?P<host>" + _NAME + rb"|[A-Z][\w.-]{0,200}\d)))[\ \t]" + _LINE_START,
    re.VERBOSE,
)  # fmt: skip
"""Names before a line, such as the pod and the container of stern. rqlite names its own parts there."""

_TAIL_HEADER = re.compile(rb"[> \t]*==> (.{1,300}) <==\s*")

TAIL_MARK = b" <=="
"""A text in the lines with which tail names its files."""

_MESSAGE_KEYS = ("log", "message", "line", "textpayload", "body", "content", "_raw", "msg")
_TIME_KEYS = (
    *("_source_realtime_timestamp", "__realtime_timestamp", "ts", "@timestamp", "timestamp", "time"),
    *("tsns", "date", "datetime", "_time"),
)  # fmt: skip
_HOST_KEYS = (
    *("pod", "pod_name", "pod.name", "container_name", "container.name", "_hostname", "hostname"),
    *("host", "host.name", "instance", "container"),
)  # fmt: skip
_PROGRAM_KEYS = ("syslog_identifier", "_comm", "service", "app", "unit")

_OWN_JSON = re.compile(rb'\{"(?:level":"\w+","ts|@level":"\w+","@message)":')
"""How the JSON lines of etcd and of hashicorp/raft begin, unless a tool has changed them."""

_CSV_ROW = re.compile(rb'"[^"]{8,40}\d\d:\d\d[^"]{0,20}"([,;])|' + _ISO + rb'([,;])(?=.*")')
_MOST_LAYERS = 8
_MOST_NAMES = 200
_LONGEST_HEADER = 2_000


def is_own_json(text: bytes) -> bool:
    """Return whether a line is JSON in the form in which known programs write it."""
    return _OWN_JSON.match(text) is not None


class Unwrapper:
    """Unwraps the lines of one log, in their order. Some lines say how to read the following ones."""

    def __init__(self, sample: bytes) -> None:
        """Prepare for a log that begins with ``sample``."""
        self._writer = NO_WRITER
        self._columns: list[str] = []
        self._separator = ","
        self._names: dict[bytes, dict[str, str]] = {}
        """The prefixes of ``_NAMES`` so far. They also stand before lines that begin in an unusual way."""
        for line in sample.split(b"\n", 200)[:-1]:
            self._after_names(Layer(line.lstrip(b"> "), NO_WRITER))

    def layers(self, line: bytes) -> list[Layer]:
        """Return the layers of a line, from the whole line to its innermost text."""
        if line.endswith(TAIL_MARK) and (header := _TAIL_HEADER.fullmatch(line)):
            self._writer = Writer(file=header[1].decode("utf-8", "replace"))
            return [Layer(b"", NO_WRITER)]
        layers = [Layer(line, self._writer)]
        can_be_row = True
        while len(layers) < _MOST_LAYERS and (
            inner := self._inside(layers[-1], can_be_row=can_be_row)
        ):
            layers.append(inner)
            can_be_row = can_be_row and not inner.is_decoded
        return layers

    def _inside(self, layer: Layer, *, can_be_row: bool) -> Layer | None:
        text = layer.text
        if text.startswith(b"{"):
            return None if is_own_json(text) else _inside_json(layer)
        if can_be_row and (inner := self._inside_row(layer)):
            return inner
        for prefix, is_sure in _PREFIXES:
            if found := prefix.match(text):
                told = found.groupdict(b"")
                time = told.pop("time", b"") or told.pop("uptime", b"")
                names = {key: name.decode("utf-8", "replace") for key, name in told.items() if name}
                return Layer(
                    text[found.end() :].rstrip(b"`"),
                    _with(layer.writer, names),
                    time or layer.time,
                    is_sure and (layer.is_sure or not layer.time or "pid" in names),
                )
        return self._after_names(layer)

    def _after_names(self, layer: Layer) -> Layer | None:
        text = layer.text
        if found := _NAMES.match(text):
            prefix, host = found[0], found["label"] or found["pod"] or found["host"]
            names = {"host": host.decode(), "program": (found["program"] or b"").decode()}
            if len(self._names) < _MOST_NAMES:
                self._names[prefix] = names
        elif prefix := next((name for name in self._names if text.startswith(name)), b""):
            names = self._names[prefix]
        else:
            return None
        return Layer(text[len(prefix) :], _with(layer.writer, names), layer.time)

    def _inside_row(self, layer: Layer) -> Layer | None:
        """Return the message in a row of a CSV file. If the row is the header, note its columns."""
        text = layer.text
        is_other = set(self._columns).isdisjoint(_TIME_KEYS)
        if is_other and (row := _CSV_ROW.match(text)):
            time, *cells = _cells(text, (row[1] or row[2]).decode()) or [""]
            return _message_in({"time": time, "log": max(cells, key=len, default="")}, layer)
        if len(text) < _LONGEST_HEADER and b":" not in text:
            for separator in (separator for separator in ",;\t" if separator.encode() in text):
                cells = [cell.strip('\ufeff" ').lower() for cell in _cells(text, separator)]
                if _first(dict.fromkeys(cells, "x"), _MESSAGE_KEYS):
                    self._columns, self._separator = cells, separator
                    return None
        if self._columns and len(cells := _cells(text, self._separator)) > 1:
            told: dict[str, Any] = dict(zip(self._columns, cells, strict=False))
            labels = object_in(told.get("labels", "").encode()) or {}
            stamp = _first(told, _TIME_KEYS).encode()
            # A cell with a line break ends its row early.
            is_whole = len(cells) == len(self._columns) and bool(
                re.fullmatch(rb"|.{0,40}\d.{0,6}", stamp)
            )
            if is_whole or (len(cells) < len(self._columns) and read_time(stamp)):
                return _message_in(labels | told, layer)
        return None


def _cells(text: bytes, separator: str) -> list[str]:
    try:
        row = text.decode("utf-8-sig", "replace")
        return next(csv.reader([row], delimiter=separator, skipinitialspace=True), [])
    except csv.Error:
        return []


def _inside_json(layer: Layer) -> Layer | None:
    """Return the line that a JSON object contains, or the object as its program would write it."""
    told = object_in(layer.text)
    if told is None:
        return None
    fields = flattened(told)
    if isinstance(codes := told.get("MESSAGE"), list):  # journalctl writes colored lines as numbers
        fields["message"] = bytes(code % 256 for code in codes if isinstance(code, int)).decode(
            "utf-8", "replace"
        )
    is_own = "@message" in told or ("msg" in told and not str(told["msg"]).startswith("{"))
    is_wrapper = not is_own or any(isinstance(told.get(key), str) for key in ("log", "MESSAGE"))
    nested = next(
        (item for item in told.values() if isinstance(item, dict) and _is_line(item)), told
    )
    if is_wrapper and nested is told and (inner := _message_in(fields, layer)):
        return inner._replace(is_sure=bool(told.keys() & {"stream", "__CURSOR", "MESSAGE"}))
    text = usual_form(told if is_own else nested)
    if text == layer.text and (layer.is_decoded or not _first(fields, _TIME_KEYS)):
        return None
    writer = layer.writer if is_own else _with(layer.writer, _names_in(fields))
    time = _first(fields, _TIME_KEYS).encode("utf-8", "replace")
    return Layer(text, writer, time or layer.time, is_decoded=True)


def _is_line(told: Mapping[str, Any]) -> bool:
    return "@message" in told or ("level" in told and isinstance(told.get("msg"), str))


def _message_in(fields: Mapping[str, Any], layer: Layer) -> Layer | None:
    """Return the line in the fields of a JSON object or of a row."""
    message = _first(fields, _MESSAGE_KEYS)
    if not message:
        return None
    text = without_colors(message.encode("utf-8", "replace")).rstrip(b"\r\n").replace(b"\n", b" ")
    time = _first(fields, _TIME_KEYS).encode("utf-8", "replace")
    return Layer(text, _with(layer.writer, _names_in(fields)), time or layer.time, is_decoded=True)


def _names_in(fields: Mapping[str, Any]) -> dict[str, str]:
    return {
        "host": _first(fields, _HOST_KEYS),
        "program": _first(fields, _PROGRAM_KEYS),
        "pid": _first(fields, ("_pid", "syslog_pid")),
    }


def _first(fields: Mapping[str, Any], keys: tuple[str, ...]) -> str:
    """Return the first of some fields that has a value. Its name can also end with the key."""
    for key in keys:
        value = fields.get(key)
        if value is None and key in _HOST_KEYS[:5]:
            value = next((fields[field] for field in fields if field.endswith(f".{key}")), None)
        if isinstance(value, str | int | float) and value not in ("", "-"):
            return str(value)
    return ""


def _with(writer: Writer, names: Mapping[str, str]) -> Writer:
    """Add names to a writer. The names of the outer wrappers stay."""
    if not names:
        return writer
    file, host, program, pid = writer
    get = names.get
    return Writer(
        file or get("file", ""),
        host or get("host", ""),
        program or get("program", ""),
        pid or get("pid", ""),
    )
