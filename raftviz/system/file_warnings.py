"""Passes warnings about files from the code that reads them to the terminal and the window.

Most readers do not know who has called them, and many files are read repeatedly. So the warnings go through
``logging``, and each listener shows each of them once. Without a listener, Python prints them.
"""

import logging
from collections.abc import Callable, Iterator
from contextlib import contextmanager

_LOGGER = logging.getLogger(__name__)


class _WarningListener(logging.Handler):
    def __init__(self, show: Callable[[str], object]) -> None:
        super().__init__()
        self._show = show
        self.records: dict[str, logging.LogRecord] = {}

    def emit(self, record: logging.LogRecord) -> None:
        if (text := record.getMessage()) not in self.records:
            self.records[text] = record
            self._show(text)


def warn_about_file(text: str) -> None:
    """Tell the user about a doubt that does not prevent reading a file."""
    _LOGGER.warning(text)


@contextmanager
def showing_file_warnings(show: Callable[[str], object]) -> Iterator[None]:
    """Call ``show`` with each warning in this block, and with the earlier warnings of the enclosing blocks."""
    listener = _WarningListener(show)
    for outer in _LOGGER.handlers:
        if isinstance(outer, _WarningListener):
            for record in [*outer.records.values()]:
                listener.handle(record)
    _LOGGER.addHandler(listener)
    try:
        yield
    finally:
        _LOGGER.removeHandler(listener)
