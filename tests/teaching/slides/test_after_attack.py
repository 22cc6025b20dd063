"""After an attack has failed, Raft's rule does its job."""

import pytest

from raftviz.teaching.lessons.running.attacks import solution_attack
from raftviz.teaching.lessons.running.rule_trials import try_rule
from raftviz.teaching.slides.what_if.after_attack import with_recovery
from raftviz.ui.teaching.lessons.control.fix_stories import shown_replay
from tests.teaching.lessons.sample_fixes import ATTACK, BODY, CLOCK_ATTACK, FIX, HEAD
from tests.teaching.lessons.sample_lessons import lesson

pytestmark = pytest.mark.slow

LOST_BOOKING = """
# Attack

The leader doesn't wait.

```{do}
variant-on ack_before_commit
elect S1 with S2 S3
request "book Bob" to S1 from C1
```

```{until} Elect another leader.
any_leader and leader == S2
```

```{solution}
crash S1
elect S2 with S3 S4
```
"""


def trial_of(body, head=HEAD):
    read = lesson(body, head)
    fix = next(step.fix for step in read.steps if step.fix)
    return try_rule(fix, fix.rafts_option, solution_attack(read, fix))


def replay_of(body, head=HEAD):
    return trial_of(body, head).replay


@pytest.mark.parametrize(("setting", "recovers"), [("", True), ("recovery: no\n", False)])
def test_an_author_can_end_the_story_with_the_attack(setting, recovers):
    trial = trial_of(ATTACK + FIX.replace("failed:", f"{setting}failed:", 1))
    assert (len(shown_replay(trial).stops) > len(trial.replay.stops)) == recovers


def test_a_rule_that_has_stopped_an_election_still_elects_a_leader():
    assert with_recovery(replay_of(ATTACK + FIX)).ending.endswith(" is elected.")


def test_a_passenger_whose_booking_was_lost_gets_a_ticket():
    recovered = with_recovery(replay_of(LOST_BOOKING + FIX))
    assert recovered.ending.endswith("Bob gets his ticket.")
    assert not any(client.operation for client in recovered.end.state.clients.values())


@pytest.mark.parametrize(
    ("body", "head"),
    [(BODY, HEAD), (CLOCK_ATTACK, HEAD.replace("whiteboard on", "timeout S1\n  run 60ms"))],
    ids=["whiteboard", "clock"],
)
def test_the_recovery_follows_the_moves_of_the_attack(body, head):
    replay = replay_of(body, head)
    recovered = with_recovery(replay)
    assert recovered.texts[: len(replay.texts)] == replay.texts
    assert len(recovered.stops) == len(recovered.texts) + 1
    assert not recovered.violations
