"""The folder of a real cluster: its settings, and one subfolder for each server.

Only the user who created the cluster can read these files.
"""

import contextlib
import json
import os
import secrets
import shutil
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any, BinaryIO

import attrs
import msgspec

from raftviz.core.recordings.settings import decode_settings, encode_settings
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.core.sim.units import ms
from raftviz.live.database import DatabaseError, check_sqlite, create_database
from raftviz.raft.addresses import standard_name
from raftviz.raft.server import Persistent
from raftviz.system.atomic_write import write_atomically
from raftviz.system.platforms.files import BINARY, lock, sync_file, sync_folder
from raftviz.system.platforms.open_files import is_limit
from raftviz.system.sqlite_connection import is_locked
from raftviz.system.terminal_command import terminal_command

VERSION = 1
"""The version of the file format. raftviz refuses folders with another version."""

DATABASE = "raft.sqlite"
"""The name of the database in the folder of each server."""

_FILE = "cluster.json"
"""The name of the file that contains the settings and the token of the cluster."""

_IGNORED = ".gitignore"

_UNFINISHED = "unfinished"
"""The name of a file that exists only while a process creates the cluster."""


class FolderError(Exception):
    """The folder of a cluster cannot be used or created. The message says why."""


@attrs.frozen
class ServerAddress:
    """The port at which a server waits for connections, and the id of its process."""

    port: int
    pid: int


@attrs.frozen
class LinkState:
    """Whether the user has cut a link, and the shortest and longest delay that messages get on it."""

    is_cut: bool
    delay_us: tuple[int, int]


@attrs.frozen
class Folder:
    """The folder of a cluster. ``token`` is a secret that programs need to connect to the servers."""

    path: Path
    settings: Settings
    token: str

    def lock(self) -> BinaryIO:
        """Lock the folder until the returned file is closed.

        Raises FolderError if another process has locked it, or if the folder is not writable.
        """
        path = self.path / "lock"
        with _writing(path):
            file = _open_private(path)
        try:
            lock(file)
        except OSError:
            file.close()
            raise FolderError(f"the cluster in {self.path} is already running") from None
        return file

    @property
    def servers(self) -> range:
        """The numbers of all servers."""
        return range(1, self.settings.servers + 1)

    def server_folder(self, server: int) -> Path:
        """Return the folder of a server, such as ``S1``."""
        return self.path / standard_name(server)

    def database_path(self, server: int) -> Path:
        """Return the path of a server's database."""
        return self.server_folder(server) / DATABASE

    def has_process(self, server: int) -> bool:
        """Return whether the process of a server exists, even if it is paused. The process locks its database."""
        return is_locked(self.database_path(server))

    def address(self, server: int) -> ServerAddress | None:
        """Return the last known address of a server.

        If the server has never run, or if the file is damaged, return None. Raises OSError if too many files are open.
        """
        try:
            text = (self.server_folder(server) / "address").read_text(encoding="ascii")
            port, pid = map(int, text.split())
        except (OSError, ValueError) as error:
            if isinstance(error, OSError) and is_limit(error):
                raise
            return None
        return ServerAddress(port, pid) if 0 < port < 1 << 16 else None

    def new_client_addresses(self, count: int) -> range:
        """Return addresses that no other client has, such as -7 for the client C7."""
        path = self.path / "clients"
        with _writing(path), _open_private(path) as file:
            _wait_for_lock(file)
            known = file.read()
            try:
                last = int(known or b"0")
            except ValueError:
                raise FolderError(f"{path} is damaged") from None
            file.seek(0)
            file.write(b"%d" % (last + count))
            file.flush()
            sync_file(file.fileno())
        if not known:
            sync_folder(self.path)
        return range(-last - 1, -last - count - 1, -1)

    def read_links(self) -> dict[str, LinkState]:
        """Return the states that ``write_links`` has stored. The key ``1-2`` is the link from S1 to S2."""
        try:
            text = (self.path / "links.json").read_bytes()
        except FileNotFoundError:
            return {}
        return msgspec.json.decode(text, type=dict[str, LinkState])

    def write_links(self, network: Network) -> None:
        """Write the states of all links to a file. Servers read this file when they start, and on request.

        Raises FolderError if this is not possible.
        """
        links = {
            f"{source}-{target}": LinkState(
                network.is_cut(source, target),
                _extra_delay_us(network.quality_of(source, target).latency_us),
            )
            for source in self.servers
            for target in self.servers
            if source != target
        }
        path = self.path / "links.json"
        with _writing(path):
            write_atomically(path, msgspec.json.encode(links), is_private=True)

    def write_address(self, server: int, port: int) -> None:
        """Store the address of a server. This process must be the process of the server."""
        path = self.server_folder(server) / "address"
        write_atomically(path, b"%d %d" % (port, os.getpid()), is_private=True)


def _extra_delay_us(latency_us: tuple[int, int]) -> tuple[int, int]:
    """Return how long a link delays messages. Below 1 ms, this is 0, because real links also need some time."""
    return latency_us if latency_us[1] >= ms(1) else (0, 0)


def create_or_open(path: Path, settings: Settings, data: Persistent | None = None) -> Folder:
    """Open the cluster in a folder. If the folder is empty or missing, create a cluster with ``settings``.

    Each new server begins with ``data``, or with an empty log. An existing cluster keeps its own settings and data. Raises FolderError if the folder cannot be used.
    """
    try:
        check_sqlite()
        _refuse_file(path)
        if (path / _FILE).exists():
            with contextlib.suppress(OSError):  # another process may still use this file
                (path / _UNFINISHED).unlink(missing_ok=True)
            return open_folder(path)
        _make_folder(path)
        files = {file.name for file in path.iterdir()}
        if files and _UNFINISHED not in files:
            raise FolderError(f"can't create a cluster in {path}: it already contains other files")
        path.chmod(0o700)
        return _create(path, settings, data or Persistent())
    except FileExistsError:  # for example, a link to a missing folder
        raise FolderError(f"{path} isn't a folder") from None
    except OSError as error:
        raise FolderError(f"can't create a cluster in {path}: {error.strerror}") from None
    except DatabaseError as error:
        raise FolderError(str(error)) from None


def _refuse_file(path: Path) -> None:
    """Raise FolderError if ``path`` or one of its parents is a file. Each system has other errors for this."""
    for part in (path, *path.parents):
        if part.exists() and not part.is_dir():
            raise FolderError(f"{part} is a file, but a cluster needs a folder")


def _make_folder(path: Path) -> None:
    """Create a folder and its parent folders. Only the user can read the folder."""
    created = [folder for folder in (path, *path.parents) if not folder.exists()]
    path.mkdir(mode=0o700, parents=True, exist_ok=True)
    for folder in created:
        sync_folder(folder.parent)


def _create(path: Path, settings: Settings, data: Persistent) -> Folder:
    """Create a cluster in an empty folder. If this fails, the folder is empty again.

    While a process creates a cluster, it locks the file ``_UNFINISHED``. If another process finds this file without
    a lock, the creation was interrupted, so the folder contains no data of a user.
    """
    unfinished = path / _UNFINISHED
    file = _open_private(unfinished)
    try:
        lock(file)
    except OSError:
        file.close()
        raise FolderError(f"another process is creating a cluster in {path}") from None
    try:
        with file:
            if (path / _FILE).exists():
                raise FolderError(f"another process just created a cluster in {path}")
            try:
                _delete_unfinished(path)
                return _write_files(path, settings, data)
            except BaseException:
                _delete_unfinished(path)
                raise
    finally:
        with contextlib.suppress(
            OSError
        ):  # Windows keeps the file while another process has opened it
            unfinished.unlink()


def _write_files(path: Path, settings: Settings, data: Persistent) -> Folder:
    token = secrets.token_hex(32)
    # If the folder is in a Git repository, Git must not store the token and the data.
    write_atomically(path / _IGNORED, b"*\n", is_private=True)
    folder = Folder(path, settings, token)
    for server in folder.servers:
        folder.server_folder(server).mkdir(mode=0o700)
        create_database(folder.database_path(server), data, settings.options.blank)
    # Without this file, the folder contains no cluster. So write it last.
    content = {
        "version": VERSION,
        "servers": settings.servers,
        "settings": encode_settings(settings),
        "token": token,
    }
    write_atomically(path / _FILE, json.dumps(content, indent=2).encode(), is_private=True)
    return folder


def _delete_unfinished(path: Path) -> None:
    """Delete the files that ``_write_files`` has written before it was interrupted."""
    (path / _IGNORED).unlink(missing_ok=True)
    for server in range(1, MAX_SERVERS + 1):
        shutil.rmtree(path / standard_name(server), ignore_errors=True)


def open_folder(path: Path) -> Folder:
    """Open the cluster in a folder. Raises FolderError if there is none, or if it is not readable."""
    file = path / _FILE
    try:
        _refuse_file(path)
        content: Any = json.loads(file.read_text(encoding="utf-8"))
        version = content["version"]
        if version != VERSION:
            raise FolderError(
                f"{file} uses format version {version}, but this version of raftviz reads version {VERSION}"
            )
        settings, _ = decode_settings(content["settings"], int(content["servers"]))
        found = Folder(path, settings, str(content["token"]))
    except FileNotFoundError:
        message = f"there's no cluster in {path}"
        if not path.exists() or not any(path.iterdir()):
            message += f". To create one, run: {terminal_command('live', '--dir', path)}"
        raise FolderError(message) from None
    except OSError as error:
        raise FolderError(f"can't read {file}: {error.strerror}") from None
    except (KeyError, TypeError):
        raise FolderError(f"{file} is damaged: it doesn't describe a cluster") from None
    except ValueError as error:
        raise FolderError(f"{file} is damaged: {error}") from None
    return found


@contextlib.contextmanager
def _writing(path: Path) -> Iterator[None]:
    """Raise FolderError if the file cannot be written."""
    try:
        yield
    except OSError as error:
        raise FolderError(f"can't write to {path}: {error.strerror}") from None


def _open_private(path: Path) -> BinaryIO:
    """Open a file for reading and writing. If it does not exist, create it so that only its owner can read it."""
    flags = os.O_RDWR | os.O_CREAT | BINARY
    return os.fdopen(os.open(path, flags, 0o600), "r+b")


def _wait_for_lock(file: BinaryIO) -> None:
    """Lock a file that other processes lock only for a few milliseconds."""
    while True:
        try:
            return lock(file)
        except BlockingIOError:
            time.sleep(0.002)
