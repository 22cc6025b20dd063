"""Find the student's lines in the stacks that Go prints, and describe crashes and hangs."""

import re
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path, PurePosixPath

import attrs

from raftviz.extras.check.child_process import readable
from raftviz.extras.check.program import ProgramError, Trouble

SHOWN_LINES = 20

_HEADER = re.compile(r"goroutine (\d+) .*?\[([^,\]]+)(.*)\]:")
_PLACE = re.compile(r"\s+(.+\.go):(\d+)(?: .*)?$")
_PANIC = re.compile(r"(?:panic|fatal error): (.*?)(?: \[recovered.*)?$")
_LOG_TIME = re.compile(r"^[\d/]{10} [\d:.]+ ")
_LOCKING = re.compile(r"sync\.\(\*(?:RW)?Mutex\)\.R?Lock")
_MUTEX = re.compile(r"([\w.]+)\.R?Lock\(\)")
_SHOWN_PLACES = 3
_WAITS = {"chan send": " to send on a channel", "chan receive": " to receive from a channel"}


@attrs.define
class Goroutine:
    """A goroutine. ``place`` is its innermost line in the lab's package, such as ``raft.go:12``."""

    state: str
    is_in_bubble: bool
    place: str = ""
    is_locking: bool = False
    entry: str = ""
    """Its outermost function in the lab's package."""
    number: int = 0

    @property
    def wait(self) -> str:
        """Where and for what it waits, such as “at raft.go:12 to send on a channel”."""
        reason = next((text for key, text in _WAITS.items() if self.state.startswith(key)), "")
        return f"at {self.place}{' for a mutex' if self.is_locking else reason}"

    @property
    def is_active(self) -> bool:
        """Whether it runs, or would run if it had a processor."""
        return self.state.startswith(("run", "syscall", "preempted", "GC ", "IO wait", "copystack"))


@attrs.frozen
class Deadlock:
    """What the driver knows about a hang. ``holder`` and ``caller`` are numbers of goroutines."""

    lock: str = ""
    """The line that has locked a mutex for which a goroutine waits."""
    holder: int = 0
    call: str = ""
    """The method that the service has called, and that does not return."""
    caller: int = 0
    is_reader: bool = False

    def cause(self, goroutines: Sequence[Goroutine], package: Path) -> str:
        """Return the lines that wait for each other, in words."""
        own = {goroutine.number: goroutine for goroutine in goroutines if goroutine.place}
        holder, caller, parts = own.get(self.holder), own.get(self.caller), []
        # After sync.Cond's Wait, only the caller's line names the mutex.
        mutex = _mutex_name(package, self.lock, caller.place if caller else "")
        if self.lock:
            then = f"holds it while waiting {holder.wait}" if holder else "doesn't unlock it"
            parts.append(f"a goroutine locks {mutex} at {self.lock} and {then}")
        elif waits := {
            goroutine.wait
            for goroutine in own.values()
            if goroutine.state.startswith("chan send") and goroutine is not caller
        }:
            parts.append(f"a goroutine is waiting {min(waits)}")
        # The same deadlock has the same sentence, whichever call runs into it.
        is_in_cycle = self.is_reader and holder is not None and not holder.is_locking
        if self.call and (not self.lock or (is_in_cycle and caller is not holder)):
            who = "the applyCh reader" if self.is_reader else "the service"
            wait = caller and (f"at {caller.place} for {mutex}" if self.lock else caller.wait)
            result = f"waits {wait}" if wait else "doesn't return"
            parts.append(f"{who} calls {self.call}, which {result}")
        return ". Meanwhile, ".join(parts)


def _mutex_name(package: Path, *places: str) -> str:
    for place in places:
        file, _, line = place.partition(":")
        with suppress(OSError, ValueError, IndexError):
            text = (package / file).read_text("utf-8", "replace").split("\n")[int(line) - 1]
            if found := _MUTEX.search(text):
                return f"the mutex {found[1]}"
    return "a mutex"


def goroutines_in(lines: Sequence[str], package: Path) -> list[Goroutine]:
    """Return the goroutines in Go's printout."""
    found: list[Goroutine] = []
    function = ""
    for line in lines:
        if header := _HEADER.match(line):
            found.append(
                Goroutine(header[2], "synctest bubble" in header[3], number=int(header[1]))
            )
        elif not (place := _PLACE.match(line)):
            function = line
        elif found and not function.startswith("created by"):
            file = PurePosixPath(place[1].replace("\\", "/"))
            last = found[-1]
            last.is_locking |= not last.place and bool(_LOCKING.search(function))
            if file.parent.name == package.name and file.name != "raftviz_test.go":
                last.place = last.place or f"{file.name}:{place[2]}"
                last.entry = function.rpartition("(")[0]
    return found


def crash_error(code: int | None, lines: Sequence[str], package: Path) -> ProgramError:
    """Describe the end of a process from its standard error."""
    for number in reversed(range(len(lines))):
        if panic := _PANIC.search(lines[number]):
            message = re.sub(r"0x[0-9a-f]+", "0x…", panic[1]).rstrip(".")
            at = _at(goroutines_in(lines[number:], package)[:1])
            shown = [*lines[: number + 1][-SHOWN_LINES // 2 :], *lines[number + 1 :]]
            return ProgramError(
                Trouble.CRASH, f"The program panics{at}: {message}.", shown[:SHOWN_LINES]
            )
    sentence = f"The program exits with code {code}."
    return ProgramError(Trouble.CRASH, sentence, lines[-SHOWN_LINES:])


def reported_error(
    trouble: str, text: str, goroutines: Sequence[Goroutine], lines: Sequence[str]
) -> ProgramError:
    """Describe a trouble that the driver has reported."""
    text = readable(_LOG_TIME.sub("", text).strip().partition("\n")[0].encode()).rstrip(".")
    if trouble == "fatal":
        sentence = f"The program calls log.Fatal{_at(goroutines)}: {text}."
        return ProgramError(Trouble.CRASH, sentence, lines)
    if trouble == Trouble.HANG:
        return hang_error(text, goroutines, lines)
    beginning = {
        Trouble.FLOOD: "The program",
        Trouble.UNFINISHED: "The program isn't finished:",
    }.get(Trouble(trouble), "The program can't continue:")
    return ProgramError(Trouble(trouble), f"{beginning} {text}.", lines)


def hang_error(cause: str, goroutines: Sequence[Goroutine], lines: Sequence[str]) -> ProgramError:
    """Describe goroutines that wait for ever. The lines list where they wait, unless they sleep."""
    own = [goroutine for goroutine in goroutines if goroutine.place]
    sentence = f"The program hangs: {cause}."
    waits = {
        f"{goroutine.place}: a goroutine is waiting "
        f"({'mutex' if goroutine.is_locking else goroutine.state.removesuffix(' (durable)')})"
        for goroutine in own
        if not goroutine.state.startswith("sleep")
    }
    return ProgramError(
        Trouble.HANG,
        sentence,
        [*lines[-SHOWN_LINES // 2 :], *sorted(waits)],
        is_diagnosed=".go:" in cause,
    )


def busy_error(goroutines: Sequence[Goroutine], lines: Sequence[str]) -> ProgramError:
    """Describe a loop that uses the processor and never waits."""
    at = _at(goroutines)
    return ProgramError(Trouble.HANG, f"The program hangs: it's stuck in a busy loop{at}.", lines)


def _at(goroutines: Sequence[Goroutine]) -> str:
    places = sorted({goroutine.place for goroutine in goroutines if goroutine.place})[
        :_SHOWN_PLACES
    ]
    return f" at {', '.join(places)}" if places else ""
