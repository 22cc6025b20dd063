"""Tests of the check that a client receives its response while a fault lasts."""

import pytest

from raftviz.core.properties.client_progress import check_client_progress
from raftviz.core.properties.liveness import check_liveness, heal_all
from raftviz.core.properties.properties import LIVENESS
from raftviz.core.sim.world import World
from tests.core.sim.worlds import do, led_by


def waiting_during(*faults: str, retries_in_turn: bool = True) -> World:
    world = led_by(1, retries_in_turn=retries_in_turn)
    do(world, *faults, "request x=1 to S1")
    return world


def test_a_client_that_stays_in_the_minority_is_a_violation() -> None:
    violation = check_client_progress(waiting_during("partition S1 S2", retries_in_turn=False))
    assert violation is not None
    assert violation.property is LIVENESS
    assert "C1" in violation.explanation


def test_the_end_of_the_faults_hides_a_client_that_stays_in_the_minority() -> None:
    world = waiting_during("partition S1 S2", retries_in_turn=False)
    heal_all(world)
    assert check_liveness(world) is None


def test_a_client_that_tries_all_servers_passes() -> None:
    world = waiting_during("partition S1 S2")
    assert check_client_progress(world) is None
    assert world.clients[-1].answered == 1


@pytest.mark.parametrize(
    "faults",
    [
        ("partition S1 S2 | S3 S4 | S5",),
        ("crash S3", "crash S4", "crash S5"),
        ("crash S1", "crash S2", "pause S3"),
        ("fill-disk S2", "fill-disk S3", "fill-disk S4"),
        ("loss 100%",),
    ],
)
def test_a_client_may_wait_if_no_majority_works(faults: tuple[str, ...]) -> None:
    world = waiting_during(*faults)
    assert check_client_progress(world) is None
    assert world.clients[-1].operation is not None
