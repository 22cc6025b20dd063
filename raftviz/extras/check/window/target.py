"""The program that the user wants to check, and the files that belong to it."""

import json
from contextlib import suppress
from itertools import islice
from pathlib import Path

import attrs

from raftviz.system.platforms.terminal import split_command

_SOURCE_ENDINGS = frozenset(
    [".c", ".cc", ".cjs", ".clj", ".cpp", ".cs", ".dart", ".erl", ".ex", ".exs", ".fs", ".go", ".h", ".hpp", ".hs", ".java", ".jl", ".js", ".kt", ".lua", ".mjs", ".ml", ".nim", ".php", ".pl", ".py", ".rb", ".rkt", ".rs", ".scala", ".sh", ".swift", ".ts", ".zig"]
)  # fmt: skip

_PROGRAM_ENDINGS = frozenset({"", ".exe", ".jar", ".dll"})

_MOST_FILES = 200
"""Operating systems limit the number of watched files."""


@attrs.frozen
class CheckTarget:
    """A Go lab in ``folder``, or a command line that runs in this folder.

    ``mapping`` is the TOML file with which the user corrects the names of the fields.
    """

    folder: Path
    command: str = ""
    mapping: Path | None = None

    @classmethod
    def from_text(cls, text: str) -> "CheckTarget | None":
        """Return the target that has this ``text``, or None if the text is damaged."""
        with suppress(ValueError):
            match json.loads(text):
                case [str(folder), str(command), str(mapping)]:
                    return cls(Path(folder), command, Path(mapping) if mapping else None)
        return None

    @property
    def text(self) -> str:
        """The form in which the settings store the target."""
        return json.dumps([str(self.folder), self.command, str(self.mapping or "")])

    @property
    def name(self) -> str:
        """The command, or the name of the lab's folder."""
        return self.command or self.folder.name or str(self.folder)

    def runs_same_code(self, other: "CheckTarget") -> bool:
        """Return whether the targets differ at most in their mapping files."""
        return (self.folder, self.command) == (other.folder, other.command)

    def source_files(self) -> list[Path]:
        """Return the files after whose change the program must be checked again."""
        from raftviz.extras.check.go_lab import source_files  # noqa: PLC0415 - slow to import

        files: list[Path] = []
        with suppress(OSError):  # The check reports a missing folder.
            files = self._files_of_command() if self.command else source_files(self.folder)
        return [*files[:_MOST_FILES], *([self.mapping] if self.mapping else [])]

    def _files_of_command(self) -> list[Path]:
        """Return the programs that the command names, and the source files beside them.

        Other files can be logs or data that the program writes. For a command such as ``cargo run``,
        the source files are in the working folder or in its folder ``src``.
        """
        named: list[Path] = []
        folders = [self.folder, self.folder / "src"]
        for word in split_command(self.command):
            path = self.folder / word
            with suppress(OSError):  # An argument can be too long for the name of a file.
                if path.is_dir():
                    folders.append(path)
                elif path.is_file() and path.suffix in _SOURCE_ENDINGS | _PROGRAM_ENDINGS:
                    named.append(path)
        folders[:0] = [path.parent for path in named if path.suffix in _SOURCE_ENDINGS]
        beside = (
            path
            for folder in folders
            for path in sorted(islice(folder.glob("[!.]*"), 10 * _MOST_FILES))
            if path.suffix in _SOURCE_ENDINGS
        )
        return [*dict.fromkeys([*named, *beside])]
