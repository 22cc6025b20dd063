"""Choose the modules and libraries that the app contains."""

import pkgutil
import re
import sys
from collections.abc import Callable, Iterable, Iterator
from importlib.util import find_spec
from pathlib import Path

from app import PROJECT, AppError

Entry = tuple[str, str, str]
"""A file as PyInstaller lists it: its path in the app, its path on this computer, and its kind."""

Dependencies = Callable[[str], Iterable[tuple[str, str | None]]]
"""Returns the names and paths of all libraries that a library loads. A missing library has no path."""

OMITTED_STANDARD_MODULES = (
    *("idlelib", "turtledemo"),  # These are programs.
    *("readline", "_gdbm"),  # Their libraries would put the whole app under the GPL.
)

OMITTED_PACKAGES = (
    *("distributed", "dask", "pysyncobj"),  # optional for raftviz
    # Dependencies use these packages if they are installed, but raftviz does not need them.
    *(
        "IPython",
        "matplotlib",
        "mypy",
        "pandas",
        "pytest",
        "scipy",
        "setuptools",
        "hypothesis",
        "pip",
    ),
    *("PySide6.QtNetwork", "PyQt5", "PyQt6", "PySide2", "PIL.AvifImagePlugin"),
)

_UNUSED_FILES = re.compile(
    r"Qt6?(Quick|Qml|VirtualKeyboard|Pdf|Network|EglF)|PySide6/(Qt/)?translations/|opengl32sw"
    r"|/plugins/(egldeviceintegrations|generic|networkinformation|tls)/"
    r"|/plugins/.*q(eglfs|linuxfb|minimalegl|vkkhrdisplay|vnc|gtk3|pdf|tvirtualkeyboard)"
    # These libraries are parts of Windows 10 and later.
    r"|^(?i:ucrtbase|api-ms-win-.*|icuuc|mscms)\.dll$"
)

_X11_HELPERS = re.compile(r"libxcb-(?!dri|glx|present)|libxkbcommon")
"""Qt needs these libraries, and many Linux desktops lack some. The exceptions belong to graphics drivers."""

_SYSTEM_FOLDERS = ("/lib", "/lib64", "/usr/lib", "/usr/lib64")


def hidden_modules() -> list[str]:
    """Return the modules that PyInstaller cannot find by reading import statements.

    raftviz and attrs import some of their modules by name. A lab file can import any standard module.
    """
    names = list(_with_submodules("raftviz", [str(PROJECT / "raftviz")]))
    for name in ("attr", "attrs", *standard_modules()):
        spec = find_spec(name)
        names += _with_submodules(name, spec.submodule_search_locations if spec else None)
    return names


def package_data() -> Iterator[tuple[str, str]]:
    """Yield each file in the package that isn't Python, such as JavaScript, and its folder in the app."""
    for file in sorted((PROJECT / "raftviz").rglob("*")):
        if file.is_file() and file.suffix not in (".py", ".pyc"):
            yield str(file), str(file.parent.relative_to(PROJECT))


def standard_modules() -> list[str]:
    """Return the modules of the standard library that exist on this system and belong in the app."""
    names = sys.stdlib_module_names.difference(OMITTED_STANDARD_MODULES)
    return sorted(name for name in names if find_spec(name) is not None)


def _with_submodules(name: str, folders: Iterable[str] | None) -> Iterator[str]:
    """Yield the name of a module, and the names of all modules in its folders. Import none of them."""
    yield name
    for folder in folders or ():
        for module in pkgutil.iter_modules([folder]):
            if not (module.ispkg and module.name in ("test", "tests") and "raftviz" not in name):
                inner = [str(Path(folder, module.name))] if module.ispkg else None
                yield from _with_submodules(f"{name}.{module.name}", inner)


def without_unused_files(entries: Iterable[Entry]) -> list[Entry]:
    """Remove the parts of Qt that raftviz does not use, and the parts of Windows."""
    return [entry for entry in entries if not _UNUSED_FILES.search(entry[0].replace("\\", "/"))]


def without_desktop_libraries(entries: list[Entry], dependencies: Dependencies) -> list[Entry]:
    """Remove the libraries that every Linux desktop has, such as fontconfig and GLib.

    A copy from this computer may not fit the drivers and settings of another one. The libraries of
    Python's own modules stay. Raises AppError if this computer lacks a helper library for X11.
    """
    for_python: dict[str, str] = {}
    for target, source, _ in entries:
        if "lib-dynload" in source or target.startswith("libpython"):
            # Besides its own libraries, Tk loads those of the desktop.
            start = ("libtcl", "libtk", "libBLT") if "_tkinter" in target else ""
            for_python |= {
                name: path for name, path in dependencies(source) if path and name.startswith(start)
            }
        elif target.endswith("/libqxcb.so"):
            missing = sorted(name for name, path in dependencies(source) if path is None)
            if missing:
                raise AppError(f"Install the packages that provide {', '.join(missing)}.")

    def is_kept(target: str, source: str) -> bool:
        is_of_system = "/" not in target and any(map(Path(source).is_relative_to, _SYSTEM_FOLDERS))
        is_needed = target in for_python or target.startswith("libpython")
        return not is_of_system or is_needed or bool(_X11_HELPERS.match(target))

    # If Python and the system have a library with the same name, Python needs its own version.
    return [
        (target, for_python.get(target, source) if kind == "BINARY" else source, kind)
        for target, source, kind in entries
        if is_kept(target, source)
    ]
