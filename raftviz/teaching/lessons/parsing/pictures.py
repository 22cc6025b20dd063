"""Read and check the pictures of a lesson, which can come from an untrusted source.

Each picture is stored as a data URL, so neither Qt nor a browser opens a file to show it. An SVG file can refer
to other files, and Qt opens these files. So this module rejects such references first. Some SVG files take
very long to paint. So they are converted to PNG in a separate process, which raftviz can stop.
"""

import base64
import re
import struct
import subprocess
import threading
import time
import unicodedata
import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, suppress
from io import BytesIO
from itertools import zip_longest
from math import prod
from pathlib import Path
from xml.parsers import expat

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.system.platforms.desktop import NO_FONT_STATUS, NoFontError
from raftviz.system.platforms.processes import Watchdog, end_with_this_process
from raftviz.system.platforms.python_command import console_flags, python_command
from raftviz.system.text_file import read_start
from raftviz.teaching.lessons.markup.markdown import is_safe_picture, references
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.lesson import Lesson

MAX_PIXELS = 32_000_000
"""The maximum number of pixels in all pictures of a lesson together. They need 128 MB of memory."""

MAX_BYTES = 8_000_000
"""The maximum size of all pictures of a lesson together, in bytes."""

_PNG, _JPEG = b"\x89PNG\r\n\x1a\n", b"\xff\xd8\xff"
_PNG_CHUNKS = (b"IHDR", b"PLTE", b"tRNS", b"IDAT", b"IEND")
_JPEG_SCAN, _JPEG_END = b"\xff\xda", b"\xff\xd9"
_JPEG_SEGMENT = re.compile(rb"(?s)\xff[\xc0-\xcf\xda-\xfe](..)")
_JPEG_METADATA = re.compile(rb"(?s)\xff(?:[\xe1\xe3-\xed\xef\xfe]|\xe2(?!..ICC_PROFILE))")
"""Comments and the segments of other programs, except those that describe the colors."""
_MAX_SCANS = 100


@attrs.frozen
class _Picture:
    """A checked picture: its file format, its data and its number of pixels."""

    kind: str
    data: bytes
    pixels: int


def with_pictures(lesson: Lesson) -> Lesson:
    """Return a copy of the lesson that contains its pictures. Skip pictures whose files are missing.

    Raises ScriptError if a picture is unsafe or damaged.
    """
    found: dict[str, _Picture | None] = {}
    pixels = size = 0
    embedded = lesson.embedded_pictures
    for source in _shown(lesson):
        try:
            if source not in found and embedded is None:
                found[source] = _read(Path(lesson.folder or "."), source)
            elif source not in found and embedded is not None:
                data = embedded.get(source)
                _check_total(0, len(data or b""))
                found[source] = None if data is None else checked_picture(data)
            if picture := found[source]:
                pixels, size = pixels + picture.pixels, size + len(picture.data)
                _check_total(pixels, size)
        except PictureError as error:
            raise _refusal(lesson, source, error) from error
    pictures = {source: picture for source, picture in found.items() if picture}
    drawings = [source for source, picture in pictures.items() if picture.kind == "svg"]
    try:
        painted = paint_svgs(pictures[source].data for source in drawings)
    except (NoFontError, PictureError) as error:
        raise _refusal(lesson, drawings[0], error) from error
    for source, data in zip_longest(drawings, painted):
        if data is None:
            reason = "it takes too much time or memory to draw; save it as a PNG instead"
            raise _refusal(lesson, source, reason)
        pictures[source] = attrs.evolve(pictures[source], kind="png", data=data)
    urls = {
        source: f"data:image/{picture.kind};base64,{base64.b64encode(picture.data).decode()}"
        for source, picture in pictures.items()
    }
    return attrs.evolve(lesson, pictures=urls)


def _refusal(lesson: Lesson, source: str, reason: object) -> ScriptError:
    """Create an error for a picture that cannot be shown.

    It names the line of the lesson and the reason.
    """
    line = lesson.links.get(("picture", source), 1)
    return ScriptError(f"can't show the picture “{source}”: {reason}", line, 1)


def picture_files(lesson: Lesson) -> list[Path]:
    """Return the paths of the pictures that a lesson shows."""
    folder = Path(lesson.folder or ".")
    return [file_in(folder, picture) for picture in _shown(lesson) if is_safe_picture(picture)]


def _shown(lesson: Lesson) -> Iterator[str]:
    """Yield the name of each picture in the lesson's text.

    If a picture occurs twice, yield its name twice.
    """
    for step in lesson.steps:
        for block in (*step.all(Prose), *step.hints):
            found = references(block.text) if "![" in block.text else ()
            yield from (what for kind, what, _ in found if kind == "picture")


def _check_total(pixels: int, size: int) -> None:
    if pixels > MAX_PIXELS:
        raise PictureError(
            f"the lesson's pictures add up to {pixels / 1000000.0:,.0f} million pixels, but the limit is "
            f"{MAX_PIXELS / 1000000.0:.0f} million"
        )
    if size > MAX_BYTES:
        raise PictureError(
            f"the lesson's pictures add up to more than {MAX_BYTES / 1000000.0:.0f} MB"
        )


def _read(folder: Path, source: str) -> _Picture | None:
    """Read and check a picture. Return None if the lesson's folder does not contain the file."""
    try:
        if not is_safe_picture(source):
            return None
        path = file_in(folder, source)
        if not path.exists():
            return None
        if not path.resolve().is_relative_to(folder.resolve()):
            raise PictureError("the file is a symbolic link to a file outside the lesson's folder")
        data = read_start(path, MAX_BYTES + 1)
    except OSError as error:
        raise PictureError(f"can't read the file ({error.strerror or error})") from error
    _check_total(0, len(data))
    return checked_picture(data)


def file_in(folder: Path, source: str) -> Path:
    """Return the path of a picture. The names of the file and its folders can use another Unicode form.

    macOS often stores “î” as two characters, “i” and its accent.
    """
    path = folder
    for part in Path(source).parts:
        forms = (part, unicodedata.normalize("NFC", part), unicodedata.normalize("NFD", part))
        path = next((path / form for form in forms if (path / form).exists()), path / part)
    return path


def checked_picture(data: bytes) -> _Picture:
    """Check the data of a picture, and return the picture.

    The data determines the file format, not the file name. Qt does the same.
    """
    if not data.startswith((_PNG, _JPEG)):
        return _Picture("svg", data, pixels_of_svg(data))
    # A progressive JPEG file contains several scans. Qt decodes the whole picture again for each scan.
    if data.startswith(_JPEG) and data.count(_JPEG_SCAN) > _MAX_SCANS:
        raise PictureError("the file takes too long to decode; save it as a PNG instead")
    from PIL.JpegImagePlugin import JpegImageFile  # noqa: PLC0415 - most lessons have no pictures
    from PIL.PngImagePlugin import PngImageFile  # noqa: PLC0415

    try:
        if data.startswith(_PNG):
            data = b"".join((_PNG, *_needed_chunks(data)))
            return _Picture("png", data, prod(PngImageFile(_LimitedFile(data)).size))
        # Hide the Exif data, which Pillow would parse and warn about. The size isn't in there.
        header = _LimitedFile(data.replace(b"Exif\0\0", b"Exif\0\1"))
        pixels = prod(JpegImageFile(header).size)
        return _Picture("jpeg", b"".join(_needed_segments(data)), pixels)
    except (OSError, SyntaxError, ValueError, struct.error) as error:
        raise PictureError("the file is damaged") from error


class _LimitedFile(BytesIO):
    """A file that ends after many reads. Pillow skips junk byte by byte, which can take seconds."""

    _reads_left = 100_000

    def read(self, size: int | None = -1, /) -> bytes:
        self._reads_left -= 1
        return super().read(size) if self._reads_left > 0 else b""


def _needed_chunks(data: bytes) -> Iterator[bytes]:
    """Yield the parts of a PNG file that contain the pixels.

    The other parts are not necessary, and could need gigabytes of memory.
    """
    at = len(_PNG)
    while at < len(data):
        length, kind = struct.unpack_from(">I4s", data, at)
        if kind in _PNG_CHUNKS:
            yield data[at : at + length + 12]
        if kind == b"IEND":
            return
        at += length + 12


def _needed_segments(data: bytes) -> Iterator[bytes]:
    """Yield the parts of a JPEG file that contain the pixels, and which way is up.

    The other parts can say where a photo was taken and by whom, or show what was cropped away.
    """
    yield data[: (at := 2)]
    has_exif = False
    while (segment := _JPEG_SEGMENT.search(data, at)) and not segment[0].startswith(_JPEG_SCAN):
        at = segment.start(1) + int.from_bytes(segment[1])
        if not _JPEG_METADATA.match(data, segment.start()):
            yield data[segment.start() : at]
        elif data.startswith(b"Exif", segment.end()) and not has_exif:
            has_exif = True
            yield _orientation_segment(data[segment.end() : at])
    yield from data[at:].partition(_JPEG_END)[:2]


def _orientation_segment(exif: bytes) -> bytes:
    """Return a JPEG segment with only the orientation from a photo's Exif data, or nothing if it's upright."""
    from PIL import ExifTags, Image  # noqa: PLC0415

    found, kept, tag = Image.Exif(), Image.Exif(), ExifTags.Base.Orientation
    with warnings.catch_warnings(action="ignore"), suppress(SyntaxError, ValueError, struct.error):
        found.load(exif)
        if found.get(tag) in range(2, 9):
            kept[tag] = found[tag]
            return b"\xff\xe1" + (len(data := kept.tobytes()) + 2).to_bytes(2) + data
    return b""


_MAX_PARTS = 100_000
"""The maximum number of elements and attributes in an SVG file. Checking them takes 0.1 seconds."""

_REFERENCE = re.compile(r"""url\s*\(\s*['"]?\s*(#?)([^'")\s]*)""", re.IGNORECASE)
_HIDDEN_REFERENCE = re.compile(r"@import|\\", re.IGNORECASE)
"""Text in a style sheet that can hide a reference to another file: an import, or an escaped
character.
"""

_LENGTH = re.compile(r"(\d{1,9}(?:\.\d*)?|\.\d+)\s*(px|pt|pc|mm|cm|in|%)?")
_PX = {None: 1.0, "px": 1.0, "pt": 4 / 3, "pc": 16.0, "mm": 96 / 25.4, "cm": 96 / 2.54, "in": 96.0}

PAINTER_CPU_S = 1.0
"""The maximum processor time in seconds for all SVG files together. A usual drawing needs 0.01 s."""

PAINTER_MEMORY = 2 << 30
"""The maximum memory of the process that paints SVG files, in bytes."""

_PAINTING_S = 60
"""The maximum waiting time for this process in seconds. It is long, because the computer can be busy."""


class PictureError(ValueError):
    """The picture is unsafe or damaged. The message says why, such as “the file is damaged”."""


def pixels_of_svg(data: bytes) -> int:
    """Check an SVG file, and return its number of pixels.

    Raises PictureError if the file is damaged or refers to other files.
    """
    check = _SvgCheck()
    try:
        check.parser.Parse(data, True)  # noqa: FBT003 - this method has no keyword arguments
    except expat.ExpatError as error:
        raise PictureError(f"it isn't a valid PNG, JPEG or SVG file ({error})") from error
    _check_style("".join(check.style_sheets), is_style=True)
    return check.pixels


class _SvgCheck:
    """Checks the elements of an SVG file while the XML parser reads the file."""

    def __init__(self) -> None:
        self.pixels = 0
        self.style_sheets: list[str] = []
        self._parts = 0
        self._open: list[str] = []
        self.parser = expat.ParserCreate("utf-8")
        self.parser.XmlDeclHandler = self._declare
        self.parser.StartDoctypeDeclHandler = lambda *_: _refuse_reference("<!DOCTYPE")
        self.parser.ProcessingInstructionHandler = self._check_instruction
        self.parser.StartElementHandler = self._begin
        self.parser.EndElementHandler = lambda _: self._open.pop()
        self.parser.CharacterDataHandler = self._read_text

    def _declare(self, _version: str, encoding: str | None, _standalone: int) -> None:
        # If the file had another encoding, Qt could read a different text than this check.
        if (encoding or "utf-8").lower() != "utf-8":
            raise PictureError(f"the file is encoded as {encoding}; save it as UTF-8")

    def _check_instruction(self, target: str, _data: str) -> None:
        if target != "xpacket":  # drawing programs mark metadata with this word
            _refuse_reference(f"<?{_short(target)}")

    def _begin(self, tag: str, attributes: Mapping[str, str]) -> None:
        self._parts += 1 + len(attributes)
        if self._parts > _MAX_PARTS:
            raise PictureError("the file has too many elements; save it as a PNG instead")
        if not self._open:
            if _local(tag) != "svg":
                raise PictureError(f"an SVG file must start with <svg>, not <{tag}>")
            self.pixels = _size(attributes)
        self._open.append(_local(tag))
        for key, value in attributes.items():
            if _local(key) in ("href", "src"):
                _check_target(value)
            else:
                _check_style(value, is_style=key == "style")

    def _read_text(self, text: str) -> None:
        if self._open[-1] == "style":
            self.style_sheets.append(text)


def _local(name: str) -> str:
    return name.rpartition(":")[2]


def _short(text: str) -> str:
    """Shorten a text for an error message: one line with at most 60 characters."""
    return " ".join(text.split())[:60]


def _refuse_reference(text: str, place: str = "") -> None:
    """Reject a part of an SVG file that could refer to another file."""
    raise PictureError(
        f"“{text}” isn't allowed{place} because it could refer to other files; delete it"
    )


def _check_target(target: str) -> None:
    """Raise PictureError if a reference in an SVG file leads to another file."""
    if not target.strip().startswith("#"):
        raise PictureError(
            f"the file refers to “{_short(target)}”, but an SVG picture can only refer to its own elements"
        )


def _check_style(style: str, *, is_style: bool) -> None:
    """Raise PictureError if a style sheet or an attribute refers to another file."""
    if is_style and (hidden := _HIDDEN_REFERENCE.search(style)):
        _refuse_reference(hidden[0], " in a style")
    for mark, target in _REFERENCE.findall(style):
        _check_target(mark + target)


def _size(attributes: Mapping[str, str]) -> int:
    """Return the number of pixels of an SVG file.

    ``attributes`` belong to the file's first element.
    """
    box = [_number(part) for part in re.split(r"[\s,]+", attributes.get("viewBox", "").strip())]
    wide, high = box[2:] if len(box) == 4 else (0.0, 0.0)
    width = _length(attributes.get("width", "0"), wide)
    height = _length(attributes.get("height", "0"), high)
    if not width or not height:
        width, height = wide, high
    if not width or not height:
        raise PictureError("the picture doesn't have a size; add a width and a height")
    return round(max(1, width) * max(1, height))


def _length(text: str, whole: float) -> float:
    match = _LENGTH.fullmatch(text.strip())
    if match is None:
        raise PictureError(f"the picture's size is given as “{_short(text)}”; use px instead")
    return float(match[1]) * (whole / 100 if match[2] == "%" else _PX[match[2]])


def _number(text: str) -> float:
    return float(text) if re.fullmatch(r"-?(\d{1,9}(\.\d*)?|\.\d+)", text) else 0.0


def paint_svgs(files: Iterable[bytes]) -> list[bytes]:
    """Convert SVG files to PNG files in a separate process.

    If a file cannot be painted, or needs too much time or memory, return only the PNG files before
    it. Raises NoFontError if the system has no font, and PictureError if the process does not start.
    """
    lines = b"".join(base64.b64encode(file) + b"\n" for file in files)
    if not lines:
        return []
    # Only the package ``raftviz.ui`` may import Qt. So run ``svg_painter`` in a new process.
    try:
        painter = subprocess.Popen(
            python_command("-m", "raftviz.ui.svg_painter"),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            creationflags=console_flags(),
        )
    except OSError as error:
        raise _not_started(error.strerror or str(error)) from error
    with painter, ExitStack() as cleanup:
        cleanup.callback(painter.kill)
        end_with_this_process(painter.pid)
        deadline = time.monotonic() + _PAINTING_S
        timer = threading.Timer(_PAINTING_S, painter.kill)
        cleanup.callback(timer.cancel)
        timer.start()
        assert painter.stdout is not None
        if not (ready := re.fullmatch(rb"(\d+) (\d+)\s+", painter.stdout.readline())):
            painter.communicate()
            if painter.returncode == NO_FONT_STATUS:
                raise NoFontError
            is_late = time.monotonic() >= deadline
            raise _not_started("it was too slow" if is_late else f"exit code {painter.returncode}")
        pid, thread_id = map(int, ready.groups())
        cleanup.callback(Watchdog(painter, pid, PAINTER_MEMORY, thread_id, PAINTER_CPU_S).stop)
        output, _ = painter.communicate(lines)
    return [base64.b64decode(line) for line in output.splitlines(keepends=True) if b"\n" in line]


def _not_started(cause: str) -> PictureError:
    return PictureError(
        f"the process that draws SVG pictures didn't start ({cause}); try again, or save the picture as a PNG"
    )
