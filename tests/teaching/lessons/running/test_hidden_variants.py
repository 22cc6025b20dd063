"""Tests that a lesson hides the name of a bug until it has explained this bug."""

from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.properties.properties import LEADER_COMPLETENESS
from raftviz.core.sim.events import ActionPerformed
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.sample_lessons import BUG, HEAD, OTHER, WITH_BUG, start_lesson

FIX = "\n```{bugfix}\nwrong\n---\nright\n```\n"
QUESTION = """
```{predict} Does S1 crash?
- [x] Yes
- [ ] No
check: crashed(S1)
```

```{do}
crash S1
```
"""


def hidden(run: LessonRun) -> set[str]:
    return set(hidden_variants(run.lesson, run.steps))


def test_a_bug_is_hidden_until_a_step_links_to_it() -> None:
    run = start_lesson(f"# One\n\nLook.\n\n# Two\n\n[The bug](variant:{BUG})\n", WITH_BUG)
    assert hidden(run) == {BUG}
    run.next()
    assert hidden(run) == set()


def test_a_bug_is_hidden_until_the_student_sees_its_correction() -> None:
    run = start_lesson(f"# One\n\nLook.\n{QUESTION}{FIX}", WITH_BUG)
    assert hidden(run) == {BUG}
    for _ in run.solving(run.current.step):
        pass
    assert hidden(run) == set()


def test_a_link_in_an_explanation_reveals_its_bug_with_the_answer() -> None:
    question = QUESTION.replace("check:", f"because: See [the bug](variant:{BUG}).\ncheck:")
    run = start_lesson(f"# One\n\nLook.\n{question}", WITH_BUG)
    assert hidden(run) == {BUG}
    run.solve(run.current.step)
    assert hidden(run) == set()


def test_a_link_that_only_a_wrong_answer_shows_reveals_no_bug() -> None:
    question = QUESTION.replace("] No", f"] No `because: See [the bug](variant:{BUG}).`")
    run = start_lesson(f"# One\n\nLook.\n{question}", WITH_BUG)
    run.solve(run.current.step)
    assert hidden(run) == {BUG}


def test_a_correction_does_not_explain_a_bug_that_is_enabled_later() -> None:
    second = f"\n```{{do}}\nvariant-on {OTHER}\n```\n"
    run = start_lesson(f"# One\n\nLook.\n{FIX}\n# Two\n\nLook.\n{second}", WITH_BUG)
    run.next()
    assert hidden(run) == {OTHER}


def test_events_say_only_what_happened_until_the_bug_is_explained() -> None:
    run = start_lesson(f"# One\n\nLook.\n\n# Two\n\n[The bug](variant:{BUG})\n", WITH_BUG)
    assert run.session.history.is_bug_hunt
    run.next()
    assert not run.session.history.is_bug_hunt


def test_only_violations_from_figure_3_are_reported_until_the_bug_is_explained() -> None:
    start = (
        "|\n  server S1 term=3 log=1,2:old=2\n  server S2 term=3 log=1\n  server S3 term=3 log=1,3"
    )
    head = HEAD.replace("start: leader S1 in term 2", f"cluster: no_op=off\nstart: {start}")
    # The leader commits an entry from an earlier term. Later, another leader deletes this entry.
    body = """
# One

```{do}
variant-on commit_any_term
crash S3
timeout S1
until committed("old=2") within 1s
crash S1
restart S3
until any_leader within 2s
```
"""
    run = start_lesson(body, head)
    reported = {violation.property for violation in run.session.checker.violations}
    assert reported == {LEADER_COMPLETENESS}


def test_a_lesson_without_a_bug_gives_full_explanations() -> None:
    assert not start_lesson("# One\n\nLook.\n").session.history.is_bug_hunt


def test_the_event_that_enables_a_bug_does_not_name_it() -> None:
    run = start_lesson(f"# One\n\nLook.\n\n```{{do}}\nvariant-on {BUG}\n```\n")
    record = run.session.moment.last
    assert record is not None
    assert isinstance(record.event, ActionPerformed)
    assert BUG not in str(event_sentence(record, STANDARD_NAMING))
    assert not record.because


def test_a_bug_hides_explanations_only_from_the_step_that_enables_it() -> None:
    run = start_lesson(f"# One\n\nLook.\n\n# Two\n\nLook.\n\n```{{do}}\nvariant-on {BUG}\n```\n")
    assert not run.session.history.is_bug_hunt
    run.next()
    assert run.session.history.is_bug_hunt


def test_a_written_condition_is_never_hidden() -> None:
    run = start_lesson("# One\n\nLook.\n", WITH_BUG.replace(BUG, '"wins: votes >= 2"'))
    assert (run.session.moment.variants, hidden(run)) == (("wins: votes >= 2",), set())
