"""Write the run of a story by its moves. Without times and checksums, a teacher can insert a move."""

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.parser import VERSION
from raftviz.core.scenario.tokens import in_quotes
from raftviz.core.session.moves import rests
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.whiteboard import REST_US
from raftviz.files.session_writer import SessionWriter, description_lines, outline_of
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.slides.slide_runs import later_bookmarks


class MoveWriter:
    """Writes the statements of a branch. Only those with the clock or within a move need a time."""

    def __init__(self, history: History, branch: Branch) -> None:
        self._history, self._branch, self._writer = history, branch, SessionWriter(history)

    def rests(self, count: int) -> bool:
        """Return whether a position is on the whiteboard, between two moves."""
        return rests(Moment(self._history, self._branch, count, self._branch.time_at(count)))

    def position(self, count: int, time_us: float) -> str:
        """Return the statement that runs up to a position, or an empty text if a move ends there."""
        return "" if self.rests(count) else self._writer.position(self._branch, count, int(time_us))

    def action(self, number: int) -> str:
        """Return the statement for the action in an event."""
        branch, record = self._branch, self._branch[number]
        assert isinstance(record.event, ActionPerformed)
        text = act_to_text(without_message_id(record.event.act))
        is_due = self.rests(number) and record.time_us == branch.time_at(number) + REST_US
        if is_due or not (number or record.time_us):
            return text
        return f"{self._writer.position(branch, number, record.time_us)} {text}"


def bookmark_position(run: Session, step: Cursor) -> Cursor:
    """Return where a step's bookmark belongs. After a move, one without a time is at the end of the rest."""
    branch, count = step.branch, step.count
    if not rests(Moment(run.history, branch, count, int(step.time_us))):
        return step
    return Cursor(branch, count, max(step.time_us, branch.time_at(count) + REST_US))


def moves_directive(run: Session) -> Directive:
    """Return a ``{session}`` with the displayed branch, and with its bookmarks from the cursor on."""
    branch, writer = run.branch, MoveWriter(run.history, run.branch)
    statements = []
    for mark in later_bookmarks(run):
        line = (
            f"{writer.position(mark.count, mark.time_us)} bookmark {in_quotes(mark.name)}".lstrip()
        )
        statements.append((mark.count, [line, *description_lines(mark), ""]))
    statements += [(at, [writer.action(at)]) for at in branch.act_numbers(0, len(branch))]
    lines = [f"raft {VERSION}"]
    if title := outline_of(run).title:
        lines.append(f"title {in_quotes(title)}")
    lines += [*cluster_lines(run.history.settings, is_saved=False), ""]
    for _, statement in sorted(statements, key=lambda placed: placed[0]):
        lines += statement
    lines.append(writer.position(len(branch), run.end_of(branch)))
    return Directive("session", "", "\n".join(lines).rstrip().split("\n"), 0)
