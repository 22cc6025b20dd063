"""What a diagram draws and leaves out, each in a small run."""

import attrs
import pytest

from raftviz.core.changes.change import SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.wordings.change_words import COPIES_LABEL, LABELS, UNSAVED_LABEL
from raftviz.core.sim.units import duration_words, ms
from raftviz.ui.base.theme.primitives import Figure
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import ONLY_THE_END, sheet_drawing
from raftviz.ui.stage.diagram.events.comparison import PARTING, compared
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.messages import (
    DELAYED,
    DUPLICATE,
    NEVER_SENT,
    NOT_SENT,
    WAITS_FOR_DISK,
)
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
        {at: x for at, x in it.places.xs.items() if at <= scopes[0].focus} for it in sheet.panels
    )
    assert upper == lower
    assert upper or sheet.is_cut


def test_repeated_elections_become_one_mark():
    (diagram,) = select([DiagramDraft(scope_of(board("elect S1; elect S1; elect S1")))], 0)
    assert words_of(diagram, Kind.ELECTION) == ["3 timeouts"]


def test_a_pre_vote_and_its_election_are_not_two_timeouts():
    session = later(led("crash S1", "pre_vote=on"), 600)
    (diagram,) = select([DiagramDraft(scope_of(session))], 0)
    assert {*words_of(diagram, Kind.ELECTION)} == {"starts term 1", "starts term 2"}


def test_a_result_says_that_its_majority_is_left_out():
    (diagram,) = select([DiagramDraft(scope_of(board(COMMITTED)))], 0)
    assert words_of(diagram, Kind.WIN, Kind.COMMIT) == [
        "wins term 1 with S2, S3",
        f"{COPIES_LABEL}, commits #1",
    ]


def test_even_a_wide_sheet_has_few_arrows():
    diagram = sheet_of(scope_of(board(FIGURE_8_D)), width=5000).panels[0].places.diagram
    assert 0 < len({arrow.bundle for arrow in diagram.arrows}) <= MOST_ARROWS


@pytest.mark.parametrize("bug", ["", "variant-on commit_any_term;"])
def test_only_the_deletion_of_a_committed_entry_is_red(bug):
    sheet = sheet_of(scope_of(board(bug + FIGURE_8_D)))
    (label,) = (it for it in labels_of(sheet) if it.text == LABELS[Kind.DELETION])
    assert (label.color == LIGHT.broken) == bool(bug)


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
        scope_of(session, stops=(*range(0, session.count, 2), session.count)), width=600
    )
    assert sheet.is_cut
    oracle.check_sheet(sheet)


def test_a_bracket_gives_the_length_of_a_delay():
    session = board(WRITTEN)
    focus = session.count - 1
    awaited = play(session, "copy S1 -> S2 S3").count - 1
    took_us = session.branch[awaited].time_us - session.branch[focus].time_us
    assert duration_words(took_us) in text_of(
        sheet_of(scope_of(session, focus=focus, awaited=awaited))
    )


def test_only_the_followed_entry_has_tiles():
    session = board(f"{COMMITTED}; request x=B to S1; copy S1 -> S2")
    marks = places_of(session, entry=[*server(session, 1).log][-1]).diagram.marks
    assert [(mark.lane, mark.tile) for mark in marks if mark.tile] == [(1, "x=B"), (2, "x=B")]


def test_chosen_servers_keep_their_exchanges_and_results_name_the_whole_majority():
    places = places_of(board(COMMITTED), servers=frozenset({1, 2}))
    assert [*places.ys] == [0, 1, 2]
    assert [arrow.lanes for arrow in places.diagram.arrows] == [
        (1, 2),
        (2, 1),
        (1, 2),
        (2, 1),
        (1, 0),
    ]
    assert words_of(places.diagram, Kind.WIN, Kind.COMMIT) == [
        "wins term 1 with S2, S3",
        "commits #1 with S2, S3",
    ]


def test_idle_lanes_are_omitted_on_a_low_sheet():
    assert [*sheet_of(scope_of(board("elect S1 with S2 S3")), height=170).panels[0].places.ys] == [
        1,
        2,
        3,
    ]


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


def test_a_message_across_a_partition_ends_at_the_tear():
    session = led("partition S1 S2; request x=1 to S1")
    first = session.count
    places = places_of(later(session, 70), first=first)
    ends = [placed.path[-1][1] for placed in places.arrows if placed.arrow.fate == "lost"]
    assert ends == pytest.approx([(places.ys[2] + places.ys[3]) / 2] * 3)


def test_a_tear_has_a_gap_for_a_ticket():
    sheet = sheet_of(
        scope_of(board("partition S1 S2; elect S3 with S4 S5; request x=A to S3; copy S3 -> S4 S5"))
    )
    ys = sheet.panels[0].places.ys
    (tear,) = strokes_at(sheet, (ys[2] + ys[3]) / 2)
    assert [step[0] for step in tear.contour].count("move") == 2


@pytest.mark.parametrize(("action", "note"), [("", WAITS_FOR_DISK), ("crash S2", NEVER_SENT)])
def test_a_response_that_waits_long_for_the_disk_is_a_stub(action, note):
    session = play(later(led("fill-disk S2; request x=1 to S1"), 4000), action)
    stored = next(
        at
        for at, it in enumerate(session.branch.records())
        if it.part == 2 and it.after.server.log.last_index == 2
    )
    diagram = places_of(session, first=session.count, focus=stored).diagram
    assert [arrow.note for arrow in diagram.arrows if arrow.fate == "unsent"] == [note]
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
    arrows = places_of(session, first=session.count, focus=voted).diagram.arrows
    assert [arrow.fate for arrow in arrows] == ["arrived", "arrived"]


def test_a_stub_has_the_words_of_the_run_that_has_sent_it():
    sessions = [board(f"{WRITTEN}; copy S1 -> S2 but hold request", "5 disk=0ms") for _ in range(2)]
    play(sessions[0], "crash S2")
    answer = play(sessions[1], "deliver AppendEntries S1 -> S2").branch
    flight = [it for record in answer.records() for it in record.flights if it.source == 2][-1]
    scope = attrs.evolve(scope_of(sessions[0]), other_end=sessions[1].moment, unsent=(flight,))
    assert scope.words_of(flight).label == "#1"


def test_a_ticket_that_only_the_other_run_sends_at_once_is_not_sent():
    sheet = sheet_of(*compared(*story_scopes("commit_any_term")), width=2500)
    assert [it.arrow.note for it in sheet.panels[1].places.arrows if it.arrow.fate == "unsent"] == [
        NOT_SENT
    ]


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
    assert text_of(sheet).count(PARTING) == 2


def test_a_cause_stays_while_the_story_leaves_room_for_it():
    session = board("elect S1 with S2 S3; elect S3 with S4 S5")
    past = session.count
    play(session, "crash S2")
    scope = scope_of(
        session, first=past, stops=(past, session.count), causes=frozenset(range(past))
    )
    diagram = sheet_of(scope, width=600).panels[0].places.diagram
    assert words_of(diagram, Kind.WIN) == ["wins term 1", "wins term 2"]


@pytest.fixture
def barest_rivals():
    """Return the smallest diagram of a story before which S1 has won, and in which S5 wins the same term."""
    scopes = []
    for bug in "variant-on many_votes", "variant-on commit_any_term":
        session = board(f"{bug}; elect S1 with S2 S3")
        past = session.count
        play(session, "elect S5 with S3 S4")
        scopes.append(scope_of(session, first=past, stops=(past, session.count)))
    return select([*map(DiagramDraft, compared(*scopes))], 0, has_causes=False)[0]


def test_the_first_of_two_leaders_is_never_left_out(barest_rivals):
    assert [mark.lane for mark in barest_rivals.marks if mark.kind is Kind.WIN] == [1, 5]


def test_in_a_comparison_a_voter_without_arrows_is_not_idle(barest_rivals):
    assert all(2 not in arrow.lanes for arrow in barest_rivals.arrows)
    assert 2 in barest_rivals.lanes
