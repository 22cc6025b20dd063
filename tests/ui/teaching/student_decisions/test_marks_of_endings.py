"""The diagrams after a wrong answer show what has decided, and who has suffered the harm."""

from pathlib import Path

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.units import NEVER
from raftviz.teaching.lessons.library.catalog import read_listed_file
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from tests.teaching.lessons.lesson_steps import archived_file
from tests.ui.stories.shipped_endings import stories_of_lessons

pytestmark = pytest.mark.usefixtures("shipped")


def last_wrong_scope(path: Path) -> DiagramScope:
    *_, (_, story) = stories_of_lessons([read_listed_file(path)])
    return story.endings[0].scope


def marks_of(statements: str):
    session = Session.of_scenario(parse_scenario(f"raft 1\n{statements}\n"))
    session.go_to_end()
    return DiagramDraft(DiagramScope(session.moment, 0, tuple(session.violations))).marks


def test_the_red_note_names_a_second_execution():
    marks = marks_of(
        "cluster 3 machine=counter\nvariant no_sessions\nwhiteboard on\nelect S1 with S2\n"
        "request +5 to S1 from C1\ncopy S1 -> S2 but lose result\nwake C1 to S1\ncopy S1 -> S2"
    )
    red = [note.text for mark in marks for note in mark.notes if note.form == "harm"]
    assert red == ["executed again"]


def test_a_request_to_a_server_that_has_not_won_is_refused():
    *_, mark = marks_of("cluster 4\nwhiteboard on\nelect S1 with S2\nrequest x=1 to S1")
    assert [note.text for note in mark.notes] == ["x=1"]
    assert [sign.shown_text for sign in mark.signs] == ["no: not the leader"]


@pytest.mark.long
def test_only_the_servers_that_have_executed_rival_entries_have_red_tiles(tmp_path):
    scope = last_wrong_scope(archived_file(tmp_path, "replicating-a-command"))
    marks = DiagramDraft(scope).marks
    red = {mark.lane for mark in marks for sign in mark.signs if sign.harmed_at < NEVER}
    assert red | {server for server, _ in scope.harm.tiles} == {2, 3}


@pytest.mark.long
def test_an_early_joint_commit_tells_both_counts_before_the_entry_that_it_causes(tmp_path):
    scope = last_wrong_scope(archived_file(tmp_path, "changing-members"))
    mark = next(mark for mark in DiagramDraft(scope).marks if mark.number == scope.focus)
    assert mark.notes[-1].text == "1 old and 3 new copies, needs 2 old and 3 new"
    assert [sign.form for sign in mark.signs] == ["symbol", "tile"]
