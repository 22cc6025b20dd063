"""Test the folder of a real cluster."""

import json
import os
import shutil
import sqlite3
import stat
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from raftviz.core.sim.settings import Settings
from raftviz.live import folder as folders
from raftviz.live.folder import Folder, FolderError, create_or_open, open_folder
from raftviz.live.settings import live_settings
from raftviz.raft.server import Persistent


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = tmp_path / "cluster"
    create_or_open(path, live_settings(3))
    return path


def test_an_existing_cluster_keeps_its_settings_and_token(path: Path) -> None:
    first = open_folder(path)

    assert create_or_open(path, live_settings(5)) == first
    assert first.settings == live_settings(3)


@pytest.mark.posix("needs file permissions")
def test_only_the_user_can_read_the_files(path: Path) -> None:
    open_folder(path).write_address(1, 80)
    open_folder(path).new_client_addresses(1)

    others = stat.S_IRWXG | stat.S_IRWXO
    assert not [file for file in (path, *path.rglob("*")) if file.stat().st_mode & others]


def test_two_processes_cannot_create_a_cluster_in_the_same_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    create = folders._create

    def create_later(path: Path, settings: Settings, data: Persistent) -> Folder:
        monkeypatch.setattr(folders, "_create", create)
        create_or_open(path, settings)  # the other process
        return create(path, settings, data)

    monkeypatch.setattr(folders, "_create", create_later)
    with pytest.raises(FolderError):
        create_or_open(tmp_path, live_settings(3))

    assert open_folder(tmp_path).settings == live_settings(3)


@pytest.mark.posix("synchronizes a folder")
def test_a_new_cluster_survives_a_power_failure(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    synchronized = set()
    monkeypatch.setattr(os, "fsync", lambda file: synchronized.add(os.fstat(file).st_ino))

    path = tmp_path / "clusters" / "cluster"
    create_or_open(path, live_settings(3))

    written = (tmp_path, path.parent, path, path / "S1", path / "cluster.json")
    assert {file.stat().st_ino for file in written} <= synchronized


@pytest.mark.posix("synchronizes a folder")
def test_the_first_client_address_survives_a_power_failure(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    synchronized = set()
    monkeypatch.setattr(os, "fsync", lambda file: synchronized.add(os.fstat(file).st_ino))

    open_folder(path).new_client_addresses(1)

    assert synchronized == {path.stat().st_ino, (path / "clients").stat().st_ino}


@pytest.mark.parametrize("text", ["", "80", "0 1", "99999 1", "-1 1"])
def test_a_damaged_address_is_the_same_as_none(path: Path, text: str) -> None:
    folder = open_folder(path)
    folder.write_address(1, 80)
    assert folder.address(1) is not None

    (path / "S1" / "address").write_text(text)

    assert folder.address(1) is None


def change_version(path: Path) -> str:
    file = path / "cluster.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"version": 99}))
    return "cluster.json"


def truncate(path: Path) -> str:
    (path / "cluster.json").write_text('{"version": 1')
    return "cluster.json"


def remove_settings(path: Path) -> str:
    (path / "cluster.json").write_text('{"version": 1}')
    return "cluster.json"


@pytest.mark.parametrize("damage", [change_version, truncate, remove_settings])
def test_a_damaged_folder_is_refused_with_the_name_of_the_file(
    path: Path, damage: Callable[[Path], str]
) -> None:
    file = damage(path)

    with pytest.raises(FolderError, match=file):
        open_folder(path)


def test_an_interrupted_creation_is_repeated(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    left = tmp_path / "left"

    def copy_folder(database: Path, *_: object) -> None:
        shutil.copytree(database.parents[1], left)  # the files that kill -9 would leave behind now
        raise KeyboardInterrupt

    create = folders.create_database
    monkeypatch.setattr(folders, "create_database", copy_folder)
    with pytest.raises(KeyboardInterrupt):
        create_or_open(tmp_path / "cluster", live_settings(5))
    monkeypatch.setattr(folders, "create_database", create)
    create_or_open(left, live_settings(3))

    assert open_folder(left).settings == live_settings(3)
    assert {file.name for file in left.iterdir()} == {
        ".gitignore",
        "S1",
        "S2",
        "S3",
        "cluster.json",
    }
    assert not any((tmp_path / "cluster").iterdir())


def test_a_cluster_without_its_settings_keeps_its_data(path: Path) -> None:
    (path / "cluster.json").unlink()

    with pytest.raises(FolderError):
        create_or_open(path, live_settings(3))

    assert (path / "S1" / "raft.sqlite").exists()


def test_the_error_names_the_required_version_of_sqlite(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 36, 0))

    with pytest.raises(FolderError, match=r"3\.37"):
        create_or_open(tmp_path / "cluster", live_settings(3))
    assert not (tmp_path / "cluster").exists()


def test_a_folder_with_other_files_is_refused(tmp_path: Path) -> None:
    (tmp_path / "thesis.txt").touch()

    with pytest.raises(FolderError):
        create_or_open(tmp_path, live_settings(3))
    assert [file.name for file in tmp_path.iterdir()] == ["thesis.txt"]


@pytest.mark.parametrize("name", ["notes", "notes/cluster"])
def test_a_file_is_refused(tmp_path: Path, name: str) -> None:
    (tmp_path / "notes").touch()

    with pytest.raises(FolderError, match="notes is a file"):
        create_or_open(tmp_path / name, live_settings(3))
    with pytest.raises(FolderError, match="notes is a file"):
        open_folder(tmp_path / name)


def test_only_for_an_empty_place_the_error_says_how_to_create_a_cluster(tmp_path: Path) -> None:
    with pytest.raises(FolderError, match="raftviz live"):
        open_folder(tmp_path / "new")
    with pytest.raises(FolderError, match="raftviz live"):
        open_folder(tmp_path)

    (tmp_path / "thesis.txt").touch()
    with pytest.raises(FolderError) as refused:
        open_folder(tmp_path)
    assert "raftviz live" not in str(refused.value)


@pytest.mark.skipif(shutil.which("git") is None, reason="Git is not installed")
def test_git_ignores_the_folder(path: Path) -> None:
    def git(*arguments: str) -> str:
        command = ["git", "-C", str(path.parent), *arguments]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout

    git("init")

    assert git("status", "--porcelain", "--untracked-files=all") == ""


def test_a_cluster_in_use_cannot_be_locked_again(path: Path) -> None:
    with open_folder(path).lock(), pytest.raises(FolderError):
        open_folder(path).lock()
    open_folder(path).lock().close()


def test_each_client_gets_another_address(path: Path) -> None:
    folder = open_folder(path)

    assert [
        *folder.new_client_addresses(2),
        *folder.new_client_addresses(10),
        *folder.new_client_addresses(1),
    ] == [*range(-1, -14, -1)]


def test_a_client_waits_until_another_client_has_its_address(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(_: object) -> None:
        monkeypatch.setattr(folders, "lock", lambda _: None)
        raise BlockingIOError

    monkeypatch.setattr(folders, "lock", refuse)

    assert [*open_folder(path).new_client_addresses(1)] == [-1]
