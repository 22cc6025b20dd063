"""The ready classes fit their time, are written for a hall, and prepare it for the exams."""

import re
from itertools import dropwhile, filterfalse

import pytest

from raftviz.resources import lesson_path
from raftviz.system.generators import result_of
from raftviz.teaching.exams.exam import ExamChoices, draw_exam
from raftviz.teaching.lessons.library.catalog import classes_folder, lessons_in, read_file
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.paper_text import rules_on_paper
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.teaching.rounds.topics import FURTHER_BOXES, TOPICS
from raftviz.teaching.slides.class_question import asked_question
from raftviz.teaching.slides.slide_pictures import SlidePicture, page_titles
from raftviz.teaching.slides.slide_runs import question_in
from raftviz.teaching.slides.stop_choices import read_choices
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from tests.guides.class_figures import APPEND_ENTRIES, GUARANTEES, REASONS, REQUEST_VOTE
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import CLASSES, slides_of, titled

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

PAPER_NAME = re.compile(r"\b[A-Za-z][a-z]+(?:[A-Z][a-z]+)+\b|\bsuccess\b")

FIGURE_8 = "Figure 8: When leaders crash"

each_class = pytest.mark.parametrize("plan", CLASSES)


def is_poll(slide):
    return read_choices(slide.stops).waits_for_request or bool(question_in(slide.directives))


def is_reserve(slide):
    return slide.title.startswith("Backup")


def stops_of(*plans):
    return [stop for slide in slides_of(*plans) if slide.stops for stop in prepared(slide).stops]


def names_on_slides(*plans):
    texts = [
        text for slide in slides_of(*plans) for text in read_choices(slide.stops).sentences.values()
    ]
    return {*PAPER_NAME.findall(" ".join(texts))}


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


@each_class
def test_a_class_has_at_most_14_live_slides_and_3_polls_before_its_reserve(plan):
    assert sum(not slide.picture for slide in slides_of(plan)) <= 14
    assert sum(map(is_poll, filterfalse(is_reserve, slides_of(plan)))) <= 3


@each_class
def test_a_class_takes_at_most_40_presses_before_its_reserve(plan):
    slides = filterfalse(is_reserve, slides_of(plan))
    assert sum(len(read_choices(slide.stops).sentences) or 1 for slide in slides) <= 40


@each_class
def test_a_class_plans_40_to_50_minutes_as_the_guide_says(plan):
    minutes = sum(slide.minutes for slide in slides_of(plan))
    guide = (lesson_path().parent / "docs" / "teaching.md").read_text("utf-8")
    row = re.findall(r"(?m)^\| (?:first|second|third) \|.*\| (\d+) \| \d \|$", guide)
    assert 40 <= minutes == int(row[CLASSES.index(plan)]) <= 50


def test_a_poll_plans_5_or_6_minutes_and_another_slide_1_to_6():
    for slide in filterfalse(is_reserve, slides_of(*CLASSES)):
        assert slide.minutes in ((5, 6) if is_poll(slide) else range(1, 7)), slide.title


@each_class
def test_the_reserve_follows_the_class_and_has_no_minutes(plan):
    reserve = [*dropwhile(lambda slide: not is_reserve(slide), slides_of(plan))]
    assert {(is_reserve(slide), slide.minutes) for slide in reserve} == {(True, 0)}


def test_each_slide_has_a_note():
    assert all(slide.note for slide in slides_of(*CLASSES))


def test_a_restart_keeps_only_what_the_slide_puts_on_disk():
    slide = prepared(titled("Backup: What must be on disk"))
    slide.restore(next(stop for stop in slide.stops if stop.name == "restart"))
    server = slide.session.moment.state.hosts[2].server
    kept = server.current_term, server.voted_for, server.log.last_index
    assert (kept, server.commit_index) == ((1, 1, 1), 0)


@pytest.mark.parametrize("file", ["raft-overview.pdf", "raft-proof.pdf"])
def test_each_figure_has_a_slide_with_its_title(file):
    titles = [*page_titles(lesson_path("classes", file))]
    shown = {
        (titles[SlidePicture.find(slide.picture, classes_folder()).page - 1], slide.shown_title)
        for slide in slides_of(*CLASSES)
        if slide.picture.startswith(file)
    }
    assert shown == {(title, title) for title in titles}


def test_the_second_class_ends_with_the_guarantees_and_then_the_proof_in_its_order():
    titles = [slide.title for slide in filterfalse(is_reserve, slides_of("second-class"))]
    proof, overview = (
        [*page_titles(lesson_path("classes", f"raft-{name}.pdf"))] for name in ("proof", "overview")
    )
    assert titles[-13:] == [proof[0], *overview[3:5], *proof[1:10], proof[11]]


def test_each_guarantee_has_its_rules():
    assert [*REASONS] == [*GUARANTEES]


@each_class
def test_the_plan_names_each_stop_in_its_order(plan):
    written = [name for slide in slides_of(plan) for name in read_choices(slide.stops).sentences]
    assert [stop.name for stop in stops_of(plan)] == written


def test_a_stop_has_the_heartbeats_that_its_sentence_names():
    session = prepared(titled("The leader sends heartbeats")).session
    assert len(session.moment.state.flights) == 4


@pytest.mark.usefixtures("qapp")
def test_the_handout_has_the_sentences_in_place_of_the_lesson():
    parts = [
        HandoutPart.of_slide(slide, prepared(slide))
        for slide in map(titled, ("Why servers must agree", "Backup: The candidate tries again"))
    ]
    html = "".join(section.html for section in result_of(composing("A", parts, answers=True)))
    sheets, solutions = html.split("Solutions:")
    assert "seat 2 to Bob" in sheets
    assert "Now S5 times out" in sheets
    assert ("only for term 1" in sheets, "only for term 1" in solutions) == (False, True)
    assert "heard from S1 since you voted" not in html


@each_class
def test_each_question_is_a_poll_with_at_most_four_choices(plan):
    live = (slide for slide in slides_of(plan) if slide.stops or slide.directives)
    stops = (stop for slide in live for stop in prepared(slide).stops)
    states = (stop.state for stop in stops if stop.state and stop.state.is_asking)
    questions = [state.steps[state.number].question for state in states]
    assert len(questions) == sum(map(is_poll, slides_of(plan)))
    assert all(2 <= len(lettered_choices(question, 5)) <= 4 for question in questions)


def test_each_wrong_decision_causes_harm_or_delay():
    kinds = []
    polls = (slide for slide in slides_of(*CLASSES[:2]) if is_poll(slide) and not slide.picture)
    for slide in (prepared(slide) for slide in polls if slide.title != FIGURE_8):
        slide.restore(slide.stops[-1])
        (answer,) = slide.run.current.answers.values()
        decision, checker = answer.decision, slide.session.checker
        if decision is None:
            assert asked_question(slide).worst_answer is not None
            continue
        finding = find_consequence(checker, answer.asked_at, decision, other_answer(decision))
        kinds.append(result_of(finding).kind)
    assert kinds == ["harm", "harm", "harm", "delay", "harm"]


def test_only_part_d_refutes_the_wrong_answer_about_figure_8():
    slide = prepared(titled(FIGURE_8))
    slide.restore(slide.stops[-1])
    assert (slide.stops[-1].name, asked_question(slide).worst_answer) == ("(d)", None)


def test_the_first_two_classes_introduce_the_names_in_exams(names_in_exams):
    in_figures = {*APPEND_ENTRIES, *REQUEST_VOTE}
    titles = PAPER_NAME.findall(" ".join(slide.title for slide in slides_of(*CLASSES[:2])))
    assert names_in_exams <= {*names_on_slides(*CLASSES[:2]), *in_figures, *titles}


def test_the_third_class_introduces_the_names_of_the_further_topics(names_in_exams):
    further = names_in_questions(FURTHER_BOXES) - names_in_exams
    assert {"lastApplied"} < further <= names_on_slides("third-class")


@pytest.mark.parametrize("name", ["linearizability", "C_old,new", "single-server change"])
def test_a_projected_sentence_of_the_third_class_has_the_name(name):
    slides = filterfalse(is_reserve, slides_of("third-class"))
    stops = (stop for slide in slides if slide.stops for stop in prepared(slide).stops)
    assert any(name in stop.sentence for stop in stops)


def test_the_first_twelve_lessons_introduce_the_names_in_exams(names_in_exams):
    steps = [step for path in [*lessons_in(lesson_path())][:12] for step in read_file(path).steps]
    texts = [block.text for step in steps for block in step.all(Prose)]
    texts += [question.because for step in steps for question in step.predictions]
    texts += [lines.text for step in steps for lines in rules_on_paper(step)]
    assert names_in_exams <= {*re.findall(r"[*`](\w+)[*`]", " ".join(texts))}


@pytest.mark.parametrize(
    ("lesson", "names"),
    [
        ("13-clients.md", {"lastApplied"}),
        ("14-reads-with-read-index.md", {"lastApplied", "readIndex"}),
    ],
)
def test_the_lessons_about_clients_introduce_the_names_in_exams(lesson, names):
    texts = (
        it.text for step in read_file(lesson_path("course", lesson)).steps for it in step.all(Prose)
    )
    assert names <= {*re.findall(r"\*(\w+)\*", " ".join(texts))}


def test_no_slide_draws_the_indexes_that_it_does_not_explain():
    slides = (slide for slide in slides_of(*CLASSES[:2]) if slide.stops)
    drawn = [it for it in slides if "indexes" in prepared(it).session.moment.secrecy.details]
    assert [slide.title for slide in drawn] == ["Backup: nextIndex and matchIndex"]
    # The repair draws them only for the receiver of its selected request.
    for slide in (*drawn, titled("The leader repairs the logs")):
        assert re.search(r"\(nextIndex\).*\(matchIndex\)", prepared(slide).stops[0].sentence)


def test_a_slide_withholds_the_indexes_that_a_played_move_would_add():
    assert "indexes" in prepared(titled("Why servers must agree")).session.moment.secrecy.withheld


def test_the_first_slide_plays_no_election():
    slide, terms = prepared(titled("Why servers must agree")), set()
    for stop in slide.stops:
        slide.restore(stop)
        terms.add(slide.session.moment.state.hosts[2].server.current_term)
    assert len(terms) == 1
