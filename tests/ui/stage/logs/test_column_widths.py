"""Columns share a narrow room."""

from raftviz.raft.log import Log
from raftviz.ui.stage.logs.columns import ColumnRoom, columns_for


def test_marked_columns_leave_their_neighbor_the_room_for_a_name():
    room = ColumnRoom(left=0, width=112, size=10, fold=17, tight=37)
    columns = columns_for(room, (Log.of_terms(1, 1, 2),), (0, 3), range(1, 4), marked=(2, 3))
    assert [column.w for column in columns] == [30, 41, 41]


def test_the_column_of_the_next_entry_ends_within_the_room():
    room = ColumnRoom(left=0, width=100, size=10, fold=17, tight=37, spare=3)
    columns = columns_for(room, (), (0, 3), range(1, 4))
    assert [column.w for column in columns] == [37, 37, 26]
