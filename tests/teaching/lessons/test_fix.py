"""The directive ``{fix}``: its syntax, the outcomes of its rules, and its checks."""

import attrs
import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.model.evidence import step_ids
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.attacks import attack_for
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants, is_bug_hunt
from raftviz.teaching.lessons.running.rule_trials import RuleOutcome, try_rule
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.stage.model.cards.storage import disk_shelf
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.teaching.lessons.control.fix_stories import trial_stories
from raftviz.ui.teaching.student_decisions.missing_rule import change_of
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_fixes import (
    ATTACK,
    BODY,
    CLOCK_ATTACK,
    FIX,
    FIX_STEP,
    FOREVER,
    HEAD,
    IDEA,
    LATER,
    OTHERS,
    RAFTS,
    VETO,
)
from tests.teaching.lessons.sample_lessons import lesson, start_lesson

pytestmark = pytest.mark.slow


def at_fix(*moves: str):
    """Return a run at the ``{fix}``, after these moves of the student, or else after the solutions."""
    run = start_lesson(BODY, HEAD)
    for move in moves:
        run.session.dispatch(act_from_text(move, 5))
        run.session.finish_move()
        run.observe()
    if moves:
        assert run.next()
    run.go(FIX_STEP)
    return run


def trial(run, option: int):
    fix = run.current.step.fix
    return try_rule(fix, fix.options[option], attack_for(run, fix))


def faults(body: str) -> str:
    found = check_lesson(lambda _seed: lesson(body, HEAD), set())
    return " ".join(fault.sentence for fault in found)


@pytest.mark.parametrize(
    ("option", "outcome"),
    [
        (VETO, RuleOutcome.HARM),
        (OTHERS, RuleOutcome.COUNTERED),
        (FOREVER, RuleOutcome.STUCK),
        (RAFTS, RuleOutcome.HOLDS),
    ],
)
def test_each_rule_has_its_outcome(option, outcome):
    assert trial(at_fix(), option).outcome is outcome


def test_the_outcome_depends_on_the_students_own_attack():
    found = trial(at_fix("elect S4 with S2 S3 S5"), VETO)
    assert (found.outcome, found.counter.ending) == (
        RuleOutcome.COUNTERED,
        "There are two leaders.",
    )


def test_only_the_students_moves_are_an_own_attack():
    runs = at_fix("elect S4 with S3 S5"), at_fix()
    assert [attack_for(run, run.current.step.fix).is_own for run in runs] == [True, False]


def test_raftviz_attacks_from_the_start_of_another_cluster():
    counter = trial(at_fix(), FOREVER).counter
    assert (counter.stops[0].count, len(counter.end.servers)) == (0, 3)


def at_step_with_fix(body: str):
    run = start_lesson(body, HEAD)
    run.go(next(at for at, step in enumerate(run.lesson.steps) if step.fix))
    return run


def stories(body: str, option: int):
    run = at_step_with_fix(body)
    played = trial_stories(trial(run, option), attack_for(run, run.current.step.fix), run.session)
    for story in played:
        story.run.finish(-1)
    return played


def test_rafts_rule_survives_the_attack_on_each_rule_that_stops_the_first_attack():
    run = at_fix()
    options = run.current.step.fix.options
    assert [(played.ending, played.violations) for played in trial(run, RAFTS).survived] == [
        (f"The attack that works against “{options[at].text}” fails here.", [])
        for at in (OTHERS, FOREVER)
    ]


def test_each_move_of_a_survived_attack_has_a_sentence():
    assert all(stories(BODY, RAFTS)[1].run.texts)


NEEDS_IDEA = BODY.replace("elect S5 with S3 S4", "elect S5 with S2 S3 S4")
"""The first rule stops this attack, so raftviz needs that rule's idea."""


def test_an_author_can_say_how_an_attack_fails_under_rafts_rule():
    body = NEEDS_IDEA.replace("`believes: unheard`", "`believes: unheard` `failed: S3 loses.`")
    assert stories(body, RAFTS)[1].cause == "S3 loses."


def test_rafts_rule_holds_without_an_idea_that_ends_the_same_way():
    body = NEEDS_IDEA.replace("check: violated(election_safety)", "check: any_leader")
    assert len(stories(body, RAFTS)) == 3


@pytest.mark.parametrize(("servers", "label"), [(5, "you"), (3, "")])
def test_labels_stay_in_replays_and_in_ideas_with_the_lessons_cast(servers, label):
    body = NEEDS_IDEA.replace("Choose a rule.", "```{labels}\nS2: you\n```")
    if servers == 5:
        body = body.replace("cluster 3", "cluster 5").replace("with S2\n", "with S2 S4\n")
        body = body.replace("copy S1 -> S2\n", "copy S1 -> S2 S4\n")
    labels = [story.run.moment.staging.label_of(2) for story in stories(body, RAFTS)]
    assert labels == ["you", label, "", ""]


FORGETFUL = """
# Attack
```{do}
elect S1 with S2 S3
variant-on vote_reset_in_term
copy S1 -> S3
request "book Bob" to S1
copy S1 -> S2
```
```{until} Elect a second leader.
violated(election_safety)
```
```{solution}
crash S2
restart S2
elect S5 with S3 S4
```
# Fix it
```{watch}
show: disks, memory
```
```{fix} What should a server save?
failed: Bob keeps his seat.
- [ ] No term `rule: term_never_saved` `because: It repeats a term.`
- [ ] No vote `rule: vote_never_saved` `because: It votes twice.`
- [x] Everything
```
"""


@pytest.mark.parametrize(
    ("option", "values"),
    [(0, ("term 0", "voted for S1")), (1, ("term 1", "no vote")), (2, ("term 1", "voted for S1"))],
)
def test_a_disk_shows_only_what_the_tried_rule_saves(option, values):
    run = stories(FORGETFUL, option)[0].run
    run.rewind()
    state = stage_state(run.moment)
    assert disk_shelf(state, state.cluster.hosts[1]).values == values


def test_a_failed_attack_shows_no_violation():
    assert trial(at_step_with_fix(FORGETFUL), 0).replay.violations
    replay = stories(FORGETFUL, 0)[0]
    assert (replay.tone, replay.run.staged_violations) == ("good", [])


def test_a_trial_leaves_the_lessons_run_alone():
    run = at_fix()
    before = run.session.cursor, len(run.session.history.branches)
    trial(run, OTHERS)
    assert (run.session.cursor, len(run.session.history.branches)) == before


def test_a_link_below_the_fix_does_not_turn_the_attack_into_a_bug_hunt():
    run = start_lesson(BODY, HEAD)
    assert not hidden_variants(run.lesson, run.steps)


def test_no_shipped_lesson_with_a_fix_is_a_bug_hunt():
    lessons = [it.lesson for it in shipped_lessons() if any(step.fix for step in it.lesson.steps)]
    assert lessons
    for found in lessons:
        last = attrs.evolve(LessonRun(found).current, step=found.steps[-1])
        assert not is_bug_hunt(found, {len(found.steps) - 1: last}), found.name


def test_after_a_detour_a_resumed_lesson_does_not_call_the_solution_the_students_attack():
    run = at_fix("elect S4 with S3 S5")
    run.reset(is_exact=True)
    assert attack_for(run, run.current.step.fix).is_own
    resumed = resumed_run(run.lesson, place_of(run))
    assert not attack_for(resumed, resumed.current.step.fix).is_own


@pytest.mark.parametrize("has_held", [False, True])
def test_a_resumed_fix_is_finished_only_if_the_rule_has_held(has_held):
    run = at_fix()
    if has_held:
        run.blocks.finish_fix()
    assert resumed_run(run.lesson, place_of(run)).current.is_done is has_held


def test_a_fix_has_nothing_that_scores():
    step = lesson(BODY, HEAD).steps[FIX_STEP]
    assert not step.has_work
    assert not step_ids(step)


def test_the_rules_of_a_fix_are_no_part_of_the_edition():
    reworded = BODY.replace("Keep the vote forever", "Never forget")
    assert edition_of((HEAD + reworded).encode()) == edition_of((HEAD + BODY).encode())


def test_a_correct_fix_passes_the_check():
    assert faults(BODY) == ""


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("`believes: unheard`", "", "has no stored run"),
        ("vote_never_reset", "wins: votes > servers / 2", "has no stored run"),
        ("  copy S1 -> S2\n", "", "this idea doesn't fail"),
        ("check: violated(election_safety)", "check: any_leader", "ends the same way under Raft"),
        ("failed:", "attack: vote\nfailed:", "must be the ID of an earlier step with a task"),
    ],
)
def test_the_check_says_what_is_wrong(old, new, message):
    assert message in faults(BODY.replace(old, new))


def test_a_harmless_solution_that_works_under_raft_is_no_attack():
    body = BODY.replace("leader.\nviolated(election_safety)", "leader.\nS5.term == 1")
    assert "still works under Raft" in faults(body.replace("S5 with S3 S4", "S5 with S4"))


def test_an_attack_fails_if_it_reaches_its_goal_without_its_harm():
    assert faults(BODY.replace("leader.\nviolated(election_safety)", "leader.\nS5.term == 1")) == ""


def test_an_attack_needs_a_bug():
    body = BODY.replace("variant-on vote_reset_in_term\n", "")
    body = body.replace("leader.\nviolated(election_safety)", "leader.\nS5.term == 1")
    assert "no earlier step is won under a bug" in faults(body)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("- [x]", "- [ ]", "mark exactly one rule"),
        ("failed: No term has two leaders.\n", "", "needs a sentence for when the attack fails"),
        ("`rule: vote_never_reset`", "", "can't run"),
        ("vote_never_reset", "vote_never_rest", "vote_never_reset"),
        ("`because: No one votes again.`", "", "say why"),
        ("`because: No one", "`becaus: No one", "Did you mean “because”"),
        ("for the term", "for the term `rule: vote_never_reset`", "is Raft's rule"),
        (IDEA, "", "there's no “{idea} unheard”"),
        ("cluster 3 no_op=off\n", "from: start\n", "starts in a new cluster"),
        ("Choose a rule.", "Choose.\n\n```{do}\ncrash S1\n```", "needs a step of its own"),
        (ATTACK, "", "has no attack to replay"),
    ],
)
def test_the_parser_says_what_is_wrong(old, new, message):
    with pytest.raises(ScriptError) as raised:
        lesson((ATTACK + FIX).replace(old, new), HEAD)
    assert message in raised.value.message


def test_an_attack_with_the_clock_is_replayed():
    head = HEAD.replace("  whiteboard on\n", "  timeout S1\n  until leader == S1 within 1s\n")
    run = start_lesson(CLOCK_ATTACK, head)
    run.go(1)
    outcomes = [trial(run, option).outcome for option in range(3)]
    assert outcomes == [RuleOutcome.HARM, RuleOutcome.COUNTERED, RuleOutcome.HOLDS]


COPIES = """
# Commit

You're S1.

```{do}
branch "a booking" from "start"
elect S1 with S2 S3
request "book Bob" to S1 from C1
copy S1 -> S2
```

```{decide}
message: AppendEntriesResponse S2 -> S1
decision: commit
```
"""


@pytest.mark.parametrize(
    ("body", "step", "names_rule"),
    [(ATTACK + COPIES + FIX, 2, False), (ATTACK + FIX + COPIES, 3, True)],
)
def test_a_decision_names_rafts_rule_only_after_fix_it(body, step, names_rule):
    run = start_lesson(body + LATER, HEAD)
    run.go(step + 1)
    (answer,) = run.steps[step].answers.values()
    assert "S1 and S2" in answer.question.because
    assert ("majority" in answer.question.because) is names_rule
    assert bool(change_of(answer.decision, 1)) is names_rule
