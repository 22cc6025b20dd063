"""The limit of a search. It counts work and not time, so that the answers are the same on every computer."""

MOST_UNITS = 1_500_000
"""A unit of work takes a few microseconds, and keeps at most about 100 bytes. So this limits time and memory."""


class WorkLimitError(Exception):
    """A search has given up, so its end proves nothing."""


class WorkLimit:
    """Counts the ``units`` of all work for one answer."""

    def __init__(self) -> None:
        self.units = 0

    def spend(self, units: int) -> None:
        """Count some work before it is done. Raises WorkLimitError."""
        self.units += units
        if self.units > MOST_UNITS:
            raise WorkLimitError
