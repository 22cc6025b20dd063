"""Tables of integers that can grow. Their columns are numpy arrays, so that they are fast to read."""

import numpy as np
from numpy.typing import NDArray

Ints = NDArray[np.int64]
Floats = NDArray[np.float64]

_FIRST_ROOM = 256

_MOST_NEW = 8_192
"""The maximum number of new rows that wait until they are copied to the arrays.

Copying a million rows at once would take a second.
"""


class Columns:
    """A table with named integer columns. Rows are numbered from 0.

    If you know how many rows the table will have, set ``room``. Otherwise, the table copies all rows
    each time it needs more room.

    If a value needs more than 63 bits, as a term can, its column becomes an array of Python integers.
    """

    def __init__(self, *fields: str, room: int = _FIRST_ROOM) -> None:
        self.fields = fields
        self._at = {field: at for at, field in enumerate(fields)}
        self._data: list[Ints] = [np.empty(max(room, _FIRST_ROOM), dtype=np.int64) for _ in fields]
        self._size = 0
        self._new: list[tuple[int, ...]] = []
        self._changes: dict[str, tuple[list[int], list[int]]] = {}

    def __len__(self) -> int:
        return self._size + len(self._new)

    def append(self, *row: int) -> int:
        """Append a row with one value for each column, and return the number of the row."""
        self._new.append(row)
        number = self._size + len(self._new) - 1
        if len(self._new) >= _MOST_NEW:
            self._settle()
        return number

    def change(self, row: int, field: str, value: int) -> None:
        """Change one value of a row."""
        rows, values = self._changes.setdefault(field, ([], []))
        rows.append(row)
        values.append(value)

    def column(self, field: str) -> Ints:
        """Return all values of a column as an array. Do not change the array.

        After you have appended rows, call this method again to get the new values.
        """
        if self._new or self._changes:
            self._settle()
        return self._data[self._at[field]][: self._size]

    def value(self, row: int, field: str) -> int:
        """Return one value of a row."""
        return int(self.column(field)[row])

    def first(self, size: int) -> "Columns":
        """Return a copy of the table with the first ``size`` rows."""
        self._settle()
        part = Columns(*self.fields)
        part._data = [column[: max(size, 1)].copy() for column in self._data]
        part._size = min(size, self._size)
        return part

    def _settle(self) -> None:
        if self._new:
            size = self._size + len(self._new)
            for at, values in enumerate(_columns_of(self._new)):
                column = self._data[at]
                kind = np.result_type(column, values)
                if size > len(column) or kind != column.dtype:
                    self._data[at] = np.empty(2 * size, dtype=kind)
                    self._data[at][: self._size] = column[: self._size]
                self._data[at][self._size : size] = values
            self._size = size
            self._new = []
        if self._changes:
            for field, (rows, changed) in self._changes.items():
                self._data[self._at[field]][rows] = changed
            self._changes = {}


def _columns_of(rows: list[tuple[int, ...]]) -> list[Ints]:
    try:
        return list(np.array(rows, dtype=np.int64).T)
    except OverflowError:
        return [
            np.array(values, dtype=np.int64 if max(values) < 1 << 63 else object)
            for values in zip(*rows, strict=True)
        ]
