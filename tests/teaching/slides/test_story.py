"""A story has several questions, and is saved by its moves."""

import random
import re

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from raftviz.teaching.lessons.sharing.shared_run import shared_step, suggested_questions
from raftviz.teaching.slides.class_plan import ClassPlan, read_plan
from raftviz.teaching.slides.plan_check import check_plan
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_runs import parse_slide_question
from raftviz.teaching.slides.story import OVERLAP, Story
from raftviz.teaching.slides.story_draft import reading_story
from raftviz.teaching.slides.story_lesson import writing_lesson
from tests.random_runs import runs
from tests.teaching.slides.played_stories import played, random_story, story_of

PARTITION = (
    "whiteboard on; elect S1 with S2 S3; partition S1 S2 | S3 S4 S5; request book Ann to S1; "
    "elect S3 with S4 S5; request book Bob to S3; heal; copy S3 -> S1 S2 S4"
)
INSERTED = "copy S1 -> S2"


def with_vote(story, at):
    step = story.steps[at]
    return result_of(story.asking(at, step.part.decisions(step.index)[0]))


@pytest.fixture(scope="module")
def story():
    story = with_vote(with_vote(Story((story_of(played(PARTITION)),)), 7), 1)
    return result_of(story.rewording(5, "Two leaders."))


def plan_text(story):
    return ClassPlan("Class", tuple(result_of(story.finishing()))).text


def slides_in(text):
    assert not check_plan(text.encode(), set())
    return [result_of(reading_story(slide, None, ())) for slide in read_plan(text.encode()).slides]


def questions(drafts):
    return [draft.question.question for draft in drafts]


def answers_in(text):
    run = LessonRun(decode_lesson(text.encode(), ""))
    return [part.answer for part in walk(run, range(len(run.lesson.steps))) if part.answer]


def last_action(branch, count):
    return next(iter(branch.acts(0, count))).event.act


def test_a_second_question_keeps_the_first(story):
    assert story.votes == [1, 8]


@pytest.mark.parametrize(
    ("edit", "left"),
    [
        (lambda story: story.asking(1, None), 1),
        (lambda story: story.leaving_out(8), 0),
        (lambda story: story.beginning_at(2), 1),
        (lambda story: story.ending_at(6), 0),
    ],
)
def test_removing_a_vote_keeps_the_other_one_and_the_sentences(story, edit, left):
    (part,) = result_of(edit(story)).parts
    assert questions([part]) == questions([story.parts[left]])
    assert "Two leaders." in [stop.sentence for stop in part.prepared.stops]


def test_each_vote_has_its_own_sentence(story):
    steps = result_of(story.rewording(1, "Mine")).steps
    assert [steps[at].stop.sentence for at in story.votes] == ["Mine", ""]


def test_a_question_that_is_still_open_at_the_next_vote_is_refused(story):
    *_, question = suggested_questions(story.parts[0].moment_at(3))
    with pytest.raises(SlideError, match=OVERLAP):
        result_of(story.asking(3, question))


def test_the_slides_share_the_minutes(story):
    assert [slide.minutes for slide in result_of(story.described("", 5, "").finishing())] == [3, 2]


def test_a_slide_ends_with_its_answer_although_its_moves_go_on(story):
    first = slides_in(plan_text(story))[0].prepared
    assert first.slide_run.end.count == first.stops[-1].cursor.count < len(first.session.branch)


def test_a_story_from_the_whiteboard_has_no_times(story):
    assert not re.search(r"\b(at|to:) \d", plan_text(story) + result_of(writing_lesson(story)))


def test_the_stops_of_slides_stay_with_their_moves_after_an_inserted_move(story):
    def told(text):
        slides = slides_in(text)
        stops = [stop for slide in slides for stop in slide.prepared.stops]
        return questions(slides), [
            (stop.name, stop.sentence, last_action(stop.cursor.branch, stop.cursor.count))
            for stop in stops
        ]

    text = plan_text(story)
    changed = text.replace("  elect S3", f"  {INSERTED}\n  elect S3")
    assert changed != text
    assert told(changed) == told(text)


def test_the_texts_of_a_lesson_stay_with_their_moves_after_an_inserted_move(story):
    def told(text):
        run = LessonRun(decode_lesson(text.encode(), ""))
        return [
            (
                [getattr(block, "text", "") for block in part.blocks],
                part.answer and (part.answer.question.question, part.answer.correct.value),
                last_action(part.end.cursor.branch, part.end.cursor.count),
            )
            for part in walk(run, range(len(run.lesson.steps)))
        ]

    text = result_of(writing_lesson(story))
    changed = text.replace("\nelect S3", f"\n{INSERTED}\nelect S3")
    assert changed != text
    assert told(changed) == told(text)


@pytest.mark.parametrize("start", ["whiteboard on", "5"])
@pytest.mark.parametrize("title", ["Heal the network.", "Separate S1", "S1 crashes"])
def test_a_lesson_does_not_announce_an_action_that_its_next_sentence_tells(start, title):
    draft = story_of(played(f"{start}; partition S1 | S2 S3; heal; crash S1"))
    draft = result_of(draft.rewording(2, "We heal the network."))
    assert title not in result_of(writing_lesson(Story((draft,))))


def test_a_lesson_announces_an_action_that_the_teachers_sentence_omits():
    draft = result_of(story_of(played("whiteboard on; crash S1")).rewording(1, "Look."))
    assert "{play} S1 crashes." in result_of(writing_lesson(Story((draft,))))


def test_the_last_text_of_a_lesson_has_the_picture_after_its_move(story):
    lesson = decode_lesson(result_of(writing_lesson(story)).encode(), "")
    closing = shared_step(lesson, len(lesson.steps) - 1).closing
    assert closing.count == story.steps[-1].stop.cursor.count


@pytest.mark.long
@pytest.mark.parametrize("seed", range(runs(8, 60)))
def test_slides_and_lesson_repeat_a_random_story_with_its_questions(seed):
    story, rng, refusals = Story((random_story(seed)[1],)), random.Random(seed), set()
    for _ in range(2):
        offered = [at for at, step in enumerate(story.steps) if step.part.decisions(step.index)]
        offered = [at for at in offered if at not in story.votes]
        try:
            story = with_vote(story, rng.choice(offered)) if offered else story
        except SlideError as error:
            refusals.add(str(error))
    assert refusals <= {OVERLAP}
    slides = slides_in(plan_text(story))
    assert questions(slides) == questions(story.parts)
    shown = iter(stop for slide in slides for stop in slide.prepared.stops)
    for meant in (story.steps[at].stop for at in story.kept):
        told = meant.cursor.count, meant.sentence
        assert any((stop.cursor.count, stop.sentence) == told for stop in shown)
    assert len(answers_in(result_of(writing_lesson(story)))) == len(slides)


@pytest.mark.slow
def test_a_written_question_can_follow_at_the_step_of_the_previous_answer(story):
    for at in (2, 4):
        written = Directive("predict", f"Is {at} even?", ["- [x] Yes", "- [ ] No"], 0)
        story = result_of(story.asking(at, parse_slide_question(written, 5)))
    assert questions(slides_in(plan_text(story)))[1:3] == ["Is 2 even?", "Is 4 even?"]
    assert len(answers_in(result_of(writing_lesson(story)))) == 4
