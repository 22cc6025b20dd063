"""Tests of the stage while a student decides for a server, or answers with a click."""

from functools import cache
from types import SimpleNamespace

import attrs
import pytest
from msgspec.structs import replace
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.core.explain.rule_checks.decision_text import arrival_text
from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.secrecy.viewpoint import as_seen
from raftviz.teaching.lessons.exercises.rounds import round_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.teaching.rounds.round import draw_round
from raftviz.ui.base.session.picture_question import PictureQuestion
from raftviz.ui.base.theme.entry_tile import TileLook, tile_text
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.ring import shown_clients
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.teaching.student_decisions.cards import DecisionCard, entry_answers
from tests.teaching.lessons.sample_lessons import start_lesson
from tests.teaching.rounds.campaign import session_of
from tests.ui.stage.resting.pictures import pictures_of_round
from tests.ui.user import Person

pytestmark = pytest.mark.slow

drawn = cache(lambda topic: draw_round(topic, 1, 5))


def deciding(topic):
    session, decision = session_of(drawn(topic)), drawn(topic).decision
    session.spoilers.viewpoint = decision.viewpoint
    return session, decision


def table_at(session):
    return logs_table(still_frame(session.moment).state, NO_SUBJECT)


@pytest.fixture
def person(shared_window):
    user = shared_window.open(deciding("conflicts")[0])
    yield user
    user.session.spoilers.viewpoint = None
    user.window.controller.ask_on_picture(None)
    user.window.controller.refresh()


def ask_for_entry(person: Person, answers: list) -> list[PickedEntry]:
    me = drawn("conflicts").decision.server
    entries = [PickedEntry(me.id, entry.index, entry.term) for entry in me.log]
    question = PictureQuestion(frozenset(entries), answers.append, reach="from")
    person.window.controller.ask_on_picture(question)
    return entries


def place_of(person: Person, entry: PickedEntry) -> QPoint:
    box = person.window.logs.grid.cell(entry.index, person.window.logs.table.place_of(entry.server))
    return QPoint(round(box.x + box.w / 2), round(box.y + box.h / 2))


def test_the_stage_and_its_texts_do_not_depend_on_another_server(person: Person) -> None:
    def shown():
        parts = person.window.canvas, person.window.logs
        texts = [thing.words for part in parts for thing in part.accessible_things()]
        return (
            texts,
            [part.accessibleDescription() for part in parts],
            person.window.stage.grab().toImage(),
        )

    before, flight = shown(), drawn("conflicts").decision.flight
    for server in {*person.state.hosts} - {flight.target}:
        person.window.controller.actions.dispatch(Crash(server))
    assert shown() == before


def test_a_leader_knows_of_its_followers_only_what_they_have_confirmed() -> None:
    session, decision = deciding("leader-commit")
    flight, known = decision.flight, {**decision.server.as_leader.match_index}
    known[flight.source] = max(known[flight.source], flight.message.match_index)
    del known[flight.target]
    hosts = as_seen(session.moment).state.hosts
    assert {server: hosts[server].server.log.last_index for server in known} == known


def test_no_copy_looks_more_committed_than_the_deciding_server_knows() -> None:
    session, decision = deciding("leader-commit")
    rows = logs_table(still_frame(session.moment).state).rows
    assert {row.body.known for row in rows} == {decision.server.commit_index, None}


@pytest.mark.parametrize("topic", ["up-to-date", "follower-commit"])
def test_the_message_has_a_token_that_covers_no_server(topic) -> None:
    picture = cluster_picture(still_frame(deciding(topic)[0].moment), (420, 460), 1.5)
    (token,) = picture.tokens
    assert picture.plan.is_free(token.box)


def test_the_sentence_tells_the_message(person: Person) -> None:
    assert person.window.caption_widget.accessibleDescription() == str(
        arrival_text(drawn("conflicts").decision)
    )


@pytest.mark.parametrize("panel", ["diagram", "timeline"])
def test_the_drawer_is_covered_until_the_decision(person: Person, panel: str) -> None:
    person.window.context.show_panel(panel)
    assert person.window.context.panel_widgets[panel].isHidden()
    person.session.spoilers.viewpoint = None
    person.window.controller.refresh()
    assert not person.window.context.panel_widgets[panel].isHidden()


def test_a_page_shows_the_viewpoint_only_before_the_answer(tmp_path) -> None:
    text = round_lesson(drawn("conflicts")).encode()
    run = shared_step(LessonText(tmp_path / "round.md", text).parse(), 0)
    first, *_, last = run.moments(run.stretches[0])
    assert first.secrecy.viewpoint
    assert not last.secrecy.viewpoint


def test_the_last_committed_entry_can_be_chosen_and_commits_nothing_new() -> None:
    decisions = (draw_round("follower-commit", number, 5).decision for number in range(1, 50))
    decision = next(found for found in decisions if found.server.commit_index)
    answers = entry_answers(decision)
    assert [entry.index for entry in answers.objects(answers.none)] == [
        decision.server.commit_index
    ]


def test_a_click_on_an_entry_answers(person: Person) -> None:
    entry = ask_for_entry(person, answers := [])[-1]
    logs = person.window.logs.viewport()
    QTest.mouseClick(logs, Qt.MouseButton.LeftButton, pos=place_of(person, entry))
    assert answers == [entry]


def test_the_keys_point_at_an_entry_and_then_choose_it(person: Person) -> None:
    entries, logs = ask_for_entry(person, answers := []), person.window.logs
    logs.setFocus()
    QTest.keyClick(logs, Qt.Key.Key_Right)
    assert logs.answers.pointed == entries[0]
    QTest.keyClick(logs, Qt.Key.Key_Space)
    assert answers == entries[:1]
    assert not person.session.playback.playing


def test_a_click_on_a_server_answers_instead_of_selecting(person: Person) -> None:
    person.session.spoilers.viewpoint, controller, answers = None, person.window.controller, []
    controller.refresh()
    controller.ask_on_picture(PictureQuestion(frozenset({PickedServer(2)}), answers.append))
    for server in (1, 2):
        person.click_server(server)
    assert (answers, controller.selected) == ([PickedServer(2)], None)


@pytest.mark.parametrize("topic", ["up-to-date", "conflicts", "follower-commit"])
def test_a_request_lies_above_the_own_log_and_no_other_server_has_a_row(topic) -> None:
    session, decision = deciding(topic)
    request, own = table_at(session).rows
    assert (request.head.name, own.server) == ("The request", decision.server.id)
    assert (
        request.head.stored
        == f"term {decision.flight.message.term} · from S{decision.flight.source}"
    )


def request_tiles(session) -> list[tuple[int, int, str]]:
    table = table_at(session)
    grid = grid_for(table, LogsRoom(800, 520, 13, 12))
    return [
        (grid.index_at(piece.box.x), piece.look.term, piece.look.text)
        for piece in logs_pieces(table, grid)
        if piece.entry and piece.box.y == grid.places.tops[0]
    ]


def test_the_row_of_a_request_has_its_previous_and_its_new_entries_in_their_columns() -> None:
    session, decision = deciding("conflicts")
    request = decision.flight.message
    assert request_tiles(session) == [
        (request.prev_log_index, request.prev_log_term, f"after {request.prev_log_index}"),
        *((entry.index, entry.term, tile_text(entry)) for entry in request.entries),
    ]


def test_only_the_previous_entry_of_a_request_does_not_look_like_a_command() -> None:
    table = table_at(deciding("conflicts")[0])
    pieces = logs_pieces(table, grid_for(table, LogsRoom(800, 520, 13, 12)))
    looks = [piece.look for piece in pieces if isinstance(piece.look, TileLook)]
    assert [look.text.split()[0] for look in looks if look.is_previous] == ["after"]


def test_the_row_of_a_vote_request_has_only_the_last_entry() -> None:
    session, decision = deciding("up-to-date")
    request = decision.flight.message
    assert request_tiles(session) == [(request.last_log_index, request.last_log_term, "last")]


def test_the_row_of_a_request_tells_the_commit_index_if_it_matters() -> None:
    session, decision = deciding("follower-commit")
    assert (
        f"leaderCommit: {decision.flight.message.leader_commit}"
        in table_at(session).rows[0].note.lines
    )


def test_on_the_ring_other_servers_are_only_names() -> None:
    session, decision = deciding("conflicts")
    picture = cluster_picture(still_frame(session.moment), (420, 460))
    faces = [sign.face for sign in picture.servers if sign.id != decision.server.id]
    assert {(face.lines, face.has_crown) for face in faces} == {((), False)}


def test_a_marked_deletion_strikes_all_later_entries(person: Person) -> None:
    first, second, *later = entries = ask_for_entry(person, [])
    question = PictureQuestion(frozenset(entries), marked=frozenset({second}), reach="from")
    person.window.controller.ask_on_picture(question)
    expected = {first: "candidate"} | dict.fromkeys((second, *later), "deleted")
    assert later
    assert person.window.logs.answers.marks == expected


def test_only_the_entries_of_the_deciding_server_tell_of_commits() -> None:
    table = table_at(deciding("follower-commit")[0])
    pieces = logs_pieces(table, grid_for(table, LogsRoom(800, 520, 13, 12)))
    tiles = [piece.look for piece in pieces if piece.entry and isinstance(piece.look, TileLook)]
    own_count = table.rows[table.place_of(table.you)].body.log.last_index
    assert sum(tile.commit != "hidden" for tile in tiles) == own_count < len(tiles)


@pytest.mark.parametrize("topic", ["majority", "leader-commit"])
def test_a_server_that_counts_sees_all_cards_in_their_usual_order(topic) -> None:
    session = deciding(topic)[0]
    assert [row.server for row in table_at(session).rows] == sorted(session.moment.state.hosts)


def test_a_candidate_sees_its_votes_in_the_servers_and_their_number() -> None:
    table = table_at(deciding("majority")[0])
    notes = [row.note.lines[0] for row in table.rows if row.note]
    votes = notes.count("✓ voted for you") + 1
    assert (
        table.rows[table.place_of(table.you)].note.lines[0]
        == f"{votes + 1} votes including this reply"
    )


@pytest.mark.parametrize(("topic", "is_shown"), [("consistency", False), ("leader-commit", True)])
def test_hidden_commits_appear_only_if_the_decision_needs_them(topic, is_shown) -> None:
    moment = deciding(topic)[0].moment
    secrecy = attrs.evolve(moment.secrecy, withheld=frozenset({"commits"}))
    assert ("commits" in as_seen(attrs.evolve(moment, secrecy=secrecy)).secrecy.details) == is_shown


def test_the_card_says_only_what_the_stage_cannot_show(person: Person) -> None:
    card = DecisionCard(person.window.controller, drawn("conflicts").decision, str)
    card.setParent(person.window)
    card.deleteLater()
    assert card.facts.text() == "You accept the request."


def test_after_the_answer_the_marks_are_verdicts() -> None:
    server, two, three, four = map(PickedServer, range(1, 5))
    asked = PictureQuestion(frozenset({server, two, three, four}), marked=frozenset({server, two}))
    judged = attrs.evolve(asked, correct=frozenset({server, three}))
    assert [*map(judged.verdict, (server, two, three, four))] == ["right", "wrong", "missed", None]


def test_after_a_decision_a_crowded_row_has_only_the_clients_that_matter() -> None:
    *_, harmed = (
        picture
        for picture in pictures_of_round(0, lambda *_: draw_round("up-to-date", 8))
        if "scene" in picture.name
    )
    assert [client.is_passenger for client in harmed.state.clients] == [True] * 7
    is_torn = {sign.client.name: sign.client.is_broken for sign in harmed.ring.clients}
    assert is_torn == {"Dan": True, "Joe": True}


def test_a_crowded_row_keeps_the_client_of_a_message_in_flight() -> None:
    *_, harmed = pictures_of_round(0, lambda *_: draw_round("up-to-date", 8))
    state = harmed.state
    quiet = next(c.id for c in state.clients if not c.is_broken)
    clients = tuple(replace(c, is_idle=False) if c.id == quiet else c for c in state.clients)
    state = attrs.evolve(state, clients=clients)
    assert quiet not in [client.id for client in shown_clients(state, named=())]
    cluster = attrs.evolve(state.cluster, flights={0: SimpleNamespace(source=1, target=quiet)})
    shown = shown_clients(attrs.evolve(state, cluster=cluster), named=())
    assert quiet in [client.id for client in shown]


def test_the_tally_of_a_deciding_leader_has_the_copies_that_the_rows_show() -> None:
    state = still_frame(deciding("leader-commit")[0].moment).state
    (tally,) = state.tallies
    rows = [row for row in logs_table(state).rows if row.body.log.last_index >= tally.entry_index]
    assert sorted(tally.rows[0].names) == sorted(row.head.name for row in rows)


def test_a_tally_says_that_it_includes_the_arriving_copy() -> None:
    session, decision = deciding("leader-commit")
    (tally,) = still_frame(session.moment).state.tallies
    assert f"S{decision.flight.source}" in tally.rows[0].names
    assert tally.title == f"#{tally.entry_index} including this reply"


def deciding_on(moves, message, decision):
    """Return the state of the stage while a student decides about a message of the last move."""
    head = "---\ntitle: T\nservers: 5\ncluster: no_op=off\nstart: |\n  whiteboard on\n---\n"
    do = "```{do}\n" + moves.replace("; ", "\n") + "\n```\n"
    question = f"```{{decide}}\nmessage: {message}\ndecision: {decision}\n```\n"
    run = start_lesson(f"# Step\n\n{do}\n{question}", head)
    return still_frame(run.session.moment).state


VOTE = "RequestVoteResponse S4 -> S5"
HELD = "elect S5 with S4 but hold response"


@pytest.mark.parametrize(
    ("moves", "title", "names"),
    [
        ("elect S5 with S4", "votes including this reply", ("S5", "S4")),
        (f"{HELD}; duplicate {VOTE}; release {VOTE}", "votes including this reply", ("S5", "S4")),
        (f"{HELD}; timeout S5; release {VOTE}", "votes so far", ("S5",)),
    ],
    ids=["new", "duplicate", "stale"],
)
def test_a_tally_includes_an_arriving_vote_like_an_arriving_copy(moves, title, names) -> None:
    (tally,) = deciding_on(moves, VOTE, "lead").tallies
    assert (tally.title, tally.rows[0].names) == (title, names)


def test_the_card_of_an_acknowledgment_says_success() -> None:
    session, decision = deciding("leader-commit")
    row = next(row for row in table_at(session).rows if row.server == decision.flight.source)
    assert "success" in row.note.lines[0]
