"""Choose the logs of a cluster among the files that the user has named, and say why others are skipped."""

from collections.abc import Generator, Sequence
from pathlib import Path

from raftviz.extras.report.patterns.known_programs import KnownProgram
from raftviz.extras.report.patterns.log_pattern import LogPattern, shipped_patterns
from raftviz.extras.report.reading.file_notes import FileNote, file_note
from raftviz.extras.report.reading.log_file import LogFile, UnknownLogError, find_pattern
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.reading.source_names import inputs_title, set_stems, some_names
from raftviz.extras.report.reading.source_search import SourceSearch
from raftviz.files.document_kind import is_own_document
from raftviz.system.input_copy import InputName
from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import DAMAGED_FILE, DamageError

CUT_FILE = "The end of {file} is missing, so the report only covers the lines before that."
SKIPPED_FILE = "Skipped a file: {}."
QUIET_FILES = "Skipped because raftviz didn't recognize any Raft lines: {}."
UNEXPLAINED_LINE = "raftviz can't explain {}, {}"
OWN_FILE = "{} is a raftviz document or a web page, not a log"
OTHER_FORM = "{} has a different format from the other logs"
OTHER_PROGRAMS = "{} is from {}, but {} is from {}. Open logs from one cluster at a time"
NO_ELECTIONS = (
    "the lines in {1} are from {0}, but raftviz didn't recognize any about elections or problems"
)

_MOST_REASONS = 5


class UnknownLogsError(ScriptError):
    """No pattern recognizes a line of any file."""


class LogChoice:
    """Decides which files are logs of a cluster. All methods raise ScriptError if none is left."""

    def __init__(self, names: Sequence[InputName], pattern: LogPattern | None) -> None:
        self._names, self._pattern = names, pattern
        self._search = SourceSearch(names)
        self._quiet: list[LogSource] = []
        self._causes: list[str] = []
        """Sentences about text in the quiet files that could not be read."""
        self._programs: dict[str, KnownProgram] = {}
        """For the names of the quiet files, the known programs that wrote them."""

    def patterns(self) -> Generator[None, None, dict[LogSource, LogPattern]]:
        """Return the files that are worth reading, with their patterns. Also raises OSError."""
        yield from self._search.working()
        found = yield from self._find_patterns()
        if any(pattern.trust == "exact" for pattern in found.values()):
            # Patterns for free text also fit some other files in a folder.
            named = {Path(name) for name in self._names}
            for source, log_pattern in list(found.items()):
                if log_pattern.trust != "exact" and source.path not in named:
                    self._search.skipped.append(ScriptError(OTHER_FORM.format(source.name)))
                    del found[source]
        if not found:
            raise self._no_log()
        first, pattern = next(iter(found.items()))
        for source, other in found.items():
            if other.name != pattern.name:
                raise ScriptError(
                    OTHER_PROGRAMS.format(source.name, other.title, first.name, pattern.title)
                )
        return found

    def _find_patterns(self) -> Generator[None, None, dict[LogSource, LogPattern]]:
        found: dict[LogSource, LogPattern] = {}
        for source in self._search.places:
            try:
                if len(self._search.places) > 1 and _is_own(source):
                    self._search.skipped.append(ScriptError(OWN_FILE.format(source.name)))
                else:
                    found[source] = self._pattern or (yield from find_pattern(source))
            except UnknownLogError as error:
                self._quiet.append(source)
                self._causes += error.causes
                self._programs |= {source.name: error.program} if error.program else {}
            except DamageError as error:
                self._search.skipped.append(error)
            yield
        return found

    def useful(self, files: Sequence[LogFile]) -> list[LogFile]:
        """Return the files in which lines were recognized."""
        self._quiet += [file.source for file in files if not file.recognized]
        self._causes += [str(note) for file in files if not file.recognized for note in file.notes]
        for file in files:
            if not (file.recognized or self._pattern) and file.pattern.fetch:
                self._programs[file.source.name] = KnownProgram(file.pattern, [file.pattern.fetch])
        files = [file for file in files if file.recognized]
        if not files:
            raise self._no_log()
        set_stems({file.source: self._search.places[file.source] for file in files})
        return files

    def notes(self) -> list[FileNote | str]:
        """Return sentences about the files that were skipped, or whose end is missing."""
        notes: list[FileNote | str] = [file_note(CUT_FILE, name) for name in self._cut()]
        reasons = self._reasons()
        notes += [SKIPPED_FILE.format(reason) for reason in reasons[:_MOST_REASONS]]
        if len(reasons) > _MOST_REASONS:
            notes.append(f"In total, {len(reasons):,} files were skipped for reasons like these.")
        if self._quiet:
            notes.append(QUIET_FILES.format(some_names([source.name for source in self._quiet])))
        quotes = [
            UNEXPLAINED_LINE.format(name, quote)
            for name, program in self._programs.items()
            for quote in program.quotes
        ]
        return [*notes, *quotes[:_MOST_REASONS], *self._causes[:_MOST_REASONS]]

    def _cut(self) -> list[str]:
        return [
            *self._search.cut,
            *(source.name for source in self._search.places if source.is_cut),
        ]

    def _reasons(self) -> list[str]:
        """Return why files cannot be read. Damaged files come first, because they can be logs."""
        skipped = self._search.skipped
        return [
            str(error)
            for error in sorted(
                skipped, key=lambda error: (not isinstance(error, DamageError), str(error))
            )
        ]

    def _no_log(self) -> ScriptError:
        damaged = [error for error in self._search.skipped if isinstance(error, DamageError)]
        if damaged:
            return damaged[0]
        if cut := self._cut():
            return ScriptError(DAMAGED_FILE.format(cut[0], "it ends before the first Raft line"))
        for pattern, sentences, _ in self._programs.values():
            names = [name for name, program in self._programs.items() if program.pattern is pattern]
            start = NO_ELECTIONS.format(pattern.title, some_names(names))
            return ScriptError(". ".join([start, *sentences, *self._causes[:1]]))
        if self._quiet:
            return UnknownLogsError(". ".join([self._unknown_text(), *self._causes[:1]]))
        reasons = self._reasons()
        if len(reasons) == 1:
            return ScriptError(reasons[0])
        example = f". For example, {reasons[0]}" if reasons else ""
        return ScriptError(f"no logs found in {inputs_title(self._names)}{example}")

    def _unknown_text(self) -> str:
        names = some_names([source.name for source in self._quiet])
        start = f"{names} {'has' if len(self._quiet) == 1 else 'have'} no lines"
        if self._pattern is not None:
            return (
                f"{start} that match the “{self._pattern.title}” pattern. To see the lines while you edit the "
                "pattern, open the app and choose Home › Read logs from a real cluster › Import a log…"
            )
        return (
            f"{start} about Raft that raftviz recognizes. raftviz can read these logs: {known_programs()}. For "
            "any other program, describe its lines in a pattern. Use --pattern, or choose "
            "Home › Read logs from a real cluster › Import a log… in the app"
        )


def known_programs() -> str:
    """Return the list of the logs that raftviz recognizes without a pattern of the user."""
    return "; ".join(
        f"{pattern.title} ({pattern.scope})" if pattern.scope else pattern.title
        for pattern in shipped_patterns()
    )


def _is_own(source: LogSource) -> bool:
    """Return whether a file is from raftviz. Recordings and pages quote the lines of logs."""
    with source.open() as file:
        return is_own_document(file.read(1 << 12))
