"""Name logs for people, and find the names of their servers in the names of the files and folders."""

import re
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from raftviz.extras.report.reading.log_source import LogSource
from raftviz.system.input_copy import InputName
from raftviz.system.text_rules import without_control_characters
from raftviz.system.word_lists import listed

_ENDINGS = re.compile(
    r"""(?<=.)(?:[-_.]\d{4}-?\d\d-?\d\d(?:[-_T.]?\d\d){0,6}\d?Z?)?  # the date of a rotated file
    (?:\.(?:log|txt|out|err|jsonl?|ndjson|csv)(?:[-_.].*)?|(?:\.(?:gz|bz2|xz|zip|tar|tgz))+)$""",
    re.VERBOSE | re.IGNORECASE,
)
_ADDRESS = re.compile(r"\d+(?:\.\d+){3}")


class LogOrigin(NamedTuple):
    """Where a log comes from."""

    short: str
    """The name for people, if no other log has the same name."""
    long: str
    parts: tuple[str, ...]
    """The names of all folders and archives, and of the file. A pipe has none."""

    def inside(self, parts: tuple[str, ...]) -> "LogOrigin":
        """Return the place of a member of the archive at this place."""
        inner = without_control_characters("/".join(parts))
        return LogOrigin(f"{self.short}/{inner}", f"{self.long}/{inner}", self.parts + parts)


def some_names(names: Sequence[str]) -> str:
    """Return names as a short text: “a, b and c”, or “a, b, c and 7 other files”."""
    return listed(names if len(names) < 6 else [*names[:3], f"{len(names) - 3:,} other files"])


def inputs_title(names: Sequence[InputName]) -> str:
    """Return a title for the files and folders that the user has named."""
    short = [
        (Path(name).absolute().name or name) if isinstance(name, str) else name for name in names
    ]
    return without_control_characters(some_names([str(source) for source in short]))


def name_sources(places: Mapping[LogSource, LogOrigin]) -> None:
    """Give each log a different name."""
    counts = Counter(place.short for place in places.values())
    given: Counter[str] = Counter()
    for source, place in places.items():
        name = without_control_characters(place.short if counts[place.short] == 1 else place.long)
        given[name] += 1
        source.name = name if given[name] == 1 else f"{name} ({given[name]})"


def set_stems(places: Mapping[LogSource, LogOrigin]) -> None:
    """Set the stems of the logs of one cluster: “n1” for n1.log and n1.log.2.gz, and “a” for a/raft.log."""
    files = {source: place.parts for source, place in places.items() if place.parts}
    stems = _stems([parts[-1] for parts in files.values()])
    if len({parts[:-1] for parts in files.values()}) > 1:
        # Kubernetes numbers the logs of a container, in a folder for each pod.
        numbered = [parts for parts in files.values() if stems[parts[-1]].isdecimal()]
        if len({parts[-1] for parts in numbered}) < len(numbered):
            stems |= {parts[-1]: "0" for parts in numbered}
    groups: dict[str, list[tuple[str, ...]]] = defaultdict(list)
    for parts in files.values():
        groups[stems[parts[-1]]].append(parts)
    folders = {stem: _folder_names(group) for stem, group in groups.items()}
    uses = Counter(name for names in folders.values() for name in set(names.values()))
    for source, parts in files.items():
        stem = stems[parts[-1]]
        folder = folders[stem].get(parts[:-1], "")
        if folder and uses[folder] > 1:
            # The folder contains the logs of several servers. Files with other names are rotated logs.
            is_rotated = len({parts[-1] for parts in groups[stem]}) == len(groups[stem])
            folder = "" if is_rotated else f"{folder}/{stem}"
        source.stem = without_control_characters(folder or stem)


def _stems(names: Sequence[str]) -> dict[str, str]:
    """Return the shortest beginnings of file names that keep different logs apart."""
    whole = {name: _ENDINGS.sub("", name) for name in names}
    known = set(whole.values())
    for name, stem in whole.items():
        base, _, number = stem.rpartition(".")
        if number.isdecimal() and base in known:  # raft.1.log beside raft.log
            whole[name] = base
    firsts = Counter(stem.split(".")[0] for stem in set(whole.values()))
    return {
        name: stem if firsts[first := stem.split(".")[0]] > 1 or _ADDRESS.search(stem) else first
        for name, stem in whole.items()
    }


def _folder_names(files: Sequence[tuple[str, ...]]) -> dict[tuple[str, ...], str]:
    """If files are in different folders, return the parts of their paths that differ."""
    folders = list({parts[:-1] for parts in files})
    if len(folders) == 1:
        return {}
    start = _equal_parts(folders)
    end = _equal_parts([folder[start:][::-1] for folder in folders])
    names = {}
    for folder in folders:
        differing = folder[start : len(folder) - end] or folder[start - 1 : start]
        names[folder] = "/".join(dict.fromkeys(_ENDINGS.sub("", part) for part in differing))
    return names


def _equal_parts(paths: Sequence[tuple[str, ...]]) -> int:
    """Return the number of parts with which all paths begin."""
    return sum(1 for _ in takewhile(lambda parts: len(set(parts)) == 1, zip(*paths, strict=False)))
