"""The timeline of a fixed time range, as a page records it."""

import pytest
from PySide6.QtGui import QFont, QImage, QPainter

import raftviz
from raftviz.core.sim.units import ms
from raftviz.tools.experiments.studies import shipped_study, with_lines
from raftviz.tools.experiments.sweep import run_study
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.event_codes import MessageCode, MessageFate
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Figure, Primitive
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.theme.time_axis import Lanes
from raftviz.ui.stage.timeline import fixed_timeline
from raftviz.ui.stage.timeline.election_timers import TimerBar, with_timer_remainders
from raftviz.ui.stage.timeline.fixed_timeline import FixedTimeline
from raftviz.ui.stage.timeline.labels import LabelSizes, Pill, UnplacedLabel, place_event_labels
from raftviz.ui.teaching.export.chart_recorder import recorded
from raftviz.ui.teaching.lessons.handouts.slider_pictures import timeline_picture
from tests.tools.experiments.lease_study import EXACT, SLOW, lease_run

pytestmark = pytest.mark.usefixtures("qapp")


def style() -> Style:
    return Style.of(LIGHT, QFont())


def four_writes(*, start_us: int = ms(100), timers: bool = False) -> FixedTimeline:
    """Return a run in which the first write travels alone, and the three others in one batch."""
    simulation = raftviz.Simulation(
        servers=3,
        latency="20ms",
        disk="0ms",
        pipeline=1,
        heartbeat="600ms",
        election_timeout="2s..3s",
        client_timeout="2s",
    )
    writes = "".join(f"request x={n} to S1 from C{n}\nrun 4ms\n" for n in range(1, 5))
    simulation.do(f"timeout S1\nrun 100ms\n{writes}run 300ms")
    moment = simulation._session.moment
    return FixedTimeline(moment.history, moment.branch, start_us, ms(400), timers=timers)


def painted(timeline: FixedTimeline) -> list[Primitive]:
    return recorded(lambda painter: timeline.paint(painter, style(), 900, 260))


def figures(timeline: FixedTimeline) -> list[Figure]:
    return [figure for figure in painted(timeline) if isinstance(figure, Figure)]


def test_each_result_is_a_green_dot() -> None:
    assert [figure.fill for figure in figures(four_writes())].count(LIGHT.good.lower()) == 4


def test_the_arrows_of_a_batch_are_thicker() -> None:
    single = style().message_pen(MessageCode.ENTRIES, 1, 1).widthF()
    widths = [figure.stroke.width for figure in figures(four_writes()) if figure.stroke]

    assert sum(width > 1.5 * single for width in widths) == 2


def test_a_batch_has_one_label() -> None:
    assert [getattr(label, "text", "") for label in painted(four_writes())].count("3 entries") == 1


def test_the_label_of_an_action_covers_no_result() -> None:
    simulation = raftviz.Simulation(servers=3, latency="10ms")
    simulation.do("timeout S1\nrun 500ms\npartition S1 S2\nrequest x=1 to S1\nrun 500ms")
    moment = simulation._session.moment
    image = QImage(600, 160, QImage.Format.Format_RGB32)
    image.fill(0)
    with QPainter(image) as painter:
        FixedTimeline(moment.history, moment.branch, ms(490), ms(1000)).paint(
            painter, style(), 600, 160
        )

    assert LIGHT.good.lower() in {
        image.pixelColor(x, y).name() for x in range(300) for y in range(50)
    }


def test_timers_are_painted_only_on_request() -> None:
    assert len(figures(four_writes(start_us=0, timers=True))) > len(
        figures(four_writes(start_us=0))
    )


def test_positions_beyond_the_edges_are_the_ends_of_the_range() -> None:
    assert [four_writes().time_at(x, style(), 900) for x in (0, 900)] == [ms(100), ms(400)]


def study_labels(name: str, *positions: int) -> list[str]:
    run = run_study(shipped_study(name), positions)
    timeline = FixedTimeline(run.history, run.branch, run.study.start_us, run.end_us)
    return [getattr(label, "text", "") for label in painted(timeline)]


def test_a_dot_for_several_results_says_what_it_counts() -> None:
    assert "7 tickets" in study_labels("pipelining", 0, 7)


def test_results_are_called_responses_if_no_seats_are_sold() -> None:
    assert "3 responses" in [getattr(label, "text", "") for label in painted(four_writes())]


def test_numbers_of_results_that_would_touch_become_their_sum(monkeypatch) -> None:
    words = []
    monkeypatch.setattr(
        fixed_timeline.marker_painter, "paint_labels", lambda *given: words.extend(given[1])
    )
    run = run_study(shipped_study("pipelining"), (7, 0))
    timeline = FixedTimeline(run.history, run.branch, ms(100), ms(500))
    width = style().gutter + 208 * style().unit  # The eight results are two units apart.
    recorded(lambda painter: timeline.paint(painter, style(), width, 260))

    assert [word.text for word in words if word.text[0].isdigit()] == ["8 tickets"]


def test_each_slow_write_is_drawn() -> None:
    assert study_labels("slow-disk", 10, 0).count("writing to disk") == 3


def test_an_action_is_told_with_a_subject() -> None:
    assert "S1 times out" in study_labels("latency", 3, 0)


@pytest.mark.parametrize(
    ("name", "position", "server"), [("split-votes", 6, 1), ("pre-vote", 0, 3)]
)
def test_lost_messages_end_near_the_unreachable_server(monkeypatch, name, position, server) -> None:
    pictures = []
    monkeypatch.setattr(fixed_timeline, "paint_chart", lambda *given: pictures.append(given[1]))
    study_labels(name, position)
    arrows, lanes = pictures[0].arrows, pictures[0].lanes

    assert abs(arrows.y1[arrows.fate == MessageFate.LOST] - lanes.y(server)).max() < lanes.pitch / 3


def drawn_kinds(monkeypatch, line: str = "timers") -> list[int]:
    """Return the kinds of the arrows in a story with one election and one booking."""
    pictures = []
    monkeypatch.setattr(fixed_timeline, "paint_chart", lambda *given: pictures.append(given[1]))
    study = with_lines(shipped_study("latency"), [(1, "show 0..600ms"), (2, line)])
    timeline_picture(run_study(study, study.start))
    return sorted(pictures[0].arrows.kind.tolist())


@pytest.mark.slow
def test_a_story_about_elections_draws_only_the_election_and_the_booking(monkeypatch) -> None:
    election = [MessageCode.VOTE_REQUEST, MessageCode.VOTE_GRANTED, MessageCode.ENTRIES] * 2
    first_and_accepted = [MessageCode.CLIENT_REQUEST] * 2
    copies = [MessageCode.ENTRIES, MessageCode.ENTRIES, MessageCode.ENTRIES_ANSWER]

    assert drawn_kinds(monkeypatch) == sorted(
        [*election, *first_and_accepted, *copies, MessageCode.CLIENT_ANSWER]
    )


def distant_servers(actions: str) -> FixedTimeline:
    simulation = raftviz.Simulation(
        servers=3, latency="100ms", election_timeout="2s..3s", client_timeout="2s"
    )
    simulation.do(f"{actions}\nrun 1500ms")
    moment = simulation._session.moment
    return FixedTimeline(moment.history, moment.branch, 0, ms(1500), only_elections=True)


def test_a_result_comes_from_a_server_that_a_drawn_request_has_reached(monkeypatch) -> None:
    pictures = []
    monkeypatch.setattr(fixed_timeline, "paint_chart", lambda *given: pictures.append(given[1]))
    painted(distant_servers("timeout S2\nrun 300ms\nrequest x=1 to S1 from C1"))
    arrows = pictures[0].arrows
    (answering,) = arrows.y0[arrows.kind == MessageCode.CLIENT_ANSWER]

    assert answering in arrows.y1[arrows.kind == MessageCode.CLIENT_REQUEST]


def test_a_pill_does_not_push_the_label_of_a_server_to_the_clients() -> None:
    lanes, sizes = Lanes(3, top=20, height=260, strip=20), LabelSizes(lambda _: 90, 20, 1)
    pill = Pill(1, "term 1", 1, plain=False, box=Box(2, lanes.y(1) - 9, 50, 18))
    (word,) = place_event_labels([UnplacedLabel(0, 1, "S1 times out")], lanes, 600, sizes, [pill])

    assert abs(word.box.y + word.box.h / 2 - lanes.y(1)) <= sizes.height


@pytest.mark.slow
@pytest.mark.parametrize("line", ["measure messages", "slider heartbeat 50ms 100ms"])
def test_a_story_that_counts_or_varies_heartbeats_draws_them(monkeypatch, line) -> None:
    assert MessageCode.HEARTBEAT in drawn_kinds(monkeypatch, line)


def test_no_timer_continues_below_a_leader() -> None:
    assert len(figures(four_writes(timers=True))) == len(figures(four_writes()))


def rests_of_timers(monkeypatch, start_us: int) -> list[int]:
    """Return the times at which the painted rests of timers end."""
    pictures = []
    monkeypatch.setattr(fixed_timeline, "paint_chart", lambda *given: pictures.append(given[1]))
    figures(four_writes(start_us=start_us, timers=True))
    return [timer.end_us + timer.spare_us for timer in pictures[0].timers if timer.spare_us]


def test_the_timers_of_voters_show_their_different_timeouts(monkeypatch) -> None:
    ends = rests_of_timers(monkeypatch, 0)

    assert len({*ends}) == len(ends) > 1


def test_a_vote_before_the_timeline_leaves_no_rest_of_a_timer(monkeypatch) -> None:
    assert rests_of_timers(monkeypatch, ms(100)) == []


def lease_timeline(clock: int) -> FixedTimeline:
    run = lease_run(clock)
    return FixedTimeline(run.history, run.branch, run.study.start_us, run.end_us)


@pytest.mark.parametrize(("clock", "end"), [(EXACT, "500 ms"), (SLOW, "1,000 ms")])
def test_the_bar_of_a_lease_ends_when_the_clock_of_its_leader_says_so(clock: int, end: str) -> None:
    assert any(getattr(label, "text", "").endswith(end) for label in painted(lease_timeline(clock)))


@pytest.mark.parametrize(("clock", "dots"), [(EXACT, 0), (SLOW, 1)])
def test_only_a_stale_read_is_a_red_dot(clock: int, dots: int) -> None:
    fills = [figure.fill for figure in figures(lease_timeline(clock))]
    assert fills.count(LIGHT.broken.lower()) == dots


@pytest.mark.parametrize(
    ("later", "is_drawn"),
    [
        (TimerBar(1, 100, 110, 9), False),
        (TimerBar(1, 100, 130, 9), False),
        (TimerBar(1, 100, 130, 9, has_expired=True), True),
        (TimerBar(1, 120, 130, 9), True),
    ],
)
def test_only_an_expiring_timer_covers_the_time_left_at_a_vote(later, is_drawn) -> None:
    voted = TimerBar(1, 0, 100, 5, spare_us=20, has_voted=True)

    assert (later in with_timer_remainders([voted, later], 0)) is is_drawn
