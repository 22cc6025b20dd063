"""No sentence tells what has not happened yet, or blames a server or a response that did nothing wrong."""

import pytest

from raftviz.core.explain.captions.caption import wave_caption
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.recordings.reasons import Reasons, reason_out
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.waves import ends_wave, wave_at
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from tests.core.explain.claims import texts
from tests.core.session.sample_runs import played


def run(script):
    return played("raft 1\n" + script.replace("; ", "\n"))


def last_event(session, reason):
    return max(at for at, record in enumerate(session.branch.records()) if record.has(reason))


def told(session, first=0):
    """Return the captions, pages and lines of *History* about the events from ``first`` on."""
    found = [text for _, number, text in texts(session) if number >= first]
    moments = (moment_after(session.moment, number + 1) for number in range(first, session.count))
    found += (wave_caption(wave_at(end, set()), ()).phrase for end in filter(ends_wave, moments))
    return " ".join(map(str, found))


def harm(script):
    session = run(script)
    return harm_at(session.moment, session.checker.violations)


HELD_PRE_VOTES = (
    "cluster 3 disk=0ms pre_vote=on; timeout S1; run 15ms; fill-disk S1; run 30ms; timeout S1"
)
HELD_BATCH = (
    "cluster 3 latency=1ms parallel_write=off batch=4; timeout S1; run 30ms; fill-disk S1; "
    "request x=1 to S1; run 20ms"
)


@pytest.mark.parametrize(
    ("script", "reason", "claim"),
    [
        (HELD_PRE_VOTES, extensions.ASK_PRE_VOTES, "S1 asked"),
        (HELD_BATCH, why.SEND_BATCH, "S1 sent"),
    ],
    ids=["pre-votes", "batch"],
)
def test_a_request_that_waits_for_the_disk_is_not_called_sent(script, reason, claim):
    session = run(script)
    words = told(session, last_event(session, reason))
    assert "S1 has to wait for its disk" in words
    assert claim not in words


def test_a_recording_keeps_that_a_request_waits_for_the_disk():
    (because,) = run(HELD_PRE_VOTES).moment.last.because
    assert "has to wait for its disk" in reason_sentence(Reasons().reason(reason_out(because)))


@pytest.mark.slow
def test_only_the_slow_learner_is_blamed_for_a_canceled_change():
    session = run(
        "cluster 5 members=3; timeout S1; run 200ms; crash S5; members S1 S2 S3 S4 S5; run 1600ms"
    )
    words = told(session, last_event(session, extensions.LEARNER_TOO_SLOW))
    assert words.count("because S5 took too long") == words.count("too long") > 0


def test_no_split_vote_is_predicted_under_a_changed_rule():
    session = run("cluster 2 disk=0ms; variant many_votes; timeout S1; timeout S2; run 30ms")
    assert "Split vote" not in told(session)


@pytest.mark.parametrize("disk", ["0ms", "2ms"])
def test_a_split_vote_is_told_only_after_the_running_servers_have_voted(disk):
    rivals = f"cluster 5 disk={disk}; crash S5; timeout S1; timeout S3; timeout S2"
    early = told(run(rivals))
    assert not any(claim in early for claim in ("Split vote", "vote each", "No candidate"))
    assert "Split vote" in told(run(f"{rivals}; run 50ms"))


def test_the_wave_of_the_last_candidate_tells_the_split_vote():
    session = run("cluster 4 disk=0ms; timeout S1; timeout S2; timeout S3; timeout S4")
    assert "Split vote" in str(wave_caption(wave_at(session.moment, set()), ()).phrase)


def test_a_confirmation_after_the_election_is_not_called_earlier():
    found = harm(
        "cluster 3 no_op=off; variant no_log_check; whiteboard on; elect S1 with S2 S3; "
        "request x=1 to S1; copy S1 -> S2 but hold response; elect S3 with S2; crash S3; "
        "release AppendEntriesResponse S2 -> S1"
    )
    assert "confirmed later" in str(found.sentence)


def test_a_wrong_response_to_a_write_does_not_blame_an_earlier_write_that_was_kept():
    found = harm(
        "cluster 3 machine=counter; timeout S1; run 80ms; request +10 to S1 from C1; run 80ms; "
        "variant-on ack_before_commit; request +5 to S1 from C1; until waiting == 0 within 1s"
    )
    assert [receipt.command.text for receipt in found.receipts] == ["+5"]
    assert not found.tiles
    assert "+10" not in str(found.sentence)
