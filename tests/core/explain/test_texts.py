"""The texts of explanations.

One golden file contains them all, so that a new wording changes no other test.
"""

import re

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.events.outcomes import headline
from raftviz.core.session.selection import (
    PickedEvent,
)
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import STANDARD_NAMING
from tests.as_text import as_text
from tests.core.explain.answer_texts import answer_lines, ask_why
from tests.core.explain.explained_run import explanations
from tests.core.sim.worlds import a_world, do, led_by, run, wait
from tests.golden.regenerate import golden_path


def test_the_explanations_of_a_run_match_the_golden_file() -> None:
    """After a deliberate change, run ``python -m tests.golden.regenerate`` and read the diff."""
    assert (
        explanations().splitlines() == golden_path("explanations").read_text("utf-8").splitlines()
    )


def test_a_count_of_one_has_a_singular_noun() -> None:
    world = led_by(1, servers=1)
    do(world, "request x=1")
    wait(world, "answered == 1")
    causality = CausalityIndex(world.history, world.branch)
    moment = Moment(world.history, world.branch, len(world.branch), world.time_us)
    pages = [as_text(ask_why(causality, moment, PickedEvent(n))) for n in range(len(world.branch))]
    lines = [line for page in pages if page is not None for line in answer_lines(page)]
    assert [line for line in lines if re.search(r"\b(1 (vote|server)|only server)\b", line)]
    assert [line for line in lines if re.search(r"\b1 (votes|servers|entries)\b", line)] == []


def test_a_cluster_with_one_server_has_no_text_about_other_servers() -> None:
    world = a_world(1)
    wait(world, "leader == S1")
    do(world, "request x=1")
    wait(world, "answered == 1")
    run(world, 200)
    causality = CausalityIndex(world.history, world.branch)
    moment = Moment(world.history, world.branch, len(world.branch), world.time_us)
    pages = [as_text(ask_why(causality, moment, PickedEvent(n))) for n in range(len(world.branch))]
    lines = [line for page in pages if page is not None for line in answer_lines(page)]
    lines += [headline(record, STANDARD_NAMING).sentence for record in world.branch.records()]
    assert len(lines) > 20
    about_others = re.compile(
        r"other servers?|followers|sent heartbeats|sends heartbeats|majority \("
    )
    assert [line for line in lines if about_others.search(line)] == []
