"""Divide logs into clusters. Terms and votes of different clusters or tests have nothing to do with each other.

Boundaries and the ids of clusters divide the lines before their servers are known, because two clusters can
use the same names. A cluster that starts again without its data shows only in the terms of its servers.
"""

from array import array
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Generator, Iterable, Sequence
from itertools import combinations, groupby
from operator import attrgetter

from raftviz.extras.report.attribution.log_parts import LogPart, Signature
from raftviz.extras.report.attribution.server_names import ServerNames
from raftviz.extras.report.times.clocks import ALL_ZONES_US

_PROCESS_EVENTS = ("start", "stop", "panic")

FIRST_ELECTION = 2
"""The highest term in which a new cluster holds its first election."""


def has_dates(part: LogPart) -> bool:
    """Return whether the times of a part can be compared with those of other files."""
    return part.log.time_kind not in ("relative", "none") and bool(part.log.alive)


def by_runs(parts: Sequence[LogPart]) -> list[list[LogPart]]:
    """Divide lines at the boundaries between tests."""
    runs: dict[tuple[int, ...], list[LogPart]] = defaultdict(list)
    cuts = _cuts([part for part in parts if has_dates(part)])
    for file, found in groupby(parts, lambda part: part.stream.file):
        own = list(found)
        is_whole = _has_several_servers(own)
        seen: set[str] = set()
        jumps = 0
        for (run, _), same in groupby(own, lambda part: (part.run, part.stream.section)):
            section = list(same)
            names = {name for part in section for name in part.own_names}
            if is_whole and names & seen:  # the servers count their time from the start again
                jumps, seen = jumps + 1, set()
            seen |= names
            for part in section:
                if has_dates(part):
                    runs[-1, bisect_right(cuts, part.place)].append(part)
                else:
                    runs[(file, run, jumps) if is_whole else (-1, run)].append(part)
    found_runs = [runs[key] for key in sorted(runs)]
    return _without_halves([run for run in found_runs if any(map(_has_content, run))])


def _has_several_servers(parts: Sequence[LogPart]) -> bool:
    return (
        len({name for part in parts for name, key in part.own_names.items() if key == "server"}) > 1
    )


def _has_content(part: LogPart) -> bool:
    return any(signature.event != "boundary" for signature in part.first_us)


def _without_halves(runs: list[list[LogPart]]) -> list[list[LogPart]]:
    """Join the runs of different files if no server is in both. Each file then has a part of the cluster."""
    names = [{name for part in run for name in part.own_names} for run in runs]
    files = [{part.stream.file for part in run} for run in runs]
    is_one = all(
        names[run_number].isdisjoint(names[other]) and files[run_number].isdisjoint(files[other])
        for run_number, other in combinations(range(len(runs)), 2)
    )
    is_one = is_one and not any(part.run for run in runs for part in run)
    return [[part for run in runs for part in run]] if is_one and runs else runs


def _cuts(parts: Sequence[LogPart]) -> list[tuple[int, int, int]]:
    """Return when another cluster begins. Several servers can each log the same boundary."""
    cuts: list[tuple[int, int, int]] = []
    writers: set[object] = set()
    for part in sorted(parts, key=attrgetter("place")):
        if part.has_event("boundary"):
            if not writers or part.stream[:2] in writers:
                cuts.append(part.place)
                writers.clear()
            writers.add(part.stream[:2])
    return cuts


def by_ids(parts: Sequence[LogPart]) -> Generator[None, None, dict[str, list[LogPart]]]:
    """Divide lines by the id of their cluster. Raises ScriptError if each cluster has its own files."""
    ids = {part: {signature.cluster for signature in part.first_us} - {""} for part in parts}
    every = set().union(*ids.values())
    if len(every) <= 1:
        return {"": list(parts)}
    _check_files(ids)
    clusters: dict[str, list[LogPart]] = defaultdict(list)
    homes: dict[str, set[str]] = defaultdict(set)
    for part in parts:
        for signature in part.first_us:
            for _, name in signature.own if signature.cluster else ():
                homes[name].add(signature.cluster)
    latest: dict[object, set[str]] = {}
    unknown: list[LogPart] = []
    for part in parts:
        yield
        own = [homes[name] for name in part.own_names if len(homes[name]) == 1]
        found = ids[part].union(*own) or latest.get(part.stream, set())
        latest[part.stream] = found
        if len(found) == 1:
            clusters[min(found)].append(part)
        elif found:
            for cluster, places in _places(part, found, homes):
                clusters[cluster].append(part.chosen(places))
                yield
        else:
            unknown.append(part)
    names = {cluster: _names_in(own) for cluster, own in clusters.items()}
    for part in unknown:
        mine = _names_in([part])
        fitting = [cluster for cluster, theirs in names.items() if mine & theirs]
        clusters[fitting[0] if len(fitting) == 1 else ""].append(part)
    return {cluster: own for cluster, own in clusters.items() if own}


def _names_in(parts: Iterable[LogPart]) -> set[str]:
    return {name for part in parts for signature in part.first_us for name in signature.names}


def _places(
    part: LogPart, every: set[str], homes: dict[str, set[str]]
) -> Iterable[tuple[str, Sequence[int]]]:
    """Return the clusters of a part, each with the places of its lines."""
    clusters = {signature: _clusters_of(signature, every, homes) for signature in part.first_us}
    places: dict[str, array[int]] = defaultdict(lambda: array("I"))
    for at, signature in enumerate(part.signatures):
        for cluster in clusters[signature]:
            places[cluster].append(at)
    return sorted(places.items())


def _clusters_of(signature: Signature, every: set[str], homes: dict[str, set[str]]) -> set[str]:
    """Return the clusters of a line if its part has several. A process can be in several groups of Raft."""
    if signature.cluster:
        return {signature.cluster}
    own = set().union(*(homes[name] for _, name in signature.own))
    if len(own) == 1:
        return own
    is_shared = any(len(found) > 1 for found in homes.values()) or not any(homes.values())
    if is_shared and (signature.event in _PROCESS_EVENTS or not signature.has_state):
        return every
    return set()


def _check_files(ids: dict[LogPart, set[str]]) -> None:
    files: dict[int, dict[str, LogPart]] = defaultdict(dict)
    for part, found in ids.items():
        for cluster in found:
            files[part.stream.file].setdefault(cluster, part)
    if all(len(found) == 1 for found in files.values()):
        (cluster, first), *others = (pair for found in files.values() for pair in found.items())
        other, part = next(pair for pair in others if pair[0] != cluster)
        at = next(at for at, signature in enumerate(part.signatures) if signature.cluster)
        raise part.log.error(
            f"this server is in cluster {other}, but {first.log.source.name} is from cluster {cluster}. Open "
            "logs from one cluster at a time.",
            part.line(at),
        )


def by_members(parts: Sequence[LogPart], names: ServerNames) -> list[list[LogPart]]:
    """Divide servers that never mention each other, if their members or their leaders show two clusters."""
    groups: list[set[str]] = []
    for server in {part.server for part in parts}:
        own = (part for part in parts if part.server == server)
        keys = {names.key(name, part.end_us) for part in own for name in _names_in([part])}
        group = (keys | {server}) - {""}
        group = group.union(*(known_group for known_group in groups if known_group & group))
        groups = [group, *(known_group for known_group in groups if not known_group & group)]
    found = [[part for part in parts if part.server in group] for group in groups]
    if not groups:
        return []
    if len(groups) == 1 or min(map(len, groups)) == 1 or parts[0].log.pattern.trust != "exact":
        return [list(parts)]
    have_members = all(
        any(signature.members for part in own for signature in part.first_us) for own in found
    )
    won = [{term for part in own for term, _ in _wins(part)} for own in found]
    are_apart = all(
        {part.stream for part in run}.isdisjoint(part.stream for part in other)
        for run, other in combinations(found, 2)
    )
    if have_members or (are_apart and any(terms & other for terms, other in combinations(won, 2))):
        return _oldest_first(sorted(found, key=lambda own: (own[0].stream.file, own[0].numbers[0])))
    return [list(parts)]


def _oldest_first(found: list[list[LogPart]]) -> list[list[LogPart]]:
    """Move the clusters that ended days before the others to the beginning."""
    if not all(has_dates(part) for own in found for part in own):
        return found
    recent_us = max(part.end_us for own in found for part in own) - ALL_ZONES_US
    return sorted(found, key=lambda own: min(recent_us, max(part.end_us for part in own)))


def _wins(part: LogPart) -> Iterable[tuple[int, int]]:
    """Yield the terms that a part's server leads, each with the time of its first line as the leader."""
    if not any(signature.role == "leader" for signature in part.first_us):
        return
    won = -1
    for signature, term, time_us in zip(part.signatures, part.terms, part.times, strict=True):
        if signature.role == "leader" and term not in (won, -1):
            won = term
            yield term, time_us


def by_fresh_starts(parts: Sequence[LogPart]) -> Generator[None, None, list[list[LogPart]]]:
    """Divide lines where all servers start again, and one of them wins a term that is already over."""
    if not all(map(has_dates, parts)):
        return [list(parts)]
    ordered = sorted(parts, key=attrgetter("start_us"))
    wins = []
    for part in ordered:
        wins += [(time_us, term, part) for term, time_us in _wins(part)]
        yield
    cuts: list[int] = []
    won: dict[int, tuple[int, str]] = {}
    for time_us, term, part in sorted(wins, key=lambda win: win[0]):
        won_us, winner = won.setdefault(term, (time_us, part.server))
        if won_us < part.start_us and part.has_start:
            cut = _fresh_start(ordered, winner, max(won.values())[0], time_us)
            if cut is not None and not _keeps_term(ordered, cut, term):
                cuts.append(cut)
                won = {term: (time_us, part.server)}
    found = groupby(ordered, lambda part: bisect_right(cuts, part.start_us))
    return [list(own) for _, own in found]


def _fresh_start(parts: Sequence[LogPart], winner: str, after_us: int, until_us: int) -> int | None:
    """Return when a new cluster started, or None if its earlier ``winner`` or another process can still run."""
    started = [part for part in parts if part.start_us > after_us and part.has_start]
    running = [part for part in parts if part.end_us >= until_us >= part.start_us]
    if not {*running} <= {*started} or all(part.server != winner for part in started):
        return None
    latest = {part.server: part.start_us for part in started if part.start_us <= until_us}
    # A log can end early, or have a wrong clock. Then only a low term shows that the cluster is new.
    missing = {part.server for part in parts} - {part.server for part in started}
    terms = (term for part in started for term in part.terms if term >= 0)
    if missing and min(terms, default=0) > FIRST_ELECTION:
        return None
    cut_us = min(latest.values())
    # A new cluster begins with a low term. A single server without its data can show one later.
    is_new = _first_term([part for part in started if part.start_us >= cut_us]) <= FIRST_ELECTION
    return cut_us if is_new else None


def _first_term(parts: Sequence[LogPart]) -> int:
    """Return the term in the earliest line that has one, or 0."""
    lines = (line for part in parts for line in zip(part.times, part.terms, strict=True))
    return min((line for line in lines if line[1] >= 0), default=(0, 0))[1]


def _keeps_term(parts: Sequence[LogPart], cut_us: int, won_again: int) -> bool:
    """Return whether a server starts after the cut in the term that it had before. Its cluster then goes on."""
    is_own = parts[0].log.pattern.is_own  # some known programs begin in a term above 0
    last_terms: dict[str, int] = {}
    show_zero: set[str] = set()  # the servers whose lines show a start without data
    for part in parts:
        at = next((at for at, term in enumerate(part.terms) if term >= 0), None)
        if at is None:
            continue
        term = part.terms[at]
        if part.start_us < cut_us:
            last_terms[part.server] = max(part.terms)
            if term == 0:
                show_zero.add(part.server)
        elif (
            last_terms.pop(part.server, None) == term
            and part.signatures[at].role == "follower"
            and (term > (1 if part.server in show_zero else won_again) or (term and is_own))
        ):
            return True
    return False
