"""Tests that lessons show valid pictures and reject dangerous pictures."""

import base64
import contextlib
import os
import re
import struct
import sys
import unicodedata
import zlib
from io import BytesIO
from pathlib import Path

import pytest
from PIL import ExifTags, Image
from PySide6.QtCore import QBuffer, QByteArray, QIODevice
from PySide6.QtGui import QImage, QImageWriter

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.parsing.pictures import (
    PictureError,
    checked_picture,
    pixels_of_svg,
    with_pictures,
)
from tests.teaching.lessons.sample_lessons import HEAD

SIZE = "width='40' height='30'"


def svg(body: str = "<rect width='5' height='5'/>", size: str = SIZE) -> str:
    names = "xmlns='http://www.w3.org/2000/svg' xmlns:xlink='http://www.w3.org/1999/xlink'"
    return f"<svg {names} {size}>{body}</svg>"


def image(kind: str, width: int = 40, height: int = 30) -> bytes:
    picture = QImage(width, height, QImage.Format.Format_RGB32)
    picture.fill(0xFF336699)
    buffer = QBuffer()
    buffer.open(QIODevice.OpenModeFlag.WriteOnly)
    assert QImageWriter(buffer, QByteArray(kind.encode())).write(picture)
    return bytes(buffer.data().data())


def chunk(kind: bytes, data: bytes) -> bytes:
    return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))


def png_of_size(width: int, height: int) -> bytes:
    """Return the beginning of a PNG file, which contains the size of the picture."""
    header = struct.pack(">IIBBBBB", width, height, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IEND", b"")


def shown(folder: Path, *names: str) -> Lesson:
    """Return a lesson with these pictures in lines 10, 12, 14 and so on."""
    prose = "\n\n".join(f"![a picture]({name})" for name in names)
    return with_pictures(read_lesson(f"{HEAD}\n# A step\n\n{prose}\n", "x", os.fspath(folder)))


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "data", "kind"),
    [("a.png", image("PNG"), "png"), ("a.jpg", image("JPG"), "jpeg"), ("a.svg", svg(), "png")],
)
def test_a_lesson_contains_the_pictures_from_its_folder(
    tmp_path: Path, name: str, data: str | bytes, kind: str
) -> None:
    content = data.encode() if isinstance(data, str) else data
    (tmp_path / name).write_bytes(content)
    head, _, body = shown(tmp_path, name).pictures[name].partition(",")
    assert head == f"data:image/{kind};base64"
    seen, expected = QImage.fromData(base64.b64decode(body)), QImage.fromData(content)
    assert seen.convertToFormat(expected.format()) == expected


def test_a_lesson_contains_a_picture_with_a_space_in_its_name(tmp_path: Path) -> None:
    (tmp_path / "Bild 1.png").write_bytes(image("PNG"))
    assert set(shown(tmp_path, "Bild 1.png", "Bild%201.png").pictures) == {"Bild 1.png"}


@pytest.mark.parametrize(("stored", "written"), [("NFD", "NFC"), ("NFC", "NFD")])
def test_the_name_of_a_picture_can_use_another_unicode_form(
    tmp_path: Path, stored: str, written: str
) -> None:
    folder = tmp_path / unicodedata.normalize(stored, "été")
    folder.mkdir()
    (folder / unicodedata.normalize(stored, "île.png")).write_bytes(image("PNG"))
    source = unicodedata.normalize(written, "été/île.png")
    assert set(shown(tmp_path, source).pictures) == {source}


def test_a_coded_name_cannot_lead_to_another_folder(tmp_path: Path) -> None:
    (tmp_path / "x.png").write_bytes(image("PNG"))
    (tmp_path / "lessons").mkdir()
    assert not shown(tmp_path / "lessons", "%2e%2e/x.png", "..%5Cx.png").pictures


def test_missing_pictures_are_omitted(tmp_path: Path) -> None:
    assert shown(tmp_path, "gone.png", "../gone.png", "https://example.com/x.png").pictures == {}


@pytest.mark.parametrize(
    ("drawing", "words"),
    [
        (svg("<image xlink:href='/dev/ptmx'/>"), "refers to “/dev/ptmx”"),
        (svg("<image href='secret.png'/>"), "refers to “secret.png”"),
        (svg("<use href='other.svg#part'/>"), "refers to “other.svg#part”"),
        (svg("<rect fill='url(other.svg#part)'/>"), "refers to “other.svg#part”"),
        (svg("<rect style='fill: URL( \"x.svg\" )'/>"), "refers to “x.svg”"),
        (svg("<style>@import 'x.css';</style>"), "“@import” isn't allowed in a style"),
        (svg("<style>rect { fill: u\\72l(x.svg) }</style>"), "“\\” isn't allowed in a style"),
        (svg("<style>re<![CDATA[ct { fill: url(x.svg) }]]></style>"), "refers to “x.svg”"),
        ("<!DOCTYPE svg SYSTEM 'x.dtd'>" + svg(), "DOCTYPE"),
        ("<!DOCTYPE svg [<!ENTITY e SYSTEM 'x'>]>" + svg("&e;"), "DOCTYPE"),
        ("<?xml version='1.0' encoding='utf-7'?>" + svg(), "UTF-8"),
        (svg("<rect>"), "it isn't a valid PNG, JPEG or SVG file"),
        ("<html/>", "not <html>"),
        (svg(size=""), "the picture doesn't have a size"),
        (svg(size="width='9em' height='9em'"), "“9em”"),
        (svg("<g/>" * 100_001), "too many elements"),
        ("<?xml-stylesheet type='text/css' href='x.css'?>" + svg(), "“<?xml-stylesheet”"),
    ],
)
def test_invalid_svg_pictures_and_those_that_refer_to_files_are_rejected(
    drawing: str, words: str
) -> None:
    with pytest.raises(PictureError, match=re.escape(words)):
        pixels_of_svg(drawing.encode())


def test_svg_pictures_can_contain_the_metadata_of_drawing_programs() -> None:
    assert pixels_of_svg(svg("<metadata><?xpacket begin=''?></metadata>").encode()) > 0


MANY_POINTS = "".join(f"L{i * 617 % 1_000} {i * 389 % 1_000}" for i in range(20_000))
SLOW = svg(
    f"<path stroke-width='300' stroke='red' d='M0 0{MANY_POINTS}'/>", "width='999' height='999'"
)
"""An SVG picture with only one element that takes minutes to paint."""


@pytest.mark.long
def test_an_svg_picture_that_is_slow_to_paint_is_reported_with_its_line(tmp_path: Path) -> None:
    (tmp_path / "a.svg").write_text(svg())
    (tmp_path / "b.svg").write_text(SLOW)
    with pytest.raises(ScriptError, match=r"“b\.svg”.* too much time") as refused:
        shown(tmp_path, "a.svg", "b.svg", "a.svg")
    assert refused.value.line == 12


@pytest.mark.long
@pytest.mark.parametrize(
    "drawing",
    [svg("<g id='a'><use href='#a'/></g>"), svg("<g opacity='0.5'>" * 9_000 + "</g>" * 9_000)],
    ids=["cycle", "nested"],
)
def test_cyclic_and_deeply_nested_svg_pictures_do_not_crash_raftviz(
    tmp_path: Path, drawing: str
) -> None:
    (tmp_path / "a.svg").write_text(drawing)
    with contextlib.suppress(ScriptError):
        assert set(shown(tmp_path, "a.svg").pictures) == {"a.svg"}


def test_an_svg_picture_can_refer_to_its_own_elements() -> None:
    arrow = "<marker id='arrow'><path d='M0 0L9 5L0 9'/></marker>"
    colors = "<linearGradient id='colours'><stop offset='0' stop-color='red'/></linearGradient>"
    style = "<style>.a { fill: url(#colours) }</style>"
    line = "<path id='line' class='a' d='M0 0 L40 30' style='marker-end: url(#arrow)'/>"
    assert pixels_of_svg(svg(f"{style}<defs>{arrow}{colors}</defs>{line}").encode()) == 1_200


@pytest.mark.parametrize(
    "size",
    [
        SIZE,
        "width='10mm' height='1in'",
        "width='72pt' height='5pc'",
        "viewBox='0 0 300 200'",
        "viewBox='0, 0, 300, 200' width='50%' height='10'",
        "viewBox='0 0 300 200' width='100'",
        "viewBox='0 0 300 200' width='0' height='9'",
    ],
)
def test_an_svg_picture_has_at_most_the_calculated_number_of_pixels(size: str) -> None:
    drawing = svg(size=size).encode()
    painted = QImage.fromData(drawing)
    assert 0 < painted.width() * painted.height() <= pixels_of_svg(drawing)


def test_the_type_of_a_picture_depends_on_its_contents_and_not_on_its_name(tmp_path: Path) -> None:
    (tmp_path / "a.png").write_text(svg("<image href='/dev/ptmx'/>"))
    with pytest.raises(ScriptError, match="refers to “/dev/ptmx”"):
        shown(tmp_path, "a.png")


@pytest.mark.not_in_wine("Wine has no symbolic links")
def test_a_symbolic_link_to_a_picture_outside_the_folder_is_rejected(tmp_path: Path) -> None:
    (tmp_path / "secret.png").write_bytes(image("PNG"))
    (tmp_path / "lessons").mkdir()
    (tmp_path / "lessons" / "a.png").symlink_to(tmp_path / "secret.png")
    with pytest.raises(ScriptError, match="outside the lesson's folder"):
        shown(tmp_path / "lessons", "a.png")


@pytest.mark.posix("needs named pipes or devices")
def test_a_named_pipe_is_rejected_without_opening_it(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "a.png")
    with pytest.raises(ScriptError, match="it isn't a regular file"):
        shown(tmp_path, "a.png")


@pytest.mark.parametrize(
    "data",
    [b"", image("PNG")[:20], image("JPG")[:20], b"\xff\xd8\xff\xda" + b"\0" * 99, b"GIF89a"],
)
def test_damaged_pictures_are_rejected(tmp_path: Path, data: bytes) -> None:
    (tmp_path / "a.png").write_bytes(data)
    with pytest.raises(ScriptError, match=r"is damaged|isn't a valid PNG, JPEG or SVG"):
        shown(tmp_path, "a.png")


def test_the_pictures_of_a_lesson_have_a_limited_number_of_pixels(tmp_path: Path) -> None:
    (tmp_path / "a.png").write_bytes(png_of_size(5_000, 4_000))
    (tmp_path / "b.png").write_bytes(png_of_size(5_000, 4_000))
    assert set(shown(tmp_path, "a.png").pictures) == {"a.png"}
    with pytest.raises(ScriptError, match="40 million pixels") as refused:
        shown(tmp_path, "a.png", "b.png")
    assert refused.value.line == 12


def test_the_pixels_of_a_repeated_picture_count_each_time(tmp_path: Path) -> None:
    (tmp_path / "a.png").write_bytes(png_of_size(5_000, 4_000))
    with pytest.raises(ScriptError, match="40 million pixels"):
        shown(tmp_path, "a.png", "a.png")


def test_the_pictures_of_a_lesson_have_a_limited_file_size(tmp_path: Path) -> None:
    (tmp_path / "a.svg").write_text(svg(" " * 5_000_000))
    with pytest.raises(ScriptError, match="8 MB"):
        shown(tmp_path, "a.svg", "a.svg")


def test_compressed_texts_are_removed_from_png_pictures(tmp_path: Path) -> None:
    picture = image("PNG")
    text = chunk(b"zTXt", b"key\0\0" + zlib.compress(b"a" * 1_000))
    (tmp_path / "a.png").write_bytes(picture[:33] + text + picture[33:])
    url = shown(tmp_path, "a.png").pictures["a.png"]
    assert b"zTXt" not in base64.b64decode(url.partition(",")[2])


def test_a_jpeg_picture_may_have_fill_bytes() -> None:
    picture = image("JPG")
    assert checked_picture(picture[:20] + b"\xff" + picture[20:]).pixels == 40 * 30


def test_damaged_exif_data_causes_no_warning() -> None:
    exif = b"Exif\0\0II*\0\x08\0\0\0\xff\xff"
    segment = b"\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif
    assert checked_picture(b"\xff\xd8" + segment + image("JPG")[20:]).pixels == 40 * 30


def test_the_search_for_a_jpeg_header_gives_up_in_junk() -> None:
    picture = image("JPG")
    with pytest.raises(PictureError, match="damaged"):
        checked_picture(picture[:20] + b"\xff" * 1_000_000 + picture[20:])


def test_a_jpeg_picture_with_many_scans_is_rejected(tmp_path: Path) -> None:
    (tmp_path / "a.jpg").write_bytes(image("JPG") + b"\xff\xda" * 200)
    with pytest.raises(ScriptError, match="too long to decode"):
        shown(tmp_path, "a.jpg")


@pytest.mark.parametrize(
    ("command", "cause"),
    [([sys.executable, "-c", "raise SystemExit(9)"], "exit code 9"), (["no-such-program"], "")],
)
def test_a_painter_that_does_not_start_is_not_blamed_on_the_picture(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: list[str], cause: str
) -> None:
    monkeypatch.setattr(
        "raftviz.teaching.lessons.parsing.pictures.python_command", lambda *_: command
    )
    (tmp_path / "a.svg").write_text(svg())
    with pytest.raises(ScriptError, match=f"didn't start .{cause}"):
        shown(tmp_path, "a.svg")


@pytest.mark.parametrize("marker", [b"\xe1", b"\xe2", b"\xed", b"\xfe"])
def test_a_jpeg_picture_loses_its_metadata_and_nothing_else(marker: bytes) -> None:
    plain, private = image("JPG"), b"Exif\0\0Ann's home" + image("JPG")
    segment = b"\xff" + marker + struct.pack(">H", len(private) + 2) + private
    assert checked_picture(plain[:20] + segment + plain[20:] + b"a video").data == plain


def test_a_photo_keeps_only_its_orientation() -> None:
    exif = Image.Exif()
    exif.update({ExifTags.Base.Orientation: 6, ExifTags.Base.Artist: "Ann"})
    Image.new("RGB", (8, 4)).save(photo := BytesIO(), "JPEG", exif=exif)
    kept = Image.open(BytesIO(checked_picture(photo.getvalue()).data)).getexif()
    assert dict(kept) == {ExifTags.Base.Orientation: 6}
