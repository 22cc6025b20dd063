"""Tests that recorded actions become lines of a lesson, and that these lines repeat the actions."""

import pytest

from raftviz.core.scenario.parser import read_statements
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.scenario.trace_text import trace_lines
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash, Request, Restart, Timeout
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Record
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.teaching.lessons.authoring.recorded_actions import RecordedActions, RecordError
from raftviz.teaching.lessons.parsing.directive import directive_text
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.core.session.random_editor import RandomEditor
from tests.random_runs import runs
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, lesson


def start_recording() -> tuple[Session, RecordedActions]:
    """Return a session with a leader, and a recording that starts at the current time."""
    session = Session.of_settings(Settings(servers=3, seed=7))
    session.advance_to(ms(500))
    return session, RecordedActions(session)


def replay(session: Session, record: RecordedActions, lines: list[str]) -> None:
    """Go to the start of the recording and run these lines."""
    session.restore_cursor(record.start)
    draft = ScenarioDraft(settings=session.history.settings)
    assert session.run_statements(read_statements("\n".join(lines), draft, 1)) == []


def is_effective_action(record: Record) -> bool:
    """Return whether the event is an action that had an effect."""
    return isinstance(record.event, ActionPerformed) and not record.event.note


def without_ineffective_actions(lines: list[str]) -> list[str]:
    """Remove the actions that had no effect from the lines of a trace."""
    return [line for line in lines if "(no effect)" not in line]


class TestRecordedLines:
    def test_the_lines_contain_actions_and_the_time_between_them(self) -> None:
        session, record = start_recording()
        session.advance_to(ms(620))
        session.dispatch(Crash(1))
        session.advance_to(ms(650.5))
        session.dispatch(Request("x=1"))
        session.dispatch(Restart(1))
        session.advance_to(ms(900))
        assert record.lines([]) == [
            "run 120ms",
            "crash S1",
            "run 30.5ms",
            "request x=1",
            "restart S1",
        ]
        assert record.lines([], to_the_end=True)[-1] == "run 249.5ms"
        assert record.count([]) == 3

    def test_ineffective_and_undone_actions_are_left_out(self) -> None:
        session, record = start_recording()
        undo = []
        session.on_edit = lambda edit: undo.append(edit.undo)
        session.dispatch(Restart(1))
        session.dispatch(Crash(1))
        undo[-1]()
        session.dispatch(Crash(2))
        assert record.lines([]) == ["crash S2"]

    def test_actions_of_the_lesson_are_left_out(self) -> None:
        run = LessonRun(
            lesson("""
# Both

The lesson crashes S3 when S2 is down.

```{do} when crashed(S2)
crash S3
```

```{until} Crash S2.
crashed(S2)
```
""")
        )
        record = RecordedActions(run.session)
        run.session.dispatch(Crash(2))
        run.observe()
        run.session.dispatch(Restart(2))
        assert not run.session.moment.state.hosts[3].is_up
        assert record.lines(run.blocks.lesson_events) == ["crash S2", "restart S2"]

    def test_an_action_before_the_start_of_the_recording_is_an_error(self) -> None:
        session, record = start_recording()
        session.seek(ms(100))
        session.dispatch(Crash(1))
        with pytest.raises(RecordError, match="point where you started recording"):
            record.lines([])
        assert record.count([]) == 0

    def test_the_lines_can_be_written_as_a_directive(self) -> None:
        assert directive_text("do", ["run 5ms", "crash S1"]) == "```{do}\nrun 5ms\ncrash S1\n```\n"


class TestReplay:
    @pytest.mark.slow
    def test_an_action_between_two_simultaneous_events_is_replayed_there(self) -> None:
        session = Session.of_settings(Settings(seed=4))
        session.dispatch(Timeout(1))
        record = RecordedActions(session)
        while not session.at_this_instant.more or session.at_this_instant.place == 0:
            session.step()
        session.dispatch(Crash(3))
        session.step()
        session.dispatch(Crash(4))
        lines = record.lines([])
        assert any(line.startswith("step ") for line in lines)
        before = list(trace_lines(session.branch))
        replay(session, record, lines)
        assert list(trace_lines(session.branch)) == before

    @pytest.mark.parametrize("seed", range(runs(8, 500)))
    def test_recorded_actions_replay_the_same_history(self, seed: int) -> None:
        editor = RandomEditor(seed)
        session = editor.perform(4)
        editor.operations = (
            *(editor.act,) * (2 + seed % 6),
            editor.play,
            editor.step,
            editor.step_back,
            editor.undo,
        )
        editor.done.clear()
        record = RecordedActions(session)
        editor.seed += 1_000
        editor.perform(12)
        try:
            lines = record.lines([])
        except RecordError:
            start, shared = record.start, session.branch.shared_with(record.start.branch)
            went_back = min(session.count, shared) < start.count
            assert went_back or session.branch[start.count].time_us < start.time_us
            return
        branch, last = session.branch, session.count
        while last > record.start.count and not is_effective_action(branch[last - 1]):
            last -= 1
        told = without_ineffective_actions(list(trace_lines(branch))[:last])
        replay(session, record, lines)
        assert without_ineffective_actions(list(trace_lines(session.branch)))[: len(told)] == told

    def test_a_lesson_with_the_recorded_lines_has_the_same_history(self) -> None:
        first = LessonRun(lesson(CRASH))
        record = RecordedActions(first.session)
        first.session.advance_to(first.session.time_us + ms(33.25))
        first.session.dispatch(Crash(1))
        first.session.advance_to(first.session.time_us + ms(10))
        first.session.dispatch(Crash(2))
        block = directive_text("do", record.lines([]))
        again = LessonRun(lesson(f"\n# A step\n\nLook.\n\n{block}", HEAD))
        told = list(trace_lines(first.session.branch))
        assert list(trace_lines(again.session.branch)) == told
