"""Tests of the choice of files for the app. The command "python -m app check" tests a built app."""

import tarfile
from importlib import metadata
from pathlib import Path

import pytest
from PIL import Image
from PySide6.QtCore import qVersion

from app import AppError, contents
from app.archive import pack, unpack
from app.icon import write_icons
from app.license_texts import write_licenses
from raftviz.ui.shell.deferred_build import MODULES


def entries(*sources: str) -> list[contents.Entry]:
    return [(source.rpartition("/")[2], source, "BINARY") for source in sources]


@pytest.mark.slow
def test_the_app_contains_modules_that_no_statement_imports() -> None:
    modules = set(contents.hidden_modules())

    assert {"raftviz.live.server_process", "raftviz.__main__", "xml.dom.minidom"} <= modules


@pytest.mark.slow
def test_the_app_contains_the_modules_that_load_after_the_first_click() -> None:
    assert {*MODULES, "raftviz.raft.variants"} <= set(contents.hidden_modules())


def test_libraries_of_windows_and_unused_parts_of_qt_stay_out() -> None:
    names = ["ucrtbase.dll", "icuuc.dll", "PySide6\\Qt6Quick.dll", "PySide6\\Qt6Gui.dll"]

    assert contents.without_unused_files(entries(*names)) == entries(names[-1])


def test_of_the_libraries_of_linux_only_x11_helpers_and_those_of_python_stay() -> None:
    kept = entries(
        "/usr/lib/python3/lib-dynload/_sqlite3.so",
        "/lib/libsqlite3.so.0",
        "/lib/libxcb-cursor.so.0",
    )
    kept[0] = ("lib-dynload/_sqlite3.so", *kept[0][1:])
    found = [*kept, *entries("/lib/libfontconfig.so.1", "/lib/libxcb-glx.so.0")]

    assert (
        contents.without_desktop_libraries(
            found, lambda _: [("libsqlite3.so.0", "/lib/libsqlite3.so.0")]
        )
        == kept
    )


def test_python_gets_its_own_version_of_a_library_that_the_system_also_has() -> None:
    found = entries("/python/lib-dynload/pyexpat.so", "/lib/libexpat.so.1")
    own = "/python/libexpat.so.1"

    kept = contents.without_desktop_libraries(found, lambda _: [("libexpat.so.1", own)])

    assert kept[1:] == entries(own)


def test_a_missing_x11_helper_stops_the_build() -> None:
    plugin = ("platforms/libqxcb.so", "/qt/libqxcb.so", "BINARY")

    with pytest.raises(AppError, match="libxcb-cursor"):
        contents.without_desktop_libraries([plugin], lambda _: [("libxcb-cursor.so.0", None)])


@pytest.mark.slow
def test_the_icon_has_all_formats(tmp_path: Path) -> None:
    write_icons(tmp_path)

    for suffix in ("png", "ico", "icns"):
        with Image.open(tmp_path / f"raftviz.{suffix}") as icon:
            assert icon.getbbox() is not None


@pytest.mark.parametrize("name", ["raftviz-0.2.0.zip", "raftviz-0.2.0.tar.gz"])
def test_an_archive_unpacks_to_the_same_files(tmp_path: Path, name: str) -> None:
    (tmp_path / "raftviz").mkdir()
    (tmp_path / "raftviz" / "a").write_bytes(b"1")
    pack(tmp_path / "raftviz", tmp_path / name)

    assert (unpack(tmp_path / name, tmp_path / "für Jörg") / "a").read_bytes() == b"1"


@pytest.mark.posix("needs file permissions")
def test_an_archive_keeps_links_and_the_permission_to_run(tmp_path: Path) -> None:
    folder = tmp_path / "raftviz"
    (folder / "lib").mkdir(parents=True)
    (folder / "program").touch(mode=0o755)
    (folder / "lib" / "link").symlink_to("../program")
    pack(folder, tmp_path / "app.tar.gz")

    link = unpack(tmp_path / "app.tar.gz", tmp_path / "target") / "lib" / "link"

    assert link.is_symlink()
    assert link.stat().st_mode & 0o100


@pytest.mark.parametrize(
    ("name", "kind", "linked"),
    [
        ("../outside", tarfile.REGTYPE, ""),
        ("symbolic", tarfile.SYMTYPE, ".."),
        ("hard", tarfile.LNKTYPE, "../app.tar.gz"),
        ("fifo", tarfile.FIFOTYPE, ""),
    ],
)
def test_an_archive_unpacks_only_files_inside_its_folder(tmp_path: Path, name, kind, linked):
    archive, file = tmp_path / "app.tar.gz", tarfile.TarInfo(name)
    file.type, file.linkname = kind, linked
    with tarfile.open(archive, "w:gz") as tar:
        tar.addfile(file)

    with pytest.raises(AppError, match=name):
        unpack(archive, tmp_path / "target")

    assert [*tmp_path.iterdir()] == [archive]


@pytest.mark.slow
def test_the_licenses_cover_the_packages_of_the_bundled_files(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    packages = [metadata.distribution(name) for name in ("pillow", "click")]
    monkeypatch.setattr(metadata, "distributions", lambda: packages)

    write_licenses(tmp_path, [("PIL.Image", Image.__file__, "PYMODULE")])

    folders = {path.name.lower() for path in tmp_path.iterdir()}
    assert {"raftviz", "qt", "pillow"} <= folders
    assert "click" not in folders


@pytest.fixture
def licenses(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the folder with the licenses of an app that contains pypdfium2."""
    package = metadata.distribution("pypdfium2")
    monkeypatch.setattr(metadata, "distributions", lambda: [package])
    write_licenses(tmp_path, entries(str(package.locate_file("pypdfium2/__init__.py"))))
    return tmp_path


def test_the_licenses_name_the_source_of_this_version_of_qt(licenses: Path) -> None:
    assert f"at tag v{qVersion()} of https://" in (licenses / "README.txt").read_text("utf-8")


@pytest.mark.parametrize(
    "notice",
    ["Qt/*-ICU.txt", "Qt/*-libjpeg-turbo.txt", "Qt/*-libtiff.txt", "pypdfium2/*-pdfium.txt"],
)
def test_the_licenses_cover_the_libraries_inside_qt_and_pdfium(licenses: Path, notice: str) -> None:
    assert [*licenses.glob(notice)]


@pytest.mark.slow
def test_the_app_has_the_modules_that_attrs_imports_by_name():
    assert {"attrs.converters", "attrs.filters", "attrs.validators"} <= {*contents.hidden_modules()}
