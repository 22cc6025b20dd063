"""The sentence above a comparison, checked against the raw records of both runs."""

import random
import re

import pytest

from raftviz.core.compare.results import BranchResults
from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.linked_cursors import LinkedCursors
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import MessageSelector
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft import messages
from raftviz.raft.server import Candidate, Leader
from raftviz.ui.panels.compare.outcome_text import RunOutcome, outcome_sentence
from raftviz.ui.panels.compare.run_names import RunNames
from tests.ui.panels.compare.raw_tallies import false_tallies

PASSENGERS = {-1: "Ann", -2: "Bob"}


def random_pair(seed):
    """Book two seats, go back to a message in flight, and disturb the run there."""
    rng = random.Random(seed)
    size = rng.choice((3, 5))
    text = (
        f"raft 1\ncluster {size} seed={seed} machine=seats disk=0ms\nrun 320ms\n"
        "request book Ann from C1\nrun 60ms\nrequest book Bob from C2\nrun 600ms\n"
    )
    session = Session.of_scenario(parse_scenario(text))
    old = session.branch
    sent = [it for record in old.records(0, old.count_at(ms(420))) for it in record.flights]
    votes = [it for it in sent if isinstance(it.message, messages.RequestVoteResponse)]
    flight = rng.choice(rng.choice((sent, sent, votes)))
    session.seek(flight.sent_us + 1)
    first, second, *others = rng.sample(range(1, size + 1), size)
    drop = acts.Drop(MessageSelector(messages.message_name(flight.message), id=flight.id))
    partition = acts.Partition(((first,), (second, *others)))
    session.dispatch(
        rng.choice((drop, drop, acts.Crash(first), acts.Cut(first, second), partition))
    )
    session.advance_to(session.time_us + ms(rng.choice((25, 120, 550))))
    beside = LinkedCursors(session, old)
    beside.comparison.read(session.time_us)
    return beside


def sentence_of(beside):
    shared = beside.comparison.shared
    outcomes = [
        RunOutcome(cursor, BranchResults(cursor.history, cursor.branch), name, shared)
        for cursor, name in zip(beside.cursors, "AB", strict=True)
    ]
    return outcome_sentence(outcomes, beside.session.branch.forked_us, original=1)


class RawRun:
    """What the events of a run show, read from its messages where that is possible."""

    def __init__(self, cursor):
        self.hosts, self.tickets, self.asked = dict(cursor.history.start.hosts), {}, set()
        self.majorities, self.committed, votes, copies = {"vote": [], "copy": []}, {}, {}, {}
        for record in cursor.branch.records(0, cursor.count):
            self.asked |= {PASSENGERS[it.source] for it in record.flights if it.source < 0}
            flight = record.event.flight if isinstance(record.event, Delivered) else None
            message = flight and flight.message
            if isinstance(message, messages.ClientResponse):
                self.tickets.setdefault(PASSENGERS[flight.target], (record.time_us, message.result))
            if not isinstance(record.after, Host):
                continue
            self.hosts[record.part] = record.after
            old, new = record.before.server, record.after.server
            key = new.id, new.current_term
            if isinstance(message, messages.RequestVoteResponse) and message.vote_granted:
                votes.setdefault((new.id, message.term), {new.id}).add(flight.source)
            if not isinstance(new.role, Leader):
                continue
            if not isinstance(old.role, Leader):
                self.majorities["vote"].append((key, set(votes[key])))
            for index in range(old.commit_index + 1, new.commit_index + 1):
                copies = {it for it, match in new.role.match_index.items() if match >= index}
                self.majorities["copy"].append((new.log[index], copies))
                self.committed[index] = new.log[index]
        self.leaders = {
            f"S{it.id}": it.server.current_term
            for it in self.hosts.values()
            if it.is_up and isinstance(it.server.role, Leader)
        }

    def holds(self, name, claim):
        if name.startswith("S"):
            host = self.hosts[int(name[1:])]
            log = host.server.log
            return {
                "leads": name in self.leaders,
                f"leads term {self.leaders.get(name)}": True,
                "n't running": not host.is_up,
                "still trying": isinstance(host.server.role, Candidate),
                "missing a committed entry": any(
                    log.term_at(at) != it.term for at, it in self.committed.items()
                ),
            }.get(claim, False)
        waits = name in self.asked and name not in self.tickets
        is_sold = any(it.text == f"book {name}" for it in self.committed.values())
        return {
            "ticket": name in self.tickets,
            self.tickets.get(name, (0, ""))[1]: True,
            "still waiting": waits and not is_sold,
            "still waiting even though": waits and is_sold,
            "not asked": name not in self.asked,
        }.get(claim, False)


NAME = r"(?:S\d|Ann|Bob)"
CLAIM = re.compile(
    rf"({NAME}(?:(?:, | and ){NAME})*) (?:has a |has |have |is ?|are ?)?(leads term \d+|leads"
    r"|ticket|seat \d|still waiting even though|still waiting|not asked|n't running|still trying"
    r"|missing a committed entry)"
)
UNCHECKED = re.compile(
    r"So far, the outcome is the same|either way$|without a working leader|commit different entries"
    r"|has committed \d+ more entr|^Since the split"
)


def faults(sentence, beside):
    """Return the false or unreadable claims of a sentence, and the differences that it omits."""
    one, other = both = [RawRun(cursor) for cursor in beside.cursors]
    found = false_tallies(sentence, beside)
    for part in re.split(r"\. (?:Also, )?|, but |: ", sentence):
        named = re.match("[Ii]n “([AB])”", part)
        runs = [both["AB".index(named[1])]] if named else both
        for names, claim in CLAIM.findall(part):
            found += [
                (name, claim)
                for name in re.findall(NAME, names)
                if not all(run.holds(name, claim) for run in runs)
            ]
        if lone := re.search(r"(.*) only sends? (?:a request|requests) in “([AB])”", part):
            here, there = both if lone[2] == "A" else both[::-1]
            found += sorted({*re.findall(NAME, lone[1])} - (here.asked - there.asked))
        is_leaderless = "there's no leader" in part
        if is_leaderless and any(run.leaders for run in runs):
            found.append(part)
        if later := re.search(r"(\w+) got a ticket (\d+) ms later", part):
            times = [run.tickets[later[1]][0] for run in both]
            gap_us = 2 * runs[0].tickets[later[1]][0] - sum(times)
            if abs(gap_us - ms(int(later[2]))) > ms(1):
                found.append(part)
        if swap := re.search(r"it counts (.*) instead of (.*)", part):
            new, old = ({int(it) for it in re.findall(r"S(\d)", side)} for side in swap.groups())
            kind = "vote" if "vote" in part else "copy"
            if runs != [one] or not any(
                key == same and (here - there, there - here) == (new, old)
                for key, here in one.majorities[kind]
                for same, there in other.majorities[kind]
            ):
                found.append(part)
        if not (
            CLAIM.search(part) or lone or is_leaderless or later or swap or UNCHECKED.search(part)
        ):
            found.append(part)
    found += [it for it in re.findall(r"([\d.]+) ms", sentence) if "." in it or int(it) < 150]
    differing = {*one.leaders.items()} ^ {*other.leaders.items()}
    names = {name for name, _ in differing} | (one.tickets.keys() ^ other.tickets.keys())
    is_same = sentence.startswith("So far, the outcome is the same")
    return found + [name for name in names if is_same or name not in sentence]


@pytest.mark.parametrize(
    "seeds",
    [
        pytest.param(range(8), marks=pytest.mark.slow),
        pytest.param(range(8, 200), marks=pytest.mark.long),
    ],
)
def test_the_sentence_agrees_with_the_records(seeds):
    for seed in seeds:
        beside = random_pair(seed)
        sentence = sentence_of(beside)
        assert not faults(sentence, beside), (seed, sentence)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("true", "false"),
    [
        ("has a ticket", "is still waiting"),
        ("In “A”", "In “B”"),
        ("in “A”", "in “B”"),
        ("'s vote", "'s copy"),
    ],
)
def test_the_check_finds_a_false_sentence(true, false):
    pairs = map(random_pair, range(200))
    beside = next(it for it in pairs if true in sentence_of(it))
    assert faults(sentence_of(beside).replace(true, false), beside)


def test_the_run_without_an_own_action_is_as_it_was():
    session = Session.of_scenario(parse_scenario("raft 1\ncluster 3\nrun 400ms\n"))
    old = session.branch
    session.seek(ms(300))
    session.dispatch(acts.Crash(2))
    names = RunNames([it.moment for it in LinkedCursors(session, old).cursors])
    assert (names.names, names.warning) == (["S2 crashes", "As it was"], "")


def test_a_passenger_of_the_original_alone_is_told_apart():
    text = "raft 1\ncluster 3 machine=seats\nrun 600ms\nrequest book Ann from C1\nrun 400ms\n"
    session = Session.of_scenario(parse_scenario(text))
    old = session.branch
    session.seek(ms(500))
    session.dispatch(acts.Cut(1, 2))
    session.advance_to(ms(900))
    sentence = sentence_of(LinkedCursors(session, old))
    assert sentence.endswith(". Ann only sends a request in “B”.")
    assert sentence.count("Ann") == 1


def test_each_older_branch_has_the_same_title_as_in_the_history() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.advance_to(ms(600))
    for server in (1, 2):
        older = session.moment
        session.seek(ms(100 * server))
        session.dispatch(Crash(server))
        session.advance_to(ms(600))
        title = branch_title(session.history, older.branch)
        assert RunNames([session.moment, older]).names[1] == title
    assert branch_title(session.history, session.history.root) == "As it was"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("drops_first", [True, False])
def test_the_vote_of_the_run_with_the_action_is_the_replacement(order, drops_first):
    start = "raft 1\ncluster 5 latency=10ms disk=0ms\ntimeout S3\nrun 15ms\n"
    drop = "drop RequestVoteResponse S1 -> S3\n"
    session = Session.of_scenario(parse_scenario(start + drop * drops_first + "run 10ms\n"))
    session.go_to_end()
    old = session.branch
    session.seek(ms(14))
    if drops_first:
        session.open_branch()
    else:
        session.dispatch(acts.Drop(MessageSelector("RequestVoteResponse", 1, 3)))
    session.advance_to(ms(25))
    beside = LinkedCursors(session, old)
    beside.comparison.read(session.time_us)
    cursors = beside.cursors[::order]
    runs = RunNames([it.moment for it in cursors])
    outcomes = [
        RunOutcome(it, BranchResults(it.history, it.branch), name, beside.comparison.shared)
        for it, name in zip(cursors, runs.names, strict=True)
    ]
    assert "S4's vote instead of S1's" in outcome_sentence(
        outcomes, ms(14), runs.original, runs.changed
    )
