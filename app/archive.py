"""Name, pack and unpack the archive of the app."""

import platform
import shutil
import tarfile
from collections.abc import Iterator
from pathlib import Path

from app import AppError
from raftviz.system.platforms import IS_MACOS, IS_WINDOWS
from raftviz.version import version

FOLDER = "raftviz"
"""The name of the only folder at the top of the archive."""


def archive_name() -> str:
    """Return the name of the archive for this computer, such as ``raftviz-0.2.0-linux-x86_64.tar.gz``."""
    system = "windows" if IS_WINDOWS else "macos" if IS_MACOS else "linux"
    # Only tar keeps symbolic links and the permission to run a file. Windows needs neither.
    suffix = "zip" if IS_WINDOWS else "tar.gz"
    return f"raftviz-{version()}-{system}-{platform.machine().lower()}.{suffix}"


def pack(folder: Path, archive: Path) -> None:
    """Write a folder to an archive. The suffix of the archive determines its format."""
    if archive.suffix == ".zip":
        shutil.make_archive(str(archive.with_suffix("")), "zip", folder.parent, folder.name)
        return
    with tarfile.open(archive, "w:gz", compresslevel=6) as tar:
        tar.add(folder, folder.name, filter=_without_owner)


def _without_owner(file: tarfile.TarInfo) -> tarfile.TarInfo:
    file.uid = file.gid = 0
    file.uname = file.gname = ""
    return file


def unpack(archive: Path, target: Path) -> Path:
    """Unpack an archive into ``target``, and return the folder of the app."""
    try:
        if archive.suffix == ".zip":
            shutil.unpack_archive(archive, target)
        else:
            with tarfile.open(archive) as tar:
                # Python before 3.11.4, as on Debian 12, has no filters and ignores this attribute.
                tar.extraction_filter = getattr(tarfile, "data_filter", None)
                tar.extractall(target, _checked_files(tar, target.resolve()))
    except (OSError, EOFError, tarfile.TarError) as error:
        raise AppError(f"{archive} cannot be unpacked: {error}") from error
    return target / FOLDER


def _checked_files(tar: tarfile.TarFile, target: Path) -> Iterator[tarfile.TarInfo]:
    """Yield the files of an archive. Raise TarError at a device, or at a path that leaves ``target``."""
    for file in tar:
        path = target / file.name
        linked = (path.parent if file.issym() else target) / file.linkname
        if file.isdev():
            raise tarfile.TarError(f"{file.name} is a device or a pipe")
        if not all(place.resolve().is_relative_to(target) for place in (path, linked)):
            raise tarfile.TarError(f"{file.name} leads out of the folder")
        yield file
