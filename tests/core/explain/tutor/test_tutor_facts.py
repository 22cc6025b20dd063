"""Compare the facts in the text for a tutor with the records of random runs."""

import re
from collections import Counter

import pytest

from raftviz.core.explain.tutor.event_lines import event_lines
from raftviz.core.explain.tutor.state_lines import state_lines
from raftviz.core.sim.events import ActionPerformed, Lost, TimedOut
from raftviz.core.sim.host import Host
from raftviz.raft.server import Candidate, Leader, role_name
from tests.core.explain.pages.faulty_runs import faulty_run


def servers_in(text):
    return [int(number) for number in re.findall(r"S(\d+)", text)]


def told_losses(lines):
    """Count the lost messages of each link between two servers, and of all links."""
    links, total = set(), 0
    for line in lines:
        when, _, text = line.partition(": ")
        if found := re.search(r" from (.+?) to (.+?) was (lost|dropped)", text):
            pairs = {(a, b) for a in servers_in(found[1]) for b in servers_in(found[2])}
            names = max(len(re.split(", | and ", found[at])) for at in (1, 2))
            counted = re.search(r"\((\d+) in all\)", when)
            total += int(counted[1]) if counted else max(names, len(when.split(", ")))
            links |= pairs
    return links, total


def text_faults(moment):
    lines = event_lines(moment, 1_000_000)
    text, records = "\n".join(lines), [*moment.branch.records(0, moment.count)]
    assert "To keep this short" not in text
    lost = [record.event.flight for record in records if isinstance(record.event, Lost)]
    links = {(it.source, it.target) for it in lost if min(it.source, it.target) > 0}
    if told_losses(lines) != (links, len(lost)):
        yield f"losses: {told_losses(lines)} instead of {links, len(lost)}"
    if text.count("Action: ") != sum(
        isinstance(record.event, ActionPerformed) for record in records
    ):
        yield "actions"
    yield from election_faults(moment, records, text)
    yield from state_faults(moment)


def election_faults(moment, records, text):
    wins, votes, silences = set(), set(), Counter()
    for record in records:
        if not (isinstance(record.before, Host) and isinstance(record.after, Host)):
            continue
        old, new = record.before.server, record.after.server
        if isinstance(new.role, Leader) and not isinstance(old.role, Leader):
            wins.add((new.id, new.current_term))
        is_new = (old.voted_for, old.current_term) != (new.voted_for, new.current_term)
        if (
            is_new
            and new.voted_for not in (0, new.id)
            and not isinstance(record.event, ActionPerformed)
        ):
            votes.add((new.id, new.voted_for, new.current_term))
        is_timeout = isinstance(record.event, TimedOut) and isinstance(new.role, Candidate)
        if is_timeout and is_new and record.before.timer_cause >= 0:
            since_us = moment.branch[record.before.timer_cause].time_us
            silences[round((record.time_us - since_us) / 1000)] += 1
    if {(int(a), int(b)) for a, b in re.findall(r"S(\d+) won term (\d+)", text)} != wins:
        yield "wins"
    told_votes = {
        (voter, int(candidate), int(term))
        for voters, candidate, term in re.findall(
            r"((?:S\d+(?:, | and )?)+) voted for S(\d+) in term (\d+)", text
        )
        for voter in servers_in(voters)
    }
    if told_votes != votes:
        yield f"votes: {told_votes ^ votes}"
    told = {
        int(it.replace(",", "")) for it in re.findall(r"had been running for ([\d,]+) ms", text)
    }
    if not moment.network.is_whiteboard and not told >= silences.keys():
        yield f"silences: {silences.keys() - told}"


def state_faults(moment):
    present = "\n".join(state_lines(moment))
    for host in moment.state.hosts.values():
        server = host.server
        start = f"S{host.id}: {role_name(server)}, term {server.current_term}"
        if host.is_up and server.current_term and start not in present:
            yield start


SEEDS = [1, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 6))]


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize(
    ("action", "options"),
    [
        ("loss 0%", {}),
        ("loss 20%", {}),
        ("loss 0%", {"pre_vote": True, "check_quorum": True}),
        ("loss 0%", {"snapshot_every": 2}),
        ("variant-on half_of_votes_wins", {}),
    ],
)
def test_the_text_agrees_with_the_records(action, options, seed):
    assert [*text_faults(faulty_run(seed, action, **options).at())] == []
