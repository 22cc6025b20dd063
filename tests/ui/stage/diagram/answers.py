"""Answers of *Why?* that are written by hand, so that the tests of their diagrams depend on no wording."""

from functools import cache

from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.pages.answer import RollCall, RollLine, WhyAnswer, WhySentence, WhyStep
from raftviz.core.sim.moment_counts import counts_at
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.sentences import as_phrase
from raftviz.ui.stage.diagram.events.causes import why_scope
from raftviz.ui.stage.diagram.events.messages import ended_flight
from tests.ui.stage.diagram.sheets import after_script

QUESTION, SENTENCE, LABEL = "Why is it so?", "This is the answer.", "votes in term 1"
COUNTED, LOST, CAUSE = (
    "Its vote was counted",
    "The vote request was lost",
    "because of your partition at 10 ms",
)


def events_of(end, kind):
    numbers = [
        at
        for at in range(end.count)
        if any(it.kind is kind for it in changes_of(end.branch[at], at))
    ]
    assert numbers
    return numbers


def scope_for(end, events, violations=(), **fields):
    sentences = (WhySentence(as_phrase(SENTENCE), tuple(events)),)
    answer = WhyAnswer(as_phrase(QUESTION), sentences, max(events), violations=violations, **fields)
    return why_scope(end, answer)


@cache
def election(servers=5, run="run 40ms"):
    """Return why S1 has not won. It reaches only S2, and the cut is only near."""
    end = after_script(
        f"raft 1\ncluster {servers} latency=10ms disk=0ms\nrun 10ms\npartition S1 S2\ncut S3 -> S4\ntimeout S1\n{run}\n"
    ).moment
    partition, _, start = sorted(end.branch.act_numbers(0, end.count))[-3:]
    lines = [RollLine(1, Fate.COUNTED, as_phrase("S1 voted for itself"), events=(start,))]
    for server in end.servers[1:]:
        flights = ((at, ended_flight(end.branch[at])) for at in range(end.count))
        events = start, *(at for at, it in flights if it and server in (it.source, it.target))
        if server == 2:
            lines.append(
                RollLine(
                    server,
                    Fate.COUNTED if events[2:] else Fate.ON_ITS_WAY,
                    as_phrase(COUNTED),
                    events=events,
                )
            )
        else:
            texts = as_phrase(LOST), as_phrase(CAUSE)
            lines.append(RollLine(server, Fate.LOST, *texts, events, (partition,), decides=True))
    count = counts_at(end, end.state.hosts[1])[Counted.VOTES]
    return scope_for(end, [start], roll_call=RollCall(tuple(lines), count, as_phrase(LABEL)))


@cache
def booking():
    """Return the steps of a passenger who first asks a follower."""
    end = after_script(
        "raft 1\ncluster 3 latency=10ms disk=0ms machine=seats\ntimeout S1\nrun 100ms\nrequest book Ann to S2\nrun 90ms\n"
    ).moment
    flights = ((at, ended_flight(end.branch[at])) for at in range(end.count))
    own = [(it.cause, at) for at, it in flights if it and min(it.source, it.target) < 0]
    steps = (WhyStep(as_phrase(f"message {at} travels"), it) for at, it in enumerate(own, 1))
    return scope_for(end, own[-1], steps=tuple(steps))
