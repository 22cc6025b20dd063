"""Runs a check in a separate process, because its many threads would make the window stutter.

This process is asked to end, and is not killed, so that it can end the processes of the checked program.
"""

import signal
import threading
from contextlib import suppress
from multiprocessing.connection import Connection

from raftviz.extras.check.program import CheckCancelledError, ProgramError, Trouble
from raftviz.extras.check.report import CheckProgress, CheckVerdict, Problem, Report
from raftviz.extras.check.stored_mapping import stored_mapping
from raftviz.extras.check.window.target import CheckTarget
from raftviz.system.platforms.terminal import split_command
from raftviz.system.process_context import process_context

_LOST = "The process running the check exited unexpectedly."

_ENDING_S = 10.0
"""The time in seconds that a cancelled check gets to clean up when the window closes."""


def _refusal(sentence: str) -> Report:
    return Report(CheckVerdict.NOT_UNDERSTOOD, problems=(Problem(Trouble.MISSING, sentence),))


def _report_check(news: Connection, orders: Connection, target: CheckTarget) -> None:
    """Check a program until ``orders`` is closed. This function runs in the new process."""
    from raftviz.extras.check.check import check  # noqa: PLC0415 - the window does not need it

    cancelled = threading.Event()
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # The window handles Ctrl+C.
    signal.signal(signal.SIGTERM, lambda *_: cancelled.set())

    def wait_for_order() -> None:
        with suppress(EOFError, OSError):
            orders.recv()
        cancelled.set()

    def send(report: CheckProgress | Report) -> None:
        with suppress(OSError):  # The window has cancelled the check.
            news.send(report)

    threading.Thread(target=wait_for_order, daemon=True).start()
    program = split_command(target.command) if target.command else target.folder
    try:
        mapping = stored_mapping(target.mapping)
    except ProgramError as error:
        send(_refusal(str(error)))
        return
    with suppress(CheckCancelledError):
        send(check(program, mapping, send, cancelled, folder=target.folder))


class CheckProcess:
    """A running check, for a ``BackgroundJob``."""

    def __init__(self, target: CheckTarget) -> None:
        context = process_context()
        self._news, their_news = context.Pipe(duplex=False)
        their_orders, self._orders = context.Pipe(duplex=False)
        arguments = their_news, their_orders, target
        self._process = context.Process(target=_report_check, args=arguments, daemon=True)
        self._process.start()
        their_news.close()
        their_orders.close()

    @property
    def has_ended(self) -> bool:
        """Whether the process no longer exists."""
        return not self._process.is_alive()

    def poll(self) -> list[CheckProgress] | Report | None:
        """Return the report if it is ready. Otherwise, return the new steps of the progress, or None."""
        steps: list[CheckProgress] = []
        has_ended = self.has_ended
        try:
            while self._news.poll():
                news = self._news.recv()
                if isinstance(news, Report):
                    return news
                steps.append(news)
        except (EOFError, OSError):
            has_ended = True
        return _refusal(_LOST) if has_ended else steps or None

    def stop(self) -> None:
        """Cancel the check, without waiting for its end."""
        self._orders.close()
        self._news.close()

    def wait(self) -> None:
        """Wait until a cancelled check has ended."""
        self._process.join(_ENDING_S)
        self._process.kill()
