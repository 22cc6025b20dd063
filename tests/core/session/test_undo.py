"""Tests that users can undo and redo actions, and changes of branches and bookmarks."""

import pytest

from raftviz.core.scenario.trace_text import record_lines
from raftviz.core.session.edits import (
    add_bookmark,
    bookmarks_on,
    change_bookmark,
    delete_bookmark,
    delete_branch,
    edit_branch_label,
)
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Edit, EditError
from raftviz.core.sim.actions.types import Crash, Request, Restart
from raftviz.core.sim.history import BranchLabel
from raftviz.core.sim.host import Status
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.server import Leader


class Desk:
    """A session with a plain stack of edits."""

    def __init__(self) -> None:
        self.session = Session.of_settings(Settings(seed=4))
        self.session.on_edit = self._did
        self.done: list[Edit] = []
        self.undone: list[Edit] = []
        self.play(600)

    def _did(self, edit: Edit) -> None:
        self.done.append(edit)
        self.undone.clear()

    def undo(self) -> None:
        self.undone.append(self.done.pop())
        self.undone[-1].undo()

    def redo(self) -> None:
        self.done.append(self.undone.pop())
        self.done[-1].redo()

    def play(self, milliseconds: int) -> None:
        target = self.session.time_us + ms(milliseconds)
        self.session.step_to(lambda record: record.time_us >= target)

    def leader(self) -> int:
        hosts = self.session.moment.state.hosts.values()
        return next(h.id for h in hosts if h.is_up and isinstance(h.server.role, Leader))

    def status(self, server: int) -> Status:
        return self.session.moment.state.hosts[server].status

    def names(self) -> list[str]:
        return [branch.name for branch in self.session.history.visible]


@pytest.fixture
def lessons() -> Desk:
    return Desk()


class TestActionAtTheEnd:
    def test_after_undoing_a_crash_the_session_continues_without_the_crash(
        self, lessons: Desk
    ) -> None:
        leader, before = lessons.leader(), lessons.session.time_us
        lessons.session.dispatch(Crash(leader))
        lessons.play(500)
        lessons.undo()
        assert lessons.session.time_us == before
        assert lessons.status(leader) is Status.UP
        assert lessons.names() == ["main"]
        lessons.play(500)
        assert lessons.leader() == leader

    def test_after_undoing_an_action_the_same_events_happen_as_without_the_action(
        self, lessons: Desk
    ) -> None:
        untouched = Desk()
        lessons.session.dispatch(Crash(lessons.leader()))
        lessons.play(100)
        lessons.undo()
        lessons.play(400)
        untouched.play(400)
        lines = [list(record_lines(r)) for r in lessons.session.branch.records()]
        assert lines == [list(record_lines(r)) for r in untouched.session.branch.records()]

    def test_redoing_an_action_restores_all_events_after_the_action(self, lessons: Desk) -> None:
        leader = lessons.leader()
        lessons.session.dispatch(Crash(leader))
        lessons.play(500)
        future = len(lessons.session.branch)
        lessons.undo()
        lessons.play(200)
        lessons.redo()
        assert lessons.status(leader) is Status.CRASHED
        assert len(lessons.session.branch) == future
        assert lessons.names() == ["main"]

    def test_several_actions_can_be_undone_and_redone(self, lessons: Desk) -> None:
        leader = lessons.leader()
        lessons.session.dispatch(Crash(leader))
        lessons.play(300)
        lessons.session.dispatch(Restart(leader))
        lessons.play(300)
        lessons.undo()
        assert lessons.status(leader) is Status.CRASHED
        lessons.undo()
        assert lessons.status(leader) is Status.UP
        assert lessons.names() == ["main"]
        lessons.redo()
        assert lessons.status(leader) is Status.CRASHED
        lessons.redo()
        assert lessons.status(leader) is Status.UP
        assert lessons.names() == ["main"]

    def test_all_actions_can_be_undone_if_a_new_action_follows_an_undo(self, lessons: Desk) -> None:
        first = lessons.session.time_us
        lessons.session.dispatch(Request("x=1"))
        lessons.play(100)
        lessons.session.dispatch(Crash(lessons.leader()))
        lessons.undo()
        lessons.session.dispatch(Crash(lessons.leader() % 5 + 1))
        lessons.undo()
        lessons.undo()
        assert lessons.session.time_us == first
        assert lessons.names() == ["main"]
        assert not lessons.done

    def test_renaming_a_branch_can_be_undone_after_undoing_a_later_action(
        self, lessons: Desk
    ) -> None:
        edit_branch_label(lessons.session, lessons.session.branch, BranchLabel("the plan"))
        lessons.session.dispatch(Crash(lessons.leader()))
        lessons.undo()
        assert lessons.names() == ["the plan"]
        lessons.undo()
        assert lessons.names() == ["main"]


class TestActionInThePast:
    def test_undoing_an_action_in_the_past_deletes_its_branch_and_restores_the_cursor(
        self, lessons: Desk
    ) -> None:
        lessons.session.seek(ms(300))
        before = lessons.session.cursor
        lessons.session.dispatch(Crash(2))
        assert lessons.names() == ["main", "crash S2"]
        lessons.play(100)
        lessons.undo()
        assert lessons.names() == ["main"]
        assert lessons.session.cursor == before

    def test_redoing_an_action_in_the_past_restores_its_branch(self, lessons: Desk) -> None:
        lessons.session.seek(ms(300))
        lessons.session.dispatch(Crash(2))
        branch = lessons.session.branch
        lessons.undo()
        lessons.redo()
        assert lessons.session.branch is branch
        assert lessons.names() == ["main", "crash S2"]

    def test_two_branches_with_the_same_action_have_different_names(self, lessons: Desk) -> None:
        for _ in range(2):
            lessons.session.switch_to_branch(lessons.session.history.root)
            lessons.session.seek(ms(300))
            lessons.session.dispatch(Crash(2))
        assert lessons.names() == ["main", "crash S2", "crash S2 2"]


class TestBranches:
    def test_a_new_branch_without_an_action_has_the_same_events_as_its_parent(
        self, lessons: Desk
    ) -> None:
        old = lessons.session.branch
        lessons.session.seek(ms(300))
        branch = lessons.session.open_branch("what if")
        lessons.play(200)
        count = min(len(old), len(branch))
        assert [list(record_lines(r)) for r in branch.records(0, count)] == [
            list(record_lines(r)) for r in old.records(0, count)
        ]

    def test_a_branch_cannot_have_the_name_of_another_branch(self, lessons: Desk) -> None:
        lessons.session.open_branch("what if")
        with pytest.raises(EditError, match="“main” is already taken"):
            edit_branch_label(lessons.session, lessons.session.branch, BranchLabel("main"))

    @pytest.mark.parametrize("name", ["", "  ", "x" * 61, "a\0b"])
    def test_a_branch_cannot_have_an_invalid_name(self, lessons: Desk, name: str) -> None:
        with pytest.raises(EditError):
            edit_branch_label(lessons.session, lessons.session.branch, BranchLabel(name))

    def test_after_deleting_a_branch_the_session_shows_where_the_branch_began(
        self, lessons: Desk
    ) -> None:
        lessons.session.seek(ms(300))
        branch = lessons.session.open_branch("what if")
        lessons.play(200)
        delete_branch(lessons.session, branch)
        assert lessons.names() == ["main"]
        assert lessons.session.branch is lessons.session.history.root
        assert lessons.session.count == branch.fork

    def test_deleting_the_main_branch_keeps_all_events_of_its_child(self, lessons: Desk) -> None:
        lessons.session.seek(ms(300))
        branch = lessons.session.open_branch("what if")
        records = list(branch.records())
        delete_branch(lessons.session, lessons.session.history.root)
        assert lessons.names() == ["what if"]
        assert list(branch.records()) == records

    def test_undoing_the_deletion_of_a_branch_restores_the_branch_and_the_cursor(
        self, lessons: Desk
    ) -> None:
        lessons.session.seek(ms(300))
        branch = lessons.session.open_branch("what if")
        lessons.play(200)
        before = lessons.session.cursor
        delete_branch(lessons.session, branch)
        lessons.undo()
        assert lessons.session.cursor == before
        assert lessons.names() == ["main", "what if"]

    def test_the_only_branch_cannot_be_deleted(self, lessons: Desk) -> None:
        with pytest.raises(EditError, match="the only branch"):
            delete_branch(lessons.session, lessons.session.branch)


class TestBookmarks:
    def test_a_bookmark_appears_in_all_branches_that_contain_its_position(
        self, lessons: Desk
    ) -> None:
        session = lessons.session
        session.seek(ms(200))
        early = add_bookmark(session, "early")
        session.seek(ms(300))
        branch = session.open_branch("what if")
        lessons.play(100)
        late = add_bookmark(session, "late", "after the fork")
        assert bookmarks_on(session, branch) == [early, late]
        assert bookmarks_on(session, session.history.root) == [early]

    def test_changes_of_bookmarks_are_undone_in_reverse_order(self, lessons: Desk) -> None:
        bookmark = add_bookmark(lessons.session, "here")
        changed = change_bookmark(lessons.session, bookmark, "there", "look at S3")
        delete_bookmark(lessons.session, changed)
        assert not lessons.session.bookmarks
        lessons.undo()
        assert lessons.session.bookmarks == (changed,)
        lessons.undo()
        assert lessons.session.bookmarks == (bookmark,)
        lessons.undo()
        assert not lessons.session.bookmarks

    def test_bookmarks_without_a_name_are_numbered(self, lessons: Desk) -> None:
        names = [add_bookmark(lessons.session).name for _ in range(3)]
        assert names == ["bookmark 1", "bookmark 2", "bookmark 3"]


class TestBranchAfterUndo:
    """If the last action of a branch is undone, a new branch replaces this branch."""

    def test_undoing_the_creation_of_a_branch_also_deletes_its_replacement(
        self, lessons: Desk
    ) -> None:
        lessons.session.seek(ms(300))
        lessons.session.open_branch("what if")
        lessons.session.dispatch(Crash(2))
        lessons.undo()
        lessons.undo()
        assert lessons.names() == ["main"]
        lessons.redo()
        assert lessons.names() == ["main", "what if"]
        assert lessons.session.branch in lessons.session.history.visible

    def test_after_undoing_a_deletion_the_session_shows_an_existing_branch(
        self, lessons: Desk
    ) -> None:
        lessons.session.open_branch("what if")
        lessons.session.switch_to_branch(lessons.session.history.root)
        delete_branch(lessons.session, lessons.session.history.branches[1])
        lessons.session.dispatch(Crash(2))
        lessons.undo()
        lessons.undo()
        assert lessons.session.branch in lessons.session.history.visible
        assert sorted(lessons.names()) == ["main", "what if"]


class TestAnEmptyBranch:
    def test_a_step_in_a_branch_without_events_adds_the_event_to_this_branch(self) -> None:
        session = Session.of_settings(Settings(seed=4))
        branch = session.open_branch("what if")
        session.step()
        assert session.branch is branch
        assert len(session.history.root) == 0

    def test_a_branch_without_events_is_shown_at_its_last_simulated_time(
        self, lessons: Desk
    ) -> None:
        lessons.session.go_to_start()
        lessons.session.open_branch("what if")
        lessons.session.switch_to_branch(lessons.session.history.root)
        lessons.session.go_to_end()
        delete_branch(lessons.session, lessons.session.history.root)
        assert lessons.session.time_us == 0


def test_undoing_an_action_keeps_the_order_of_the_branches(lessons: Desk) -> None:
    lessons.session.dispatch(Crash(2))
    lessons.session.seek(ms(100))
    lessons.session.dispatch(Crash(3))
    lessons.session.switch_to_branch(lessons.session.history.root)
    lessons.session.go_to_end()
    lessons.session.dispatch(Crash(4))
    lessons.undo()
    assert lessons.names() == ["main", "crash S3"]
