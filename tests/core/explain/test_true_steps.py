"""Steps whose words could suggest something false."""

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.event_words.clauses import Voice
from raftviz.core.explain.events.wave_text import wave_clauses
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.rule_checks.decision_steps import decision_at
from raftviz.core.session.significance import age_us
from raftviz.core.sim.units import ms
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from tests.core.session.sample_runs import played
from tests.core.session.stepped_runs import led, presses
from tests.core.sim.whiteboards import play


def run(script):
    return played("raft 1\n" + script.replace("; ", "\n"))


def captions(session):
    return (shown_caption(session, session.told_moment) for _ in presses(session))


def step_with(reason, session):
    return next(caption for caption in captions(session) if caption.explained.last.has(reason))


def after(first, then, options="disk=0ms"):
    session = led(first, options)
    session.advance_to(session.time_us + ms(100))
    return play(session, then)


def history(session):
    chronicle = Chronicle(session.milestones, session.branch, tells_waves=True)
    return [line.text for line in chronicle.lines(session.moment)]


def lagging(server=5):
    return after(f"crash S{server}; request x=1 to S1", f"crash S1; restart S{server}; timeout S2")


@pytest.mark.parametrize("server", [3, 4, 5])
def test_a_subject_stays_outlined_and_has_no_age_until_its_wave_ends(server):
    session = lagging(server)
    caption = step_with(why.REJECT_MISSING, session)
    shown = caption.subject.shown_at(session.moment)
    assert (shown.actors, shown.is_outlined) == ((server,), True)
    assert not age_us(caption.newest, session.moment)


def test_a_check_that_repeats_the_headline_is_omitted():
    caption = step_with(why.REJECT_MISSING, lagging())
    assert decision_at(caption.explained).line
    assert not decision_at(caption.explained, caption.headline.reason).line


def test_the_check_belongs_to_the_change_in_the_headline():
    caption = step_with(why.STEP_DOWN, led("crash S3; crash S4; crash S5; timeout S2"))
    assert caption.headline.sentence.startswith("S1 stepped down")
    assert "follower" in decision_at(caption.explained, caption.headline.reason).outcome


def test_a_refusal_leaves_out_the_new_term():
    session = after("crash S5; request x=1 to S1", "crash S1; restart S5; timeout S5")
    told = step_with(why.REFUSE_VOTE_LOG_BEHIND, session).headline.sentence
    assert told == "S2, S3 and S4 refused to vote for S5 because S5's log was behind."


def test_a_removed_leader_commits_before_it_steps_down():
    told = step_with(extensions.LEAVE_CLUSTER, led("members S2 S3 S4")).headline.sentence
    assert told.index("committed") < told.index("stepped down")


def test_a_pronoun_does_not_replace_a_possessive():
    caption = step_with(
        why.SEND_TO_LEADER, play(run("cluster 3 reads=lease"), "request get x to S2")
    )
    assert "If S2 answered from its own" in caption.headline.sentence


def test_the_copy_of_a_learner_is_not_counted():
    session = run("cluster 5 members=3 seed=7; timeout S1; run 70ms; learners S4 S5; run 150ms")
    caption = step_with(why.COUNT_COPY, play(session, "partition S2 S3; request x=1 to S1 wait"))
    assert "counted" not in caption.headline.sentence


def test_a_round_of_heartbeats_names_all_receivers():
    session = run(
        "cluster 4 seed=36 disk=20..40ms; timeout S1; run 110ms; crash S3; run 150ms; transfer S2"
    )
    caption = step_with(why.SEND_HEARTBEAT, session)
    receivers = {sent.target for sent in caption.explained.last.flights if not sent.message.entries}
    assert caption.phrase.servers - {1} == receivers == {2, 4}


def test_the_deletion_of_a_committed_entry_is_told_once():
    session = play(lagging(), "variant-on no_log_check; timeout S5; timeout S5")
    told = step_with(why.REPLACE_ENTRIES, session).headline
    assert told.is_violation
    assert (told.sentence.count("deleted"), told.sentence.count("But")) == (1, 0)


def test_a_read_index_names_the_confirming_majority():
    caption = step_with(extensions.ANSWER_READS, led("request get x to S4 wait", "reads=index"))
    assert "sent the read index to S4 because a majority (S1, " in caption.headline.sentence


def test_a_committed_entry_differs_from_a_new_one_with_the_same_command():
    session = run(
        "cluster 3 seed=1; timeout S1; run 70ms; request y=2 to S1 wait; "
        "until in_flight(ClientResponse) == 1; drop ClientResponse S1 -> *; wake C1 to S1 wait"
    )
    wave = step_with(why.FOLLOWER_COMMITS, session).wave
    assert "y=2 (#2) had been committed" in str(Voice(wave.end.naming).tell(*wave_clauses(wave)))


def test_the_line_of_a_commit_omits_the_earlier_doubt():
    session = run("cluster 4 seed=23 disk=20..40ms; timeout S1; run 110ms; transfer S4; run 245ms")
    (line,) = (line for line in history(session) if "S4 committed" in line)
    assert "can't tell" not in line


def test_history_keeps_a_rejection():
    session = after("partition S1; timeout S2", "heal")
    step_with(why.REJECT_STALE_LEADER, session)
    session.advance_to(session.time_us + ms(200))
    assert sum("rejected" in line for line in history(session)) == 1
