"""A page stays true in a run that is longer than its searches."""

from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from tests.core.explain.pages.scripted_pasts import past_of

LED = "cluster 3 seed=1 machine=seats; timeout S1; run 100ms"
MANY_ATTEMPTS = (
    f"{LED}; cut S2 -> S1; cut S3 -> S1; request book Ann from C1; run 1500ms; crash S2; crash S3; "
    "run 12000ms; heal; partition S1 | S2 S3; restart S2; restart S3; timeout S2; run 30ms; heal; run 70ms"
)


def answer_to(past, title):
    (question,) = (it for it in all_questions(past.index, past.moment) if title in str(it.title))
    return answer_for(past.index, past.moment, question.subject, None)


def test_the_first_of_more_than_a_hundred_elections_explains_a_step_down():
    past = past_of(f"{LED}; partition S1 S2 | S3; run 25000ms; heal; run 300ms")
    assert past.host(3).server.current_term > 102
    cause = answer_to(past, "Why did S1 step down?").sentences[1]
    assert "because the partition" in str(cause.text)


def test_a_request_with_copies_that_were_not_examined_is_not_in_the_log_twice():
    past = past_of(MANY_ATTEMPTS)
    log = past.host(2).server.log
    assert sum(bool(entry.command) for entry in log.slice(1, log.last_index + 1)) > 2
    assert "more than once" in str(answer_to(past, "in the log").question)


def test_an_early_attempt_is_not_blamed_on_a_fault_that_came_after_the_next_attempt():
    steps = answer_to(past_of(MANY_ATTEMPTS), "How did Ann get").steps
    (step,) = (str(step.text) for step in steps if "appended as #2" in str(step.text))
    assert "your “Cut” action" in step
    assert "crash" not in step
