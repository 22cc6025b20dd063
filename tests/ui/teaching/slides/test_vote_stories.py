"""A wrong answer that names a bug plays in the cluster of its slide, if the bug does harm there."""

from pathlib import Path

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.slides.class_question import asked_question
from raftviz.ui.teaching.slides.vote_stories import OTHER_CLUSTER, following_answer
from raftviz.ui.teaching.student_decisions.played_consequence import SAME_CLUSTER
from tests.ui.teaching.slides.class_votes import MOMENT, ask
from tests.ui.teaching.slides.class_window import person
from tests.ui.user import Person

pytestmark = pytest.mark.slow

__all__ = ["person"]

BOOKING = """**A booking**

  ```{stops} bookmarks
  ```

  ```{moment}
  at: 0 ms
  ask: entry
  ```

  ```{predict} What happens?
  - [x] This
  - [ ] That `believes: BUG`
  shuffle: no
  ```

  ```{session}
  raft 1
  cluster 5 seed=3 machine=seats no_op=off
  whiteboard on
  elect S4 with S1 S2 S3 S5
  request "book Fay" to S4 from C1
  copy S4 -> S1 S2
  request "book Gus" to S4 from C2
  bookmark "entry"
  copy S4 -> S1 S2
  bookmark "majority"
  ```
"""


def wrong_story(person: Person, folder: Path, slide: str):
    asked = asked_question(ask(person, folder, slide).shown)
    return result_of(following_answer(asked, asked.worst_answer))


def logs(session):
    return [[entry.text for entry in it.server.log] for it in session.moment.state.hosts.values()]


@pytest.mark.parametrize(
    ("bug", "passenger"),
    [("commit_needs_all", "Fay"), ("ack_before_commit", "Gus"), ("log_not_persisted", "Fay")],
)
def test_a_bug_continues_the_cluster_of_the_question(person, tmp_path, bug, passenger):
    story = wrong_story(person, tmp_path, BOOKING.replace("BUG", bug))
    assert logs(story.run) == logs(person.session)
    assert story.opening.startswith(SAME_CLUSTER)
    assert passenger in story.endings[0].text


def test_the_story_leaves_the_run_of_the_slide_unchanged(person, tmp_path):
    asked = asked_question(ask(person, tmp_path, BOOKING.replace("BUG", "no_log_check")).shown)
    session = asked.slide.session
    before = session.cursor, [*map(len, session.history.branches)]
    result_of(following_answer(asked, asked.worst_answer))
    assert (session.cursor, [*map(len, session.history.branches)]) == before


@pytest.mark.parametrize("slide", [MOMENT, BOOKING.replace("BUG", "snapshot_clears_log")])
def test_the_first_sentence_announces_another_cluster(person, tmp_path, slide):
    assert wrong_story(person, tmp_path, slide).opening.startswith(OTHER_CLUSTER)
