"""The included class is written for a hall, and prepares it for the exams."""

import re

import pytest

from raftviz.resources import lesson_path
from raftviz.system.generators import result_of
from raftviz.teaching.classes.asked_question import asked_question
from raftviz.teaching.classes.class_plan import read_plan
from raftviz.teaching.classes.slide_pictures import SlidePicture, page_titles
from raftviz.teaching.classes.stop_choices import read_choices
from raftviz.teaching.exams.exam import ExamChoices, draw_exam
from raftviz.teaching.lessons.library.catalog import lessons_in, read_file
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.teaching.rounds.topics import FURTHER_BOXES, TOPICS
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from tests.teaching.classes.prepared_slides import prepared, presses_to_summary

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

PAPER_NAME = re.compile(r"\b[A-Za-z][a-z]+(?:[A-Z][a-z]+)+\b|\bsuccess\b")


@pytest.fixture
def slides():
    return read_plan(lesson_path("class-of-45-minutes.plan.md").read_bytes()).slides


@pytest.fixture
def stops(slides):
    return [stop for slide in slides if slide.stops for stop in prepared(slide).stops]


def names_in_questions(boxes):
    names = set()
    for topic in (topic.id for topic in TOPICS.values() if topic.place.box in boxes):
        (question,) = draw_exam(ExamChoices((topic,), 1, 1, seed=1)).questions
        for part in question.parts[0]:
            given = part.given
            texts = (
                given.message,
                *dict(given.state + given.fields + given.further),
                part.rule,
                part.reason,
            )
            names.update(PAPER_NAME.findall(" ".join(texts)))
            if given.progress:
                names.add("matchIndex")
    return names


@pytest.fixture(scope="module")
def names_in_exams():
    """The names in the questions about Figure 2."""
    names = names_in_questions({topic.place.box for topic in TOPICS.values()} - {*FURTHER_BOXES})
    assert {"RequestVote", "prevLogIndex", "voteGranted"} < names
    return names


def test_the_class_takes_45_minutes(slides):
    assert sum(slide.minutes for slide in slides) == 45


def test_the_class_takes_about_60_presses_up_to_its_summary(slides):
    assert presses_to_summary(slides) <= 62


def test_a_restart_keeps_only_what_the_slide_puts_on_disk(slides):
    slide = prepared(next(slide for slide in slides if slide.title == "What must be on disk"))
    slide.restore(next(stop for stop in slide.stops if stop.name == "restart"))
    server = slide.session.moment.state.hosts[2].server
    kept = server.current_term, server.voted_for, server.log.last_index
    assert (kept, server.commit_index) == ((1, 1, 1), 0)


def test_each_figure_has_a_slide_with_its_title(slides):
    pages = {
        SlidePicture.find(slide.picture, lesson_path()).page: slide.title
        for slide in slides
        if slide.picture
    }
    assert pages == dict(enumerate(page_titles(lesson_path("raft-overview.pdf")), 1))


def test_the_plan_names_each_stop_in_its_order(slides, stops):
    written = [name for slide in slides for name in read_choices(slide.stops).sentences]
    assert [stop.name for stop in stops] == written


def test_a_stop_has_the_heartbeats_that_its_sentence_names(slides):
    session = prepared(slides[1]).session
    assert len(session.moment.state.flights) == 4


@pytest.mark.usefixtures("qapp")
def test_the_handout_has_the_sentences_in_place_of_the_lesson(slides):
    parts = [HandoutPart.of_slide(slide, prepared(slide)) for slide in (slides[0], slides[2])]
    html = "".join(section.html for section in result_of(composing("A", parts, answers=True)))
    sheets, solutions = html.split("Solutions:")
    assert "seat 2 to Bob" in sheets
    assert "Now S5 asks, too." in sheets
    assert ("One vote per term." in sheets, "One vote per term." in solutions) == (False, True)
    assert "remembers its vote" not in html


def test_the_hall_makes_seven_decisions_and_a_choice_with_at_most_four_choices(stops):
    states = (stop.state for stop in stops if stop.state and stop.state.is_asking)
    questions = [state.steps[state.number].question for state in states]
    assert [isinstance(it, DecisionQuestion) for it in questions] == [True] * 7 + [False]
    assert all(2 <= len(lettered_choices(question, 5)) <= 4 for question in questions)


def test_each_wrong_decision_causes_harm_or_delay(slides):
    kinds = []
    for slide in (
        prepared(slide) for slide in slides if read_choices(slide.stops).shows_other_answer
    ):
        slide.restore(slide.stops[-1])
        (answer,) = slide.run.current.answers.values()
        decision, checker = answer.decision, slide.session.checker
        if decision is None:
            assert asked_question(slide).worst_answer is not None
            continue
        finding = find_consequence(checker, answer.asked_at, decision, other_answer(decision))
        kinds.append(result_of(finding).kind)
    assert kinds == ["harm", "delay", "harm", "delay", "harm", "harm", "harm"]


def test_the_slides_introduce_the_names_in_exams(slides, names_in_exams):
    texts = (text for slide in slides for text in read_choices(slide.stops).sentences.values())
    assert names_in_exams <= {*PAPER_NAME.findall(" ".join(texts))}


def test_the_second_class_introduces_the_names_of_the_further_topics(names_in_exams):
    slides = read_plan(lesson_path("second-class.plan.md").read_bytes()).slides
    texts = (text for slide in slides for text in read_choices(slide.stops).sentences.values())
    further = names_in_questions(FURTHER_BOXES) - names_in_exams
    assert {"lastApplied"} < further <= {*PAPER_NAME.findall(" ".join(texts))}


def test_the_first_twelve_lessons_introduce_the_names_in_exams(names_in_exams):
    steps = [step for path in [*lessons_in(lesson_path())][:12] for step in read_file(path).steps]
    texts = [block.text for step in steps for block in step.all(Prose)]
    texts += [question.because for step in steps for question in step.predictions]
    assert names_in_exams <= {*re.findall(r"\*(\w+)\*", " ".join(texts))}


@pytest.mark.parametrize(
    ("lesson", "names"),
    [
        ("13-clients.md", {"lastApplied"}),
        ("14-reads-with-read-index.md", {"lastApplied", "readIndex"}),
    ],
)
def test_the_lessons_about_clients_introduce_the_names_in_exams(lesson, names):
    texts = (it.text for step in read_file(lesson_path(lesson)).steps for it in step.all(Prose))
    assert names <= {*re.findall(r"\*(\w+)\*", " ".join(texts))}


def test_the_slide_that_introduces_match_index_shows_it(slides):
    assert "indexes" in prepared(slides[5]).session.moment.secrecy.details


def test_a_slide_withholds_the_indexes_that_a_played_move_would_add(slides):
    assert "indexes" in prepared(slides[0]).session.moment.secrecy.withheld


def test_the_old_leader_steps_down_after_the_vote_on_its_request(slides):
    vote = next(at for at, slide in enumerate(slides) if slide.lesson.startswith("partitions"))
    old_leader = prepared(slides[vote + 1]).session.moment.state.hosts[1].server
    assert old_leader.current_term == 2


def test_the_first_slide_plays_no_election(slides):
    slide, terms = prepared(slides[0]), set()
    for stop in slide.stops:
        slide.restore(stop)
        terms.add(slide.session.moment.state.hosts[2].server.current_term)
    assert len(terms) == 1


def test_the_split_vote_leaves_two_candidates_with_two_votes_each(slides):
    slide = prepared(slides[4])
    slide.restore(next(stop for stop in slide.stops if stop.name == "split vote"))
    hosts = slide.session.moment.state.hosts
    assert [{*hosts[server].server.role.granted} for server in (2, 5)] == [{2, 3}, {4, 5}]
