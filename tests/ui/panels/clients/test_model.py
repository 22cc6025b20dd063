"""The operations of clients, read from a branch."""

import pytest

from raftviz.core.properties.linearizability import ResponseVerdict
from raftviz.core.session.branch_index import Indexes
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.cluster import Options
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent
from raftviz.raft.variants import variant_rules
from raftviz.tools.search.random.campaign import expects_stale_reads, run_seed
from raftviz.ui.base.theme.time_axis import TimeScale, VisibleTimeRange
from raftviz.ui.panels.clients.layout import (
    MOST_BARS,
    bar_at,
    chart,
    next_operation,
    operation_words,
    steps,
)
from raftviz.ui.panels.clients.model import TOO_MANY_ORDERS, Operations, verdict_words
from tests.core.sim.worlds import do, led_by, wait
from tests.random_runs import runs


def read(world: World) -> Operations:
    operations = Operations(world.history, world.branch, None)
    operations.extend()
    return operations


class TestReading:
    def test_an_operation_lasts_from_its_request_to_its_response(self) -> None:
        world = led_by(1)
        called_us = world.time_us
        do(world, "request x=1 to S1")
        wait(world, "answered == 1")
        (only,) = read(world).all

        assert (only.client, only.serial, only.text, only.result) == (-1, 1, "x=1", "ok")
        assert only.call_us == called_us
        assert only.answer == len(world.branch) - 1
        assert only.answer_us == world.time_us
        assert [attempt.server for attempt in only.attempts] == [1]

    def test_an_unanswered_request_is_marked_as_waiting(self) -> None:
        world = led_by(1)
        do(world, "request x=1 to S1")
        operations = read(world)

        assert operations.all[0].answer is None
        assert operations.is_waiting
        assert operations.how_many(len(world.branch)) == (1, 0)

    def test_repeated_requests_are_listed(self) -> None:
        world = led_by(1, client_timeout_us=ms(60))
        do(world, "crash S1", "request x=1 to S1")
        wait(world, "answered == 1")
        (only,) = read(world).all

        assert len(only.attempts) > 1
        assert "S1" in next(words for _, words in steps(only, STANDARD_NAMING))
        assert "“ok”" in [words for _, words in steps(only, STANDARD_NAMING)][-1]
        assert [event for event, _ in steps(only, STANDARD_NAMING)] == sorted(
            event for event, _ in steps(only, STANDARD_NAMING)
        )

    def test_clients_are_sorted(self) -> None:
        world = led_by(1)
        do(world, "request x=1", "request x=2", "request x=3")

        assert read(world).clients == [-1, -2, -3]

    def test_a_branch_starts_with_the_open_operations_of_its_parent(self) -> None:
        world = led_by(1)
        do(world, "request x=1 to S1")
        fork = len(world.branch)
        wait(world, "answered == 1")
        do(world, "request y=1 to S1")
        wait(world, "answered == 2")
        other = World.at(world.history, world.branch, count=fork, new_branch="other")
        indexes: Indexes[Operations] = Indexes(lambda b, p: Operations(world.history, b, p))
        there = indexes.of(other.branch)
        there.extend()
        assert [(o.text, o.answer) for o in there.all] == [("x=1", None)]
        other.run_until(other.time_us + ms(200))
        there.extend()

        assert there.all[0].result == "ok"
        assert there.how_many(len(other.branch)) == (1, 1)
        known = indexes.of(world.branch)
        assert [o.text for o in known.all] == ["x=1", "y=1"]
        assert known.all[0] is not there.all[0]

    def test_earlier_moments_have_fewer_operations(self) -> None:
        world = led_by(1)
        do(world, "requests every 50ms")
        world.run_until(ms(2_000))
        operations = read(world)
        for count in range(0, len(world.branch), 13):
            asked = [o for o in operations.all if o.call < count]
            told = [o for o in asked if o.answer is not None and o.answer < count]
            assert operations.how_many(count) == (len(asked), len(told))


class TestVerdicts:
    def test_correct_raft_is_linearizable(self) -> None:
        world = led_by(1, loss=0.1)
        do(world, "requests every 30ms")
        world.run_until(ms(3_000))
        operations = read(world)

        assert operations.verdict_at(len(world.branch)) == (ResponseVerdict.FINE, None)
        assert "(linearizable)" in verdict_words(operations, len(world.branch))

    @pytest.mark.slow
    @pytest.mark.parametrize("seed", range(runs(3, 100)))
    def test_a_random_simulation_is_linearizable(self, seed: int) -> None:
        run = run_seed(seed, 1_500)
        operations = Operations(run.history, run.history.root, None)
        operations.extend()

        verdict, _ = operations.verdict_at(len(run.history.root))
        assert verdict is not ResponseVerdict.BROKEN or expects_stale_reads(run.history)

    @pytest.mark.slow
    @pytest.mark.parametrize("mistake", ["no_sessions", "ack_before_commit"])
    def test_a_wrong_response_is_marked_as_not_linearizable(self, mistake: str) -> None:
        run = run_seed(0, 2_000, variant_rules(mistake))
        root = run.history.root
        operations = Operations(run.history, root, None)
        operations.extend()
        verdict, wrong = operations.verdict_at(len(root))

        assert verdict is ResponseVerdict.BROKEN
        assert wrong is not None
        assert wrong.answer is not None
        assert wrong.unexplained
        assert operations.verdict_at(wrong.answer) == (ResponseVerdict.FINE, None)
        assert f"“{wrong.result}”" in verdict_words(operations, len(root))

    def test_servers_that_start_with_entries_have_no_verdict(self) -> None:
        start = {server: Persistent(1, 0, Log.of_terms(1)) for server in range(1, 4)}
        world = World.at(new_history(Settings(servers=3, start=start, requests_us=ms(50))))
        world.run_until(ms(1_500))

        assert "can't be checked" in verdict_words(read(world), len(world.branch))

    def test_too_many_concurrent_operations_and_a_stale_read_have_no_verdict(self) -> None:
        world = led_by(1, options=Options(reads="local"))
        do(world, "partition S5")
        do(world, *(f'request "append x {n}" to S1 from C{n}' for n in range(1, 10)))
        wait(world, "answered == 9")
        do(world, "request get x to S5 from C1")
        wait(world, "answered == 10")

        assert TOO_MANY_ORDERS in verdict_words(read(world), len(world.branch))


class TestTheChart:
    SCALE = TimeScale(0.0, 1_000.0, 1_000.0)

    def test_a_bar_ends_at_the_response_or_at_the_current_time(self) -> None:
        world = led_by(1)
        do(world, "request x=1 to S1")
        wait(world, "answered == 1")
        do(world, "request x=2 to S1")
        world.run_until(world.time_us + ms(5))
        operations = read(world)
        done, waiting = chart(operations, self.SCALE, operations.clients, world.time_us).bars

        assert (done.x0, done.x1) == (
            self.SCALE.x(done.operation.call_us),
            self.SCALE.x(done.operation.answer_us),
        )
        assert not done.waits
        assert waiting.waits
        assert waiting.x1 == self.SCALE.x(world.time_us)

    def test_operations_outside_the_visible_time_have_no_bar(self) -> None:
        world = led_by(1)
        do(world, "requests every 50ms")
        world.run_until(ms(4_000))
        operations = read(world)
        seen = chart(operations, TimeScale(2e6, 1_000.0, 100.0), operations.clients, ms(4_000))

        assert 1 <= len(seen.bars) <= 4
        for bar in seen.bars:
            assert bar.x1 >= 0
            assert bar.x0 <= 100

    @pytest.mark.slow
    def test_too_many_operations_are_only_counted(self) -> None:
        world = led_by(1, latency_us=(ms(1), ms(2)))
        do(world, "requests every 15ms")
        world.run_until(ms(9_000))
        operations = read(world)
        seen = chart(operations, TimeScale(0.0, 9_000.0, 1_000.0), operations.clients, ms(9_000))

        assert not seen.bars
        assert seen.crowds[0].count > MOST_BARS

    def test_the_nearest_bar_is_found(self) -> None:
        world = led_by(1)
        do(world, "request x=1 to S1")
        wait(world, "answered == 1")
        operations = read(world)
        seen = chart(operations, self.SCALE, operations.clients, world.time_us)
        (bar,) = seen.bars

        assert bar_at(seen, (bar.x0 + bar.x1) / 2, 0, 3.0) is bar.operation
        assert bar_at(seen, bar.x1 + 2, 0, 3.0) is bar.operation
        assert bar_at(seen, bar.x1 + 9, 0, 3.0) is None
        assert bar_at(seen, bar.x0, 1, 3.0) is None

    def test_keys_select_operations_in_order_of_their_start(self) -> None:
        world = led_by(1)
        do(world, "request x=1", "request x=2", "request x=3")
        operations = read(world)
        first, second, third = operations.all

        assert next_operation(operations, None, second.call + 1, 1) is second
        assert next_operation(operations, second, 0, 1) is third
        assert next_operation(operations, third, 0, 1) is third
        assert next_operation(operations, first, 0, -1) is first

    def test_the_tooltip_contains_request_and_response(self) -> None:
        world = led_by(1)
        do(world, "request x=1 to S1")
        wait(world, "answered == 1")
        words = operation_words(read(world).all[0], world.time_us, STANDARD_NAMING)

        assert all(fact in words for fact in ("C1: x=1", "“ok”", "S1"))


class TestTimeWindow:
    def test_the_window_follows_the_cursor(self) -> None:
        window = VisibleTimeRange(1_000.0)
        for now in range(0, 5_000_000, 16_000):
            window.show(now, now)
            assert 0 <= window.scale.x(now) <= 1_000

    def test_a_scrolled_view_stays_until_the_cursor_jumps(self) -> None:
        window = VisibleTimeRange(1_000.0)
        window.show(3_000_000, 3_000_000)
        window.pan(-2_500)
        there = window.scale.start_us
        window.show(3_010_000, 3_010_000)
        assert window.scale.start_us == there
        window.show(1_000, 3_010_000)
        assert 0 <= window.scale.x(1_000) <= 1_000

    def test_zooming_keeps_the_time_at_the_mouse_position(self) -> None:
        window = VisibleTimeRange(1_000.0)
        window.show(500_000, 2_000_000)
        under = window.scale.time_us(300)
        window.zoom(2.0, 300)

        assert window.scale.time_us(300) == pytest.approx(under)
        window.fit()
        assert window.scale.x(0) >= 0
        assert window.scale.x(2_000_000) <= 1_000

    def test_zooming_left_of_time_zero_keeps_the_branch_in_view(self) -> None:
        window = VisibleTimeRange(1_000.0)
        window.show(500_000, 2_000_000)
        window.fit()
        window.zoom(1_000.0, 0)

        assert 0 <= window.scale.x(0) <= 1_000

    def test_the_whole_branch_stays_in_view_after_resizing(self) -> None:
        window = VisibleTimeRange(1_000.0)
        window.show(500_000, 2_000_000)
        window.fit()
        window.resize(300)

        assert 0 <= window.scale.x(0) < window.scale.x(2_000_000) <= 300

    def test_the_view_scrolls_no_further_than_the_end_of_the_simulation(self) -> None:
        window = VisibleTimeRange(1_000.0)
        window.show(500_000, 9_000_000)
        window.pan_to_end(50_000)

        assert window.scale.x(9_000_000) == pytest.approx(1_000)
