"""One question of the page while it runs: about one branch, two branches, or the paper's experiment."""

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
from raftviz.tools.futures.computation import SLICE_S, Futures, PaperRuns, RowRuns
from raftviz.tools.futures.paper import Graph, PaperQuestion
from raftviz.tools.futures.question import (
    OF_REAL_CLUSTER,
    FollowedCommand,
    FollowedEntry,
    FuturesError,
    FuturesQuestion,
)
from raftviz.tools.futures.rows import OutcomeRow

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

    def has_actions_of(self, session: Session) -> bool:
        """Return whether a session shows a moment with the same actions behind it, at any time."""
        ours, theirs = self.moment, session.moment
        number = latest_action(ours)
        is_same = session is self.session and number == latest_action(theirs)
        return is_same and theirs.branch.shared_with(ours.branch) > number

    def is_shown_by(self, session: Session) -> bool:
        """Return whether a session shows exactly this moment."""
        place = self.branch, self.moment.count, self.moment.time_us
        return (session.branch, session.count, session.time_us) == place


def latest_action(moment: Moment) -> int:
    """Return the number of the event with the latest action before a moment, or -1."""
    return next(iter(moment.branch.act_numbers(0, moment.count)), -1)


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
    """Simulates the rows of a table. It is a ``Computation`` for a ``BackgroundJob``. Raises FuturesError.

    Two origins give one row each. The paper's experiment has a ``graph`` instead of origins, and takes only the
    number of runs from the question. ``winner`` is the server that has really won the next election, or None.
    """

    def __init__(
        self,
        origins: Sequence[Origin],
        question: FuturesQuestion,
        winner: int | None = None,
        graph: Graph | None = None,
    ) -> None:
        self.origins, self.question, self.winner, self.graph = (
            tuple(origins),
            question,
            winner,
            graph,
        )
        jobs = max(1, (usable_cpus() - 1) // max(1, len(origins)))  # The window keeps one core.
        self._sides: list[RowRuns] = [
            Futures(origin.moment, origin.session.checker, question, jobs=jobs)
            for origin in origins
        ]
        if graph is not None:
            self._sides.append(PaperRuns(PaperQuestion(graph.ranges, question.runs), jobs=jobs))
        self._reported_s = float("-inf")
        self._reported = 0

    @property
    def is_about_moment(self) -> bool:
        """Whether the runs continue a moment as it is. They have no writes that could stall."""
        return self.graph is None and not self.question.load

    @property
    def rows(self) -> list[OutcomeRow]:
        """The rows, with the runs that have finished so far."""
        return [row for side in self._sides for row in side.rows]

    @property
    def labels(self) -> list[str]:
        """What the page calls each row."""
        if self.is_about_moment:
            return [origin.title for origin in self.origins]
        return [row.label for row in self.rows]

    def origin_of(self, row: int) -> Origin:
        """Return the origin of the row with this index."""
        return self.origins[row if self.is_about_moment else 0]

    @property
    def finished(self) -> int:
        """The number of runs that have finished, in all rows together."""
        return sum(side.finished for side in self._sides)

    @property
    def total(self) -> int:
        """The number of runs in all rows together."""
        return sum(side.total for side in self._sides)

    def poll(self) -> list[OutcomeRow] | str | None:
        """Simulate for a part of a frame, and sometimes return the rows so far.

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
        self._reported_s, self._reported = now_s, self.finished
        return self.rows

    def stop(self) -> None:
        """Stop all work. The results remain."""
        for side in self._sides:
            side.stop()
