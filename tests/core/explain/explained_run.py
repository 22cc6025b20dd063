"""The explanations of all events of an eventful run, as text."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from tests.as_text import as_text
from tests.core.explain.answer_texts import answer_lines, ask_why
from tests.core.sim.worlds import a_world, do, run, wait


def _eventful_world() -> World:
    """Return a run with an election, lost messages, a crash and a snapshot."""
    world = a_world(3, options=Options(batch=2, chunk=12), batch_us=ms(5))
    do(world, "timeout S1", "timeout S2")
    wait(world, "leader")
    do(world, "request x=1 to leader", "request y=2 to leader")
    run(world, 5)
    do(world, "drop AppendEntries * -> S3")
    wait(world, "answered == 2")
    do(world, "crash S3", "request z=3 to leader", "compact leader")
    wait(world, "answered == 3")
    do(world, "restart S3", "pause S2")
    run(world, 30)
    do(world, "resume S2")
    wait(world, "S3.commit_index == 4")
    return world


def explanations() -> str:
    """Return the pages of every event."""
    world = _eventful_world()
    causality = CausalityIndex(world.history, world.branch)
    count = len(world.branch)
    moment = Moment(world.history, world.branch, count, world.time_us)
    subjects = [PickedEvent(number) for number in range(count)]
    pages = (as_text(ask_why(causality, moment, subject)) for subject in subjects)
    return "\n".join("\n    ".join(answer_lines(page)) for page in pages)
