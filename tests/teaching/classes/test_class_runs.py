"""The runs of the ready classes do what their sentences say."""

from functools import cache

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.teaching.decisions.played_consequence import of_belief
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from tests.teaching.classes.prepared_slides import prepared
from tests.teaching.classes.ready_classes import CLASSES, slides_of, titled

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

CLAIMS = {
    "An election": {"new leader": "leader == S4 and S4.term == 2"},
    "A booking succeeds": {
        "entry": 'copies("book Ann") == 1 and in_flight(AppendEntries) == 4',
        "copies": 'copies("book Ann") == 5 and not committed("book Ann")',
        "ticket": 'received("seat 1")',
    },
    "How many copies are enough?": {"majority": 'copies("book Bob") == 3 and received("seat 2")'},
    "Reserve: Followers learn of the commit": {
        "leader knows": "S1.commit_index == 2 and S2.commit_index == 1",
        "all know": "S5.commit_index == 2",
    },
    "The partition heals": {
        "step down": 'S1.term == 2 and S1.role == "follower"',
        "one log": 'copies("book Bob") == 5 and copies("book Cy") == 0',
    },
    "The leader repairs the log": {
        "first rejection": "next_index(S4) == 4",
        "second rejection": "next_index(S4) == 3",
    },
    "Reserve: A split vote": {
        "split vote": "votes(S2) == 2 and votes(S5) == 2",
        "next term": "leader == S3 and S3.term == 3",
    },
    "A booking without a majority": {
        "loss": 'not has(S2, "book Bob") and not committed("book Bob")'
    },
    "A committed booking survives": {
        "refused": "not can_win(S5) and refusals(S5) == 2",
        "elected": 'any_leader and has(leader, "book Bob")',
    },
    "Figure 8: A booking from an earlier term": {
        "old leader": "leader == S1 and S1.term == 4 and term_at(S5, 2) == 3"
    },
    "Figure 8: The third copy": {
        "three copies": 'copies("book Bob") == 3 and S1.commit_index == 1 and can_win(S5)',
        "replaced": 'leader == S5 and copies("book Bob") == 1 and not committed("book Bob")',
    },
    "Figure 8: An entry of the leader's own term": {
        "committed": 'committed("book Bob") and committed("book Dan")',
        "refused": "votes(S5) == 2 and not can_win(S5)",
    },
    "A repeated request": {"two seats": 'logs_agree and value(S1, "seat 2") == "Bob"'},
    "Bob asks a new leader": {"one seat": 'entry(S2, 2).is_repeated and received("seat 1")'},
    "A stale read": {"stale": 'received("1") and not linearizable'},
    "A majority confirms the leader": {
        "waiting": "waiting == 1",
        "fresh": 'received("2") and S3.last_log_index == 2',
    },
    "A read at a new leader": {
        "read": "waiting == 1 and S3.commit_index == 0",
        "confirmed": "waiting == 1 and match_index(S2) == 2 and S3.last_applied == 0",
        "fresh": 'received("1") and S3.commit_index == 3',
    },
    "A snapshot shortens the log": {
        "long log": "entry(S1, 4).is_repeated and entry(S1, 5).is_repeated",
        "restart": "S3.last_log_index == 2 and S1.snapshot_index == 5",
        "installed": 'S3.snapshot_index == 5 and value(S3, "seat 2") == "Bob"',
    },
    "Reserve: A follower takes a snapshot": {
        "snapshot": 'committed("book Bob") and S2.snapshot_index == 2'
    },
    "A new server replaces an old one": {
        "learners": "S4.is_learner and voters == 3",
        "second sale": 'value(S3, "seat 1") == "Bob" and value(S1, "seat 1") == "Cy"',
    },
    "Joint consensus": {
        "no sale": 'copies("book Bob") == 2 and waiting == 1 and S3.commit_index == 2',
        "both majorities": 'received("seat 1") and S3.commit_index == 4 and S3.last_log_index == 5',
        "new list": "S3.commit_index == 5 and voters == 3 and not joint_consensus",
    },
    "Summary: four more rules": {
        "repeat": 'entry(S2, 4).is_repeated and received("seat 1")',
        "read": 'received("1")',
        "snapshot": "S2.snapshot_index == 4 and S2.last_applied == 4",
        "members": "joint_consensus and S2.last_log_index == 5 and S2.commit_index == 4",
    },
    "Reserve: Which entries survive a snapshot?": {
        "kept": "S5.snapshot_index == 2 and S5.last_log_index == 3 and term_at(S1, 2) == 1",
        "discarded": "S1.snapshot_index == 2 and S1.last_log_index == 2",
    },
    "Reserve: An election in joint consensus": {
        "elected": "leader == S1 and joint_consensus",
        "new list": "S1.commit_index == 4 and voters == 5 and not joint_consensus",
    },
}
"""For the title of a slide, what the sentences of its stops claim."""

FIGURE_8 = [
    "Figure 8: A booking from an earlier term",
    "Figure 8: The third copy",
    "Figure 8: An entry of the leader's own term",
]
CLIENTS = [
    "A repeated request",
    "Bob asks a new leader",
    "A stale read",
    "A majority confirms the leader",
]


@cache
def live(title):
    return prepared(titled(title))


@pytest.fixture
def votes():
    """The questions of the slides that have their own run."""
    moments = (
        live(slide.title).moment
        for slide in slides_of(*CLASSES)
        if slide.directives and not slide.lesson
    )
    return [moment for moment in moments if moment and moment.prediction]


@pytest.mark.parametrize("title", FIGURE_8[::2] + CLIENTS)
def test_figure_8_and_the_stories_of_clients_have_a_diagram(title):
    assert any(map(live(title).diagram_at, live(title).stops))


def test_figure_8_goes_on_where_its_vote_has_ended():
    vote, sequel = live(FIGURE_8[1]), live(FIGURE_8[2])
    vote.restore(vote.stops[-2])
    sequel.restore(sequel.stops[0])
    terms = [slide.session.moment.state.hosts[5].server.current_term for slide in (vote, sequel)]
    assert terms == [4, 4]


@pytest.mark.parametrize(
    ("title", "name"), [(title, name) for title in CLAIMS for name in CLAIMS[title]]
)
def test_a_sentence_is_true_at_its_stop(title, name):
    session = live(title).session
    (cursor,) = (stop.cursor for stop in live(title).stops if stop.name == name)
    state = StateCursor(session.history, cursor.branch, cursor.count, 0, session.checker)
    assert parse_condition(CLAIMS[title][name], 5, 1, 1).holds(state)


def test_only_the_slides_with_a_bug_violate_a_property():
    slides = {slide.title: live(slide.title) for slide in slides_of(*CLASSES) if slide.stops}
    for slide in slides.values():
        slide.restore(slide.stops[-1])
    assert [title for title, slide in slides.items() if slide.session.violations] == [
        "Why servers must agree", "A repeated request", "A stale read", "A new server replaces an old one",
    ]  # fmt: skip


def test_the_right_answers_have_different_letters(votes):
    predictions = [vote.prediction for vote in votes]
    places = [[*asked.question.choices(5)].index(asked.correct) for asked in predictions]
    assert places == [2, 2, 1, 0, 2, 0, 1, 0]


@pytest.mark.parametrize("index", range(8))
def test_each_vote_has_a_wrong_answer_with_a_consequence(votes, index):
    checker, prediction = votes[index].session.checker, votes[index].prediction
    question = prediction.question
    answers = {*question.choices(5)} - {prediction.correct}
    if isinstance(question, DecisionQuestion):
        (wrong,) = answers
        finding = find_consequence(checker, prediction.asked, question.decision, int(wrong))
        assert result_of(finding).kind in ("harm", "delay")
    else:
        beliefs = filter(None, map(question.belief, answers))
        assert {bool(stored_verdict([belief]).story) for belief in beliefs} == {True}


def test_the_wrong_snapshot_begins_with_the_logs_and_terms_of_its_slide():
    def servers(session):
        hosts = session.moment.state.hosts.values()
        return [(host.server.current_term, host.server.log.last_index) for host in hosts]

    slide = live("Reserve: A follower takes a snapshot")
    slide.restore(slide.stops[0])
    assert servers(of_belief(slide.session, "compact_uncommitted").run) == servers(slide.session)


def test_a_page_begins_at_the_first_bookmark():
    (run,) = live(FIGURE_8[0]).shared_runs("A")
    assert run.stretches[0].start == live(FIGURE_8[0]).stops[0].cursor


def test_the_picture_of_a_handout_shows_what_the_sentences_have_told():
    run = HandoutPart.of_slide(titled(FIGURE_8[0]), live(FIGURE_8[0])).content
    assert run.stretches[0].start == live(FIGURE_8[0]).stops[-1].cursor


@pytest.mark.usefixtures("qapp")
def test_a_handout_prints_the_title_of_the_sliders_once():
    parts = [HandoutPart.of_slide(titled("Reserve: Pipelining"), live("Reserve: Pipelining"))]
    html = "".join(section.html for section in result_of(composing("A", parts, answers=False)))
    assert html.count("Pipelining") == 1
