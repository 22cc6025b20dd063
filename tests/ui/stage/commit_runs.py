"""Random runs in which the committed log is hard to get right. Each function returns the last moment."""

from raftviz.core.analysis.position_text import read_position
from raftviz.core.session.positions import position_session
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from tests.core.properties.history_campaign import random_history
from tests.core.recordings.recording_builder import read_history, write_recording
from tests.core.sim.worlds import a_world, do

_EARLY_COMMIT = '"commits: copies >= 1"'

_BUGS = (
    (_EARLY_COMMIT,),
    ("one_follower_is_enough",),
    ("commit_any_term",),
    ("commits_whole_log",),
    ("commit_min_log_len",),
    ("compact_uncommitted",),
    (_EARLY_COMMIT, "pipeline_unchecked"),
    (_EARLY_COMMIT, '"wins: votes >= 1"'),
)

_TYPED_LOGS = (
    "S1: 1 2\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3",
    "S1: 1 1 4\nS2: 1 1\nS3: 1 2 2\nS4: 1 1 4 4\nS5: 1",
    "S1: 1 1\nS2: 1 1\nS3: 1 1\nS4: 1 1\nS5: 1 1",
)


def with_snapshots(random):
    return _played(_cluster(random, snapshot_every=2), random)


def with_bugs(random):
    world = _cluster(random, snapshot_every=random.choice((0, 2)))
    do(world, *(f"variant-on {bug}" for bug in random.choice(_BUGS)))
    return _played(world, random)


def with_typed_logs(random):
    session = position_session(read_position(random.choice(_TYPED_LOGS)))
    return _played(World.at(session.history), random)


def with_recording(random):
    run = random.choice((with_snapshots, with_bugs))
    history = read_history(write_recording(run(random).history))
    count = len(history.root)
    return Moment(history, history.root, count, history.root.time_at(count))


def _cluster(random, snapshot_every):
    options = Options(no_op=random.random() < 0.5, snapshot_every=snapshot_every)
    return a_world(5, seed=random.randrange(1, 10_000), options=options)


def _played(world, random):
    for move in random_history(random, world, is_plain=random.random() < 0.5):
        play_move(world, move)
    return world.moment
