"""What differs between terminals: quotes, wildcards, encodings, names of files and names of programs."""

import errno
import io
import os
import re
import shlex
import stat
import sys

from raftviz.system.platforms import IS_WINDOWS

_PLAIN_WORD = re.compile(r"[\w./:\\=+-]+")
"""Words that neither cmd.exe nor PowerShell changes."""

_DEVICE = re.compile(r"con|prn|aux|nul|(?:com|lpt)[1-9¹²³]", re.IGNORECASE)
"""Windows reserves these names for devices, even if an extension follows."""


def quote(word: str) -> str:
    """Return a word in the form that the user must type, so that a program receives it unchanged.

    On Windows, this is the form for cmd.exe. PowerShell accepts it too, unless the word contains a dollar
    sign, a backtick, a double quote or several percent signs.
    """
    if not IS_WINDOWS:
        return shlex.quote(word)
    if _PLAIN_WORD.fullmatch(word):
        return word
    if word.count("%") < 2:
        return _in_double_quotes(word)
    # cmd.exe replaces %NAME% even between quotes.
    return "^%".join(part and _in_double_quotes(part) for part in word.split("%"))


def split_command(line: str) -> list[str]:
    """Return the words of a command line. Raises ValueError with a sentence if a quote is not closed.

    On Windows, a backslash is part of a path, and only double quotes join words.
    """
    words = shlex.shlex(line, posix=True)
    words.whitespace_split, words.commenters = True, ""
    if IS_WINDOWS:
        words.escape, words.quotes = "", '"'
    try:
        return [os.path.expanduser(word) for word in words]  # noqa: PTH111 - not all words are paths
    except ValueError as error:
        raise ValueError(
            "The command is incomplete. Check for a missing quotation mark."
        ) from error


def _in_double_quotes(text: str) -> str:
    # Backslashes are special only before a quote.
    doubled = re.sub(r'(\\+)(?="|\Z)', r"\1\1", text).replace('"', '""')
    return f'"{doubled}"'


def python_name() -> str:
    """Return what the user types to start Python."""
    if not IS_WINDOWS:
        return "python3"
    import shutil  # noqa: PLC0415 - needed only on Windows

    # The installer of Python adds “py” to the search path, but “python” only if the user asks for it.
    is_activated = "VIRTUAL_ENV" in os.environ or "CONDA_PREFIX" in os.environ
    return "py" if not is_activated and shutil.which("py") else "python"


def venv_python_name() -> str:
    """Return what the user types in a clone to start the Python of ``.venv``."""
    return r".venv\Scripts\python" if IS_WINDOWS else ".venv/bin/python"


def expand_file_name(word: str) -> list[str]:
    """Replace ``~``, ``*`` and ``?`` in a typed file name. If no file matches, keep the wildcards.

    On Linux and macOS, the shell has already done this.
    """
    if not IS_WINDOWS:
        return [word]
    if re.match(r"~(?:[/\\]|\Z)", word):
        word = os.path.expanduser(word)  # noqa: PTH111 - Path would change the rest of the name
    if not {*word} & {*"*?"}:
        return [word]
    import glob  # noqa: PLC0415 - rarely needed

    # On Windows, brackets are ordinary characters.
    return sorted(glob.glob(word.replace("[", "[[]"), recursive=True)) or [word]  # noqa: PTH207 - the pattern can be absolute


def is_device_name(stem: str) -> bool:
    """Return whether Windows cannot store a file that has this name before its first dot."""
    return bool(_DEVICE.fullmatch(stem))


def file_name_fault(name: str) -> str:
    """Return why this system cannot create a file with this name, or else an empty text."""
    if not IS_WINDOWS:
        return ""
    # After a colon, Windows would write to a hidden part of another file.
    if found := re.search(r'[<>:"|?*]', name):
        return f"Windows doesn't allow “{found[0]}” in file names"
    stem, _, extension = name.partition(".")
    if extension and is_device_name(stem):
        return f"Windows reserves the name “{stem}” for a device"
    return ""


def set_up_streams() -> None:
    """Make the standard streams accept every character.

    For pipes and files, Windows chooses a code page with only 256 characters, so use UTF-8 instead.
    """
    if IS_WINDOWS and not os.environ.get("PYTHONIOENCODING"):
        for stream in (sys.stdin, sys.stdout, sys.stderr):
            if isinstance(stream, io.TextIOWrapper):
                stream.reconfigure(encoding="utf-8", errors="replace")
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="replace")


def is_closed_pipe(error: Exception) -> bool:
    """Return whether an error means that the program that reads the output has ended."""
    if isinstance(error, BrokenPipeError):
        return True
    # Windows reports an invalid argument instead.
    if not (IS_WINDOWS and isinstance(error, OSError) and error.errno == errno.EINVAL):
        return False
    if error.filename is not None or getattr(error, "winerror", None) is not None:
        return False
    try:
        return stat.S_ISFIFO(os.fstat(1).st_mode)
    except OSError:
        return False
