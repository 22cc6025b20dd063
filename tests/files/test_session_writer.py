"""Tests that saved sessions open with the same events, branches, bookmarks and cursor."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from raftviz.core.compare.event_differences import Side
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import BranchPosition, Scenario
from raftviz.core.scenario.trace_text import trace_lines
from raftviz.core.session.edits import add_bookmark, delete_branch, edit_branch_label
from raftviz.core.session.linked_cursors import BOTH_SIDES, LinkedCursors
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Edit
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.actions.types import (
    ChangeMembers,
    Crash,
    Drop,
    Request,
    Restart,
    SetLatency,
    SetOption,
    TransferLeadership,
)
from raftviz.core.sim.events import TimedOut
from raftviz.core.sim.history import Branch, BranchLabel
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files import session_writer
from raftviz.files.session_writer import SessionWriter, UnwritableError, outline_of
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.server import Persistent
from raftviz.system.text_rules import name_fault, without_control_characters
from tests.core.session.random_editor import RandomEditor
from tests.files.session_files import written
from tests.system.unicode_samples import EMOJI, PERSIAN

CLUSTER = (
    "cluster 5 seed=4 latency=10ms..15ms election_timeout=150ms..300ms heartbeat=50ms disk=1ms..2ms "
    "retry_in_turn=on recheck=on remember_leader=on inherit_links=on limit_protection=on ignore_removed=on"
)


def played(text: str) -> ScenarioRunner:
    player = ScenarioRunner(parse_scenario(text))
    player.play()
    return player


def opened(text: str) -> Session:
    return Session.of_scenario(parse_scenario(text))


def run_for(session: Session, duration_us: int) -> None:
    end_us = session.time_us + duration_us
    session.step_to(lambda record: record.time_us >= end_us)


def trace_of(branch: Branch) -> list[str]:
    return list(trace_lines(branch))


def by_name(session: Session) -> dict[str, Branch]:
    return {branch.name: branch for branch in session.history.visible}


@pytest.fixture
def session() -> Session:
    """Return a session of five servers that have elected a leader after 400 ms."""
    session = Session.of_settings(Settings(seed=4), "Five servers")
    session.step_to(lambda record: record.time_us >= ms(400))
    return session


class TestRandomSessions:
    @pytest.mark.slow
    @given(st.integers(0, 100_000), st.integers(0, 60))
    def test_random_sessions_survive_saving_and_opening(self, seed: int, count: int) -> None:
        session = RandomEditor(seed).perform(count)
        text = written(session)
        player = played(text)
        assert not player.failures
        again = opened(text)
        for branch, found in zip(session.history.visible, again.history.branches, strict=True):
            assert (found.name, found.label.color) == (branch.name, branch.label.color)
            assert trace_of(found) == trace_of(branch)
            assert again.end_of(found) >= session.end_of(branch)
        shown = session.history.visible.index(session.branch)
        assert again.branch.number == shown
        assert (again.count, again.time_us) == (session.count, session.time_us)
        assert trace_hash(again.history) == trace_hash(player.history)
        assert written(again) == text

    @pytest.mark.slow
    @given(st.integers(0, 100_000), st.integers(1, 40))
    def test_an_incremental_session_writer_writes_the_same_text(
        self, seed: int, count: int
    ) -> None:
        editor = RandomEditor(seed)
        writer = SessionWriter(editor.session.history)
        for _ in range(4):
            editor.perform(count)
            assert writer.write(outline_of(editor.session)) == written(editor.session)

    @pytest.mark.slow
    @given(st.integers(0, 100_000))
    def test_edits_during_writing_do_not_change_the_file(self, seed: int) -> None:
        editor = RandomEditor(seed)
        editor.perform(20)
        writer, outline = SessionWriter(editor.session.history), outline_of(editor.session)
        expected = SessionWriter(editor.session.history).write(outline)
        for _ in writer.writing(outline):
            editor.perform(1)
        assert writer.text == expected


TEXT = st.text(max_size=200)
NAME = TEXT.filter(lambda it: not name_fault(it) and '"' not in it)


@pytest.mark.long
@given(title=TEXT, name=NAME, note=TEXT)
@example(title=f"Élection\N{NO-BREAK SPACE}: {EMOJI}", name=PERSIAN, note="One\n\nThree")
def test_a_saved_session_keeps_texts_in_any_language(title: str, name: str, note: str) -> None:
    session = Session.of_settings(Settings(servers=3), title)
    session.branch.label = BranchLabel(name, note)
    add_bookmark(session, name, note)
    again = opened(written(session))
    (bookmark,) = again.bookmarks
    assert again.title == without_control_characters(title).replace('"', "'")
    assert again.branch.name == name
    assert bookmark.name == " ".join(name.split())
    for found in (again.branch.label.note, bookmark.note):
        assert found.split() == without_control_characters(note).split()


class TestFileContent:
    def test_a_session_file_has_one_line_per_action(self, session: Session) -> None:
        session.dispatch(Crash(2))
        session.step_to(lambda record: record.time_us >= ms(500))
        session.seek(ms(450))
        add_bookmark(session, "halfway", "S2 has crashed.\nFour servers are left.")
        session.dispatch(Restart(2))
        session.go_to_end()
        end, time = session.end_of(session.history.root), session.history.root
        lines = written(session).splitlines()
        crash = next(r.time_us for r in time.records() if r.time_us >= ms(400))
        assert lines[:4] == [
            "raft 2",
            'look "restart S2" at 450ms',
            'title "Five servers"',
            CLUSTER,
        ]
        action_lines = [line for line in lines[4:] if not line.startswith("trace")]
        assert action_lines == [
            "",
            'branch "main"',
            f"at {crash / 1000:g}ms crash S2",
            'at 450ms bookmark "halfway"',
            "note S2 has crashed.",
            "note Four servers are left.",
            f"at {end / 1000:g}ms",
            "",
            'branch "restart S2" from "main" at 450ms',
            "at 450ms restart S2",
            "at 450ms",
            "",
            "end",
        ]

    def test_the_first_branch_is_written_first_after_an_undo(self, session: Session) -> None:
        done: list[Edit] = []
        session.on_edit = done.append
        session.seek(ms(300))
        session.dispatch(Crash(3))
        session.switch_to_branch(session.history.root)
        session.go_to_end()
        session.dispatch(Crash(2))
        done[-1].undo()
        branches = [line for line in written(session).splitlines() if line.startswith("branch")]
        assert branches == ['branch "main"', 'branch "crash S3" from "main" at 300ms']

    def test_an_action_between_two_simultaneous_events_keeps_its_position(
        self, session: Session
    ) -> None:
        session.dispatch(SetLatency((0, 0)))
        session.step_to(lambda record: isinstance(record.event, TimedOut))
        session.step()  # the first of four heartbeats that arrive at once
        session.dispatch(Crash(2))
        text = written(session)
        assert f"at {session.time_us / 1000:g}ms after 2 crash S2\n" in text
        assert trace_of(opened(text).branch) == trace_of(session.branch)

    def test_an_action_on_a_message_selects_the_same_message_after_opening(
        self, session: Session
    ) -> None:
        session.dispatch(SetLatency((ms(400), ms(400))))
        session.step_to(lambda record: record.time_us >= ms(700))
        flights = session.moment.state.flights.values()
        session.dispatch(Drop(selector_of(max(flights, key=lambda flight: flight.id))))
        assert trace_of(opened(written(session)).branch) == trace_of(session.branch)

    def test_simulating_longer_changes_only_the_lines_with_times(self, session: Session) -> None:
        session.dispatch(Crash(2))
        before = written(session).splitlines()
        session.step_to(lambda record: record.time_us >= ms(900))
        after = written(session).splitlines()
        kept = [line for line in before if line in after]
        assert [line for line in before if line not in kept] == [
            line for line in before if line.startswith(("look", "trace", "at")) and line not in kept
        ]
        assert any(line.endswith("crash S2") for line in kept)

    def test_simulating_longer_and_moving_the_cursor_do_not_modify_the_session(
        self, session: Session
    ) -> None:
        writer = SessionWriter(session.history)
        actions = writer.actions_text(outline_of(session))
        session.step_to(lambda record: record.time_us >= ms(900))
        session.seek(ms(100))
        assert writer.actions_text(outline_of(session)) == actions
        session.dispatch(Crash(2))
        assert writer.actions_text(outline_of(session)) != actions

    def test_an_undone_action_does_not_modify_the_session(self, session: Session) -> None:
        done: list[Edit] = []
        session.on_edit = done.append
        session.dispatch(Crash(3))
        actions = SessionWriter(session.history).actions_text(outline_of(session))
        session.dispatch(Crash(2))
        session.step()
        done.pop().undo()
        assert SessionWriter(session.history).actions_text(outline_of(session)) == actions


class TestExtensions:
    def test_options_membership_changes_and_leadership_transfers_are_saved(self) -> None:
        options = Options(pre_vote=True, reads="index", sessions=2, clock_drift=0.05)
        session = Session.of_settings(Settings(4, 3, options=options, requests_us=ms(40)))
        for act in (
            ChangeMembers((1, 2, 3, 4)),
            TransferLeadership(4),
            SetOption("pre_vote", value=False),
            SetOption("reads", "lease"),
        ):
            run_for(session, ms(500))
            session.dispatch(act)
        run_for(session, ms(500))
        again = opened(written(session))
        assert again.history.settings == session.history.settings
        assert trace_of(again.branch) == trace_of(session.branch)
        assert again.moment.state.network.options == {"pre_vote": False, "reads": "lease"}

    def test_an_action_on_a_pre_vote_message_is_saved(self) -> None:
        session = Session.of_settings(Settings(options=Options(pre_vote=True)))
        session.step()
        session.dispatch(Drop(selector_of(next(iter(session.moment.state.flights.values())))))
        assert "drop PreVote" in written(session)
        assert trace_of(opened(written(session)).branch) == trace_of(session.branch)


class TestBranches:
    def test_a_branch_is_saved_if_its_parent_branch_was_deleted(self, session: Session) -> None:
        session.seek(ms(200))
        middle = session.open_branch("middle")
        session.step_to(lambda record: record.time_us >= ms(300))
        session.open_branch("top")
        session.step_to(lambda record: record.time_us >= ms(350))
        top = trace_of(session.branch)
        delete_branch(session, middle)
        again = opened(written(session))
        assert list(by_name(again)) == ["main", "top"]
        assert trace_of(by_name(again)["top"]) == top

    def test_the_name_note_and_color_of_the_first_branch_are_saved(self, session: Session) -> None:
        edit_branch_label(session, session.branch, BranchLabel("the plan", "as usual", 7))
        assert opened(written(session)).branch.label == BranchLabel("the plan", "as usual", 7)

    def test_each_branch_opens_with_the_same_end(self, session: Session) -> None:
        session.seek(ms(200))
        session.open_branch("short")
        session.step_to(lambda record: record.time_us >= ms(250))
        session.seek(session.time_us + 77)
        again = opened(written(session))
        assert again.end_of(again.branch) == session.end_of(session.branch)
        assert len(by_name(again)["main"]) == len(by_name(session)["main"])

    def test_a_branch_without_events_is_saved(self, session: Session) -> None:
        session.open_branch("later")
        assert list(by_name(opened(written(session)))) == ["main", "later"]


class TestNotes:
    @pytest.mark.parametrize(
        ("note", "found"),
        [
            ('say "hello" # to S3', 'say "hello" # to S3'),
            ("one\ntwo\n\nfour", "one\ntwo\n\nfour"),
            ("\n\n  indented, and trailing  \n ", "indented, and trailing"),
            ("a\n  b\n", "a\n  b"),
            ("a\u2028b\x07c", "a\nb c"),
            ("x\ud800y", "x y"),
            ("ü → 日本 🗳️", "ü → 日本 🗳️"),
        ],
    )
    def test_a_note_with_special_characters_is_saved(
        self, session: Session, note: str, found: str
    ) -> None:
        add_bookmark(session, "here", note)
        text = written(session)
        text.encode()
        assert opened(text).bookmarks[0].note == found
        assert written(opened(text)) == text

    @pytest.mark.parametrize("text", ["word " * 422 + "word.", "x" * 50_000], ids=len)
    def test_a_long_note_and_caption_come_back_unchanged(self, session: Session, text: str) -> None:
        add_bookmark(session, "here", text, text)
        (found,) = opened(written(session)).bookmarks
        assert (found.note, found.caption) == (text, text)

    @pytest.mark.parametrize("name", ['The "old" leader', '"a" # "b"', '"', '""', '5" “disk”'])
    def test_a_name_with_quotation_marks_comes_back_unchanged(
        self, session: Session, name: str
    ) -> None:
        add_bookmark(session, name)
        edit_branch_label(session, session.branch, BranchLabel(name))
        session.open_branch(f"{name} 2")
        found = opened(written(session))
        assert (found.bookmarks[0].name, found.branch_names()) == (name, {name, f"{name} 2"})


class TestUnwritableSessions:
    @pytest.mark.parametrize("limit", ["MAX_BRANCHES", "MAX_SAVED_EVENTS", "MAX_SIZE"])
    def test_a_session_that_could_not_be_opened_again_cannot_be_saved(
        self, monkeypatch: pytest.MonkeyPatch, session: Session, limit: str
    ) -> None:
        monkeypatch.setattr(session_writer, limit, 0)
        with pytest.raises(UnwritableError, match="the limit is 0"):
            written(session)

    def test_a_command_with_quotation_marks_cannot_be_saved(self, session: Session) -> None:
        session.dispatch(Request('say "x"'))
        with pytest.raises(UnwritableError, match="the action at 40"):
            written(session)

    def test_a_cluster_whose_initial_log_contains_client_sessions_cannot_be_saved(self) -> None:
        log = Log([Entry(1, 1, Command("x=1", client=-1, serial=7))])
        session = Session.of_settings(Settings(start={1: Persistent(1, 0, log)}))
        with pytest.raises(UnwritableError, match="this cluster's settings"):
            written(session)


class TestTraces:
    def text(self, session: Session) -> str:
        session.dispatch(Crash(2))
        session.step_to(lambda record: record.time_us >= ms(3000))
        return written(session)

    def test_a_file_that_replays_differently_reports_the_time_of_the_difference(
        self, session: Session
    ) -> None:
        text = self.text(session).replace("crash S2", "crash S3")
        assert "branch “main”" in (difference := played(text).replay_difference)
        assert difference.endswith("after 0ms")

    def test_the_reported_time_is_later_if_only_the_last_events_differ(
        self, session: Session
    ) -> None:
        lines = self.text(session).splitlines()
        last = max(number for number, line in enumerate(lines) if line.startswith("trace"))
        lines[last] = lines[last][:-1] + ("0" if lines[last][-1] != "0" else "1")
        assert played("\n".join(lines)).replay_difference.endswith("after 1297.407ms")

    def test_a_missing_event_is_reported_as_a_difference(self) -> None:
        assert played(f"raft 1\ncluster 5\nstep 3\ntrace 4 events {'0' * 16}").replay_difference

    def test_the_number_of_events_is_known_before_the_replay(self, session: Session) -> None:
        scenario: Scenario = parse_scenario(self.text(session))
        assert scenario.events == len(session.branch)


class TestCursor:
    def test_a_file_opens_at_the_saved_cursor_position(self, session: Session) -> None:
        session.seek(ms(200))
        place = session.count, session.time_us
        again = opened(written(session))
        assert (again.count, again.time_us) == place
        assert not again.at_end

    def test_a_cursor_between_two_simultaneous_events_is_saved(self, session: Session) -> None:
        session.dispatch(SetLatency((0, 0)))
        session.step_to(lambda record: isinstance(record.event, TimedOut))
        session.step()
        session.step()
        session.step_back()
        scenario = parse_scenario(written(session))
        assert scenario.look is not None
        assert isinstance(scenario.look.place, BranchPosition)
        assert scenario.look.place.at.after is not None
        assert opened(written(session)).count == session.count


def test_a_bookmark_between_a_drop_action_and_the_lost_message_is_saved(
    session: Session,
) -> None:
    while not session.moment.state.flights:
        session.step()
    session.dispatch(act_from_text("drop message * -> *", 5))
    session.step_back()
    bookmark = add_bookmark(session)
    assert session.branch.count_at(session.time_us) > bookmark.count
    [found] = opened(written(session)).bookmarks
    assert (found.count, found.time_us) == (bookmark.count, bookmark.time_us)


def test_a_bookmark_before_the_start_of_an_empty_branch_is_saved() -> None:
    session = RandomEditor(1126).perform(12)
    [bookmark] = opened(written(session)).bookmarks
    assert (bookmark.count, bookmark.time_us) == (0, 11_233)


def test_saving_a_bookmark_at_the_start_of_a_branch_again_gives_the_same_text() -> None:
    text = written(RandomEditor(54274).perform(15))
    assert written(opened(text)) == text


class TestComparisons:
    """A session that is saved during a comparison opens with this comparison."""

    @pytest.fixture
    def compared(self, session: Session) -> LinkedCursors:
        """Compare a branch in which S2 has crashed with the first branch."""
        session.seek(ms(300))
        session.dispatch(Crash(2))
        session.advance_to(ms(500))
        return LinkedCursors(session, session.history.root)

    @pytest.mark.parametrize("focus", BOTH_SIDES)
    @pytest.mark.parametrize("is_swapped", [False, True])
    def test_the_sides_and_the_focus_of_a_comparison_are_saved(
        self, compared: LinkedCursors, focus: Side, *, is_swapped: bool
    ) -> None:
        if is_swapped:
            compared.swap()
        compared.focus_side(focus)
        again = opened(written(compared.session))
        assert again.branch.name == compared.session.branch.name
        assert again.compared is not None
        assert again.compared.branch.name == compared.other.branch.name
        assert again.is_right == (focus is Side.RIGHT)

    def test_saving_an_opened_comparison_again_gives_the_same_text(
        self, compared: LinkedCursors
    ) -> None:
        text = written(compared.session)
        assert written(opened(text)) == text

    def test_a_comparison_that_has_ended_is_not_saved(self, compared: LinkedCursors) -> None:
        compared.close()
        assert opened(written(compared.session)).compared is None

    def test_a_comparison_with_another_session_is_not_saved(self, session: Session) -> None:
        other = Session.of_settings(Settings(seed=5))
        LinkedCursors(session, other.branch, other)
        assert opened(written(session)).compared is None
