"""``raftviz desktop``, in a home folder of its own."""

import sys
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from raftviz.core.recordings.writer import recording_lines
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import new_history
from raftviz.resources import asset_path
from tests.cli.command_line import raftviz

pytestmark = pytest.mark.posix("needs a Linux desktop")


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("XDG_DATA_HOME", raising=False)
    monkeypatch.setattr("raftviz.cli.desktop_entry.IS_MACOS", False)
    return tmp_path


def entry(home: Path) -> dict[str, str]:
    """The keys and values of the desktop entry."""
    text = (home / ".local/share/applications/raftviz.desktop").read_text(encoding="utf-8")
    return dict(line.split("=", 1) for line in text.splitlines() if "=" in line)


def test_the_entry_starts_this_raftviz_with_a_file(home: Path) -> None:
    assert raftviz("desktop", "install").exit_code == 0
    assert entry(home)["Exec"] == f'"{sys.executable}" -P -m raftviz open --in-window %f'


def test_special_characters_in_the_path_of_python_are_escaped(
    home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sys, "executable", "/my $pace/100%/python")
    raftviz("desktop", "install")
    assert entry(home)["Exec"].startswith(r'"/my \\$pace/100%%/python" ')


def test_the_icon_and_the_file_types_exist(home: Path) -> None:
    raftviz("desktop", "install")
    share = home / ".local/share"
    assert (share / f"icons/hicolor/scalable/apps/{entry(home)['Icon']}.svg").exists()
    types = ET.parse(share / "mime/packages/raftviz.xml").getroot()
    assert entry(home)["MimeType"].strip(";").split(";") == [found.get("type") for found in types]


def test_recordings_are_recognised_by_their_first_line() -> None:
    types = ET.parse(asset_path("desktop", "raftviz.xml"))
    match = types.find(".//{*}match")
    assert match is not None
    first = next(recording_lines(new_history(Settings()), ""))
    assert first.startswith(match.attrib["value"])


def test_remove_deletes_what_install_has_added(home: Path) -> None:
    raftviz("desktop", "install")
    assert raftviz("desktop", "remove").exit_code == 0
    assert [path for path in home.rglob("*raftviz*") if path.is_file()] == []


def test_removing_twice_is_no_error() -> None:
    assert raftviz("desktop", "remove").exit_code == 0


def test_other_operating_systems_are_not_supported(
    home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("raftviz.cli.desktop_entry.IS_MACOS", True)
    refused = raftviz("desktop", "install")
    assert refused.exit_code == 2
    assert len(refused.output.splitlines()) == 1
    assert list(home.iterdir()) == []
