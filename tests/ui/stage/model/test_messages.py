"""What the ring shows of a message."""

import attrs
import pytest

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.events import Lost
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.messages import ClientRequest
from raftviz.teaching.lessons.running.open_questions import secrecy_of
from raftviz.ui.stage.model.messages import lost_message, message_state
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.model.traffic import TrafficTracker
from tests.core.sim.worlds import played
from tests.teaching.lessons.sample_lessons import start_lesson
from tests.ui.worlds import now

COMMIT_QUESTION = """```{watch}
hide: commits, conclusions
```

```{point} Which entries are committed?
entries: S1 1-2
where: it.is_committed
because: A leader has counted a majority.
```
"""


@pytest.mark.parametrize("hidden", [set(), {"roles", "terms", "votes"}])
def test_a_lost_vote_request_has_a_cross_only_if_elections_are_shown(hidden):
    moment = now(played("cluster 3\ncut S1 -> S2\ntimeout S1\nrun 40ms").world)
    loss = next(at for at in range(moment.count) if isinstance(moment.branch[at].event, Lost))
    state = stage_state(attrs.evolve(moment, secrecy=Secrecy(details=USUAL_DETAILS - hidden)))

    assert (lost_message(state, loss, has_words=True) is None) == bool(hidden)


@pytest.mark.parametrize(
    ("words", "is_hidden"),
    [("Look.", True), ("Look at [the response](message:ClientResponse).", False)],
)
def test_a_question_about_commits_hides_a_response_unless_its_text_points_at_it(words, is_hidden):
    step = f"\n# Commits\n\n{words}\n\n{COMMIT_QUESTION}"
    secrecy = secrecy_of(start_lesson(step).current, 3, USUAL_DETAILS)
    world = played(
        "cluster 3\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nuntil in_flight(ClientResponse) > 0"
    ).world
    state = stage_state(attrs.evolve(now(world), secrecy=secrecy))

    messages = TrafficTracker().traffic(state, has_words=True).messages
    assert all(message.link[1] > 0 for message in messages) == is_hidden


@pytest.mark.parametrize(("wait", "has_cross"), [("20ms", True), ("100ms", False)])
def test_a_cross_stays_until_a_later_message_has_arrived_on_its_link(wait, has_cross):
    sent = "cluster 3\ntimeout S1\nrun 200ms\nuntil messages == 0\nuntil in_flight(Heartbeat) == 2"
    moment = now(played(f"{sent}\ndrop Heartbeat S1 -> S3\nrun {wait}").world)
    loss = next(at for at in range(moment.count) if isinstance(moment.branch[at].event, Lost))

    assert bool(lost_message(stage_state(moment), loss, has_words=True)) == has_cross


def test_a_field_term_in_a_request_of_a_client_does_not_color_its_token(monkeypatch):
    world = played("cluster 3\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 1ms").world
    state = stage_state(now(world))
    (flight,) = (sent for sent in world.flights.values() if type(sent.message) is ClientRequest)
    monkeypatch.setattr(ClientRequest, "term", 7, raising=False)

    assert message_state(state, flight, has_words=True).term == 0


def test_under_a_load_no_message_needs_a_planned_course():
    world = played("cluster 3 load=200\ntimeout S1\nrun 100ms").world

    messages = TrafficTracker().traffic(stage_state(now(world)), has_words=True).messages
    assert {message.burst for message in messages} == {None}
