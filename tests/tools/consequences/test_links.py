"""A story tells its surprising links, and Raft's ending tells what becomes of each passenger."""

import pytest

from raftviz.core.explain.event_words.clauses import EventClause, Voice
from raftviz.core.sim.decisions.decision import NO, YES
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from tests.tools.consequences.campaign import session_after
from tests.tools.consequences.decisions import decisions_in
from tests.tools.consequences.sentence_check import judged_sentences

pytestmark = pytest.mark.slow

HEAD = """raft 1\ncluster 3 machine=seats no_op=off\nwhiteboard on\nelect S1 with S2 S3
request "book Ann" to S1 from C1\ncopy S1 -> S2 S3\n"""
BOB = 'request "book Bob" to S1 from C2\n'
SECOND_VOTE = "elect S2 with S1 but hold response\nelect S3 with S1"
SNAPSHOT = f"""{BOB}elect S2 with S3\nrequest "book Cy" to S2 from C3\ncopy S2 -> S3\ncopy S2 -> S3
compact S3\ncrash S2\ncrash S1\nrestart S1\nelect S1\nelect S1 with S3"""


def story(script, answer, name="vote"):
    """Return the moves and Raft's ending for the last such decision, after checking each sentence."""
    session = session_after(HEAD + script)
    *_, place = ((start, it) for start, it in decisions_in(session) if it.name == name)
    found = result_of(find_consequence(session.checker, *place, answer))
    judged = judged_sentences(session.checker, *place, found)
    assert [sentence for sentence, is_true in judged if not is_true] == []
    return " ".join(found.yours.texts), found.rafts.ending


def test_a_follower_keeps_another_entry_with_equal_index_and_term():
    assert "because both have index 2 and term 2" in story(SECOND_VOTE, YES)[0]


def test_a_follower_does_not_compare_an_entry_with_its_snapshot():
    assert "Bob's booking at index 2 without checking because" in story(SNAPSHOT, YES)[0]


def test_you_and_another_server_are_a_plural():
    clause = EventClause((1, 2), "{me} {keeps|keep} {its} snapshot{s}")
    assert str(Voice(STANDARD_NAMING, 1).tell(clause)) == "You and S2 keep your snapshots."


def test_a_winner_lacks_a_confirmed_booking():
    assert "starts leading without Cy's booking" in story(SNAPSHOT, YES)[0]


def test_a_response_arrives_after_its_sender_has_crashed():
    assert "Your response still reaches S1" in story(f"{BOB}copy S1 -> S2", NO, "save")[0]


def test_a_booking_that_the_new_leader_lacked_was_sent_again():
    script = f"""{BOB}elect S2 with S3\nrequest "book Cy" to S2 from C3\ncopy S2 -> S3
crash S2\nelect S3 with S1"""
    assert "Bob retries the booking and gets seat 3" in story(script, NO)[1]
