"""What a diagram draws and leaves out, each in a small run."""

import re

import attrs
import pytest

from raftviz.core.changes.change import SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.event_words.change_words import LABELS, UNSAVED_LABEL
from raftviz.core.sim.units import NEVER, duration_words, ms
from raftviz.ui.base.theme.primitives import Figure
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import ONLY_THE_END, sheet_drawing
from raftviz.ui.stage.diagram.events.comparison import PARTING, compared
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.messages import (
    DELAYED,
    DUPLICATE,
    NEVER_SENT,
    WAITS_FOR_DISK,
)
from raftviz.ui.stage.diagram.events.model import NETWORK
from raftviz.ui.stage.diagram.events.scope import DiagramFilter, OtherRun, StoryOutline
from tests.core.session.stepped_runs import led
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_D, WRITTEN, board, play, server
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.sheets import labels_of, scope_of, sheet_of, story_scopes


def places_of(session, **fields):
    return sheet_of(scope_of(session, **fields)).panels[0].places


def words_of(diagram, *kinds):
    return [mark.words for mark in diagram.marks if mark.kind in kinds]


def text_of(sheet, present=None):
    return "\n".join(label.text for label in labels_of(sheet, present))


def later(session, duration_ms):
    session.advance_to(session.time_us + ms(duration_ms))
    return session


def strokes_at(sheet, y):
    """Return the lines that stay near a height."""
    lines = (it for it in sheet_drawing(sheet, LIGHT) if isinstance(it, Figure) and it.stroke)
    return [
        it for it in lines if all(len(step) == 3 and abs(step[2] - y) < 2.1 for step in it.contour)
    ]


@pytest.mark.parametrize("width", [560, 1300])
@pytest.mark.parametrize("bug", ["many_votes", "commit_any_term"])
def test_two_runs_have_the_same_past(bug, width):
    scopes = compared(*story_scopes(bug))
    sheet = sheet_of(*scopes, width=width)
    upper, lower = (
        {
            it.mark.spot: it.box.x
            for it in panel.places.marks
            if it.mark.number < scopes[0].focus or scopes[0].is_focus(*it.mark.spot)
        }
        for panel in sheet.panels
    )
    assert upper == pytest.approx(lower)
    assert upper or sheet.is_cut


def test_a_pre_vote_and_its_election_are_not_two_failed_elections():
    draft = DiagramDraft(scope_of(later(led("crash S1", "pre_vote=on"), 600)))
    words = words_of(draft.diagram(joins_elections=True), Kind.ELECTION)
    assert {re.sub(r"S\d", "S", it) for it in words} == {"pre-votes: S, S, S"}


def result_notes(diagram):
    results = (mark for mark in diagram.marks if mark.kind in (Kind.WIN, Kind.COMMIT))
    return [note for mark in results for note in mark.notes if note.form == "words"]


def test_a_result_names_the_servers_that_it_has_counted_or_says_their_number():
    notes = result_notes(places_of(board(COMMITTED)).diagram)
    assert [(note.text, note.short) for note in notes] == [
        ("wins term 1: S1, S2, S3", "wins: 3 votes"),
        ("commits x=A: S1, S2, S3", "commits x=A"),
    ]


@pytest.mark.parametrize("bug", ["", "variant-on commit_any_term;"])
def test_only_the_deletion_of_a_committed_entry_is_red(bug):
    marks = places_of(board(bug + FIGURE_8_D)).diagram.marks
    (struck,) = (sign for mark in marks for sign in mark.signs if sign.form == "struck")
    assert (struck.harmed_at < NEVER) == bool(bug)


def test_a_term_colors_each_lane_when_its_server_learns_of_it():
    sheet = sheet_of(scope_of(board("elect S1 with S2 S3")))
    ys = sheet.panels[0].places.ys
    second, third, fourth = (strokes_at(sheet, ys[lane]) for lane in (2, 3, 4))
    assert second[-1].stroke == third[-1].stroke != fourth[-1].stroke
    assert second[-1].contour[0][1] < third[-1].contour[0][1]


@pytest.mark.parametrize("width", [500, 3000])
def test_only_a_cut_diagram_says_that_events_are_left_out(width):
    sheet = sheet_of(scope_of(board(FIGURE_8_D)), width=width)
    assert (ONLY_THE_END in text_of(sheet)) == sheet.is_cut == (width == 500)


def test_a_story_with_too_many_sentences_shows_its_end():
    session = board(FIGURE_8_D)
    sheet = sheet_of(
        scope_of(session, story=StoryOutline((*range(0, session.count, 2), session.count))),
        width=600,
    )
    assert sheet.is_cut
    oracle.check_sheet(sheet)


def test_a_bracket_gives_the_length_of_a_delay():
    session = board(WRITTEN)
    focus = session.count - 1
    awaited = play(session, "copy S1 -> S2 S3").count - 1  # The client gets its result.
    took_us = session.branch[awaited].time_us - session.branch[focus].time_us
    assert duration_words(took_us) in text_of(
        sheet_of(scope_of(session, focus=focus, story=StoryOutline(awaited=awaited)))
    )


def test_only_the_followed_entry_has_tiles():
    session = board(f"{COMMITTED}; request x=B to S1; copy S1 -> S2")
    marks = places_of(
        session, filter=DiagramFilter(entry=[*server(session, 1).log][-1])
    ).diagram.marks
    assert [(mark.lane, sign.text) for mark in marks for sign in mark.signs if sign.indexes] == [
        (1, "x=B"),
        (2, "x=B"),
    ]


def test_chosen_servers_keep_their_exchanges():
    places = places_of(board(COMMITTED), filter=DiagramFilter(frozenset({1, 2})))
    assert [*places.ys] == [1, 2]
    assert [arrow.lanes for arrow in places.diagram.arrows] == [(1, 2), (2, 1)] * 2


def test_a_count_names_the_servers_without_a_lane():
    diagram = places_of(board(COMMITTED), filter=DiagramFilter(frozenset({1, 2}))).diagram
    notes = result_notes(diagram)
    names = [re.findall(r"S\d", text) for it in notes for text in (it.text, it.short)]
    assert names == [["S1", "S2", "S3"]] * 4


def test_idle_servers_keep_their_lanes_on_a_low_sheet():
    sheet = sheet_of(scope_of(board("elect S1 with S2 S3")), height=170)
    assert [*sheet.panels[0].places.ys] == [1, 2, 3, 4, 5]


@pytest.mark.parametrize(
    ("bug", "words"),
    [("", LABELS[Kind.SAVED_VOTE]), ("variant-on vote_never_saved;", UNSAVED_LABEL)],
)
def test_a_vote_is_saved_only_if_it_would_survive_a_crash(bug, words):
    diagram = places_of(board(f"{bug}elect S1 with S2 S3"), shows_disks=True).diagram
    assert words_of(diagram, *SAVES) == [words] * 3


@pytest.mark.parametrize("words", [UNSAVED_LABEL, LABELS[Kind.LOST_VOTE]])
def test_no_mark_names_the_mistake_of_a_hidden_bug(words):
    session = board("variant-on vote_never_saved; elect S1 with S2; crash S2; restart S2")
    assert words in text_of(sheet_of(scope_of(session, shows_disks=True)))
    session.history.hidden_variants = frozenset({"vote_never_saved"})
    assert words not in text_of(sheet_of(scope_of(session, shows_disks=True)))


def test_each_message_across_a_partition_has_its_own_cross():
    session = led("partition S1 S2; request x=1 to S1")
    first = session.count
    places = places_of(later(session, 70), first=first)
    assert sorted(it.arrow.lanes[1] for it in places.arrows if it.arrow.fate == "lost") == [3, 4, 5]
    oracle.check_covering(places)


@pytest.mark.parametrize("width", [800, 2500])
def test_a_tear_lasts_exactly_as_long_as_its_partition(width):
    sheet = sheet_of(
        scope_of(board(f"{WRITTEN}; partition S4 S5; copy S1 -> S2 S3; heal; crash S2")),
        width=width,
    )
    places = sheet.panels[0].places
    (tear,) = strokes_at(sheet, (places.ys[3] + places.ys[4]) / 2)
    faults = [it.box.at(0.5, 0)[0] for it in places.marks if it.mark.lane == NETWORK]
    assert [tear.contour[0][1], tear.contour[-1][1]] == pytest.approx(faults)


def test_the_lanes_of_a_side_are_neighbors():
    lanes = [*places_of(board("partition S1 S4")).ys]
    assert abs(lanes.index(1) - lanes.index(4)) == 1


@pytest.mark.parametrize(("action", "note"), [("", WAITS_FOR_DISK), ("crash S2", NEVER_SENT)])
def test_a_response_that_waits_long_for_the_disk_is_a_stub(action, note):
    session = play(later(led("fill-disk S2; request x=1 to S1"), 4000), action)
    stored = next(
        at
        for at, it in enumerate(session.branch.records())
        if it.part == 2 and it.after.server.log.last_index == 2
    )
    diagram = DiagramDraft(scope_of(session, first=stored, focus=stored)).diagram()
    assert [it.note for it in diagram.arrows if it.fate == "unsent" and it.origin == stored] == [
        note
    ]
    oracle.check_diagram(diagram)


def test_a_response_that_arrives_much_later_does_not_fly_forever():
    session = board("elect S1 with S2 but hold response; elect S3; elect S3 with S2 S4")
    voted = next(
        at
        for at, it in enumerate(session.branch.records())
        if it.part == 2 and it.after.server.voted_for
    )
    later(play(session, "pause S1; whiteboard off; release RequestVoteResponse S2 -> S1"), 4000)
    later(play(session, "resume S1"), 100)
    arrows = DiagramDraft(scope_of(session, first=voted, focus=voted)).arrows
    assert [arrow.fate for arrow in arrows if voted in (arrow.origin, arrow.end)] == [
        "arrived",
        "arrived",
    ]


def test_a_stub_has_the_words_of_the_run_that_has_sent_it():
    sessions = [board(f"{WRITTEN}; copy S1 -> S2 but hold request", "5 disk=0ms") for _ in range(2)]
    play(sessions[0], "crash S2")
    answer = play(sessions[1], "deliver AppendEntries S1 -> S2").branch
    flight = [it for record in answer.records() for it in record.flights if it.source == 2][-1]
    scope = attrs.evolve(scope_of(sessions[0]), other=OtherRun(sessions[1].moment, (flight,)))
    assert scope.words_of(flight).label == "#1"


def test_only_the_run_that_commits_has_a_ticket_at_the_first_difference():
    scopes = compared(*story_scopes("commit_any_term"))
    marks = [it for scope in scopes for it in DiagramDraft(scope).marks if scope.is_focus(*it.spot)]
    assert [any(note.form == "ticket" for note in mark.notes) for mark in marks] == [True, False]


@pytest.mark.parametrize(
    ("before", "action", "words"),
    [
        ("elect S1 with S2 but hold write", "crash S2", NEVER_SENT),
        ("elect S1 with S2 but hold response", "duplicate RequestVoteResponse S2 -> S1", DUPLICATE),
        ("whiteboard off; timeout S1; finish-write S1", "hold RequestVote S1 -> S2", DELAYED),
        ("elect S1 with S2", "new-server", "S6"),
        (WRITTEN, "request x=B to S1", "#2"),
    ],
)
def test_a_growing_diagram_does_not_tell_the_next_action(before, action, words):
    session = board(before)
    present = session.moment
    sheet = sheet_of(scope_of(play(session, action)))
    assert words in text_of(sheet)
    assert words not in text_of(sheet, present)


@pytest.mark.parametrize("width", [800, 1000])
def test_no_number_takes_the_place_of_the_flag_where_the_runs_part(width):
    sheet = sheet_of(*compared(*story_scopes("leader_stays_in_higher_term")), width=width)
    assert text_of(sheet).count(PARTING) == 1


def test_a_cause_stays_while_the_story_leaves_room_for_it():
    session = board("elect S1 with S2 S3; elect S3 with S4 S5")
    past = session.count
    play(session, "crash S2")
    scope = scope_of(session, first=past, story=StoryOutline((past, session.count)), past=0)
    diagram = sheet_of(scope, width=600).panels[0].places.diagram
    assert [mark.lane for mark in diagram.marks if mark.kind is Kind.WIN] == [1, 3]


@pytest.fixture
def barest_rivals():
    """Return the smallest diagram of a story before which S1 has won, and in which S5 wins the same term."""
    scopes = []
    for bug in "variant-on many_votes", "variant-on commit_any_term":
        session = board(f"{bug}; elect S1 with S2 S3")
        past = session.count
        play(session, "elect S5 with S3 S4")
        scopes.append(scope_of(session, first=past, story=StoryOutline((past, session.count))))
    return DiagramDraft(compared(*scopes)[0]).diagram(past)


def test_the_first_of_two_leaders_is_never_left_out(barest_rivals):
    marks = *barest_rivals.starts.values(), *barest_rivals.marks
    assert [mark.lane for mark in marks for sign in mark.signs if sign.kind is Kind.WIN] == [1, 5]


def test_in_a_comparison_a_voter_without_arrows_starts_with_its_vote(barest_rivals):
    assert all(2 not in arrow.lanes for arrow in barest_rivals.arrows)
    assert "voted for S1" in [sign.text for sign in barest_rivals.starts[2].signs]


def test_a_starting_vote_of_an_earlier_term_names_this_term():
    session = board("elect S1 with S3; timeout S2; elect S2 with S3", "5")
    start = DiagramDraft(scope_of(session, first=session.count)).diagram().starts[3]
    assert [sign.text for sign in start.signs] == [
        "term 2",
        "voted for S1",
        "(term 1)",
        "voted for S2",
    ]


def test_two_results_for_one_request_are_two_tickets():
    labels = labels_of(sheet_of(story_scopes("no_sessions")[0]))
    assert {"Ann: seat 1", "Ann: seat 2"} <= {label.text for label in labels}


@pytest.mark.parametrize(
    ("moves", "terms"),
    [("elect S1 with S2", []), ("elect S1 with S2; elect S2 with S3", ["term 1", "term 2"])],
)
def test_only_several_leaders_end_with_their_terms(moves, terms):
    sheet = sheet_of(scope_of(board(moves, "3")))
    right = sheet.panels[0].places.area.at(1, 0)[0]
    ends = [label.text for label in labels_of(sheet) if label.x > right]
    assert [text for text in ends if text.startswith("term")] == terms
