"""Run three copies of a lab with Go's race detector, in real time.

The detector reports only races that have happened, so a race needs no second run.
"""

import re
import tempfile
import threading
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path, PurePosixPath

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.go_lab.build import build
from raftviz.extras.check.go_lab.group import LabExecutable, LabGroup
from raftviz.extras.check.go_lab.lab_program import LabProgram
from raftviz.extras.check.go_lab.layout import find_layout
from raftviz.extras.check.go_lab.service import Service
from raftviz.extras.check.program import Envelope, ProgramError
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.outcome import Result, SituationOutcome
from raftviz.extras.check.transcript import Transcript
from raftviz.raft.log import Command

_SERVERS = (1, 2, 3)
_NO_EVENTS = Transcript(len(_SERVERS), 1, 0, (), has_copies=True)

_CUT_OFF = (0, 1, 2, 3, 0)
"""The server that is cut off in each phase. So each leader is replaced once."""
_WRITES_IN_PHASE = 15
_WRITE_DISTANCE_S = 0.1
_SHOWN_RACES = 10

_ACCESS = re.compile(r"^(?:Previous )?(?:atomic )?(read|write) at .*\n((?: .*\n)+)", re.I | re.M)
_PLACE = re.compile(r"^ +(.+\.go):(\d+)", re.MULTILINE)

RACES = CheckCase(
    "data-races",
    "Three copies of your program run under Go's race detector",
    "log",
    Severity.SAFETY,
    LabPart.LOG,
    lambda *_: SituationOutcome(
        Result.NOT_REACHED, _NO_EVENTS, "The race detector needs a separate build."
    ),
)


def find_races(folder: Path, cancelled: threading.Event) -> dict[CheckCase, list[SituationOutcome]]:
    """Build and run the lab in a folder, and return outcomes for a judgement. Raises CheckCancelledError."""
    with tempfile.TemporaryDirectory(prefix="raftviz-", ignore_cleanup_errors=True) as name:
        scratch, obstacle = Path(name).resolve(), ""
        try:
            layout = find_layout(folder)
            file = build(layout, scratch, cancelled, detects_races=True)
        except ProgramError as error:
            reason = " ".join([str(error), *(f"Go reports: “{line}”" for line in error.lines[-1:])])
            return {RACES: [SituationOutcome(Result.NOT_REACHED, _NO_EVENTS, reason)]}
        program = LabProgram(LabExecutable(file, layout.package, cancelled, is_virtual=False))
        try:
            with closing(program.open(len(_SERVERS))) as group:
                _run_cluster(group)
        except ProgramError as error:
            obstacle = f"The race detector run ended early. {error}"
        reports = [path.read_text("utf-8", "replace") for path in scratch.glob("*/race.*")]
    if races := sorted(set(races_in("".join(reports), layout.package))):
        sentence = f"The program has a data race: {races[0]}, with no lock to synchronize them."
        lines = tuple(f"Another data race: {race}." for race in races[1:_SHOWN_RACES])
        return {RACES: [SituationOutcome(Result.FAILED, _NO_EVENTS, sentence, lines=lines)] * 2}
    return {
        RACES: [
            SituationOutcome(
                Result.NOT_REACHED if obstacle else Result.PASSED, _NO_EVENTS, obstacle
            )
        ]
    }


def races_in(reports: str, package: Path) -> Iterator[str]:
    """Describe each race in Go's reports whose two accesses both come from the lab's package."""
    for report in reports.split("WARNING: DATA RACE"):
        accesses = sorted(
            (kind.lower(), _own_place(stack, package)) for kind, stack in _ACCESS.findall(report)
        )
        if len(accesses) == 2 and all(place for _, place in accesses):
            (kind, place), (other_kind, other_place) = accesses
            yield (
                f"one goroutine {kind}s a variable at {place} and another {other_kind}s it at {other_place}"
            )


def _own_place(stack: str, package: Path) -> str:
    if ".Make()" in stack:
        return ""  # The driver starts the copies concurrently, but the course's tests do not.
    for name, line in _PLACE.findall(stack):
        file = PurePosixPath(name.replace("\\", "/"))
        if file.parent.name == package.name and not file.name.startswith("raftviz"):
            return f"{file.name}:{line}"
    return ""


def _run_cluster(group: LabGroup) -> None:
    """The service begins late: unfinished snapshots can crash, and its reports hide races in GetState."""
    for server in _SERVERS:
        group.start(server)
    for phase, cut_off in enumerate(_CUT_OFF):
        for number in range(1, _WRITES_IN_PHASE + 1):
            for server in _SERVERS:
                group.write(server, Command(f"x={phase * _WRITES_IN_PHASE + number}"))
                group.get_state(server)
            _pass_messages(group, cut_off)
        if phase == len(_CUT_OFF) // 2:
            for server in _SERVERS:
                group.serve(server, Service(gets_state=True, snapshot_every=5))


def _pass_messages(group: LabGroup, cut_off: int) -> None:
    end_s = group.time_s + _WRITE_DISTANCE_S
    while (left_s := end_s - group.time_s) > 0:
        for output in group.observe(left_s):
            if not isinstance(output, Envelope):
                continue
            if output.reply_to is None and cut_off in (output.sender, output.receiver):
                group.lose(output)
            else:
                group.send(output)
