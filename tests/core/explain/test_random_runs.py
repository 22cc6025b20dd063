"""Causes of all events in random runs with every kind of fault."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex, causality_indexes
from raftviz.core.explain.pages.answer_form import MOST_SENTENCES, MOST_WORDS
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.world import World
from raftviz.raft import reasons as why
from raftviz.raft.messages import (
    AppendEntriesResponse,
    InstallSnapshotResponse,
    Message,
    RequestVoteResponse,
)
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Server
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.explain.answer_texts import cited_events, event_page
from tests.random_runs import runs
from tests.tools.search.random_run import run_random

RUNS = range(runs(3, 100))
ACTS = 60


@lru_cache(maxsize=8)
def causality_of_run(seed: int) -> CausalityIndex:
    history = run_random(seed, ACTS).history
    causality = CausalityIndex(history, history.root)
    causality.extend()
    return causality


@lru_cache(maxsize=8)
def events_with_causes(causality: CausalityIndex) -> list[tuple[int, Record, list[int]]]:
    """Return every event with its number and the events that its page cites."""
    branch = causality.branch
    return [(n, r, cited_events(event_page(causality, n))) for n, r in enumerate(branch.records())]


def holds(branch: Branch, server: int, count: int, index: int, term: int) -> bool:
    """Return whether an entry was on a server's disk, or in its snapshot, after ``count`` events."""
    number = branch.last_change(server, count)
    assert number is not None
    host = branch[number].after
    assert isinstance(host, Host)
    log = host.disk.durable.log
    return index < log.snapshot_index or log.term_at(index) == term


def server_after(record: Record) -> Server:
    """Return the state of the server that an event changed."""
    assert isinstance(record.after, Host)
    return record.after.server


def explanations(
    causality: CausalityIndex, reason: why.Reason
) -> list[tuple[int, Mapping[str, Any], list[Record]]]:
    """Return each event that gives a reason: its number, the reason's values and its causes."""
    branch = causality.branch
    return [
        (number, because.values, [branch[link] for link in links])
        for number, record, links in events_with_causes(causality)
        for because in record.because
        if because.reason is reason
    ]


def messages(record: Record, source: int, target: int) -> list[Message]:
    """Return the messages from ``source`` to ``target`` that an event sent or delivered."""
    flights = [*record.flights]
    if isinstance(record.event, Delivered):
        flights.append(record.event.flight)
    return [f.message for f in flights if (f.source, f.target) == (source, target)]


def acknowledges(record: Record, server: int, leader: int, index: int) -> bool:
    """Return whether an event sent or delivered a server's acknowledgement of an entry."""
    return any(
        (isinstance(m, AppendEntriesResponse) and m.success and m.match_index >= index)
        or (isinstance(m, InstallSnapshotResponse) and m.installed)
        for m in messages(record, server, leader)
    )


def grants_vote(record: Record, voter: int, candidate: int, term: int) -> bool:
    """Return whether an event sent or delivered a vote for a candidate."""
    return any(
        isinstance(m, RequestVoteResponse) and m.vote_granted and m.term == term
        for m in messages(record, voter, candidate)
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", RUNS)
class TestEveryRun:
    def test_causes_do_not_follow_their_effects(self, seed: int) -> None:
        for number, _, links in events_with_causes(causality_of_run(seed)):
            assert all(0 <= link <= number for link in links)

    def test_an_answer_is_short(self, seed: int) -> None:
        causality = causality_of_run(seed)
        for number in range(len(causality.branch)):
            sentences = [str(part.text) for part in event_page(causality, number).sentences]
            assert 0 < len(sentences) <= MOST_SENTENCES
            assert len(" ".join(sentences).split()) <= MOST_WORDS, sentences

    def test_a_commit_is_caused_by_the_acknowledgements_of_a_majority(self, seed: int) -> None:
        causality = causality_of_run(seed)
        branch, initial = causality.branch, causality.history.settings.cluster.configuration
        for number, values, causes in explanations(causality, why.LEADER_COMMITS):
            leader, index = values["me"], values["index"]
            term = server_after(branch[number]).log.term_at(index)
            assert term is not None
            # A leader uses the latest configuration in its log. It can append the next one in this event.
            members = branch[number].before.server.log.configuration or initial
            assert is_quorum(values["holders"], members)
            for server in values["holders"]:
                assert holds(branch, server, number + 1, index, term)
                # The page of a leader that has removed itself is about its stepping down.
                if server != leader and leader in values["holders"]:
                    assert any(acknowledges(cause, server, leader, index) for cause in causes)

    def test_an_election_is_caused_by_the_votes_of_a_majority(self, seed: int) -> None:
        causality = causality_of_run(seed)
        initial = causality.history.settings.cluster.configuration
        for number, values, causes in explanations(causality, why.WIN_ELECTION):
            candidate, term = values["me"], values["term"]
            members = server_after(causality.branch[number]).log.configuration or initial
            assert is_quorum(values["granted"], members)
            for voter in values["granted"] - {candidate}:
                assert any(grants_vote(cause, voter, candidate, term) for cause in causes)

    def test_the_origin_of_an_entry_is_the_event_that_added_it_to_the_log(self, seed: int) -> None:
        causality = causality_of_run(seed)
        branch = causality.branch
        for number, record in enumerate(branch.records()):
            host = record.after
            if number % 7 or not isinstance(host, Host):
                continue
            log = host.server.log
            for index in {log.last_index, log.last_index // 2, log.snapshot_index + 1}:
                entries = log.slice(index, index)
                if not entries:
                    continue
                origin = causality.entry_event(host.id, index, number + 1)
                assert origin >= 0  # random runs begin with empty logs
                before = branch[origin].before
                assert isinstance(before, Host)
                assert before.server.log.slice(index, index) != entries
                after = server_after(branch[origin]).log
                if after.snapshot_index < index:
                    assert after.slice(index, index) == entries


@pytest.mark.slow
@pytest.mark.parametrize("reason", [why.LEADER_COMMITS, why.WIN_ELECTION])
def test_the_random_runs_have_commits_and_elections(reason: why.Reason) -> None:
    assert any(explanations(causality_of_run(seed), reason) for seed in RUNS)


class TestIncrementalIndex:
    @pytest.mark.slow
    def test_indexing_in_chunks_gives_the_same_causes(self) -> None:
        whole = causality_of_run(3)
        pieces = CausalityIndex(whole.history, whole.branch)
        while not pieces.extend(17):
            pass
        assert events_with_causes(pieces) == events_with_causes(whole)

    @pytest.mark.parametrize("seed", range(runs(2, 50)))
    def test_a_branch_shares_only_the_events_before_its_fork(self, seed: int) -> None:
        history = run_random(seed, ACTS).history
        root = CausalityIndex(history, history.root)
        root.extend()
        fork = len(history.root) // 2
        world = World.at(history, history.root, count=fork, new_branch="another")
        RandomUser(world, swarm=True).visit(20)
        causality = CausalityIndex(history, world.branch, root)
        causality.extend()
        assert len(world.branch) > fork
        for server in world.hosts:
            changed = [
                number
                for number, record in enumerate(world.branch.records())
                if record.part == server
                and record.before.server.current_term != record.after.server.current_term
            ]
            facts = causality.facts.backwards(("term", server), len(world.branch))
            assert [event for event, _ in facts] == changed[::-1]

    def test_the_index_of_a_branch_includes_its_parent(self) -> None:
        history = run_random(4, ACTS).history
        fork = len(history.root) // 2
        world = World.at(history, history.root, count=fork, new_branch="another")
        RandomUser(world, swarm=True).visit(5)
        causality = causality_indexes(history).of(world.branch)
        assert any(causality.facts.last(("term", server), fork) for server in world.hosts)
