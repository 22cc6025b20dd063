"""The commands that raftviz invents fit the story of the run."""

import pytest

from raftviz.core.sim.actions.possible_moves import next_command
from tests.core.sim.worlds import played

START = "cluster 3 no_op=off\nwhiteboard on\nelect S1 with S2 S3\n"


@pytest.mark.parametrize(("written", "expected"), [("gate=A", "gate=B"), ("y=A", "x=B")])
def test_a_key_that_is_a_word_is_kept(written, expected) -> None:
    world = played(f"{START}request {written} to S1").world
    assert next_command(world, "map") == expected


def test_the_key_is_found_although_the_newest_log_has_only_a_snapshot() -> None:
    moves = [
        "request gate=A to S1",
        "elect S2 with S3",
        "request gate=B to S2",
        "copy S2 -> S3",
        "request time=9 to S2",
        "copy S2 -> S3",
        "copy S2 -> S3",
        "compact S2",
        "compact S3",
    ]
    world = played(START + "\n".join(moves)).world
    assert next_command(world, "map") == "gate=D"
