"""One question about the futures of one branch, or of two branches at the same time."""

import time
from collections.abc import Sequence

import attrs

from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedCommit,
    PickedEntry,
    PickedMessage,
)
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Branch, Moment
from raftviz.raft.messages import ClientRequest
from raftviz.system.platforms.installation import usable_cpus
from raftviz.tools.futures.computation import SLICE_S, Futures
from raftviz.tools.futures.question import (
    OF_REAL_CLUSTER,
    FollowedCommand,
    FollowedEntry,
    FuturesError,
    FuturesQuestion,
)
from raftviz.tools.futures.summary import Summary

OF_FILE = "only a simulated cluster can keep running, so recordings and logs have no futures"
OPEN_QUESTION = "futures would reveal the answer, so answer the lesson's question first"

_REPORT_S, _REPORT_WHILE_PLAYING_S = 0.15, 0.7
"""The time between two reports. To show a report, the panel needs most of a frame."""


@attrs.frozen(eq=False)
class Origin:
    """The moment at which futures begin, and its session."""

    session: Session
    moment: Moment

    @property
    def branch(self) -> Branch:
        """The branch of the moment, or the one that has replaced it after an undo."""
        return self.session.visible_branch(self.moment.branch)

    @property
    def title(self) -> str:
        """What the window calls the branch."""
        return branch_title(self.session.history, self.branch)

    @property
    def exists(self) -> bool:
        """Whether the session still has this moment. The user can delete its branch, or undo its actions."""
        branch, moment = self.branch, self.moment
        return not branch.hidden and branch.shared_with(moment.branch) >= moment.count

    def is_shown_by(self, session: Session) -> bool:
        """Return whether a session shows exactly this moment."""
        place = self.branch, self.moment.count, self.moment.time_us
        return (session.branch, session.count, session.time_us) == place


def obstacle_in(session: Session) -> str:
    """Return why the futures of a session cannot be shown now, or an empty text."""
    if session.is_recording:
        return OF_REAL_CLUSTER if session.is_real_cluster or session.history.is_live else OF_FILE
    return OPEN_QUESTION if session.spoilers.secrecy.hides_conclusions else ""


def origin_beside(session: Session, branch: Branch, time_us: int) -> Origin:
    """Return the moment of a branch at a time. If the branch ends earlier, simulate it up to this time.

    Raises FuturesError if this is not possible.
    """
    if obstacle := obstacle_in(session):
        raise FuturesError(obstacle)
    cursor = session.second_cursor()
    cursor.switch_to_branch(branch)
    if not cursor.advance_to(time_us):
        title = branch_title(session.history, branch)
        raise FuturesError(f"“{title}” ends much earlier. Play more of that branch first")
    return Origin(session, cursor.moment)


def followed_in(moment: Moment, picked: Picked | None) -> FollowedEntry | FollowedCommand | None:
    """Return the entry or command that belongs to the selected item, or None."""
    state, command = moment.state, None
    if isinstance(picked, PickedEntry | PickedCommit):
        return FollowedEntry(picked.index, picked.term)
    if isinstance(picked, PickedClient) and picked.id in state.clients:
        operation = state.clients[picked.id].operation
        command = operation and operation.command
    elif isinstance(picked, PickedMessage) and picked.flight_id in state.flights:
        message = state.flights[picked.flight_id].message
        command = message.command if isinstance(message, ClientRequest) else None
    return FollowedCommand(command.text, command.client, command.serial) if command else None


class Inquiry:
    """Simulates the futures of one or two origins. It is a ``Computation`` for a ``BackgroundJob``.

    ``winner`` is the server that has really won the next election, or None. Raises FuturesError.
    """

    def __init__(
        self, origins: Sequence[Origin], question: FuturesQuestion, winner: int | None = None
    ) -> None:
        if obstacle := obstacle_in(origins[0].session):
            raise FuturesError(obstacle)
        self.origins, self.question, self.winner = tuple(origins), question, winner
        jobs = max(1, (usable_cpus() - 1) // len(origins))  # The window keeps one core.
        self._sides = [
            Futures(origin.moment, origin.session.checker, question, jobs=jobs)
            for origin in origins
        ]
        self._reported_s = float("-inf")
        self._reported = 0

    @property
    def summaries(self) -> list[Summary]:
        """The results so far, for each origin. The list is empty until each origin has a result."""
        has_results = all(side.finished for side in self._sides)
        return [side.summary for side in self._sides] if has_results else []

    @property
    def finished(self) -> int:
        """The number of futures that have finished, of all origins together."""
        return sum(side.finished for side in self._sides)

    def poll(self) -> list[Summary] | str | None:
        """Simulate for a part of a frame, and sometimes return the results so far.

        At the end, return an error message, or an empty text if no error has occurred.
        """
        running = [side for side in self._sides if not side.is_complete]
        is_playing = any(origin.session.playback.playing for origin in self.origins)
        try:
            for side in running:
                side.poll(SLICE_S * (1 if is_playing else 2) / len(running))
        except FuturesError as error:
            return str(error)
        if all(side.is_complete for side in running):
            return ""
        now_s, pause_s = time.monotonic(), _REPORT_WHILE_PLAYING_S if is_playing else _REPORT_S
        if self.finished == self._reported or now_s - self._reported_s < pause_s:
            return None
        summaries = self.summaries
        if summaries:
            self._reported_s, self._reported = now_s, self.finished
        return summaries or None

    def stop(self) -> None:
        """Stop all work. The results remain."""
        for side in self._sides:
            side.stop()
