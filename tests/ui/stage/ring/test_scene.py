"""Tests of the cluster diagram as data, without a window."""

from itertools import combinations

import attrs
import pytest
from hypothesis import given
from hypothesis import strategies as st
from raftviz.ui.stage.ring.server_labels import (
    AWAITS_APPLY,
    AWAITS_MAJORITY,
    AWAITS_READ_INDEX,
    DAMAGED_DISK,
    READ_INDEX,
)

from raftviz.core.explain.tooltips import item_lines
from raftviz.core.properties.properties import PROPERTIES
from raftviz.core.session.selection import PickedClient, PickedLink, PickedMessage, PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.host import Status
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.ui.base.theme.geometry import Box, Line, text_width
from raftviz.ui.stage.ring import layout as ring
from raftviz.ui.stage.ring.message_data import Messages
from raftviz.ui.stage.ring.message_layout import FALL_US, MOST_WITH_TAGS
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.planned_partition import groups_split_by
from raftviz.ui.stage.ring.scene import cluster_picture
from raftviz.ui.stage.ring.screen_reader_text import summary
from raftviz.ui.stage.ring.symbol_data import ServerSign
from tests.core.sim.worlds import SEPARATE_MAJORITIES, a_world, do, played
from tests.ui.worlds import (
    SIZE,
    candidate,
    election_world,
    leader,
    now,
    picture,
    quiet_world,
    step_until,
    world,
    world_with_lost_message,
)

# Messages


def _in_flight(seen: World) -> tuple[int, int, int]:
    """Return the id, the start time and the end time of a message that was just sent."""
    flight = next(f for f in reversed(seen.flights.values()) if f.source > 0 < f.target)
    return flight.id, flight.sent_us, flight.arrives_us


def test_a_message_is_in_the_middle_of_its_link_after_half_its_latency() -> None:
    seen = step_until(world(until_ms=1_000), lambda it: len(it.flights) >= 4)
    number, sent, arrives = _in_flight(seen)
    half = picture(seen, (sent + arrives) / 2).message(number)
    assert half is not None
    assert (half.x, half.y) == pytest.approx(half.way.line.at(0.5))


def test_a_message_starts_outside_its_sender() -> None:
    seen = quiet_world()
    number, sent, _ = _in_flight(seen)
    shown = picture(seen, sent)
    sign = shown.message(number)
    assert sign is not None
    sender = shown.server(sign.way.source)
    assert _distance(sign.x, sign.y, sender.x, sender.y) >= sender.radius


def test_a_message_ends_outside_its_receiver() -> None:
    seen = quiet_world()
    number, _, arrives = _in_flight(seen)
    shown = picture(seen, arrives)
    sign = shown.message(number)
    assert sign is not None
    receiver = shown.server(sign.way.target)
    assert _distance(sign.x, sign.y, receiver.x, receiver.y) >= receiver.radius


def _distance(x1: float, y1: float, x2: float, y2: float) -> float:
    return float(((x1 - x2) ** 2 + (y1 - y2) ** 2) ** 0.5)


def test_each_message_in_flight_has_a_symbol_with_its_id() -> None:
    seen = quiet_world()
    assert {sign.id for sign in picture(seen).messages} == set(seen.flights)


def test_the_path_of_a_message_is_reused_after_another_event() -> None:
    seen = quiet_world()
    before = {sign.id: sign.way for sign in picture(seen).messages}
    seen.step()
    after = {sign.id: sign.way for sign in picture(seen).messages}
    assert all(after[number] is before[number] for number in before.keys() & after.keys())


def test_an_earlier_moment_has_the_same_message_positions_again() -> None:
    seen = quiet_world()
    moment, then = now(seen), picture(seen)
    seen.run_until(seen.time_us + ms(500))
    picture(seen)
    again = cluster_picture(moment, moment.time_us, SIZE)
    assert [(s.id, s.x, s.y) for s in again.messages] == [(s.id, s.x, s.y) for s in then.messages]


def test_two_messages_that_meet_on_a_link_do_not_overlap() -> None:
    seen = quiet_world()
    flight = next(f for f in seen.flights.values() if f.source > 0 < f.target)
    back = attrs.evolve(flight, id=1 << 40, source=flight.target, target=flight.source)
    seen.schedule_flight(back)
    perform(seen, acts.SetLoss(0.0))
    shown = picture(seen, (flight.sent_us + flight.arrives_us) / 2)
    one, other = shown.message(flight.id), shown.message(back.id)
    assert one is not None
    assert other is not None
    assert _distance(one.x, one.y, other.x, other.y) > 0.5 * one.way.face.size


def test_a_heartbeat_is_drawn_as_a_dot() -> None:
    seen = world(until_ms=1_000)
    seen = step_until(seen, lambda it: len(it.flights) >= 4)
    shapes = {sign.way.face.shape for sign in picture(seen).messages}
    assert shapes <= {"dot", "accepted"}


def test_messages_have_no_captions_if_there_are_too_many() -> None:
    seen = quiet_world()
    flight = next(iter(seen.flights.values()))
    for i in range(MOST_WITH_TAGS + 1):
        seen.schedule_flight(attrs.evolve(flight, id=(1 << 40) + i))
    perform(seen, acts.SetLoss(0.0))
    assert not picture(seen).tags
    assert not picture(seen).captions


def test_a_message_among_very_many_has_the_same_position_as_among_few() -> None:
    seen = quiet_world()
    flight = next(iter(seen.flights.values()))
    perform(seen, acts.SetLoss(0.0))
    few = picture(seen).message(flight.id)
    for i in range(MOST_WITH_TAGS):
        seen.schedule_flight(attrs.evolve(flight, id=(1 << 40) + i))
    perform(seen, acts.SetLoss(0.0))
    many = picture(seen).message(flight.id)
    assert (many.x, many.y) == pytest.approx((few.x, few.y))


# Lost messages


def test_a_cross_marks_the_position_where_a_message_was_lost() -> None:
    seen, flight = world_with_lost_message()
    sign = next(sign for sign in picture(seen).lost if sign.id == flight.id)
    place = sign.way.line.at(flight.position(seen.time_us))
    assert (sign.cross_x, sign.cross_y) == pytest.approx(place)


def test_a_lost_message_moves_away_from_its_link() -> None:
    seen, flight = world_with_lost_message()
    later = picture(seen, seen.time_us + FALL_US / 2)
    sign = next(sign for sign in later.lost if sign.id == flight.id)
    link = sign.way.line
    assert link.distance(sign.x, sign.y) > link.distance(sign.cross_x, sign.cross_y) + 1


def test_a_lost_message_fades() -> None:
    seen, flight = world_with_lost_message()
    early = picture(seen, seen.time_us + FALL_US * 0.2).message(flight.id)
    late = picture(seen, seen.time_us + FALL_US * 0.9).message(flight.id)
    assert early.left > late.left


def test_a_lost_message_disappears_after_its_animation() -> None:
    seen, flight = world_with_lost_message()
    assert picture(seen, seen.time_us + FALL_US).message(flight.id) is None


def test_with_reduced_motion_a_lost_message_stays_at_its_cross() -> None:
    seen, flight = world_with_lost_message()
    shown = picture(seen, seen.time_us + FALL_US * 0.9, reduced_motion=True)
    sign = next(sign for sign in shown.lost if sign.id == flight.id)
    assert (sign.x, sign.y) == (sign.cross_x, sign.cross_y)


# Servers


def test_the_first_server_is_at_the_top() -> None:
    shown = picture(quiet_world())
    assert shown.server(1).y == min(sign.y for sign in shown.servers)


def test_the_timer_shows_the_remaining_part_of_the_election_timeout() -> None:
    seen = world()
    host = seen.hosts[1]
    assert picture(seen, host.timer_us / 2).server(1).timer == pytest.approx(0.5)


def test_the_leader_is_marked_as_leader() -> None:
    seen = quiet_world()
    assert picture(seen).server(leader(seen)).face.role == "leader"


def test_a_crashed_server_shows_the_number_of_entries_on_its_disk() -> None:
    seen = quiet_world()
    down = leader(seen)
    perform(seen, acts.Crash(down))
    count = seen.hosts[down].disk.durable.log.last_index
    words = " ".join(label.text for label in picture(seen).labels if label.of == PickedServer(down))
    assert f"disk: {count} entries" in words


@pytest.mark.parametrize("then", [(), ("pause S2",), ("timeout S2",), ("crash S2", "restart S2")])
def test_a_server_with_a_damaged_disk_has_a_label(then: tuple[str, ...]) -> None:
    seen = a_world()
    do(seen, "damage S2", *then)
    marked = [label.of for label in picture(seen).labels if label.text == DAMAGED_DISK]
    assert marked == [PickedServer(2)]


def test_a_server_that_has_replaced_its_damaged_data_has_no_label() -> None:
    seen = a_world()
    do(seen, "variant-on corrupt_state_ignored", "damage S2", "crash S2", "restart S2")
    assert DAMAGED_DISK not in [label.text for label in picture(seen).labels]


@pytest.mark.parametrize(
    ("before", "server", "lines"),
    [
        ((), 1, [READ_INDEX.format(1), AWAITS_MAJORITY]),
        ((), 2, [AWAITS_READ_INDEX]),
        (("option reads local",), 1, []),
        (
            ("fail-apply S1", "request x=1 to S1 from C1", "until S1.commit_index == 2"),
            1,
            [READ_INDEX.format(2), AWAITS_APPLY.format(2)],
        ),
    ],
)
def test_a_server_says_what_its_read_waits_for(before, server, lines) -> None:
    read = f"request get x to S{server} from C2", f"deliver ClientRequest C2 -> S{server}"
    start = "cluster 3 reads=index", "timeout S1", "until any_leader and logs_agree"
    seen = played("\n".join((*start, *before, *read))).world
    assert [one.text for one in picture(seen).labels if one.of == PickedServer(server)] == lines


def test_a_crashed_server_has_no_timer() -> None:
    seen = quiet_world()
    perform(seen, acts.Crash(2))
    assert picture(seen).server(2).timer is None


def test_a_paused_server_is_marked_as_paused() -> None:
    seen = quiet_world()
    perform(seen, acts.Pause(2))
    assert picture(seen).server(2).face.status is Status.PAUSED


def test_servers_with_unfinished_disk_writes_are_marked() -> None:
    seen = step_until(quiet_world(), lambda it: any(h.disk.writes for h in it.hosts.values()))
    writing = {host.id for host in seen.hosts.values() if host.disk.writes}
    assert {sign.id for sign in picture(seen).servers if sign.face.unwritten} == writing


def test_a_violated_property_is_named_beside_its_server() -> None:
    shown = picture(quiet_world(), broken={3: "Election Safety"})
    words = [label.text for label in shown.labels if label.tone == "broken"]
    assert " ".join(words) == "Election Safety"


# Votes


def test_a_candidate_has_a_vote_symbol_for_each_voter() -> None:
    shown = picture(election_world())
    assert [pip.picked.voter for pip in shown.pips] == [1, 2, 3, 4, 5]


def test_a_candidate_votes_for_itself() -> None:
    seen = election_world()
    own = next(pip for pip in picture(seen).pips if pip.picked.voter == candidate(seen))
    assert own.state == "granted"


def test_the_vote_symbol_of_a_crashed_server_shows_that_it_cannot_vote() -> None:
    seen = election_world()
    down = next(host.id for host in seen.hosts.values() if not host.is_up)
    assert next(pip for pip in picture(seen).pips if pip.picked.voter == down).state == "cannot"


def test_votes_are_shown_as_coming_while_their_requests_are_in_flight() -> None:
    seen = election_world()
    seen.run_until(seen.time_us + ms(5))
    states = [pip.state for pip in picture(seen).pips]
    assert states.count("coming") == 3


def test_the_label_of_a_candidate_counts_its_votes() -> None:
    texts = {label.text for label in picture(election_world()).labels}
    assert texts & {"candidate · 1 of 3 votes", "1 of 3 votes"}


def test_a_single_server_needs_one_vote() -> None:
    alone = a_world(1, variants=("single_node_no_win",))
    do(alone, "timeout S1")
    assert any(label.text.endswith("1 of 1 vote") for label in picture(alone).labels)


# Partitions and cut links


def test_a_partition_cuts_every_link_between_its_groups() -> None:
    seen = quiet_world()
    perform(seen, acts.Partition(((1, 2), (3, 4, 5))))
    cut = {(link.source, link.target) for link in picture(seen).links if link.cut}
    assert cut == {(1, 3), (1, 4), (1, 5), (2, 3), (2, 4), (2, 5)}


@pytest.mark.slow
@given(st.lists(st.integers(0, 2), min_size=3, max_size=9))
def test_cut_links_are_marked_at_the_boundary_of_the_partition(home: list[int]) -> None:
    seen = world(len(home))
    groups = tuple(tuple(i + 1 for i, g in enumerate(home) if g == k) for k in sorted(set(home)))
    perform(seen, acts.Partition(groups))
    shown = picture(seen)
    for link in shown.links:
        if link.cut is not None:
            assert min(wall.distance(link.cut.x, link.cut.y) for wall in shown.walls) < 0.01


def test_a_message_to_the_other_side_is_lost_at_the_boundary_of_the_partition() -> None:
    seen = quiet_world()
    leader_id = leader(seen)
    perform(seen, acts.Partition(((leader_id,), tuple(i for i in seen.hosts if i != leader_id))))
    since = seen.time_us
    seen = step_until(seen, lambda it: any(s.way.since_us > since for s in picture(it).lost))
    shown = picture(seen)
    sign = next(sign for sign in shown.lost if sign.way.since_us > since)
    near = min(wall.distance(sign.cross_x, sign.cross_y) for wall in shown.walls)
    assert near < 3 * sign.way.face.size


def test_a_link_that_is_cut_in_one_direction_shows_this_direction() -> None:
    seen = quiet_world()
    perform(seen, acts.Cut(3, 1))
    link = next(link for link in picture(seen).links if link.cut)
    assert link.cut is not None
    assert not link.cut.both
    to_first = (link.line.x1 - link.line.x2, link.line.y1 - link.line.y2)
    assert link.cut.ux * to_first[0] + link.cut.uy * to_first[1] > 0


def test_a_drawn_line_divides_the_servers_into_two_groups() -> None:
    shown = picture(quiet_world())
    one = shown.server(1)
    line = Line(one.x - 300, one.y + 90, one.x + 300, one.y + 90)
    assert groups_split_by(shown, line) == ((1,), (2, 3, 4, 5))


def test_a_line_that_separates_no_servers_creates_no_partition() -> None:
    assert groups_split_by(picture(quiet_world()), Line(5, 5, 12, 9)) == ()


def partition_labels(shown: ClusterPicture) -> list[str]:
    return [label.text for label in shown.labels if label.of is None and label.bold]


@pytest.mark.parametrize("size", [SIZE, (1230.0, 430.0), (780.0, 267.0), (460.0, 320.0)])
@pytest.mark.parametrize("servers", [3, 5, 7, 9])
def test_each_side_of_a_partition_shows_whether_it_can_commit(
    servers: int, size: tuple[float, float]
) -> None:
    seen, few = world(servers), servers // 2
    ids = tuple(range(1, servers + 1))
    perform(seen, acts.Partition((ids[:few], ids[few:])))
    shown = cluster_picture(now(seen), seen.time_us, size)
    less, more = f"{few} of {servers} servers", f"{servers - few} of {servers} servers"
    assert partition_labels(shown) == [less, "cannot commit", more, "can commit"]


def test_cutting_all_outgoing_links_of_a_server_creates_a_partition() -> None:
    seen = world(3)
    perform(seen, acts.Cut(1, 2))
    assert not picture(seen).walls
    perform(seen, acts.Cut(1, 3))
    shown = picture(seen)
    assert shown.walls
    assert partition_labels(shown) == [
        "1 of 3 servers",
        "cannot commit",
        "2 of 3 servers",
        "can commit",
    ]


def test_each_side_of_a_partition_shows_the_members_in_its_own_logs() -> None:
    """S1 leads the latest term. In its log, S4 and S5 are learners, but they vote for S3."""
    seen = played(SEPARATE_MAJORITIES).world
    shown = picture(seen)
    assert partition_labels(shown)[::2] == ["2 of 3 members", "3 of 5 members"]
    assert [server.face.role for server in shown.servers[3:]] == ["follower", "follower"]
    assert "learner" not in item_lines(now(seen), seen.time_us, PickedServer(4))
    assert "learner" not in summary(now(seen))


def test_only_the_side_that_uses_joint_consensus_marks_old_and_new_voters() -> None:
    text = SEPARATE_MAJORITIES.replace("variant-on direct_switch\n", "")
    seen = played(text.replace("S3.commit_index == 3", "True")).world
    assert seen.hosts[3].server.commit_index < 3
    shown = picture(seen)
    assert [server.face.voters for server in shown.servers] == ["", "", "both", "new", "new"]
    assert shown.voters is not None
    assert "3 of 5" in shown.voters.new


# Hit tests


def test_the_hit_test_finds_a_server() -> None:
    shown = picture(quiet_world())
    assert shown.at(shown.server(4).x, shown.server(4).y) == PickedServer(4)


def test_the_hit_test_finds_a_message() -> None:
    seen = quiet_world()
    number, sent, arrives = _in_flight(seen)
    shown = picture(seen, sent + (arrives - sent) * 0.4)
    sign = shown.message(number)
    assert sign is not None
    assert shown.at(sign.x, sign.y) == PickedMessage(number)


def _with_messages(*places: tuple[float, float]) -> ClusterPicture:
    """Return a diagram with messages at these places. Their ids are 1, 2, and so on."""
    shown = picture(quiet_world())
    way = next(iter(shown.messages)).way
    ways = [attrs.evolve(way, flight_id=i + 1) for i in range(len(places))]
    xs, ys = ([*column] for column in zip(*places, strict=True))
    return attrs.evolve(shown, messages=Messages(ways, xs, ys, 0.0), lost=(), links=(), captions=())


def test_the_nearest_message_within_24_px_is_hit() -> None:
    x, y = SIZE[0] / 2, SIZE[1] / 2
    shown = _with_messages((x, y), (x + 30, y))
    assert shown.at(x - 23, y) == PickedMessage(1)
    assert shown.at(x + 14, y) == PickedMessage(1)
    assert shown.at(x + 16, y) == PickedMessage(2)
    assert shown.at(x - 25, y) is None


def test_a_server_is_hit_even_if_a_message_is_nearer() -> None:
    server = picture(quiet_world()).server(2)
    edge = server.x + server.radius
    shown = _with_messages((edge + 3, server.y))
    assert shown.at(edge - 2, server.y) == PickedServer(2)
    assert shown.at(edge + 2, server.y) == PickedMessage(1)


def test_the_hit_test_finds_a_link() -> None:
    shown = picture(world())
    link = next(link for link in shown.links if (link.source, link.target) == (1, 2))
    assert shown.at(*link.line.at(0.5)) == PickedLink(1, 2)


def test_the_hit_test_finds_a_client() -> None:
    shown = picture(quiet_world())
    assert shown.at(shown.clients[0].x, shown.clients[0].y) == PickedClient(-1)


def test_the_hit_test_finds_the_server_of_a_label() -> None:
    seen = quiet_world()
    perform(seen, acts.Crash(2))
    shown = picture(seen)
    label = next(label for label in shown.labels if label.of == PickedServer(2))
    assert shown.at(label.box.x + 3, label.box.y + 3) == PickedServer(2)


def test_the_tooltip_of_a_message_shows_when_it_arrives() -> None:
    seen = quiet_world()
    number, _, arrives = _in_flight(seen)
    assert "arrives in 4.1 ms" in item_lines(now(seen), arrives - 4_100, PickedMessage(number))


def test_the_tooltip_of_a_server_shows_its_role_and_term() -> None:
    seen = quiet_world()
    leader_id = leader(seen)
    assert item_lines(now(seen), seen.time_us, PickedServer(leader_id)).startswith(
        f"S{leader_id}, leader, term"
    )


def test_the_text_for_screen_readers_names_the_leader_and_its_term() -> None:
    seen = world(until_ms=1_000)
    assert summary(now(seen)) == f"5 servers. S{leader(seen)} is the leader of term 1."


# Layout


def test_new_clients_do_not_move_servers_or_labels() -> None:
    seen = world(until_ms=1_000)
    before = picture(seen)
    for _ in range(3):
        perform(seen, acts.Request("x=1"))
    after = picture(seen)
    assert len(after.clients) == 3
    assert [(s.x, s.y) for s in after.servers] == [(s.x, s.y) for s in before.servers]
    assert after.labels == before.labels


def test_the_role_stands_inside_a_server() -> None:
    seen = world(until_ms=1_000)
    roles = {sign.id: sign.face.role_words for sign in picture(seen).servers}
    assert roles == {at: "leader" if at == leader(seen) else "follower" for at in seen.hosts}


def test_the_role_of_a_small_leader_stands_beside_it() -> None:
    seen = world(9, until_ms=1_000)
    shown = cluster_picture(now(seen), seen.time_us, (420.0, 320.0))
    assert shown.server(1).face.is_small
    assert {(label.of, label.text) for label in shown.labels if label.of} == {
        (PickedServer(leader(seen)), "leader")
    }


@pytest.mark.parametrize("servers", [4, 5, 7, 9])
def test_clients_stand_outside_the_ring(servers: int) -> None:
    plan = ring.layout((520.0, 410.0), tuple(range(1, servers + 1)), (-1, -2, -3, -4))
    for box in plan.client_boxes:
        dx, dy = box.distances(plan.ring.x, plan.ring.y)
        assert (dx / plan.ring.a) ** 2 + (dy / plan.ring.b) ** 2 >= 1


WIDE_SIZES = [(1230.0, 430.0), (1000.0, 400.0), (1560.0, 820.0)]


@pytest.mark.parametrize("size", [*WIDE_SIZES, (460.0, 320.0), (600.0, 800.0)])
@pytest.mark.parametrize("servers", [2, 3, 5, 7, 9])
def test_the_ring_of_servers_is_wide_but_not_flat(servers: int, size: tuple[float, float]) -> None:
    plan = ring.layout(size, tuple(range(1, servers + 1)))
    assert plan.ring.b <= plan.ring.a <= ring.WIDEST * plan.ring.b


@pytest.mark.parametrize("size", [*WIDE_SIZES, (754.0, 290.0)])
@pytest.mark.parametrize("servers", [3, 5])
def test_enlarged_text_enlarges_the_servers(servers: int, size: tuple[float, float]) -> None:
    usual, enlarged = (
        ring.layout(size, (*range(1, servers + 1),), text_scale=by) for by in (1.0, 1.5)
    )
    assert enlarged.radius > usual.radius


@pytest.mark.parametrize("size", WIDE_SIZES)
@pytest.mark.parametrize("servers", [3, 5, 7, 9])
def test_the_ring_of_servers_fills_the_height_of_a_wide_diagram(
    servers: int, size: tuple[float, float]
) -> None:
    plan = ring.layout(size, tuple(range(1, servers + 1)), (-1,))
    top = min(spot.y for spot in plan.servers.values()) - plan.radius
    bottom = max(spot.y + plan.radius for spot in plan.servers.values())
    assert bottom - top > 0.85 * plan.footer.y


@pytest.mark.parametrize("size", [*WIDE_SIZES, (460.0, 320.0)])
@pytest.mark.parametrize("servers", [1, 2, 3, 5, 7, 9])
def test_no_client_covers_a_server_or_another_client(
    servers: int, size: tuple[float, float]
) -> None:
    seen = world(servers)
    for _ in range(9):
        perform(seen, acts.Request("x=1"))
    shown = cluster_picture(now(seen), seen.time_us, size)
    assert not [
        client.id
        for client in shown.clients
        for s in shown.servers
        if _overlaps_server(client.box, s)
    ]
    assert not any(a.box.touches(b.box) for a, b in combinations(shown.clients, 2))


def test_a_cluster_of_20_servers_has_no_labels() -> None:
    assert picture(world(20)).labels == ()


def _world_with_faults(servers: int, seed: int, until_ms: int) -> World:
    """Return a world with crashes, lost messages and partitions."""
    seen = world(servers, loss=0.2, duplicate=0.1, seed=seed, requests_us=ms(25))
    seen.run_until(ms(until_ms) // 2)
    perform(seen, acts.Crash(seed % servers + 1))
    perform(seen, acts.Pause((seed + 1) % servers + 1))
    if seed % 2 and servers > 1:
        half = tuple(range(1, servers // 2 + 1))
        rest = tuple(range(servers // 2 + 1, servers + 1))
        perform(seen, acts.Partition((half, rest)))
    seen.run_until(ms(until_ms))
    return seen


def _covered(shown: ClusterPicture) -> list[str]:
    """Return all labels that are covered by a message, a link, a symbol or another label.

    Clients stand in the corners, so their links and messages can pass behind a label.
    """
    found = []
    links = [link for link in shown.links if link.source > 0]
    messages = [s for s in (*shown.messages, *shown.lost) if s.way.source > 0 < s.way.target]
    words = [(label.text, label.box) for label in shown.labels]
    for text, box in words:
        found += [f"{text}: {s.way.face}" for s in messages if s.box.touches(box)]
        found += [f"{text}: {k.source}-{k.target}" for k in links if box.is_crossed_by(*k.line)]
        found += [f"{text}: wall" for wall in shown.walls if box.is_crossed_by(*wall)]
        found += [f"{text}: {s.face.name}" for s in shown.servers if _overlaps_server(box, s)]
        found += [f"{text}: {client.name}" for client in shown.clients if box.touches(client.box)]
    found += [f"{a} and {b}" for (a, p), (b, q) in combinations(words, 2) if p.touches(q)]
    return found


def _overlaps_server(box: Box, server: ServerSign) -> bool:
    dx = max(box.x - server.x, 0.0, server.x - box.x - box.w)
    dy = max(box.y - server.y, 0.0, server.y - box.y - box.h)
    return dx * dx + dy * dy < (server.radius * 1.15) ** 2


@pytest.mark.slow
@given(
    servers=st.integers(1, 9),
    seed=st.integers(1, 10_000),
    until_ms=st.integers(400, 2_500),
    size=st.sampled_from([(1000.0, 700.0), (1600.0, 1000.0), (640.0, 480.0), (600.0, 800.0)]),
)
def test_no_label_is_covered_by_a_message_or_a_link(
    servers: int, seed: int, until_ms: int, size: tuple[float, float]
) -> None:
    seen = _world_with_faults(servers, seed, until_ms)
    for later in (0, FALL_US // 2):
        shown = cluster_picture(now(seen), seen.time_us + later, size)
        assert _covered(shown) == []


@pytest.mark.slow
@given(servers=st.integers(1, 12), seed=st.integers(1, 999))
def test_every_label_is_inside_the_diagram(servers: int, seed: int) -> None:
    shown = picture(_world_with_faults(servers, seed, 900))
    for label in shown.labels:
        assert 0 <= label.box.x <= shown.width - label.box.w
        assert 0 <= label.box.y <= shown.height - label.box.h


@pytest.mark.slow
@pytest.mark.parametrize("size", [(1000.0, 700.0), (520.0, 420.0), (400.0, 300.0)])
@pytest.mark.parametrize("servers", [1, 3, 5, 7])
def test_the_name_of_each_property_fits_beside_each_server(
    servers: int, size: tuple[float, float]
) -> None:
    seen = world(servers, until_ms=900)
    for one in PROPERTIES:
        broken = dict.fromkeys(range(1, servers + 1), one.title)
        shown = cluster_picture(now(seen), seen.time_us, size, broken=broken)
        for label in shown.labels:
            assert 0 <= label.box.x <= shown.width - label.box.w, (label.text, one.title)
            assert 0 <= label.box.y <= shown.height - label.box.h, (label.text, one.title)
            words = text_width(label.text, label.size, bold=label.bold)
            assert words <= label.box.w + 1, (label.text, one.title)
        pairs = combinations(shown.labels, 2)
        assert not any(a.box.touches(b.box) for a, b in pairs), one.title


@pytest.mark.parametrize("servers", range(2, 10))
def test_the_labels_of_two_servers_keep_a_distance_in_a_shared_page(servers: int) -> None:
    broken = dict.fromkeys(range(1, servers + 1), "State Machine Safety")
    shown = cluster_picture(now(world(servers)), 0, (520.0, 330.0), broken=broken, text_scale=1.2)
    assert shown.labels
    for one, other in combinations([label for label in shown.labels if label.of], 2):
        assert one.of == other.of or not one.box.grown(4, 4).touches(other.box)


def test_large_text_leaves_room_for_the_servers() -> None:
    usual = ring.layout((480, 220), (1, 2, 3, 4, 5))
    large = ring.layout((480, 220), (1, 2, 3, 4, 5), text_scale=1.5)
    assert large.radius >= min(usual.radius, 22)


@pytest.mark.parametrize("size", [(666.0, 224.0), (752.0, 245.0), (555.0, 265.0)])
@pytest.mark.parametrize("servers", [3, 5])
def test_large_text_hardly_shrinks_the_servers_in_a_low_diagram(
    servers: int, size: tuple[float, float]
) -> None:
    ids = tuple(range(1, servers + 1))
    usual, large = (ring.layout(size, ids, text_scale=scale) for scale in (1.0, 1.5))
    assert large.radius >= 0.85 * usual.radius
    assert large.font > usual.font
