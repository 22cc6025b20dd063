"""Tests of what students see in the lesson on partitions and in “A late acknowledgment”."""

import pytest

from raftviz.core.sim.decisions.decision import NO
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.tools.consequences.consequence import find_consequence
from tests.teaching.lessons.lesson_steps import step_of

pytestmark = [pytest.mark.usefixtures("shipped"), pytest.mark.slow]


def endings(step, wrong, lesson="partitions"):
    """Return the last states of the cluster after a wrong answer and after Raft's answer."""
    run = step_of(lesson, step)
    run.solve(run.current.step)
    (answer,) = run.current.answers.values()
    checker, start = run.session.checker, answer.asked_at
    found = result_of(find_consequence(checker, start, answer.decision, wrong))
    ends = (story.open(checker, start, "ending")[-1] for story in (found.yours, found.rafts))
    return [run.session.history.state_at(end.branch, end.count) for end in ends]


def test_rejecting_the_own_leader_prevents_a_commit():
    yours, rafts = endings("are-you-in-the-minority", NO)
    assert yours.hosts[1].server.commit_index < rafts.hosts[1].server.commit_index


def test_ignoring_the_late_acknowledgement_shows_no_leader_of_a_later_term():
    yours, _ = endings("acknowledged-before-the-split", 1, "a-late-acknowledgment")
    assert {host.server.current_term for host in yours.hosts.values()} == {1}


def test_committing_an_unconfirmed_entry_gives_the_seat_of_bob_to_cy():
    yours, rafts = endings("news-of-a-commit", 2)
    wrong = yours.hosts[2].server
    assert (wrong.last_applied, wrong.log.term_at(2)) == (2, 1)
    assert rafts.hosts[2].server.last_applied == 1


@pytest.mark.parametrize(
    "step", ["acknowledged-before-the-split", "a-late-acknowledgement", "the-next-commit"]
)
def test_a_link_follows_a_moved_step_into_the_further_lesson(step):
    lesson = read_file(find_lesson("partitions", step=step))
    assert lesson.name == "a-late-acknowledgment"
    assert lesson.ids.step_index(step) is not None
