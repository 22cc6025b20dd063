"""Sessions whose futures the tests simulate."""

import attrs

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.tools.futures.computation import Futures
from raftviz.tools.futures.question import FuturesQuestion
from raftviz.tools.futures.request import outcomes_question
from raftviz.tools.futures.start import starts_of

CRASH = "cluster 5 seed=3\nuntil leader\nrun 200ms\ncrash leader\n"

BUSY = """
cluster 5 seed=4 loss=15% requests=40ms drift=5% snapshot_every=5 disk=1..9ms
timeout S1
run 1500ms
pause follower
branch "other" from "main" at 1450ms
partition leader
run 60ms
until messages >= 3
"""
"""A branch with messages in flight, disk writes, clients and snapshots."""

FORGETFUL = """
cluster 3 seed=2
timeout S1
until leader == S1
until logs_agree
crash S3
request x=1 to S1
until committed x=1
variant-on no_log_check
crash S1
restart S3
"""
"""The command x=1 is committed. If S3 wins the next election, the command is lost."""

SITES = """
cluster 5 latency=1ms pipeline=16
site Oslo S1 S2
site Paris S3 S4
site Rome S5
round-trip Oslo Paris 30ms
round-trip Oslo Rome 60ms
round-trip Paris Rome 40ms
timeout S2
run 300ms
"""
"""Three sites, with the leader in Oslo."""


def session_at_end(text):
    session = Session.of_scenario(parse_scenario(f"raft 1\n{text}"))
    session.switch_to_branch(session.history.branches[-1])
    session.go_to_end()
    return session


def start_of(session, **question):
    return starts_of(session.moment, session.checker, FuturesQuestion(**question))[0]


def summary_of(text, runs=20, **question):
    session = session_at_end(text) if isinstance(text, str) else text
    asked = FuturesQuestion(runs, **question)
    return Futures(session.moment, session.checker, asked, jobs=0).complete()


def outcomes_of(text, varied="", values="", *, runs=1, duration_us=1_500_000, **changes):
    """Return the table of outcomes for the end of a scenario, before any run is simulated."""
    session = session_at_end(text) if isinstance(text, str) else text
    question = outcomes_question(session.moment, varied, values, runs=runs, duration_us=duration_us)
    return Futures(session.moment, session.checker, attrs.evolve(question, **changes), jobs=0)
