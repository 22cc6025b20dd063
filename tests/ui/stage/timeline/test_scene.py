"""The timeline's geometry: which parts of a branch are visible, and where."""

import re

import numpy as np
import pytest

from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.scenario.action_grammar import act_from_text, example_of
from raftviz.core.session.int_columns import Columns
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms, ms_text
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.ui.base.theme.event_codes import MessageCode, MessageFate, RoleCode, StatusCode
from raftviz.ui.base.theme.time_axis import Lanes, TimeScale, tick_step_us, ticks
from raftviz.ui.stage.timeline.hit_test import Pointer, action_words, hit, leg_words
from raftviz.ui.stage.timeline.index import TimelineIndex
from raftviz.ui.stage.timeline.labels import merged_violations
from raftviz.ui.stage.timeline.scene import ActionSymbol, TimelinePicture, legs_in, timeline_picture
from raftviz.ui.teaching.export.chart_tracks import rows_without_hints
from tests.core.sim.worlds import do, led_by
from tests.ui.worlds import timeline_index

SCALE = TimeScale(start_us=1_000, us_per_px=100, width=800)
CLOSE = TimeScale(start_us=0, us_per_px=250, width=4_000)
LANES = Lanes(servers=5, top=20, height=170, strip=20)


def played(until_us: int, **settings: object) -> World:
    world = World.at(new_history(Settings(**settings)))
    world.run_until(until_us)
    return world


def index_for(world: World) -> TimelineIndex:
    return timeline_index(world.history, world.branch)


def picture_of(
    world: World, index: TimelineIndex, scale: TimeScale | None = None
) -> TimelinePicture:
    scale = scale or SCALE.fitted(world.time_us)
    return timeline_picture(index, scale, LANES, world.time_us)


def rows_of(index: TimelineIndex) -> list[tuple[int, ...]]:
    return list(zip(*(index.legs.column(f).tolist() for f in index.legs.fields), strict=True))


# Time scale


def test_converting_a_time_to_x_and_back_returns_the_time() -> None:
    assert SCALE.time_us(SCALE.x(12_345)) == pytest.approx(12_345)


def test_zooming_keeps_the_time_at_the_mouse_position() -> None:
    closer = SCALE.zoomed(3.0, 250, longest_us=1e9)

    assert closer.time_us(250) == pytest.approx(SCALE.time_us(250))
    assert closer.us_per_px == pytest.approx(SCALE.us_per_px / 3)


def test_zooming_out_stops_when_the_branch_is_small() -> None:
    assert SCALE.zoomed(1e-9, 0, longest_us=160_000).us_per_px == pytest.approx(200)


def test_scrolling_keeps_a_part_of_the_branch_in_view() -> None:
    far = SCALE.panned(1e9, head_us=500_000)

    assert far.start_us < 500_000
    assert far.panned(-1e12, head_us=500_000).end_us > 0


def test_scrolling_right_keeps_time_zero_of_a_short_branch_in_view() -> None:
    assert SCALE.panned(1e9, head_us=0).start_us == SCALE.home_us


def test_fitting_the_view_shows_the_whole_branch() -> None:
    all_of_it = SCALE.fitted(3_000_000)

    assert all_of_it.x(0) >= 0
    assert all_of_it.x(3_000_000) <= all_of_it.width


def test_moving_the_cursor_inside_the_view_does_not_scroll() -> None:
    assert SCALE.keeping(SCALE.time_us(400)) is SCALE


def test_the_view_follows_a_cursor_that_leaves_to_the_right() -> None:
    assert SCALE.keeping(500_000).x(500_000) == pytest.approx(0.85 * SCALE.width)


def test_the_view_follows_a_cursor_that_leaves_to_the_left() -> None:
    later = TimeScale(900_000, 100, 800)

    assert 0 <= later.keeping(200_000).x(200_000) <= later.width


def test_lane_zero_is_above_the_servers() -> None:
    assert LANES.y(0) < LANES.y(1) < LANES.y(5) < LANES.top + LANES.height


@pytest.mark.parametrize("us_per_px", [0.5, 3, 77, 420, 9_000, 2e6])
def test_ticks_have_round_values_and_do_not_overlap(us_per_px: float) -> None:
    step = tick_step_us(us_per_px, 80)

    assert str(step).strip("0") in ("1", "2", "5")
    assert step / us_per_px >= 80


def test_there_is_no_tick_before_time_zero() -> None:
    assert ticks(TimeScale(-50_000, 100, 800), 80)[0].time_us == 0


def test_tick_labels_are_in_milliseconds() -> None:
    assert [tick.label for tick in ticks(TimeScale(0, 100, 250), 80)] == ["0", "10", "20"]


def test_tick_labels_separate_thousands() -> None:
    assert ms_text(1_284_200) == "1,284.20"


def test_overlapping_violations_are_merged() -> None:
    violations = [(time_us, (time_us % 3 + 1,), "vote once") for time_us in range(10_000)]
    merged = merged_violations(violations, us_per_px=100)
    assert [time_us for time_us, _, _ in merged] == [800 * place for place in range(13)]
    assert all(servers == (1, 2, 3) for _, servers, _ in merged)
    assert merged_violations(violations, us_per_px=0.1) == tuple(violations)


# Columns


def test_columns_keep_rows_in_order_while_they_grow() -> None:
    table = Columns("a", "b")
    for n in range(1_000):
        table.append(n, -n)

    assert table.column("a").tolist() == list(range(1_000))
    assert table.value(999, "b") == -999


def test_a_value_in_a_column_can_be_changed() -> None:
    table = Columns("a")
    table.append(1)
    table.change(0, "a", 7)

    assert table.value(0, "a") == 7


def test_the_first_rows_of_a_table_can_be_copied() -> None:
    table = Columns("a")
    for n in range(5):
        table.append(n)
    part = table.first(2)
    part.append(9)

    assert part.column("a").tolist() == [0, 1, 9]
    assert len(table) == 5


# The index


def test_an_index_extended_in_steps_equals_an_index_built_at_once() -> None:
    world = World.at(new_history(Settings(requests_us=ms(30), loss=0.1)))
    index = index_for(world)
    for until in range(50, 900, 50):
        world.run_until(ms(until))
        index.extend()

    assert rows_of(index) == rows_of(index_for(world))


def test_each_record_is_read_only_once() -> None:
    world = played(ms(400))
    index = index_for(world)
    before = rows_of(index)

    assert index.extend()
    assert rows_of(index) == before


def test_every_message_sent_has_a_leg() -> None:
    world = played(ms(600), requests_us=ms(40))
    sent = sum(len(record.flights) for record in world.branch.records())

    assert len(index_for(world).legs) == sent


def test_legs_are_sorted_by_start_time() -> None:
    since = index_for(played(ms(900), requests_us=ms(20))).legs.column("since")

    assert bool((np.diff(since) >= 0).all())


def test_messages_not_yet_received_are_in_flight() -> None:
    world = played(ms(600), requests_us=ms(10))
    fates = index_for(world).legs.column("fate")

    assert int((fates == MessageFate.FLYING).sum()) == len(world.flights)


def test_messages_lost_by_the_network_are_marked_as_lost() -> None:
    world = played(ms(900), loss=0.3)
    lost = sum(type(record.event).__name__ == "Lost" for record in world.branch.records())

    assert int((index_for(world).legs.column("fate") == MessageFate.LOST).sum()) == lost > 0


def test_the_index_distinguishes_heartbeats_from_messages_with_entries() -> None:
    kinds = set(index_for(played(ms(900), requests_us=ms(200))).legs.column("kind").tolist())

    assert kinds >= {
        MessageCode.HEARTBEAT, MessageCode.HEARTBEAT_ANSWER, MessageCode.ENTRIES, MessageCode.ENTRIES_ANSWER,
        MessageCode.VOTE_REQUEST, MessageCode.VOTE_GRANTED, MessageCode.CLIENT_REQUEST, MessageCode.CLIENT_ANSWER,
    }  # fmt: skip


def test_a_leader_was_first_a_follower_and_then_a_candidate() -> None:
    world = played(ms(500))
    index = index_for(world)
    leader = next(s for s, h in world.hosts.items() if h.server.leader_id == s)

    assert index.spans[leader].column("role").tolist() == [
        RoleCode.FOLLOWER,
        RoleCode.CANDIDATE,
        RoleCode.LEADER,
    ]


def test_a_held_message_has_two_legs() -> None:
    world = played(ms(300), requests_us=ms(10))
    flight = next(f for f in world.flights.values() if f.lost_us is None)
    perform(world, acts.Delay(acts.MessageSelector("message", id=flight.id), ms(30)))
    index = index_for(world)
    rows = np.flatnonzero(index.legs.column("id") == flight.id)

    assert index.legs.column("fate")[rows].tolist() == [MessageFate.SENT_ON, MessageFate.FLYING]


def test_a_new_branch_starts_with_its_parents_data_at_the_fork() -> None:
    world = played(ms(700), requests_us=ms(30), loss=0.1)
    parent = index_for(world)
    other = World.at(world.history, world.branch, count=len(world.branch) // 2)
    other.run_until(ms(700))

    assert rows_of(timeline_index(world.history, other.branch, parent)) == rows_of(index_for(other))


def test_a_branch_does_not_change_its_parent() -> None:
    world = played(ms(700), requests_us=ms(30))
    index = index_for(world)
    before = rows_of(index)
    other = World.at(world.history, world.branch, count=len(world.branch) // 2)
    other.run_until(ms(900))
    timeline_index(world.history, other.branch, index)

    assert rows_of(index) == before


# Visible items


def test_only_legs_that_overlap_the_visible_time_are_included() -> None:
    world = played(ms(900), requests_us=ms(20))
    index = index_for(world)
    rows = legs_in(index, ms(300), ms(320), world.time_us)
    since, end = index.legs.column("since"), index.legs.column("end")
    expected = np.flatnonzero((since <= ms(320)) & (end >= ms(300)))

    assert rows.tolist() == expected.tolist()


def test_the_arrow_of_a_received_message_connects_both_lanes() -> None:
    world = played(ms(500))
    index = index_for(world)
    arrows = picture_of(world, index, CLOSE).arrows
    arrived = np.flatnonzero(arrows.fate == MessageFate.ARRIVED)
    source, target = index.legs.column("source"), index.legs.column("target")

    assert arrows.y0[arrived].tolist() == [LANES.y(s) for s in source[arrived].tolist()]
    assert arrows.y1[arrived] == pytest.approx([LANES.y(t) for t in target[arrived].tolist()])


def test_the_arrow_of_a_lost_message_ends_just_before_its_receiver() -> None:
    world = played(ms(900), loss=0.3)
    index = index_for(world)
    arrows = picture_of(world, index, CLOSE).arrows
    lost = arrows.fate == MessageFate.LOST
    receivers = np.array([*map(LANES.y, index.legs.column("target")[arrows.rows[lost]])])

    assert len(receivers) > 5
    assert abs(receivers - arrows.y0[lost]) == pytest.approx(
        abs(arrows.y1 - arrows.y0)[lost] + LANES.pitch / 4
    )


def test_a_partition_loses_messages_only_between_its_sides() -> None:
    world = led_by()
    do(world, "partition S1 S2 | S3 S4 S5")
    world.run_until(world.time_us + ms(400))
    arrows = picture_of(world, index_for(world), CLOSE).arrows
    ends = arrows.y1[arrows.fate == MessageFate.LOST]

    assert LANES.y(2) < ends.min() <= ends.max() < LANES.y(3)


def test_the_arrow_of_a_message_in_flight_ends_at_its_current_position() -> None:
    world = played(ms(600), requests_us=ms(10))
    index = index_for(world)
    picture = picture_of(world, index, CLOSE)
    flying = picture.arrows.fate == MessageFate.FLYING

    assert bool((picture.arrows.x1[flying] <= picture.head_x + 1e-6).all())


def test_the_bands_of_a_lane_have_no_gaps() -> None:
    world = played(ms(500))
    bands = [b for b in picture_of(world, index_for(world)).bands if b.lane == 1]

    assert [b.x0 for b in bands[1:]] == pytest.approx([b.x1 for b in bands[:-1]])


@pytest.mark.parametrize("start_us", [-ms(101), ms(400)])
def test_a_view_before_time_zero_or_after_the_head_has_no_bands(start_us: int) -> None:
    index = index_for(played(ms(500)))
    shown = timeline_picture(index, TimeScale(start_us, 100, 1_000), LANES, head_us=0)

    assert shown.bands == ()


def test_a_crash_starts_a_band_marked_as_crashed() -> None:
    world = played(ms(400))
    perform(world, acts.Crash(2))
    world.run_until(ms(450))
    bands = [b for b in picture_of(world, index_for(world)).bands if b.lane == 2]

    assert bands[-1].status == StatusCode.CRASHED


@pytest.mark.parametrize("us_per_px", [1_000, 4_000, 20_000, 1e6])
def test_each_message_but_heartbeats_is_an_arrow_or_in_a_stream(us_per_px: float) -> None:
    world = played(ms(700), requests_us=ms(20), loss=0.1)
    index = index_for(world)
    picture = picture_of(world, index, TimeScale(0, us_per_px, 800))
    merged = sum(stream.count for stream in picture.streams)

    assert sum(picture.arrows.kind > MessageCode.HEARTBEAT_ANSWER) + merged == sum(
        index.legs.column("kind") > MessageCode.HEARTBEAT_ANSWER
    )


def test_dense_messages_become_a_stream_across_their_lanes() -> None:
    world = played(ms(700), requests_us=ms(20))
    picture = picture_of(world, index_for(world), TimeScale(0, 1e6, 800))

    assert [(stream.top, stream.bottom) for stream in picture.streams] == [(0, 5)]
    assert not len(picture.arrows)


def test_a_replication_to_nine_servers_has_eight_arrows() -> None:
    world = played(ms(900), servers=9)
    lanes = Lanes(9, 20, 170, 20)
    picture = timeline_picture(index_for(world), SCALE.fitted(ms(900)), lanes, ms(900))

    assert sum(picture.arrows.kind == MessageCode.ENTRIES) == 8


def test_the_timer_that_starts_an_election_has_expired() -> None:
    world = played(ms(900))
    index = index_for(world)
    first = picture_of(world, index).timers[0]

    assert (first.start_us, first.end_us, first.has_expired) == (
        0,
        world.branch[0].time_us,
        True,
    )


def spare_timers(world, *, has_voted: bool) -> list:
    timers = picture_of(world, index_for(world)).timers
    return [timer for timer in timers if timer.spare_us and timer.has_voted == has_voted]


def test_only_the_winner_and_its_voters_have_time_to_spare() -> None:
    world = played(ms(900))
    winner = world.hosts[1].server.leader_id

    assert [timer.lane for timer in spare_timers(world, has_voted=False)] == [winner]
    voters = {timer.lane for timer in spare_timers(world, has_voted=True)}
    assert voters == {*world.hosts} - {winner}


@pytest.mark.parametrize("has_voted", [False, True])
def test_the_spare_time_is_the_rest_of_the_election_timeout(has_voted) -> None:
    world = played(ms(900))
    timer = spare_timers(world, has_voted=has_voted)[0]

    timeout_us = world.timeouts.draw(timer.lane, timer.start_us)
    assert timer.end_us + timer.spare_us == timer.start_us + timeout_us


def test_the_spare_time_of_a_winner_ends_at_its_crash() -> None:
    world = played(0)
    perform(world, act_from_text("timeout S1", 5))
    world.run_until(ms(80))
    perform(world, act_from_text("crash S1", 5))
    world.run_until(ms(140))
    (timer,) = spare_timers(world, has_voted=False)

    assert timer.end_us + timer.spare_us == ms(80)


def test_timers_that_heartbeats_reset_have_no_bar() -> None:
    world = played(ms(900))

    assert max(timer.end_us for timer in picture_of(world, index_for(world)).timers) < ms(400)


def test_a_timer_that_outlasts_a_partition_has_a_bar() -> None:
    world = played(ms(600))
    follower = next(host for host in world.hosts.values() if host.server.leader_id != host.id)
    perform(world, act_from_text(f"partition S{follower.id}", 5))
    world.run_until(follower.timer_us - ms(70))
    perform(world, acts.Heal())
    world.run_until(follower.timer_us)
    timer = index_for(world).timers[-1]

    assert (timer.start_us, timer.has_expired) == (follower.timer_from_us, False)


def test_timers_do_not_reveal_a_hidden_timeout() -> None:
    index = index_for(played(ms(900)))
    timers = timeline_picture(index, CLOSE, LANES, ms(900), known_count=0).timers

    assert [(timer.end_us, timer.has_expired) for timer in timers] == [(ms(900), False)] * 5


def test_a_branch_has_only_the_timers_before_its_fork() -> None:
    world = played(ms(700))
    other = World.at(world.history, world.branch, count=3)
    perform(other, acts.Crash(2))

    assert (
        timeline_index(world.history, other.branch, index_for(world)).timers
        == index_for(other).timers
    )


def test_entries_repeated_to_a_crashed_server_are_no_activity() -> None:
    world = played(ms(400))
    perform(world, acts.Crash("leader"))
    world.run_until(ms(2_000))
    _, last_us = index_for(world).last_activity(len(world.branch))

    assert ms(400) < last_us < ms(1_200)


def test_zooming_in_shows_all_messages() -> None:
    world = played(ms(900))
    index = index_for(world)

    assert len(picture_of(world, index, CLOSE).arrows) == len(index.legs)


@pytest.mark.parametrize("action", [acts.Drop, acts.Hold])
def test_a_message_that_the_user_changed_is_shown(action: type[acts.MessageAction]) -> None:
    world = played(ms(600), requests_us=ms(10))
    flight = next(iter(world.flights))
    perform(world, action(acts.MessageSelector("message", id=flight)))
    world.run_until(ms(610))
    index = index_for(world)
    legs = np.flatnonzero(index.legs.column("id") == flight)

    assert np.isin(legs, picture_of(world, index, TimeScale(0, 1e6, 100)).arrows.rows).all()


def test_the_arrows_do_not_reveal_which_vote_will_decide() -> None:
    world = played(ms(900))
    index = index_for(world)
    win = index.spans[world.hosts[1].server.leader_id].value(2, "event")
    arrows = timeline_picture(index, CLOSE, LANES, world.time_us, known_count=win).arrows
    is_open = index.legs.column("ended")[arrows.rows] >= win

    assert arrows.rows.tolist() == np.flatnonzero(index.legs.column("event") < win).tolist()
    assert set(arrows.fate[is_open]) == {MessageFate.FLYING}


@pytest.mark.parametrize(("width", "has_room"), [(800, True), (100, False)])
def test_heartbeats_are_shown_if_they_have_room(width: int, *, has_room: bool) -> None:
    world = played(ms(900))
    picture = picture_of(world, index_for(world), TimeScale(0, ms(900) / width, width))

    assert (MessageCode.HEARTBEAT in picture.arrows.kind) == has_room


def test_a_page_omits_the_messages_in_flight_at_a_question() -> None:
    world = played(ms(900))
    index = index_for(world)
    rows = picture_of(world, index).arrows.rows
    after_vote_requests = index.legs.value(0, "event") + 1

    assert rows_without_hints(index, rows, [after_vote_requests]).tolist() == rows[4:].tolist()


def test_a_partition_is_a_period_that_ends_when_the_network_heals() -> None:
    world = played(ms(300))
    perform(world, acts.Partition(((1, 3),)))
    world.run_until(ms(400))
    perform(world, acts.Heal())
    world.run_until(ms(500))
    (split,) = picture_of(world, index_for(world), CLOSE).splits

    assert (split.x0, split.x1) == (CLOSE.x(ms(300)), CLOSE.x(ms(400)))
    assert set(split.sides) == {(1, 3), (2, 4, 5)}


def test_a_message_without_an_arrow_cannot_be_clicked() -> None:
    world = played(ms(5_000))
    index = index_for(world)
    picture = picture_of(world, index)
    between = (LANES.y(2) + LANES.y(3)) / 2
    pointers = (Pointer(x, between, 4) for x in range(500, 700, 4))

    assert {hit(index, picture, world.time_us, at) for at in pointers} == {None}


# Items at the mouse position


def test_an_arrow_is_found_at_its_position() -> None:
    world = played(ms(500))
    index = index_for(world)
    picture = picture_of(world, index, TimeScale(ms(280), 100, 1_500))
    row = 3
    x = float(picture.arrows.x0[row] + picture.arrows.x1[row]) / 2
    y = float(picture.arrows.y0[row] + picture.arrows.y1[row]) / 2

    assert hit(index, picture, world.time_us, Pointer(x, y, 2.0)) == picture.arrows.rows[row]


def test_an_empty_position_has_no_item() -> None:
    world = played(ms(100))
    index = index_for(world)

    assert hit(index, picture_of(world, index), world.time_us, Pointer(200, 60, 4)) is None


def test_an_action_is_found_and_described() -> None:
    world = played(ms(400))
    perform(world, acts.Crash("leader"))
    index = index_for(world)
    picture = picture_of(world, index)
    found = hit(
        index, picture, world.time_us, Pointer(picture.head_x, LANES.y(picture.symbols[0].lane), 4)
    )

    assert isinstance(found, ActionSymbol)
    assert str(action_words(index, found)) == f"crash S{found.lane}"


def test_the_tooltip_of_a_message_names_its_type() -> None:
    world = played(ms(500))
    index = index_for(world)
    row = int(np.flatnonzero(index.legs.column("kind") == MessageCode.VOTE_REQUEST)[0])

    assert str(leg_words(index, row, world.time_us)).startswith("A vote request from S")
    assert len(str(leg_words(index, row, world.time_us)).splitlines()) > 1


def test_the_description_of_a_drop_action_names_the_message() -> None:
    world = played(ms(300), requests_us=ms(10))
    flight = next(iter(world.flights.values()))
    perform(world, acts.Drop(acts.MessageSelector("message", id=flight.id)))
    index = index_for(world)
    words = str(action_words(index, picture_of(world, index).symbols[-1]))

    assert words.startswith("drop ")
    assert " → " in words


@pytest.mark.parametrize("kind", acts.ACTIONS, ids=lambda kind: kind.word)
def test_actions_are_described_without_the_symbols_of_the_scenario_language(
    kind: type[acts.Action],
) -> None:
    words = str(
        event_words(ActionPerformed(act_from_text(example_of(kind), 5)), 0, naming=STANDARD_NAMING)
    )
    assert " " in words
    assert not re.search(r"->|\*|\.\.|\dms|\b\w+-(on|off|disk|write|apply|batch)\b", words)


def test_the_description_of_a_crash_of_the_leader_names_the_server() -> None:
    assert (
        str(event_words(ActionPerformed(acts.Crash("leader")), 3, naming=STANDARD_NAMING))
        == "crash S3"
    )


def test_the_description_of_an_action_without_effect_gives_the_reason() -> None:
    assert "nothing is cut" in str(
        event_words(ActionPerformed(acts.Heal(), note="nothing is cut"), 0, naming=STANDARD_NAMING)
    )
