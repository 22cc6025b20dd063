"""Each page of Why? agrees with the raw records: its tally, its fates and its blames. It is also short."""

from itertools import chain
from random import Random

import attrs
import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import roll_calls
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from raftviz.core.explain.pages.roll_words import sum_up
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.possible_moves import possible_moves
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.messages import message_name
from raftviz.raft.sentences import say
from tests.core.explain.pages.record_oracle import (
    ABOUT_VOTES,
    NAMED_FAULTS,
    TALLY,
    WOULD_GRANT,
    RecordOracle,
)
from tests.core.explain.pages.scripted_pasts import last_action, past_of
from tests.core.sim.worlds import a_world, do, run
from tests.unmatched_patterns import unmatched

BUGS = (
    "many_votes", "no_log_check", "half_of_votes_wins", "responses_are_votes", "commit_any_term",
    "stale_response_accepted", "count_next_index", "leader_ignores_higher_term", "no_sessions",
)  # fmt: skip

KINDS = {
    "plain": {},
    "slow disks": {},
    "lossy": {},
    "pre-vote": {"pre_vote": True, "check_quorum": True},
    "reads": {"reads": "index"},
    "snapshots": {"snapshot_every": 2},
    "members": {},
    "bugs": {},
    "whiteboard": {},
    "elections": {},
    "lost responses": {},
}

REFUSING_RULES = "repeated_vote_refused", "vote_needs_better_log", "vote_never_reset"


def random_fault(random, world):
    servers = [f"S{server}" for server in world.hosts]
    first, second = random.sample(servers, 2)
    faults = [
        f"crash {first}", "crash leader", f"cut {first} -> {second}", f"partition {first}",
        "partition leader", f"partition {first} {second}", f"pause {first}", "heal",
    ]  # fmt: skip
    for host in world.hosts.values():
        if not host.is_up:
            faults += [f"{'restart' if host.status_word == 'crashed' else 'resume'} S{host.id}"] * 2
    for flight in [*world.flights.values()][:2]:
        if min(flight.source, flight.target) > 0:
            message = f"{message_name(flight.message)} S{flight.source} -> S{flight.target}"
            faults += [f"drop {message}", f"{random.choice(('hold', 'duplicate'))} {message}"]
    return random.choice(faults)


def random_move(random, world):
    moves = [move for move in possible_moves(world, "seats") if move.reach]
    servers = random.sample(sorted(world.hosts), 2)
    if moves and random.random() < 0.7:
        perform(world, random.choice(moves))
    else:
        move = random.choice(("elect S{} with S{}", "copy leader -> S{1}")).format(*servers)
        do(world, f"{move} but {random.choice(('lose', 'hold'))} response")
    world.finish_move()


def disturb_exchange(random, world, kind):
    """Start an election or a booking, and stop some of its messages halfway."""
    if kind == "elections":
        server = random.choice(sorted(world.hosts))
        do(world, f"timeout S{server}")
        run(world, 2)
        for voter in random.sample(sorted(world.hosts), 2):
            do(world, f"duplicate RequestVote S{server} -> S{voter}")
        run(world, random.randint(8, 16))
    else:
        do(world, "request book Eve to leader wait from C9")
        run(world, random.randint(20, 34))
    for flight in [*world.flights.values()]:
        if min(flight.source, flight.target) > 0 and random.random() < 0.5:
            do(world, f"drop {message_name(flight.message)} S{flight.source} -> S{flight.target}")


def pasts(kind, seed):
    """Yield the past after each step of a run in which passengers book during faults."""
    random = Random(f"{kind} {seed}")
    disk_us = (ms(10), ms(30)) if kind == "slow disks" else (0, ms(seed % 2))
    options = Options(machine="seats", **KINDS[kind])
    world = a_world(random.choice((3, 5)), seed=seed, disk_us=disk_us, options=options)
    index = CausalityIndex(world.history, world.branch)
    if kind == "whiteboard":
        do(world, "whiteboard on", "elect S1 with S2 S3")
        world.finish_move()
    else:
        first = {"bugs": f"variant-on {BUGS[seed % len(BUGS)]}", "lossy": "loss 25%"}
        do(world, first.get(kind, "loss 0%"))
        run(world, 380)
        if kind == "elections" and seed % 4:
            do(world, f"variant-on {REFUSING_RULES[seed % 4 - 1]}")
    for number, passenger in enumerate(("Ann", "Bob", "Cem", "Dan"), 1):
        steps = [
            None,
            f"request book {passenger} {random.choice(('', 'to leader wait'))} from C{number}",
        ]
        if kind == "members":
            steps.append(
                "members " + " ".join(f"S{at}" for at in random.sample(sorted(world.hosts), 2))
            )
        if kind == "reads":
            steps.append(f"request get to leader from C{number + 4}")
        for step in random.sample(steps, len(steps)):
            if step is None and kind in ("elections", "lost responses"):
                disturb_exchange(random, world, kind)
            do(world, step or random_fault(random, world))
            if kind == "whiteboard":
                world.finish_move()
                random_move(random, world)
            else:
                run(world, random.choice((random.randint(3, 40), random.randint(60, 380))))
            index.extend()
            yield RunPast(index, world.moment)


def all_roll_calls(past):
    for server, host in past.moment.state.hosts.items():
        yield roll_calls.election_roll_call(past, server)
        if past.leader_since(server) >= 0:
            yield roll_calls.copies_roll_call(past, server, host.server.log.last_index)
            yield roll_calls.read_roll_call(past, server)
            yield roll_calls.heartbeat_roll_call(past, server)
            yield roll_calls.heartbeat_roll_call(past, server, with_responses=True)
            if past.moment.history.settings.options.check_quorum:
                yield roll_calls.contacts_roll_call(past, server)


def roll_call_faults(kind, seed):
    for past in pasts(kind, seed):
        oracle = RecordOracle(past.moment)
        for roll_call in filter(None, all_roll_calls(past)):
            words = sum_up(past, roll_call).text
            for fault in oracle.roll_call_faults(roll_call):
                yield f"after {past.moment.count} events, {roll_call.label} ({words}): {fault}"


def page_faults(kind, seed):
    pages = 0
    for past in pasts(kind, seed):
        oracle = RecordOracle(past.moment)
        for question in all_questions(past.index, past.moment):
            answer, pages = answer_for(past.index, past.moment, question.subject, None), pages + 1
            faults = oracle.faults_of(answer, question.subject.event) if answer else ["no answer"]
            for fault in faults:
                words = " ".join(str(it.text) for it in answer.sentences) if answer else ""
                yield f"after {past.moment.count} events, {question.title} {words} -- {fault}"
    if not pages:
        yield "the run has no questions"


SEEDS = [1, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(2, 7))]


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", KINDS)
def test_each_roll_call_agrees_with_the_records(kind, seed):
    assert list(roll_call_faults(kind, seed)) == []


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", KINDS)
def test_each_page_of_each_list_agrees_with_the_records(kind, seed):
    assert list(page_faults(kind, seed)) == []


LATE_CRASH = "cluster 3 seed=1; timeout S1; run 100ms; partition S2; run 110ms; crash S1; until candidates == 1"
DROPPED_RESPONSES = (
    "cluster 5 seed=1; timeout S1; run 85ms; partition S5; request x=1 to S1 wait; run 33ms; "
    "drop AppendEntriesResponse S2 -> S1; run 30ms; drop AppendEntriesResponse S2 -> S1; run 25ms"
)
REPLACED_PARTITION = (
    "cluster 5 seed=1 machine=seats election_timeout=900..1000ms; timeout S5; run 70ms; partition S5; "
    "run 60ms; partition S1 S5; request book Bob to S5; run 300ms"
)


def true_page(past, roll_call):
    summary = sum_up(past, roll_call)
    sentence = WhySentence(say("{summary}.", summary=summary.text), summary.events)
    event = past.moment.count - 1
    return WhyAnswer(say("Why?"), (sentence,), event, roll_call=roll_call, blamed=summary.blamed)


@pytest.mark.parametrize(
    ("script", "roll_call_of", "near_fault"),
    [
        (LATE_CRASH, lambda past: roll_calls.heartbeat_roll_call(past, 1, 2), "crash"),
        (DROPPED_RESPONSES, lambda past: roll_calls.missing_copy_roll_call(past, 1, 2, 2), "partition"),
        (REPLACED_PARTITION, lambda past: roll_calls.copies_roll_call(past, 5, 2), "partition"),
    ],
    ids=["late crash", "partition of another server", "replaced partition"],
)  # fmt: skip
def test_the_oracle_rejects_a_fault_that_is_only_near(script, roll_call_of, near_fault):
    past = past_of(script)
    oracle, page = RecordOracle(past.moment), true_page(past, roll_call_of(past))
    assert page.blamed
    assert oracle.faults_of(page) == []
    action = next(at for at in oracle.actions() if oracle.act(at).word == near_fault)
    lines = tuple(attrs.evolve(line, blamed=()) for line in page.roll_call.lines)
    wrong = attrs.evolve(
        page, blamed=(action,), roll_call=attrs.evolve(page.roll_call, lines=lines)
    )
    assert f"event {action} has stopped no message of the page" in oracle.faults_of(wrong)


WRONG_REFUSAL = (
    "cluster 3 seed=1 disk=0ms; variant repeated_vote_refused; crash S3; timeout S1; "
    "duplicate RequestVote S1 -> S2; deliver RequestVote S1 -> S2; "
    "drop RequestVoteResponse S2 -> S1; run 60ms"
)


@pytest.mark.slow
def test_each_pattern_of_the_oracle_matches_a_checked_sentence():
    random_pasts = (past for kind in KINDS for past in pasts(kind, 1))
    sentences = (
        str(text)
        for past in chain([past_of(WRONG_REFUSAL)], random_pasts)
        for question in all_questions(past.index, past.moment)
        for sentence in answer_for(past.index, past.moment, question.subject, None).sentences
        for text in (question.title, sentence.text)
    )
    patterns = [*NAMED_FAULTS, TALLY.pattern, ABOUT_VOTES.pattern, WOULD_GRANT.pattern]
    assert unmatched(patterns, sentences) == []


def test_the_oracle_rejects_a_wrong_fate_and_a_wrong_tally():
    past = past_of(REPLACED_PARTITION)
    oracle, roll_call = RecordOracle(past.moment), roll_calls.copies_roll_call(past, 5, 2)
    assert last_action(past, "partition") in roll_call.lines[1].blamed
    for fate in {*Fate} - {Fate.LOST}:
        line = attrs.evolve(roll_call.lines[1], fate=fate)
        assert oracle.roll_call_faults(attrs.evolve(roll_call, lines=(line,), count=None))
    group = attrs.evolve(roll_call.count.groups[0], agreed=(2, 5))
    count = attrs.evolve(roll_call.count, groups=(group,))
    assert oracle.roll_call_faults(attrs.evolve(roll_call, lines=(), count=count))


@pytest.mark.parametrize(
    ("kind", "seed"),
    [
        ("members", 14),
        ("whiteboard", 10),
        ("whiteboard", 16),
        ("snapshots", 22),
        ("bugs", 18),
        ("bugs", 102),
    ],
)
def test_the_pages_of_rare_runs_agree_with_the_records(kind, seed):
    """These runs have crashes that stop no message, and two leaders of one term."""
    assert list(page_faults(kind, seed)) == []


def test_the_oracle_rejects_a_cut_of_a_link_that_was_already_blocked():
    past = past_of("cluster 3 seed=1; timeout S1; run 100ms; partition S2; cut S1 -> S2; run 100ms")
    roll_call = roll_calls.heartbeat_roll_call(past, 1, 2)
    line = attrs.evolve(roll_call.lines[0], blamed=(last_action(past, "cut"),))
    assert RecordOracle(past.moment).roll_call_faults(attrs.evolve(roll_call, lines=(line,)))


def test_a_crash_behind_a_partition_is_not_blamed_for_a_timeout():
    assert list(page_faults("pre-vote", 344077)) == []


@pytest.mark.parametrize(
    ("kind", "seed"), [("members", 343468), ("members", 343540), ("whiteboard", 343605)]
)
def test_the_oracle_accepts_ignored_responses_and_a_drop_after_a_hold(kind, seed):
    assert [*page_faults(kind, seed), *roll_call_faults(kind, seed)] == []
