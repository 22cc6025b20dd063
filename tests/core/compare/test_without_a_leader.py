"""All measurements of the time without a leader agree, whatever blocks the messages."""

import pytest

from raftviz.core.compare.leaderless_time import LeaderlessTime
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.units import ms
from raftviz.tools.futures.question import FuturesQuestion
from raftviz.tools.futures.start import starts_of
from raftviz.ui.panels.cluster_settings.effects import Effects

BLOCKED = [
    "partition S1 | S2 | S3",
    "loss 100%",
    "loss 100% on S1 <-> S2\nloss 100% on S1 <-> S3\nloss 100% on S2 <-> S3",
    "loss 100% for S1\ncut S2 -> S3",
]


def after(actions: str) -> Session:
    text = f"raft 1\ncluster 3\ntimeout S1\nrun 200ms\n{actions}\n"
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    return session


@pytest.mark.parametrize("actions", BLOCKED)
def test_a_future_has_no_leader(actions):
    session, question = after(actions), FuturesQuestion(duration_us=ms(500))
    outcome = starts_of(session.moment, session.checker, question)[0].outcome(1)
    assert outcome.without_leader_us == ms(500)


@pytest.mark.parametrize("actions", BLOCKED)
def test_a_branch_has_no_leader(actions):
    session = after(f"{actions}\nrun 500ms")
    assert LeaderlessTime(session.history, session.branch).between(ms(200), ms(700)) == ms(500)


@pytest.mark.parametrize("actions", BLOCKED)
def test_the_popover_counts_no_leader(actions):
    effects = Effects()
    effects.follow(after(f"{actions}\nrun 500ms").moment)
    assert effects.leader_share(ms(700)) == 0


def test_a_single_server_needs_no_messages():
    session = after(
        "crash S3\nmembers S1 S2\nrun 200ms\nmembers S1\nrun 200ms\nloss 100%\nrun 100ms"
    )
    assert LeaderlessTime(session.history, session.branch).between(ms(600), ms(700)) == 0


def test_the_chronicle_counts_the_time_with_an_isolated_leader():
    session = after("partition S1\nrun 600ms")
    lines = Chronicle(session.milestones, session.branch).lines(session.moment)
    assert any("without a working leader" in line.note for line in lines)


@pytest.mark.parametrize("link", ["S1 -> S2", "S2 -> S1"])
def test_a_loss_in_one_direction_counts_like_a_cut(link):
    sessions = (
        after(f"crash S3\n{fault}\nrun 100ms") for fault in (f"cut {link}", f"loss 100% on {link}")
    )
    times = [
        LeaderlessTime(session.history, session.branch).between(ms(200), ms(300))
        for session in sessions
    ]
    assert times == [ms(100), ms(100)]
