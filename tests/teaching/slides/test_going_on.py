"""In a what-if, each timeout and retry is a step, and the bar's last sentence is true."""

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.event_words.read_text import LACKS_WRITE, MAY_BE_OUTDATED
from raftviz.core.session.detour import detour_from
from raftviz.core.session.going_on import ELECTIONS_IGNORED, ELECTIONS_REPEAT, QUIET
from raftviz.core.session.ways_on import NEXT_WRITE, WITH_OPTION
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.teaching.slides.what_if.sent_messages import losable_messages
from tests.core.sim.whiteboards import play
from tests.teaching.slides.going_on_campaign import fault_of, refutation, results
from tests.teaching.slides.lost_messages import dropped, final_state
from tests.teaching.slides.played_stories import played
from tests.teaching.slides.ready_classes import CLASSES

BOARD = "whiteboard on; elect S1 with S2 S3; copy S1 -> S2 S3 S4 S5"
CLOCK = "timeout S1; 100"
BOOK = "request book Ann to S1"
SLIDE = Secrecy(details=USUAL_DETAILS)

with_both = pytest.mark.parametrize("start", [BOARD, CLOCK])


def what_if(start, actions, options=""):
    return play(detour_from(played(start, f"5 no_op=off {options}").moment, SLIDE), actions)


def headline(detour):
    return str(shown_caption(detour, detour.told_moment).headline.phrase)


def sentences(detour):
    told = []
    while not detour.standstill:
        detour.go_forward()
        told.append(headline(detour))
        assert len(told) < 40
    return told


@with_both
def test_each_step_of_an_isolated_follower_names_its_new_term(start):
    told = sentences(what_if(start, "partition S2"))
    for term, sentence in zip((2, 3), told, strict=True):
        assert sentence.startswith("S2")
        assert f" term {term}" in sentence


@pytest.mark.parametrize("mishap", ["request", "response"])
def test_all_lost_messages_of_a_move_are_told(mishap):
    detour = what_if(BOARD, f"{BOOK}; copy S1 -> S2 S3 S4 S5 but lose {mishap}")
    assert "S2, S3, S4 and S5" in headline(detour)


@pytest.mark.parametrize("reads", ["log", "index"])
@pytest.mark.parametrize(
    ("copies", "risk"),
    [(1, LACKS_WRITE), (2, MAY_BE_OUTDATED)],
)
def test_a_read_at_a_follower_names_the_leader_and_the_risk(reads, copies, risk):
    booked = "; ".join([BOARD, BOOK, *copies * ["copy S1 -> S2 S3"]])
    sentence = headline(what_if(booked, "request get to S2", f"machine=seats reads={reads}"))
    assert "the leader, S1" in sentence
    assert sentence.endswith(risk.format(me="S2", entries="Ann's booking"))


def test_with_the_clock_a_rejected_read_names_the_risk():
    assert MAY_BE_OUTDATED.format(me="S2") in " ".join(
        sentences(what_if(CLOCK, "request get to S2", "machine=seats reads=log"))
    )


@with_both
def test_a_follower_that_returns_ends_the_term_of_the_leader(start):
    detour = what_if(start, "partition S2")
    final_state(detour)
    assert leader_of(final_state(play(detour, "heal")).hosts).server.current_term > 1


@pytest.mark.slow
def test_with_pre_vote_an_isolated_follower_keeps_its_term():
    detour = what_if(CLOCK, "partition S2", "pre_vote=on")
    assert final_state(detour).hosts[2].server.current_term == 1


@pytest.mark.parametrize(
    "fault",
    [
        "partition S2 S3",
        "partition S1 S2",
        "partition S1 | S2",
        "cut S1 -> S2",
        "cut S2 -> S1",
        "crash S1; crash S2; crash S3",
        "crash S1; partition S2",
    ],
)
def test_the_clock_confirms_the_end_on_a_whiteboard(fault):
    assert not fault_of(what_if(BOARD, fault))


COMMITTED = f"{BOARD}; request x=1 to S1; copy S1 -> S2 S3 S4 S5"


def test_a_removed_server_does_not_depose_the_leader():
    detour = what_if(COMMITTED, "partition S5; members S1 S2 S3 S4")
    final_state(detour)
    assert final_state(play(detour, "heal")).hosts[1].server.current_term == 1
    assert detour.standstill == ELECTIONS_IGNORED


@pytest.mark.slow
def test_a_leader_gives_up_on_a_crashed_learner_in_one_step():
    detour = what_if(f"{COMMITTED}; members S1 S2 S3 S4", "crash S5")
    final_state(detour)
    start = play(detour, "members S1 S2 S3 S4 S5").count
    told = sentences(detour)
    assert not detour.moment.state.hosts[1].server.log.configuration.learners
    assert len(told) < 8
    for _ in told:
        detour.go_back()
    assert detour.count == start


@pytest.mark.parametrize(
    ("moves", "title"),
    [
        (moves, title)
        for runs, titles in (
            (
                [f"{BOARD}; {BOOK}; copy S1 -> S2 S3 S4", f"{CLOCK}; {BOOK}; 60"],
                ["AppendEntries S1 → S2", "Response S2 → S1"],
            ),
            (
                [
                    f"{BOARD}; {BOOK}; copy S1 -> S3 S4 S5; compact S1; copy S1 -> S2",
                    f"{CLOCK}; crash S2; {BOOK}; 100; compact S1; restart S2; 200",
                ],
                ["InstallSnapshot S1 → S2", "Snapshot response S2 → S1"],
            ),
            ([BOARD], ["RequestVote S1 → S2", "Vote response S2 → S1"]),
        )
        for moves in runs
        for title in titles
    ],
)
def test_one_step_tells_the_retry_before_its_result(moves, title):
    now = played(moves).moment
    loss = dropped(next(sent for sent in losable_messages(now, 0, now) if sent.title == title))
    retry = "from S2, so it sent"
    assert sum(retry in told for told in sentences(loss)[:-1]) == 1


@pytest.mark.parametrize(
    ("fault", "sentence"), [("partition S2", QUIET), ("crash S1", ELECTIONS_REPEAT)]
)
def test_the_oracle_refutes_a_wrong_sentence(fault, sentence):
    assert refutation(what_if(BOARD, fault).moment, sentence)


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("plan", CLASSES)
def test_the_clock_confirms_the_end_on_live_slides(plan):
    faults = dict(results(plan, stride=23))
    assert faults
    assert not {name: fault for name, fault in faults.items() if fault}


def test_each_rejection_and_each_lower_next_index_is_a_step():
    start = f"{BOARD}; request x=1 to S1; request x=2 to S1; copy S1 -> S2 S3 S5"
    told = sentences(what_if(start, "crash S1; elect S2 with S3 S5", "skip_terms=off"))
    deeds = [*2 * ["it rejected S2's request", "S2 is retrying from entry"], "S4 appended"]
    for deed, sentence in zip(deeds, told, strict=True):
        assert deed in sentence


STALE = "partition S1 S2; elect S3 with S4 S5; request x=2 to S1 wait; copy S1 -> S2"


def next_write(leader, results):
    return NEXT_WRITE.format(leader=leader, results=results)


def ended(start, actions, options=""):
    final_state(detour := what_if(start, actions, options))
    return detour


@pytest.mark.long
@pytest.mark.parametrize("clock", ["", "; whiteboard off"])
@pytest.mark.parametrize(
    ("actions", "sentence"),
    [
        (f"{STALE}; heal", next_write("S3", "replace entry 1 on S1 and S2")),
        (
            f"{STALE}; request x=3 to S1 wait; heal",
            next_write("S3", "replace the stale entries on S1 and S2"),
        ),
        (
            "request x=1 to S1 wait; copy S1 -> S2; crash S1; elect S2 with S3 S4",
            next_write("S2", "commit entry 1 and answer C1"),
        ),
        ("cut S2 -> S1; cut S3 -> S1; cut S4 -> S1", WITH_OPTION["check_quorum"]),
        ("option campaign off; crash S1", WITH_OPTION["campaign"]),
        (STALE, QUIET),
        ("crash S1", QUIET),
    ],
)
def test_the_last_sentence_says_what_would_go_on(actions, sentence, clock):
    detour = ended(BOARD, actions + clock)
    assert detour.standstill.endswith(sentence)
    assert not fault_of(detour)


def test_a_read_that_waits_for_a_write_is_not_told_to_ask_again():
    read = 'crash S1; elect S2 with S3 S4; request "get x" to S2 wait'
    detour = ended(COMMITTED, read, "reads=index")
    assert detour.standstill == f"{QUIET} {next_write('S2', 'apply entry 1 and answer C1')}"
    assert not fault_of(detour)


@pytest.mark.long
@pytest.mark.parametrize(
    "sentence",
    [
        next_write("S3", "replace entry 1 on S1"),
        next_write("S3", "replace entry 2 on S1 and S2"),
        next_write("S3", "commit entry 2 and replace entry 1 on S1 and S2"),
        next_write("S3", "answer C1 and replace entry 1 on S1 and S2"),
        *WITH_OPTION.values(),
    ],
)
def test_the_oracle_refutes_a_wrong_promise(sentence):
    assert refutation(ended(BOARD, f"{STALE}; heal").moment, sentence)


@pytest.mark.parametrize(
    ("members", "words"),
    [("S2 S3 S4 S5", "removes voter S1"), ("S1 S2 S3", "starts joint consensus")],
)
def test_a_change_of_the_members_is_told_by_its_content(members, words):
    detour = what_if(COMMITTED, f"members {members}")
    assert words in str(shown_caption(detour, detour.told_moment).headline.phrase)


def test_a_reachable_follower_confirms_a_read_that_gets_no_majority():
    read = 'partition S1 S2; request "get x" to S1 wait'
    detour = ended(f"{COMMITTED}; copy S1 -> S2", read, "reads=index")
    assert [*detour.moment.state.hosts[1].server.role.tasks.confirmed] == [2]


def test_a_reachable_follower_confirms_a_copy_that_gets_no_majority():
    minority = f"{COMMITTED}; copy S1 -> S2; crash S3; crash S4; crash S5"
    detour = what_if(f"{minority}; request x=2 to S1; cut S2 -> S1; copy S1 -> S2", "heal")
    detour.go_forward()
    assert detour.moment.state.hosts[1].server.role.match_index[2] == 2
