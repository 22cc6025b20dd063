"""Tests of the tree of branches: the parent of each branch, and the order of the branches."""

from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_tree import BranchTree, branch_tree_of
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.lineage import divergence, lineage_of
from raftviz.core.sim.units import NEVER, ms
from tests.core.session.branches import fork, grow, played
from tests.core.sim.worlds import a_world


def replace_branch(history: History, old: Branch, at_ms: int) -> Branch:
    """Replace ``old`` by a branch with the same label, as if an action at its end were undone."""
    made = fork(old, at_ms, history)
    made.label = old.label
    old.hidden = True
    return made


def names(family: BranchTree) -> list[str]:
    return [branch.name for branch in family.branches]


def parents(family: BranchTree) -> dict[str, str]:
    return {
        track.branch.name: family.tracks[track.parent].branch.name
        for track in family.tracks
        if track.parent >= 0
    }


def test_a_history_with_one_branch_has_one_track() -> None:
    history = played()
    (track,) = branch_tree_of(history).tracks

    assert (track.parent, track.time_us) == (-1, 0)


def test_the_track_of_a_branch_begins_where_the_branch_was_created() -> None:
    history = played()
    grow(fork(history.root, 300, history, "early"))
    main, early = branch_tree_of(history).tracks

    assert (main.branch.name, early.branch.name) == ("main", "early")
    assert (early.parent, early.time_us) == (0, ms(300))


def test_branches_that_share_no_events_are_children_of_the_main_branch() -> None:
    history = a_world(3).history
    first = fork(history.root, 0, history, "first")
    fork(first, 0, history, "second")

    assert parents(branch_tree_of(history)) == {"first": "main", "second": "main"}


def test_the_branch_that_begins_last_is_drawn_nearest_to_its_parent() -> None:
    history = played()
    late = grow(fork(history.root, 700, history, "late"))
    grow(fork(history.root, 300, history, "early"))
    grow(fork(late, 800, history, "later still"))

    assert names(branch_tree_of(history)) == ["main", "late", "later still", "early"]


def test_branches_that_begin_at_the_same_time_are_sorted_by_age() -> None:
    history = played()
    for name in ("one", "two", "three"):
        grow(fork(history.root, 500, history, name))

    assert names(branch_tree_of(history)) == ["main", "one", "two", "three"]


def test_after_an_undo_the_new_branch_continues_the_track_of_the_old_branch() -> None:
    history = played()
    grow(fork(history.root, 300, history, "other"))
    grow(replace_branch(history, history.root, 600))
    family = branch_tree_of(history)
    main = family.tracks[0]

    assert names(family) == ["main", "other"]
    assert family.owner(history.root, history.root.count_at(ms(500)), ms(500)) is main.branch


def test_a_branch_that_began_after_an_undone_action_keeps_the_events_before_it() -> None:
    history = played()
    grow(fork(history.root, 800, history, "other"))
    grow(replace_branch(history, history.root, 600))
    family = branch_tree_of(history)
    other = family.tracks[1]

    assert other.time_us == ms(600)
    assert family.owner(history.root, history.root.count_at(ms(700)), ms(700)) is other.branch


def test_children_of_a_deleted_branch_share_its_first_part() -> None:
    history = played()
    grow(fork(history.root, 300, history, "early"))
    grow(fork(history.root, 700, history, "late"))
    history.root.hidden = True
    family = branch_tree_of(history)
    early, late = family.tracks

    assert family.owner(history.root, history.root.count_at(ms(200)), ms(200)) is early.branch
    assert (late.time_us, late.parent) == (ms(300), 0)
    assert family.owner(history.root, history.root.count_at(ms(500)), ms(500)) is late.branch


def test_the_parent_of_a_branch_is_the_branch_whose_events_it_shares() -> None:
    history = played()
    child = grow(fork(history.root, 300, history, "child"))
    grow(fork(child, 320, history, "grandchild"))
    before = fork(child, 100, history, "before the fork")

    assert parents(branch_tree_of(history)) == {
        "child": "main",
        "grandchild": "child",
        "before the fork": "main",
    }
    assert before.shared_with(child) == history.root.count_at(ms(100))


def test_a_position_before_a_fork_belongs_to_the_track_of_the_parent() -> None:
    history = played()
    other = grow(fork(history.root, 300, history, "other"))
    family = branch_tree_of(history)

    assert family.owner(other, other.fork, ms(290)) is history.root
    assert family.owner(other, other.fork, ms(301)) is other
    assert family.owner(other, other.fork + 1, ms(301)) is other


def test_a_position_in_a_hidden_branch_has_no_track() -> None:
    history = played()
    end = len(history.root)
    replace_branch(history, history.root, 600)

    assert branch_tree_of(history).owner(history.root, end, ms(1_000)) is None


def test_two_branches_diverge_where_the_earlier_branch_begins() -> None:
    history = played()
    early = fork(history.root, 300, history, "early")
    late = fork(history.root, 700, history, "late")
    there, back = (
        divergence(lineage_of(late), lineage_of(early)),
        divergence(lineage_of(early), lineage_of(late)),
    )

    assert there is not None
    assert back is not None
    assert there.time_us == back.time_us == ms(300)
    assert divergence(lineage_of(late), lineage_of(late)) is None


steps = st.lists(
    st.tuples(st.integers(0, 9), st.integers(0, 1_000), st.sampled_from(["fork", "undo", "hide"])),
    max_size=12,
)


@given(steps=steps)
def test_the_branch_tree_is_consistent_after_random_edits(
    steps: list[tuple[int, int, str]],
) -> None:
    history = played()
    for at, time, what in steps:
        visible = history.visible
        branch = visible[at % len(visible)]
        if what == "hide" and len(visible) > 1:
            branch.hidden = True
        elif what == "undo":
            grow(replace_branch(history, branch, time))
        elif what == "fork":
            grow(fork(branch, time, history), events=10)
    family = branch_tree_of(history)

    assert {b.number for b in family.branches} == {b.number for b in history.visible}
    for at, track in enumerate(family.tracks):
        assert track.parent < at
        assert family.owner(track.branch, len(track.branch) + 1, NEVER) is track.branch
        if track.parent >= 0:
            elder = family.tracks[track.parent]
            assert elder.time_us <= track.time_us
            assert track.branch.shared_with(elder.branch) == track.count
            between = family.tracks[track.parent + 1 : at]
            assert all(branch_track.time_us >= track.time_us for branch_track in between)


def test_a_bookmark_later_than_a_fork_between_two_events_is_not_on_the_branch() -> None:
    history = played()
    count = history.root.count_at(ms(300))
    start, end = history.root.time_at(count), history.root[count].time_us
    other = history.open_branch(history.root, count, (start + end) // 2, "other")

    assert Bookmark(history.root, count, start, "before").is_on(other)
    assert not Bookmark(history.root, count, end, "after").is_on(other)
