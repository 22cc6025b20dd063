"""The history of a real cluster, saved as a recording and opened later."""

from pathlib import Path

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.properties.checker import Checker
from raftviz.core.recordings.reader import RecordingReader
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.sim.history import History, Record
from raftviz.core.sim.history_tail import HistoryTail
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.server import Follower, Leader
from tests.core.explain.answer_texts import cited_events, event_page
from tests.live.manual_cluster import ManualCluster
from tests.live.replayed import replayed

ELECTIONS = 3


def opened(history: History) -> tuple[History, Checker]:
    """Save a history as a recording, open this recording, and check the properties of Raft."""
    lines = [f"{line}\n".encode() for line in recording_lines(history)]
    checkers: list[Checker] = []

    def watch(opened: History) -> Checker:
        checkers.append(Checker(opened))
        return checkers[0]

    reader = RecordingReader(lambda: lines, watch)
    for _ in reader.read():
        pass
    return reader.history, checkers[0]


def wins(record: Record) -> bool:
    """Return whether a server won an election in this event."""
    before, after = record.before, record.after
    return (
        isinstance(before, Host)
        and isinstance(after, Host)
        and not isinstance(before.server.role, Leader | Follower)
        and isinstance(after.server.role, Leader)
    )


def run_elections(cluster: ManualCluster) -> None:
    """Let the servers run until several of them were leaders."""
    leaders: set[tuple[int, int]] = set()
    while len(leaders) < ELECTIONS:
        cluster.step()
        servers = [process.live.server for process in cluster.running.values()]
        leaders |= {(s.id, s.current_term) for s in servers if isinstance(s.role, Leader)}


def elections_in(history: History) -> list[int]:
    """Return the events in which servers won elections."""
    return [at for at, record in enumerate(history.root.records()) if wins(record)]


@pytest.mark.long
@pytest.mark.parametrize("part", ["whole", "end"])
def test_the_recording_passes_all_checks_and_explains_each_election(
    part: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    options = Options(pre_vote=True, check_quorum=True, snapshot_every=50)
    settings = Settings(
        servers=3, heartbeat_us=ms(1), election_timeout_us=(ms(5), ms(10)), options=options
    )
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch)
    run_elections(cluster)
    cluster.finish()
    world, _ = replayed(settings, tmp_path)
    history = world.history
    if part == "end":
        tail = HistoryTail(history, elections_in(history)[0] + 1)
        tail.copy(len(history.root), lambda *_: None)
        history = tail.history
    history, checker = opened(history)
    assert checker.violations == []
    causality = CausalityIndex(history, history.root, None)
    causality.extend()
    assert len(elections_in(history)) == ELECTIONS - (part == "end")
    for number in elections_in(history):
        record = history.root[number]
        votes = {*cited_events(event_page(causality, number))} - {number}
        assert record.because
        assert votes
