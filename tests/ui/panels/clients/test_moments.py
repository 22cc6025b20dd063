"""The moments at which the operations of a history can have taken effect."""

from raftviz.ui.panels.clients.model import Operations
from raftviz.ui.panels.clients.moments import Span, explaining_order, moments_of
from tests.core.sim.worlds import do, led_by, wait


def order(*spans: Span) -> list[str]:
    return [span.text for span in explaining_order("map", spans)]


def test_a_read_decides_the_order_of_overlapping_writes() -> None:
    writes = Span("x=2", "ok", 0, 2), Span("x=3", "ok", 1, 3)
    assert order(*writes, Span("get x", "2", 4, 5)) == ["x=3", "x=2", "get x"]


def test_no_order_swaps_writes_that_do_not_overlap() -> None:
    assert not order(Span("x=2", "ok", 0, 1), Span("x=3", "ok", 2, 3), Span("get x", "2", 4, 5))


def test_a_write_without_a_response_takes_effect_if_a_read_needs_it() -> None:
    writes = Span("x=1", "ok", 0, 1), Span("x=2", None, 2, 9)
    assert order(*writes, Span("get x", "1", 3, 4)) == ["x=1", "get x"]
    assert order(*writes, Span("get x", "2", 3, 4)) == ["x=1", "x=2", "get x"]


def test_overlapping_operations_get_different_moments_within_their_bars() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1 from C1")
    do(world, "request x=2 to S1 from C2")
    wait(world, "answered == 2")
    operations = Operations(world.history, world.branch, None)
    operations.extend()
    moments = dict(moments_of(operations, len(world.branch), world.time_us))

    assert len(set(moments.values())) == 2
    for operation in operations.all:
        assert operation.call_us < moments[operation.client] < operation.answer_us
