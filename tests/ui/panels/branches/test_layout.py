"""The layout of the branch tree: rows, tracks, flags and the shared time axis."""

from collections.abc import Sequence
from itertools import pairwise

import attrs
import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.session.bookmarks import Bookmark, bookmarks_text
from raftviz.core.session.branch_tree import shape_of
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.units import ms
from raftviz.ui.panels.branches.layout import (
    TreeFlag,
    TreeIndex,
    TreePicture,
    TreeRow,
    TreeSizes,
    branch_scale,
    row_words,
    tree_picture,
)
from tests.core.session.test_branch_tree import fork, grow, played, replace_branch

SIZES = TreeSizes(width=420, row=40, axis=24, names=160, margin=10, unit=1)


def mark(branch: Branch, at_ms: int, name: str, note: str = "") -> Bookmark:
    return Bookmark(branch, branch.count_at(ms(at_ms)), ms(at_ms), name, note)


def picture(
    history: History, here: Branch | None = None, at_ms: int = 500, marked: Sequence[Bookmark] = ()
) -> TreePicture:
    index = TreeIndex(history, marked)
    return tree_picture(index, here or history.root, ms(at_ms), SIZES)


def three() -> History:
    history = played()
    grow(fork(history.root, 300, history, "early"))
    grow(fork(history.root, 700, history, "late"))
    return history


def test_each_branch_has_a_row_below_the_previous_one() -> None:
    rows = picture(three()).rows

    assert [row.name for row in rows] == ["main", "late", "early"]
    assert [row.box.y for row in rows] == [0, 40, 80]


def test_a_track_leaves_its_parents_track_at_the_time_of_divergence() -> None:
    shown = picture(three())
    main, _, early = shown.rows

    assert early.turn == main.y
    assert early.x0 == shown.scale.x(ms(300))
    assert main.turn is None


def test_a_track_ends_at_its_last_event() -> None:
    history = three()
    shown = picture(history)

    assert shown.rows[0].x1 == shown.scale.x(history.root.time_at(len(history.root)))


def test_the_track_of_the_current_branch_reaches_the_cursor() -> None:
    history = played()
    shown = picture(history, history.root, at_ms=1_500)

    assert shown.rows[0].x1 == shown.scale.x(ms(1_500))
    assert shown.cursor_x == pytest.approx(shown.rows[0].x1, abs=0.13)


def test_a_row_is_laid_out_again_only_after_a_visible_change() -> None:
    history = three()
    index, sizes = TreeIndex(history), attrs.evolve(SIZES, width=440)
    first, soon, later = (
        tree_picture(index, history.root, ms(time), sizes).rows for time in (1_200, 1_200.1, 1_250)
    )

    assert all(a is b for a, b in zip(first, soon, strict=True))
    assert later[0].x1 > first[0].x1
    assert all(a is b for a, b in zip(first[1:], later[1:], strict=True))


def test_the_current_branch_is_marked() -> None:
    history = three()
    shown = picture(history, history.branches[1])

    assert [row.name for row in shown.rows if row.here] == ["early"]


def test_names_are_beside_the_tracks() -> None:
    for row in picture(three()).rows:
        assert row.name_box.x + row.name_box.w <= row.x0
        assert not row.name_box.touches(row.detail_box)


def test_the_line_below_a_name_is_its_note_or_its_origin() -> None:
    history = three()
    history.branches[1].label.note = "what if\nsecond line"
    details = [row.detail for row in picture(history).rows]

    assert details == ["from the beginning", "from “main” at 700 ms", "what if"]


def test_a_track_includes_the_part_of_a_hidden_parent() -> None:
    history = played()
    grow(fork(history.root, 800, history, "other"))
    grow(replace_branch(history, history.root, 600))
    shown = picture(history, history.branches[2])

    assert [segment.own for segment in shown.rows[1].segments] == [False, True]


# Bookmarks and violations


def test_a_flag_is_on_the_track_of_its_branch() -> None:
    history = three()
    early = history.branches[1]
    shared = mark(early, 200, "shared")
    own = mark(early, 300, "own")
    own = attrs.evolve(own, count=early.fork + 5, time_us=early[early.fork + 4].time_us)
    rows = picture(history, marked=(shared, own)).rows

    assert [flag.marked for flag in rows[0].flags] == [(shared,)]
    assert [flag.marked for flag in rows[2].flags] == [(own,)]


def test_bookmarks_that_are_close_together_share_a_flag() -> None:
    history = played()
    marked = [mark(history.root, 500, f"b{n}") for n in range(3)]
    far = mark(history.root, 900, "far")
    (row,) = picture(history, marked=(*marked, far)).rows

    assert [len(flag.marked) for flag in row.flags] == [3, 1]


@given(times=st.lists(st.integers(0, 1_000), max_size=500))
def test_no_two_flags_of_a_track_overlap(times: list[int]) -> None:
    history = played()
    marked = [mark(history.root, time, f"b{n}") for n, time in enumerate(times)]
    (row,) = picture(history, marked=marked).rows
    places = [flag.x for flag in row.flags]

    assert all(b - a >= 9 for a, b in pairwise(places))
    assert sum(len(flag.marked) for flag in row.flags) == len(times)


def test_a_bookmark_on_a_hidden_branch_has_no_flag() -> None:
    history = played()
    late = mark(history.root, 900, "late")
    replace_branch(history, history.root, 600)

    assert picture(history, history.branches[1], marked=(late,)).rows[0].flags == ()


def test_a_violation_is_marked_on_the_track_and_in_the_tooltip() -> None:
    history = three()
    early = history.branches[1]
    number = early.fork + 3
    violation = Violation(
        ELECTION_SAFETY, 1, number, early[number].time_us, "two leaders", frozenset({1, 2}), 3, 0
    )
    index = TreeIndex(history, (), [violation])
    shown = tree_picture(index, early, ms(500), SIZES)

    assert [len(row.broken) for row in shown.rows] == [0, 0, 1]
    assert "Election Safety is violated" in row_words(index, early)


# The axis


def test_the_axis_of_one_branch_is_not_compressed() -> None:
    assert not branch_scale(0, 300, 0, ms(1_000)).fold_us


def test_a_long_common_beginning_is_compressed() -> None:
    scale = branch_scale(0, 300, ms(100_000), ms(101_000))

    assert scale.fold_us
    assert scale.x(ms(100_000)) < 120
    assert scale.x(ms(101_000)) - scale.x(ms(100_000)) > 120


@given(
    parting=st.integers(0, 10**9),
    span=st.integers(0, 10**9),
    times=st.lists(st.integers(0, 2 * 10**9), min_size=2, max_size=8),
)
def test_later_times_are_never_further_left(parting: int, span: int, times: list[int]) -> None:
    scale = branch_scale(10, 310, parting, parting + span)
    places = [scale.x(time) for time in sorted(times)]

    assert places == sorted(places)
    assert all(10 <= x <= 310 for x in places)


def test_the_axis_does_not_change_for_a_small_increase_in_time() -> None:
    assert branch_scale(0, 300, 0, ms(1_000)) == branch_scale(0, 300, 0, ms(1_010))


def test_ticks_do_not_overlap() -> None:
    scale = branch_scale(0, 300, ms(100_000), ms(101_000))
    places = [scale.x(tick.time_us) for tick in scale.ticks(48)]

    assert all(b - a >= 40 for a, b in pairwise(places))


# Items at the mouse position


def test_a_row_is_found_everywhere_except_at_its_flags() -> None:
    history = three()
    shown = picture(history, marked=(mark(history.root, 500, "here", "a note"),))
    flag = shown.rows[0].flags[0]
    found = shown.hit(flag.x + 3, flag.y - 8)

    assert isinstance(found, TreeFlag)
    assert bookmarks_text(found.marked) == "“here” at 500.00 ms\na note"
    row = shown.hit(30, 50)
    assert isinstance(row, TreeRow)
    assert row.name == "late"
    assert shown.hit(30, 500) is None
    assert shown.hit(30, -5) is None


def test_the_tooltip_contains_origin_length_and_note() -> None:
    history = three()
    early = history.branches[1]
    early.label.note = "because"
    first, second, third = row_words(TreeIndex(history), early).splitlines()

    assert first == "“early”"
    assert second.startswith("Starts from “main” at 300.00 ms. ")
    assert third == "because"


def test_the_cached_index_is_valid_until_an_edit() -> None:
    history = three()
    marked: tuple[Bookmark, ...] = ()
    index = TreeIndex(history, marked)

    assert shape_of(history, marked, 0) == index.shape
    history.branches[1].label.name = "another"
    assert shape_of(history, marked, 0) != index.shape
