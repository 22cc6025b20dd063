"""Check the sentences about many wrong answers: ``python -m tests.tools.consequences.campaign [COUNT [FIRST]]``.

It answers COUNT rounds, and as many decisions in random runs with faults, both for Figure 2 and for the
further topics. FIRST is the first seed.
"""

# ruff: noqa: T201 - the report

import re
import sys
from collections import defaultdict
from itertools import count
from random import Random

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from raftviz.teaching.rounds.round import draw_round
from raftviz.tools.consequences.consequence import find_consequence
from tests.teaching.rounds.campaign import FIGURE_2_TOPICS, FURTHER_TOPICS
from tests.tools.consequences.sentence_check import judged_sentences

MOST_MOVES = 25
"""Most harms need few moves, and a search without a result writes few sentences."""


def session_after(scenario):
    session = Session.of_scenario(parse_scenario(scenario))
    session.seek(session.end_of(session.branch))
    return session


def round_decision(seed, topics=FIGURE_2_TOPICS):
    drawn = draw_round(topics[seed % len(topics)], seed)
    return session_after(drawn.scenario), drawn.decision


def further_round_decision(seed):
    return round_decision(seed, FURTHER_TOPICS)


def random_scenario(chance):
    size = chance.choice((3, 3, 4, 5, 5))
    option = chance.choice(
        ("", "", "no_op=off", "pre_vote=on", "check_quorum=on", "snapshot_every=2")
    )
    lines = ["raft 1", f"cluster {size} seed={chance.randrange(10**6)} {option}", "run 350ms"]
    for number in range(chance.randrange(2, 10)):
        server, other = (f"S{number}" for number in chance.sample(range(1, size + 1), 2))
        faults = f"crash {server}", f"partition {server}", f"cut {server} -> {other}"
        repairs = f"restart {server}", "heal"
        work = f"timeout {server}", f"request x={number} to {server}"
        lines += (
            chance.choice(faults + repairs + 2 * work),
            f"run {chance.choice((5, 20, 40, 150))}ms",
        )
    return "\n".join(lines)


def free_decision(seed, topics=FIGURE_2_TOPICS):
    """Return a random run, and a decision that a student could take over at its end."""
    for attempt in count():
        chance = Random(f"{seed} {attempt}")
        session = session_after(random_scenario(chance))
        world = World.at(session.history)
        decisions = [
            decision
            for flight in world.flights.values()
            if flight.lost_us is None
            for decision in open_decisions(world, flight).values()
            if decision.case.topic in topics and not decision.is_trivial and wrong_answers(decision)
        ]
        if decisions:
            return session, chance.choice(decisions)
    raise AssertionError


def further_free_decision(seed):
    return free_decision(seed, FURTHER_TOPICS)


def wrong_answers(decision):
    return [answer for answer in decision.answers if not decision.is_right(answer)]


def judged(make_decision, seed):
    """Return the sentences about a random wrong answer, each with whether it is true."""
    session, decision = make_decision(seed)
    answer = Random(seed).choice(wrong_answers(decision))
    place = session.checker, session.cursor, decision
    found = result_of(find_consequence(*place, answer, MOST_MOVES))
    return [*judged_sentences(*place, found)]


def main(amount=2000, first=0):
    total, false = 0, defaultdict(list)
    for seed in range(first, first + amount):
        for make_decision in (
            round_decision,
            free_decision,
            further_round_decision,
            further_free_decision,
        ):
            for sentence, is_true in judged(make_decision, seed):
                total += 1
                if not is_true:
                    form = re.sub(r"(S\d(, | and )?)+|\w=\d+|[\d.]+", "_", sentence)
                    false[form].append(f"{make_decision.__name__}({seed}): {sentence}")
    for examples in false.values():
        print(f"{len(examples)} times, such as {examples[0]}")
    print(f"{sum(map(len, false.values()))} of {total} sentences are false")
    sys.exit(bool(false))


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
