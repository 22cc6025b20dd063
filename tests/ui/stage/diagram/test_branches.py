"""The diagrams of two branches show which vote was lost, and that the others were not."""

import attrs
import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.raft.messages import RequestVoteResponse
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT, THEMES, blend, contrast
from raftviz.ui.stage.diagram.drawing.frame_glyphs import IN_BOTH
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.drawing.panel_drawing import grayed
from raftviz.ui.stage.diagram.events.branches import forked
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.folding import columns_of
from tests.ui.stage.diagram.sheets import after_script, labels_of, sheet_of

ELECTION = "raft 1\ncluster 5 latency=10ms disk=0ms\ntimeout S3\nrun 15ms\n"


def branches(*rests):
    scopes = (DiagramScope(after_script(ELECTION + rest).moment) for rest in rests)
    return sheet_of(*forked(*scopes, after_script(ELECTION).count), width=1300)


@pytest.fixture
def places():
    return branches("drop RequestVoteResponse S5 -> S3\nrun 40ms", "run 40ms").panels[0].places


def colored_marks(panel):
    return [it.mark.kind for it in panel.places.marks if it.mark.spot not in panel.shared.marks]


def x_of_win(panel):
    return next(it.box.x for it in panel.places.marks if it.mark.kind is Kind.WIN)


def with_late_votes(delay):
    delays = (f"delay RequestVoteResponse S{it} -> S3 by {delay}\n" for it in (1, 2, 4, 5))
    return branches("".join(delays) + "run 90ms", "run 90ms")


def votes(places):
    arrows = (it for it in places.arrows if type(it.arrow.flight.message) is RequestVoteResponse)
    return {it.arrow.flight.source: it for it in arrows}


def test_a_vote_that_comes_too_late_has_an_arrow(places):
    assert votes(places).keys() == {1, 2, 4, 5}


def test_the_cross_of_a_lost_vote_stays_away_from_the_other_votes(places):
    assert places.ys[4] < votes(places)[5].path[-1][1] < places.ys[5]


def test_no_comb_moves_an_event_before_the_fork(places):
    fork = sorted(vote.arrow.origin for vote in votes(places).values())[2]
    diagram = attrs.evolve(places.diagram, scope=attrs.evolve(places.diagram.scope, fork=fork))
    for column in columns_of(diagram, (), is_tight=False):
        assert len({station.spot[0] < fork for station in column}) == 1


def test_only_the_lost_vote_and_its_replacement_have_color():
    for panel in branches("drop RequestVoteResponse S1 -> S3\nrun 10ms", "run 10ms").panels:
        arrows = (
            it for it in panel.places.diagram.arrows if it.flight.id not in panel.shared.flights
        )
        assert {it.lanes for it in arrows} == {(1, 3), (4, 3)}
        marks = (it for it in panel.places.diagram.marks if it.spot not in panel.shared.marks)
        assert {mark.words for mark in marks} <= {"dropped"}


def test_equal_branches_have_no_color_of_a_term():
    drawing = [
        *sheet_drawing(
            branches("request x=1 to S3\nrun 90ms", "request x=1 to S3\nrun 90ms"), LIGHT
        )
    ]
    used = {it.color if isinstance(it, Label) else it.fill for it in drawing}
    used |= {it.stroke.color for it in drawing if not isinstance(it, Label) and it.stroke}
    assert used.isdisjoint({LIGHT.term(1).line, LIGHT.term(1).solid, LIGHT.term(1).fill})


def test_a_slightly_later_win_is_gray_and_in_the_same_column():
    upper, lower = with_late_votes("3ms").panels
    assert Kind.WIN not in colored_marks(upper)
    assert x_of_win(upper) == x_of_win(lower)


def test_a_much_later_win_stands_further_right():
    upper, lower = with_late_votes("60ms").panels
    assert x_of_win(upper) > x_of_win(lower)


def test_a_crash_at_another_time_has_color():
    for panel in branches("crash S1\nrun 40ms", "run 1ms\ncrash S1\nrun 39ms").panels:
        assert Kind.CRASH in colored_marks(panel)


def test_only_branches_have_the_key_for_gray():
    assert IN_BOTH in [it.text for it in labels_of(branches("run 9ms", "run 9ms"))]
    scope = DiagramScope(after_script(ELECTION).moment)
    assert IN_BOTH not in [it.text for it in labels_of(sheet_of(scope, scope))]


@pytest.mark.parametrize("name", THEMES)
def test_gray_text_is_legible(name):
    theme = grayed(THEMES[name])
    gray, refusal = theme.term(1), blend(theme.surface, theme.text, 0.12)
    pairs = [(theme.text, ground) for ground in (theme.surface, theme.raised, refusal)]
    pairs += (gray.on_fill, gray.fill), (gray.line, gray.fill), (gray.on_solid, gray.solid)
    assert min(contrast(*pair) for pair in pairs) >= 4.5


def test_color_does_not_reveal_the_differences_during_a_question(monkeypatch):
    monkeypatch.setattr("raftviz.core.sim.secrecy.rules.Secrecy.hides_explanations", True)
    assert [panel.shared for panel in branches("crash S1", "run 9ms").panels] == [None, None]


def forked_sheet(past, *rests, width=1450):
    scopes = (DiagramScope(after_script(past + rest).moment) for rest in rests)
    return sheet_of(*forked(*scopes, after_script(past).count), width=width)


def test_responses_that_a_partition_comes_too_late_for_are_gray():
    for panel in branches("partition S3\nrun 6ms", "run 6ms").panels:
        assert {it.arrow.flight.id for it in votes(panel.places).values()} <= panel.shared.flights


def test_equal_failed_elections_are_joined_alike_and_gray():
    past = "raft 1\ncluster 3 seed=1 disk=0ms\ncrash S3\npartition S1\n"
    rests = "run 2800ms", "run 700ms\ncut S3 -> S1\nrun 2100ms"
    for panel in forked_sheet(past, *rests, width=1100).panels:
        assert any("failed elections" in it.mark.words for it in panel.places.marks)
        assert Kind.ELECTION not in colored_marks(panel)


def test_an_event_at_the_same_time_has_one_column_although_only_one_comb_could_hold_it():
    past = (
        "raft 1\ncluster 5 seed=8699 machine=seats disk=0ms\nuntil leader\nrun 103ms\n"
        "request book Ann to S2 wait from C1\nrun 42ms\ncrash S2\nrun 35ms\n"
        "request book Bob to S3 wait from C2\nrun 16ms\n"
    )
    sheet = forked_sheet(past, "cut S3 -> S4\nrun 900ms", "run 900ms")
    upper, lower = (
        [
            it.box.x
            for it in panel.places.marks
            if it.mark.lane == 4 and it.mark.signs[0].text == "no-op"
        ]
        for panel in sheet.panels
    )
    assert upper[-1] == lower[-1]


def test_a_tick_that_the_other_diagram_omits_is_gray():
    upper, _ = branches("run 190ms", "run 90ms\nrequest x=1 to S3\nrun 100ms").panels
    assert Kind.KNOWN_COMMIT in [it.mark.kind for it in upper.places.marks]
    assert not colored_marks(upper)
    assert {it.flight.id for it in upper.places.diagram.arrows} <= upper.shared.flights


def test_votes_for_different_candidates_are_not_gray():
    start = "raft 1\ncluster 3 latency=10ms disk=0ms\n"
    runs = (after_script(f"{start}timeout S{it}\nrun 15ms") for it in (2, 3))
    sheet = sheet_of(*forked(*(DiagramScope(it.moment) for it in runs), after_script(start).count))
    for panel in sheet.panels:
        (vote,) = (it.mark for it in panel.places.marks if it.mark.lane == 1)
        assert vote.spot not in panel.shared.marks
