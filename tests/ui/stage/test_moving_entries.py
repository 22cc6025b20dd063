"""At a commit, the entry moves from the leader's tally into the committed log."""

from math import hypot

import attrs
import pytest

from raftviz.core.session.auto_speed import motion_us
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.stage.logs.headings import committed_tiles
from raftviz.ui.stage.widget import Stage
from tests.core.explain.moments import after

pytestmark = pytest.mark.slow

FRAMES = 40


class Commit:
    """A stage that plays the commit of the entries after the first one."""

    def __init__(self, qtbot, leader=1, entries=1, *, is_torn=False):
        me, other = f"S{leader}", f"S{leader % 3 + 1}"
        copy = f"copy {me} -> {other}"
        lines = ["whiteboard on", f"elect {me} with {other}", f'request "book Ann" to {me}', copy]
        if is_torn:
            lines.append(f"partition {me} {other}")
        lines += [f'request "book Bob" to {me} from C{2 + at}' for at in range(entries)]
        self.end = after("\n".join([*lines, copy]), "machine=seats no_op=off").moment
        self.stage = stage = Stage()
        qtbot.addWidget(stage)
        stage.rests_slowly = True
        stage.resize(900, 420)
        stage.show()
        stage.set_playing(playing=True)

    def show(self, frame):
        """Show a frame, counted from the commit. Return the boxes of the moving tiles by index."""
        end, branch = self.end, self.end.branch
        time_us = branch[end.committed.event_of(2, 1)].time_us
        time_us += round(frame / FRAMES * motion_us(end.history.settings))
        self.stage.show_moment(attrs.evolve(end, count=branch.count_at(time_us), time_us=time_us))
        return self.tiles

    def play(self, last):
        return [self.show(frame) for frame in range(-1, last + 1)][-1]

    @property
    def tiles(self):
        return {look.index: box for look, box in self.stage.moving_entries.tiles.items()}

    @property
    def place(self):
        logs = self.stage.logs
        return [*committed_tiles(logs.table, logs.grid).values()][-1].moved(logs.x(), logs.y())


@pytest.fixture
def commit(qtbot):
    return Commit(qtbot)


def test_the_tile_begins_in_the_full_tally(commit):
    box = commit.play(0)[2]
    [sign] = commit.stage.canvas.picture.tallies
    assert sign.box.contains(*box.at(0.5, 0.5))
    assert not sign.tally.rows[0].empty


@pytest.mark.parametrize("size", [(900, 420), (450, 700)])
def test_the_tile_ends_at_its_place(commit, size):
    commit.stage.resize(*size)
    commit.play(FRAMES - 1)
    assert commit.show(FRAMES - 0.1)[2] == pytest.approx(commit.place, abs=1)
    assert not commit.show(FRAMES)


def test_the_committed_log_has_the_entry_while_its_copy_moves(commit):
    assert commit.play(1)
    point = [round(at) for at in commit.place.at(0.1, 0.2)]
    early = commit.stage.grab().toImage().pixelColor(*point)
    commit.show(FRAMES)
    assert commit.stage.grab().toImage().pixelColor(*point) == early


def test_the_tile_is_never_smaller_than_its_place(commit):
    commit.play(0)
    for frame in range(FRAMES):
        box = commit.show(frame)[2]
        assert min(box.w - commit.place.w, box.h - commit.place.h) >= 0


@pytest.mark.parametrize("is_torn", [False, True])
@pytest.mark.parametrize("leader", [1, 2, 3])
def test_the_tile_crosses_no_server_and_no_log_of_a_card(qtbot, leader, is_torn):
    commit = Commit(qtbot, leader, is_torn=is_torn)
    commit.play(0)
    for frame in range(1, FRAMES):
        box, plan, logs = commit.show(frame)[2], commit.stage.canvas.picture.plan, commit.stage.logs
        assert all(hypot(*box.distances(*plan.center(it))) >= plan.radius for it in plan.servers)
        entries = [piece.box.moved(logs.x(), 0) for piece in logs.pieces() if piece.entry]
        assert not any(map(box.touches, entries))


def test_the_entries_of_one_commit_arrive_in_order(qtbot):
    commit = Commit(qtbot, entries=3)
    moving = [tuple(commit.show(frame)) for frame in range(-1, FRAMES)]
    assert [*dict.fromkeys(moving)] == [(), (2, 3, 4), (3, 4), (4,)]


def test_a_pause_shows_the_whole_log_at_once(commit):
    assert commit.play(10)
    commit.stage.set_playing(playing=False)
    assert not commit.tiles


def test_a_step_to_the_commit_moves_the_tile_in_real_time(commit):
    commit.stage.set_playing(playing=False)
    assert commit.play(0)
    commit.stage._rest.setCurrentTime(commit.stage._rest.duration())
    assert not commit.tiles


def test_rewinding_takes_the_tile_back(commit):
    forwards = [commit.show(frame) for frame in range(-1, 9)]
    assert [commit.show(frame) for frame in reversed(range(-1, 9))] == forwards[::-1]


def test_fast_playback_moves_no_tile(commit):
    assert not any(commit.show(frame) for frame in (-10, 10, 30))


def test_reduced_motion_moves_no_tile(commit):
    commit.stage.set_reduced_motion(reduced=True)
    assert not commit.play(10)


def test_hidden_commits_move_no_tile(commit):
    commit.end = attrs.evolve(commit.end, secrecy=Secrecy(details=USUAL_DETAILS - {"commits"}))
    assert not commit.play(10)
