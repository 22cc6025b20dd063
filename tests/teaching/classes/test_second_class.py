"""The second class has four votes and a reserve, and its runs do what its sentences say."""

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.resources import lesson_path
from raftviz.system.generators import result_of
from raftviz.teaching.classes.class_plan import read_plan
from raftviz.teaching.classes.stop_choices import read_choices
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.teaching.decisions.played_consequence import of_belief
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from tests.teaching.classes.prepared_slides import prepared, presses_to_summary

pytestmark = pytest.mark.slow

CLAIMS = [
    (1, "old leader", "leader == S1 and S1.term == 4 and term_at(S5, 2) == 3"),
    (2, "three copies", 'copies("book Bob") == 3 and S1.commit_index == 1 and can_win(S5)'),
    (3, "committed", 'committed("book Bob") and committed("book Dan")'),
    (3, "refused", "votes(S5) == 2 and not can_win(S5)"),
    (4, "two seats", 'logs_agree and value(S1, "seat 2") == "Bob"'),
    (5, "one seat", 'entry(S2, 2).is_repeated and received("seat 1")'),
    (6, "stale", 'received("1") and not linearizable'),
    (7, "waiting", "waiting == 1"),
    (7, "fresh", 'received("2") and S3.last_log_index == 2'),
    (8, "read", "waiting == 1 and S3.commit_index == 0"),
    (8, "confirmed", "waiting == 1 and S3.last_applied == 0"),
    (8, "fresh", 'received("1") and S3.commit_index == 3'),
    (9, "long log", "entry(S1, 4).is_repeated and entry(S1, 5).is_repeated"),
    (9, "restart", "S3.last_log_index == 2 and S1.snapshot_index == 5"),
    (9, "installed", 'S3.snapshot_index == 5 and value(S3, "seat 2") == "Bob"'),
    (10, "snapshot", 'committed("book Bob") and S2.snapshot_index == 2'),
    (11, "learners", "S4.is_learner and voters == 3"),
    (11, "second sale", 'value(S3, "seat 1") == "Bob" and value(S1, "seat 1") == "Cy"'),
    (12, "one sale", 'copies("book Bob") == 2 and waiting == 1 and committed("book Cy")'),
    (13, "commit", 'copies("book Bob") == 3 and S2.commit_index == 0'),
    (13, "commit", "term_at(S2, 3) == 2 and S1.last_log_index == 2 and S3.last_log_index == 2"),
    (13, "repeat", 'entry(S2, 4).is_repeated and received("seat 1")'),
    (13, "read", 'received("1")'),
    (13, "snapshot", "S2.snapshot_index == 4 and S2.last_applied == 4"),
    (13, "members", "joint_consensus and S2.last_log_index == 5 and S2.commit_index == 4"),
    (15, "kept", "S5.snapshot_index == 2 and S5.last_log_index == 3 and term_at(S1, 2) == 1"),
    (15, "discarded", "S1.snapshot_index == 2 and S1.last_log_index == 2"),
    (16, "elected", "leader == S1 and joint_consensus"),
    (16, "new list", "S1.commit_index == 4 and voters == 5 and not joint_consensus"),
]
"""The number of a slide, the name of a stop, and what its sentence claims."""


@pytest.fixture(scope="module")
def slides():
    return read_plan(lesson_path("second-class.plan.md").read_bytes()).slides


@pytest.fixture(scope="module")
def live(slides):
    return {number: prepared(slide) for number, slide in enumerate(slides, 1) if slide.directives}


@pytest.fixture(scope="module")
def votes(live):
    return [slide.moment for slide in live.values() if slide.moment and slide.moment.prediction]


def test_the_class_takes_45_minutes(slides):
    assert sum(slide.minutes for slide in slides) == 45


def test_the_reserve_follows_the_class_and_has_no_minutes(slides):
    kinds = [(slide.title.startswith("Reserve: "), slide.minutes == 0) for slide in slides]
    assert kinds == [(False, False)] * 14 + [(True, True)] * 3


def test_the_class_takes_at_most_60_presses_up_to_its_summary(slides):
    assert presses_to_summary(slides) <= 60


@pytest.mark.parametrize("number", range(1, 9))
def test_figure_8_and_the_stories_of_clients_end_with_a_diagram(live, number):
    assert live[number].diagram_at(live[number].stops[-1])


def test_figure_8_goes_on_where_its_vote_has_ended(live):
    vote, sequel = live[2], live[3]
    vote.restore(vote.stops[-1])
    sequel.restore(sequel.stops[0])
    terms = [slide.session.moment.state.hosts[5].server.current_term for slide in (vote, sequel)]
    assert terms == [4, 4]


def test_each_slide_has_a_note(slides):
    assert all(slide.note for slide in slides)


def test_the_plan_names_each_stop_in_its_order(slides, live):
    written = [name for slide in slides for name in read_choices(slide.stops).sentences]
    assert [stop.name for slide in live.values() for stop in slide.stops] == written


@pytest.mark.parametrize(("number", "name", "claim"), CLAIMS)
def test_a_sentence_is_true_at_its_stop(live, number, name, claim):
    session = live[number].session
    (cursor,) = (stop.cursor for stop in live[number].stops if stop.name == name)
    state = StateCursor(session.history, cursor.branch, cursor.count, 0, session.checker)
    assert parse_condition(claim, 5, 1, 1).holds(state)


def test_only_the_slides_with_a_bug_violate_a_property(live):
    for slide in live.values():
        slide.restore(slide.stops[-1])
    assert [number for number, slide in live.items() if slide.session.violations] == [4, 6, 11]


def test_the_right_answers_of_the_six_votes_have_different_letters(votes):
    predictions = [vote.prediction for vote in votes]
    places = [[*asked.question.choices(5)].index(asked.correct) for asked in predictions]
    assert places == [1, 0, 2, 0, 1, 0]


@pytest.mark.parametrize("index", range(6))
def test_each_vote_has_a_wrong_answer_with_a_consequence(votes, index):
    checker, prediction = votes[index].session.checker, votes[index].prediction
    question = prediction.question
    answers = {*question.choices(5)} - {prediction.correct}
    if isinstance(question, DecisionQuestion):
        (wrong,) = answers
        finding = find_consequence(checker, prediction.asked, question.decision, int(wrong))
        assert result_of(finding).kind in ("harm", "delay")
    else:
        (belief,) = filter(None, map(question.belief, answers))
        assert stored_verdict([belief]).story


def test_the_wrong_snapshot_begins_with_the_logs_and_terms_of_its_slide(live):
    def servers(session):
        hosts = session.moment.state.hosts.values()
        return [(host.server.current_term, host.server.log.last_index) for host in hosts]

    slide = live[10]
    slide.restore(slide.stops[0])
    assert servers(of_belief(slide.session, "compact_uncommitted").run) == servers(slide.session)


def test_a_page_begins_at_the_first_bookmark(live):
    (run,) = live[1].shared_runs("A")
    assert run.stretches[0].start == live[1].stops[0].cursor


def test_the_picture_of_a_handout_shows_what_the_sentences_have_told(slides, live):
    run = HandoutPart.of_slide(slides[0], live[1]).content
    assert run.stretches[0].start == live[1].stops[-1].cursor


@pytest.mark.usefixtures("qapp")
def test_a_handout_prints_the_title_of_the_sliders_once(slides, live):
    parts = [HandoutPart.of_slide(slides[16], live[17])]
    html = "".join(section.html for section in result_of(composing("A", parts, answers=False)))
    assert html.count(slides[16].title) == 1
