"""``raftviz desktop``: add raftviz to the application menu of a Linux desktop, or remove it.

``raftviz desktop install`` writes three files to the user's data folder, usually ``~/.local/share``: a menu
entry, an icon, and a list of the file types that raftviz can open. freedesktop.org describes their formats.
"""

import re
import shutil
import subprocess
from pathlib import Path

import click

from raftviz.cli.option_types import SubcommandGroup, force_option
from raftviz.cli.output import check_existing, exit_with_error, writing
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.resources import asset_path
from raftviz.system.atomic_write import write_atomically
from raftviz.system.platforms import IS_MACOS, IS_WINDOWS
from raftviz.system.platforms.other_programs import starting_other_program
from raftviz.system.platforms.python_command import python_program

_ENTRY = """\
[Desktop Entry]
Type=Application
Name=raftviz
Comment=See how the Raft consensus algorithm works
Exec={command} -P -m raftviz open --in-window %f
Icon=raftviz
Terminal=false
Categories=Education;Science;ComputerScience;
Keywords=consensus;distributed systems;Raft;
MimeType=application/x-raftviz;application/x-raftviz-recording;
StartupWMClass=raftviz
"""

_ENTRY_PATH = "applications/raftviz.desktop"
_ICON_PATH = "icons/hicolor/scalable/apps/raftviz.svg"
_TYPES_PATH = "mime/packages/raftviz.xml"

_UPDATES = (("update-mime-database", "mime"), ("update-desktop-database", "applications"))
"""The programs that update the desktop's lists of file types and menu entries. Each program reads
the files in one folder.
"""


@click.group(cls=SubcommandGroup)
def desktop() -> None:
    """This only changes the menu of your own user account."""
    if IS_WINDOWS or IS_MACOS:
        exit_with_error(
            "the “desktop” command only works on Linux. On this system, start raftviz from a terminal."
        )


@desktop.command()
@force_option
def install() -> None:
    """Add raftviz to your application menu.

    Your desktop will then open .raft files and recordings in raftviz.
    """
    data = _data_folder()
    entry = _ENTRY.format(command=_quoted(python_program())).encode()
    icon, types = (
        asset_path("desktop", name).read_bytes() for name in ("raftviz.svg", "raftviz.xml")
    )
    files = {
        OutputFile(data / _ENTRY_PATH, OutputKind.MENU_ENTRY): entry,
        OutputFile(data / _ICON_PATH, OutputKind.ICON): icon,
        OutputFile(data / _TYPES_PATH, OutputKind.FILE_TYPES): types,
    }
    check_existing(files)
    for file, content in files.items():
        with writing(file, creates_folder=True) as path:
            write_atomically(path, content)
    _update(data)
    click.echo(f"Added raftviz to your application menu ({data / _ENTRY_PATH}).")


@desktop.command()
def remove() -> None:
    """Remove raftviz from your application menu.

    This doesn't uninstall raftviz.
    """
    data = _data_folder()
    try:
        for name in (_ENTRY_PATH, _ICON_PATH, _TYPES_PATH):
            (data / name).unlink(missing_ok=True)
    except OSError as error:
        exit_with_error(f"can't remove {error.filename}: {error.strerror}")
    _update(data)
    click.echo("Removed raftviz from your application menu.")


def _data_folder() -> Path:
    from platformdirs import user_data_path  # noqa: PLC0415 - only these commands need it

    return user_data_path()


def _quoted(program: str) -> str:
    """Write the path of a program as a quoted string, as the line ``Exec`` of a menu entry requires."""
    escaped = re.sub(r'(["`$\\])', r"\\\1", program).replace("%", "%%")
    return f'"{escaped}"'.replace("\\", "\\\\")


@starting_other_program()
def _update(data: Path) -> None:
    """Tell the desktop that the menu entry, the icon and the file types have changed."""
    for program, folder in _UPDATES:
        if shutil.which(program) and (data / folder).is_dir():
            subprocess.run([program, data / folder], check=False, capture_output=True)
    icons = data / "icons" / "hicolor"
    if icons.is_dir():
        icons.touch()  # a new modification time makes the desktop load the icons again
