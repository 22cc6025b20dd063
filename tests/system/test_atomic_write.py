"""Tests that a failed or interrupted save never damages the old file."""

import errno
import os
import stat
import struct
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from raftviz.system.atomic_write import atomic_file, temporary_beside, write_atomically
from raftviz.system.platforms import files

ACCESS_LIST = "system.posix_acl_access"
DEFAULT_LIST = "system.posix_acl_default"


@pytest.fixture
def old(tmp_path: Path) -> Path:
    path = tmp_path / "old.raft"
    path.write_bytes(b"old")
    return path


def is_only_file(path: Path) -> bool:
    """Return whether the folder contains no other file."""
    return list(path.parent.iterdir()) == [path]


def test_a_new_file_gets_the_usual_permissions(tmp_path: Path) -> None:
    write_atomically(tmp_path / "new.raft", b"new")
    (tmp_path / "usual").touch()
    assert (tmp_path / "new.raft").read_bytes() == b"new"
    assert (tmp_path / "new.raft").stat().st_mode == (tmp_path / "usual").stat().st_mode


@pytest.mark.posix("needs file permissions")
def test_only_the_user_can_read_a_new_private_file(tmp_path: Path) -> None:
    write_atomically(tmp_path / "secret", b"new", is_private=True)
    assert stat.S_IMODE((tmp_path / "secret").stat().st_mode) == 0o600


def test_replacing_a_file_that_another_program_uses_is_retried(
    old: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    replace = Path.replace

    def replace_later(new: Path, target: Path) -> None:
        monkeypatch.setattr(Path, "replace", replace)
        raise PermissionError(errno.EACCES, "another program uses the file")

    monkeypatch.setattr(Path, "replace", replace_later)
    write_atomically(old, b"new")
    assert old.read_bytes() == b"new"
    assert is_only_file(old)


@pytest.mark.posix("needs file permissions")
def test_an_overwritten_file_keeps_its_permissions(old: Path) -> None:
    old.chmod(0o640)
    write_atomically(old, b"new")
    assert old.read_bytes() == b"new"
    assert stat.S_IMODE(old.stat().st_mode) == 0o640
    assert is_only_file(old)


@pytest.mark.not_in_wine("Wine has no symbolic links")
def test_writing_to_a_symbolic_link_keeps_the_link(old: Path, tmp_path: Path) -> None:
    (tmp_path / "elsewhere").mkdir()
    link = tmp_path / "elsewhere" / "link.raft"
    link.symlink_to(old)
    write_atomically(link, b"new")
    assert link.is_symlink()
    assert old.read_bytes() == b"new"


@pytest.mark.not_in_wine("Wine has no symbolic links")
def test_writing_to_a_dangling_link_creates_its_target(tmp_path: Path) -> None:
    link = tmp_path / "link.raft"
    link.symlink_to(tmp_path / "new.raft")
    write_atomically(link, b"new")
    assert link.is_symlink()
    assert (tmp_path / "new.raft").read_bytes() == b"new"


def failing(reason: int) -> Callable[..., None]:
    def fail(*_: object) -> None:
        raise OSError(reason, os.strerror(reason))

    return fail


@pytest.mark.parametrize("step", ["fsync", "replace", "fdopen"])
def test_a_full_disk_keeps_the_old_file_and_leaves_no_temporary_file(
    old: Path, monkeypatch: pytest.MonkeyPatch, step: str
) -> None:
    if step == "fdopen":  # write() fails
        opened = os.fdopen

        class Full:
            def __init__(self, descriptor: int, mode: str) -> None:
                self.file = opened(descriptor, mode)

            def __enter__(self) -> "Full":
                return self

            def __exit__(self, *_: object) -> None:
                self.file.close()

            write = staticmethod(failing(errno.ENOSPC))

        monkeypatch.setattr(os, "fdopen", Full)
    else:
        monkeypatch.setattr(os, step, failing(errno.ENOSPC))
    with pytest.raises(OSError, match="No space left on device"):
        write_atomically(old, b"new")
    monkeypatch.undo()
    assert old.read_bytes() == b"old"
    assert is_only_file(old)


def test_a_read_only_file_is_not_replaced(old: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    # The user root can write to every file, so this test replaces the check of the permissions.
    monkeypatch.setattr(os, "access", lambda path, mode: False)
    with pytest.raises(PermissionError, match="read-only"):
        write_atomically(old, b"new")
    assert old.read_bytes() == b"old"


def test_a_folder_is_not_replaced(tmp_path: Path) -> None:
    with pytest.raises(OSError, match="it isn't a regular file"):
        write_atomically(tmp_path, b"new")


@pytest.mark.posix("needs named pipes or devices")
def test_a_pipe_is_not_replaced(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "pipe")
    with pytest.raises(OSError, match="it isn't a regular file"):
        write_atomically(tmp_path / "pipe", b"new")


def test_the_error_says_that_another_program_can_have_opened_the_file(
    old: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(files, "IS_WINDOWS", True)
    monkeypatch.setattr(files, "_REPLACE_S", 0)
    monkeypatch.setattr(os, "replace", failing(errno.EACCES))
    with pytest.raises(PermissionError, match="another program"):
        write_atomically(old, b"new")
    assert old.read_bytes() == b"old"
    assert is_only_file(old)


def kill_during_save(path: Path) -> Path:
    """Save in another process that is killed before its data has the file's name."""
    script = (
        "import os, pathlib, sys\n"
        "from raftviz.system.atomic_write import write_atomically\n"
        "pathlib.Path.replace = lambda *_: os.kill(os.getpid(), 9)\n"
        "write_atomically(pathlib.Path(sys.argv[1]), b'lost')\n"
    )
    killed = subprocess.run([sys.executable, "-c", script, str(path)], check=False)
    assert abs(killed.returncode) == 9
    (left,) = set(path.parent.iterdir()) - {path}
    return left


def test_the_next_save_removes_the_temporary_file_of_a_killed_save(old: Path) -> None:
    left = kill_during_save(old)
    os.utime(left, (0, 0))
    write_atomically(old, b"new")
    assert is_only_file(old)


def test_a_recent_temporary_file_is_not_removed(old: Path) -> None:
    other = temporary_beside(old)
    other.write_bytes(b"half of it")
    write_atomically(old, b"new")
    assert other.exists()


def test_temporary_files_of_other_programs_are_not_removed(old: Path) -> None:
    others = [
        old.with_name(name) for name in (".0123456789abcdef.tmp", ".raftviz-notes.tmp", "~.tmp")
    ]
    for other in others:
        other.touch()
        os.utime(other, (0, 0))
    write_atomically(old, b"new")
    assert all(other.exists() for other in others)


def test_writing_into_a_missing_folder_raises_an_error(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError):
        write_atomically(tmp_path / "none" / "new.raft", b"new")


@pytest.mark.posix("uses the module fcntl")
@pytest.mark.parametrize("is_supported", [True, False])
def test_on_macos_the_data_also_leaves_the_cache_of_the_disk(
    old: Path, monkeypatch: pytest.MonkeyPatch, is_supported: bool
) -> None:
    import fcntl

    calls = []

    def synchronize(_: int, command: int) -> None:
        calls.append(command)
        if not is_supported:
            raise OSError(errno.ENOTSUP, "not supported")

    monkeypatch.setattr(sys, "platform", "darwin")
    monkeypatch.setattr(fcntl, "F_FULLFSYNC", 51, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", synchronize)
    monkeypatch.setattr(os, "fsync", lambda _: calls.append("fsync"))

    write_atomically(old, b"new")

    file_and_folder = 2
    assert calls == ([51] if is_supported else [51, "fsync"]) * file_and_folder


def allow_other_group(path: Path, attribute: str) -> bytes:
    """Store an access control list in an attribute of a file or folder, and return the list."""
    # The entries are for the owner, the group, the group 5678, the mask and all others.
    entries = (1, 6, -1), (4, 0, -1), (8, 6, 5678), (16, 6, -1), (32, 0, -1)
    rights = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    try:
        os.setxattr(path, attribute, rights)
    except (OSError, AttributeError):
        pytest.skip("needs the access control lists of Linux")
    return rights


@pytest.mark.posix("needs owners and groups")
class TestAccess:
    @pytest.fixture
    def foreign(self, old: Path) -> Path:
        try:
            os.chown(old, 1234, 5678)
        except OSError:
            pytest.skip("only an administrator can give a file away")
        return old

    def test_the_owner_and_the_group_stay(self, foreign: Path) -> None:
        write_atomically(foreign, b"new")
        assert (foreign.stat().st_uid, foreign.stat().st_gid) == (1234, 5678)

    def test_the_group_stays_if_the_owner_cannot(self, foreign: Path, monkeypatch) -> None:
        change = os.fchown

        def change_only_group(file: int, owner: int, group: int) -> None:
            if owner != -1:
                raise PermissionError
            change(file, owner, group)

        monkeypatch.setattr(os, "fchown", change_only_group)
        write_atomically(foreign, b"new")
        assert (foreign.read_bytes(), foreign.stat().st_gid) == (b"new", 5678)

    def test_the_access_control_list_stays(self, old: Path) -> None:
        rights = allow_other_group(old, ACCESS_LIST)
        write_atomically(old, b"new")
        assert os.getxattr(old, ACCESS_LIST) == rights

    def test_an_old_file_does_not_inherit_the_list_of_its_folder(self, old: Path) -> None:
        old.chmod(0o640)
        allow_other_group(old.parent, DEFAULT_LIST)
        write_atomically(old, b"new")
        assert ACCESS_LIST not in os.listxattr(old)
        assert stat.S_IMODE(old.stat().st_mode) == 0o640

    def test_a_new_file_inherits_the_list_of_its_folder(self, tmp_path: Path) -> None:
        rights = allow_other_group(tmp_path, DEFAULT_LIST)
        write_atomically(tmp_path / "new.raft", b"new")
        assert os.getxattr(tmp_path / "new.raft", ACCESS_LIST) == rights

    def test_other_users_cannot_read_a_private_file_while_it_is_saved(self, old: Path) -> None:
        old.chmod(0o600)
        with atomic_file(old) as file:
            assert stat.S_IMODE(os.fstat(file.fileno()).st_mode) == 0o600
