"""The runs of the ready classes do what their sentences say."""

from functools import cache

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.raft.server import Leader
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from raftviz.ui.teaching.student_decisions.played_consequence import of_belief
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import CLASSES, slides_of, titled

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

CLAIMS = {
    "An election": {
        "votes": "in_flight(RequestVoteResponse) == 2 and S5.term == 1",
        "new leader": "leader == S4 and S4.term == 2",
    },
    "AppendEntries": {
        "request": 'copies("book Bob") == 3 and requests_with_entries(S5) == 1',
        "response": 'copies("book Bob") == 5 and S1.last_applied == 2 and S5.last_applied == 2',
    },
    "A booking succeeds": {
        "entry": 'copies("book Ann") == 1 and in_flight(AppendEntries) == 4',
        "copies": 'copies("book Ann") == 5 and not committed("book Ann")',
        "ticket": 'received("seat 1") and value(S4, "seat 1") == "Ann" and S1.last_applied == 0',
    },
    "What survives a crash": {
        "saved": "S1.last_applied == 2",
        "crash": "crashed(S1)",
        "restart": "S1.last_log_index == 2 and S1.commit_index == 0 and S1.last_applied == 0",
        "heartbeat": "in_flight(Heartbeat) == 1 and S1.commit_index == 0",
        "rebuilt": 'S1.commit_index == 2 and value(S1, "seat 2") == "Bob"',
    },
    "How many copies are enough?": {"majority": 'copies("book Bob") == 3 and received("seat 2")'},
    "A second candidate": {"refused": "leader == S4 and S5.term == 2 and votes(S5) == 2"},
    "The network splits": {
        "votes": "in_flight(RequestVoteResponse) == 2 and S2.term == 3",
        "two leaders": 'leaders == 2 and S4.term == 2 and copies("book Bob") == 5',
        "one commit": 'received("seat 3") and committed("book Dan") and waiting == 2',
        "step down": 'S4.term == 3 and S4.role == "follower"',
    },
    "Who can become the leader?": {"refused": "votes(S4) == 2 and not can_win(S4)"},
    "The leader repairs the logs": {
        "request": "next_index(S4) == 4 and in_flight(Heartbeat) == 4",
        "rejection": "next_index(S4) == 4 and in_flight(AppendEntriesResponse) >= 2",
        "second request": "next_index(S4) == 3 and requests_with_entries(S4) == 1",
        "repaired": 'copies("book Dan") == 5 and copies("book Cy") == 0 and waiting == 2',
        "matching": "match_index(S4) == 3 and match_index(S5) == 3",
    },
    "Backup: nextIndex and matchIndex": {
        "request": "next_index(S4) == 4 and match_index(S1) == 0",
        "second request": "next_index(S4) == 3 and match_index(S1) == 3",
        "acknowledged": "match_index(S4) == 3 and match_index(S5) == 3",
    },
    "Backup: A split vote": {
        "split vote": "votes(S2) == 2 and votes(S5) == 2",
        "next term": "leader == S5 and S5.term == 3",
    },
    "Backup: A booking without a majority": {
        "loss": 'not has(S2, "book Bob") and not committed("book Bob")'
    },
    "Backup: Messages get lost": {
        "lost": 'copies("book Ann") == 2 and not committed("book Ann")',
        "again": 'copies("book Ann") == 3 and committed("book Ann")',
    },
    "A committed booking survives": {
        "refused": "not can_win(S5) and refusals(S5) == 2",
        "elected": 'any_leader and has(leader, "book Bob")',
    },
    "Figure 8: When leaders crash": {
        "(c)": 'copies("x=B") == 3 and not committed("x=B")',
        "(d)": 'S5.term == 5 and copies("x=B") == 0',
    },
    "Backup: The other ending of Figure 8": {"(e)": 'committed("x=B") and not can_win(S5)'},
    "A duplicate request": {
        "two seats": 'S2.last_log_index == 2 and S3.last_log_index == 2 and value(S1, "seat 2") == "Bob"'
    },
    "Bob retries with a new leader": {
        "one seat": 'entry(S2, 2).is_repeated and received("seat 1")'
    },
    "A stale read": {"stale": 'received("1") and not linearizable'},
    "A majority confirms the leader": {
        "waiting": "waiting == 1",
        "fresh": 'received("2") and S3.last_log_index == 2',
    },
    "Reading from a new leader": {
        "read": "waiting == 1 and S3.commit_index == 0",
        "confirmed": "waiting == 1 and match_index(S2) == 2 and S3.last_applied == 0",
        "fresh": 'received("1") and S3.commit_index == 3',
    },
    "A snapshot shortens the log": {
        "long log": "entry(S1, 4).is_repeated and entry(S1, 5).is_repeated",
        "restart": "S3.last_log_index == 2 and S1.snapshot_index == 5",
        "installed": 'S3.snapshot_index == 5 and value(S3, "seat 2") == "Bob"',
    },
    "Backup: A follower takes a snapshot": {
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
        "one voter": "S3.last_log_index == 3 and voters == 4 and not joint_consensus",
    },
    "Backup: A leader removes itself": {
        "one copy": "leader == S1 and S2.last_log_index == 2 and S1.commit_index == 1",
        "committed": "not any_leader and S1.commit_index == 2",
        "new leader": "leader == S2 and voters == 3",
    },
    "Backup: Which entries survive a snapshot?": {
        "kept": "S5.snapshot_index == 2 and S5.last_log_index == 3 and term_at(S1, 2) == 1",
        "discarded": "S1.snapshot_index == 2 and S1.last_log_index == 2",
    },
    "Backup: An election during joint consensus": {
        "elected": "leader == S1 and joint_consensus",
        "new list": "S1.commit_index == 4 and voters == 5 and not joint_consensus",
    },
}
"""For the title of a slide, what the sentences of its stops claim."""

FIGURE_8 = ["Figure 8: When leaders crash", "Backup: The other ending of Figure 8"]
LOST = "Backup: Messages get lost"
CLIENTS = [
    "A duplicate request",
    "Bob retries with a new leader",
    "A stale read",
    "A majority confirms the leader",
]


@cache
def live(title):
    return prepared(titled(title))


@pytest.fixture
def votes():
    """The questions of the slides that have their own run."""
    slide_runs = (
        live(slide.title).slide_run
        for slide in slides_of(*CLASSES)
        if slide.directives and not (slide.lesson or slide.picture)
    )
    return [slide_run for slide_run in slide_runs if slide_run and slide_run.prediction]


@pytest.mark.parametrize("title", [LOST, *CLIENTS])
def test_a_lost_message_and_the_stories_of_clients_have_a_diagram(title):
    assert any(map(live(title).diagram_at, live(title).stops))


def states_of_figure_8():
    """Yield each stop's name, its leader, its crashed servers, and the terms in each log."""
    for slide in map(live, FIGURE_8):
        for stop in slide.stops:
            slide.restore(stop)
            hosts = slide.session.moment.state.hosts.values()
            crashed = {host.id for host in hosts if not host.is_up}
            leaders = {host.id for host in hosts if isinstance(host.server.role, Leader)}
            logs = ("".join(str(entry.term) for entry in host.server.log) for host in hosts)
            yield stop.name, leaders - crashed, crashed, " ".join(logs)


def test_figure_8_has_the_states_of_the_paper_and_returns_to_c_before_e():
    assert [*states_of_figure_8()] == [
        ("(a)", {1}, set(), "12 12 1 1 1"),
        ("(b)", {5}, {1}, "12 12 1 1 13"),
        ("(c)", {1}, {5}, "124 12 12 1 13"),
        ("(d)", {5}, set(), "13 13 13 13 13"),
        ("(c)", {1}, {5}, "124 12 12 1 13"),
        ("(e)", {1}, {5}, "124 124 124 1 13"),
    ]


@pytest.mark.parametrize("title", FIGURE_8)
def test_figure_8_shows_only_the_logs(title):
    slide = live(title)
    assert (slide.picture, slide.diagram_at) == ("figure", None)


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
        "Why servers must agree", "A duplicate request", "A stale read", "A new server replaces an old one",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("title", "name"),
    [
        ("A duplicate request", "two seats"),
        ("A stale read", "stale"),
        ("A new server replaces an old one", "switch"),
    ],
)
def test_the_badge_of_a_bug_waits_for_the_stop_that_tells_of_the_bug(title, name):
    def has_bug(stop):
        live(title).restore(stop)
        return bool(live(title).session.moment.named_variants)

    assert next(filter(has_bug, live(title).stops)).name == name


def test_the_right_answers_have_different_letters(votes):
    predictions = [vote.prediction for vote in votes]
    places = [[*asked.question.choices(5)].index(asked.correct) for asked in predictions]
    assert places == [1, 2, 1, 1, 1, 2, 0, 2, 0, 1, 0]


@pytest.mark.parametrize("index", range(10))
def test_each_vote_has_a_wrong_answer_with_a_consequence(votes, index):
    votes.remove(live(FIGURE_8[0]).slide_run)  # Its own next stop is the consequence.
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

    slide = live("Backup: A follower takes a snapshot")
    slide.restore(slide.stops[0])
    assert servers(of_belief(slide.session, "compact_uncommitted").run) == servers(slide.session)


def test_a_page_begins_at_the_first_bookmark():
    (run,) = live(LOST).shared_runs("A")
    assert run.stretches[0].start == live(LOST).stops[0].cursor


def test_the_picture_of_a_handout_shows_what_the_sentences_have_told():
    run = HandoutPart.of_slide(titled(LOST), live(LOST)).content
    assert run.stretches[0].start == live(LOST).stops[-1].cursor


@pytest.mark.usefixtures("qapp")
def test_a_handout_prints_the_title_of_the_sliders_once():
    parts = [HandoutPart.of_slide(titled("Backup: Pipelining"), live("Backup: Pipelining"))]
    html = "".join(section.html for section in result_of(composing("A", parts, answers=False)))
    assert html.count("Pipelining") == 1
