"""A reader who sees only a diagram of correct Raft finds the evidence for each result."""

from pathlib import Path

import attrs
import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.host import shown_log
from raftviz.raft.extensions.reasons import READ_LOCALLY
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.ui.stage.diagram.events.scope import DiagramFilter, DiagramScope
from tests.core.sim.whiteboards import COMMITTED, WRITTEN, board
from tests.course import shipped_course, shipped_lessons
from tests.random_runs import runs
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.picture import picture_of
from tests.ui.stage.diagram.reader import DiagramReader, MissingEvidenceError
from tests.ui.stage.diagram.sheets import (
    WHOLE_WIDTH,
    after_script,
    of_correct_raft,
    scope_of,
    sheet_of,
    unhidden,
)

WIDTHS = 850, 1900, WHOLE_WIDTH

REPLACED = f"{WRITTEN}; elect S2 with S3 S4; request x=B to S2; copy S2 -> S1 S3"
BARE_MAJORITIES = {
    "win": (COMMITTED, "5"),
    "commit": (f"{COMMITTED}; request x=B to S1; copy S1 -> S4 S5", "5"),
    "ticket": ("elect S1 with S2; request x=A to S1; copy S1 -> S3", "3"),
    "deletion": (REPLACED, "5"),
    "step down": ("elect S1 with S2; elect S2 with S1", "3"),
    "read": (f"{COMMITTED}; request get x to S1; copy S1 -> S2 S3", "5 reads=index"),
    "election after pre-votes": ("crash S3; timeout S1", "3 pre_vote=on no_op=off"),
}
"""For each result, a run in which each vote, tile and confirmation is needed."""


def read_at_each_width(scope):
    for width in WIDTHS:
        sheet = sheet_of(scope, width=width)
        reader = DiagramReader(picture_of(sheet))
        oracle.check_covering(sheet.panels[0].places)
        # The ends of the lanes show only a few columns, but the replay must give the whole logs.
        for lane, server in reader.servers.items():
            log = shown_log(scope.end.state.hosts[lane])
            assert (server.compacted, len(server.log)) == (log.snapshot_index, log.last_index)
            assert all(server.log[entry.index].term in (None, entry.term) for entry in log)


@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(seed, marks=pytest.mark.slow if seed in (1, 90, 142) else pytest.mark.long)
        for seed in range(runs(200, 2000))
    ],
)
def test_each_result_of_a_random_run_has_its_evidence(seed):
    read_at_each_width(of_correct_raft(seed))


def moments_of_lessons():
    for found in shipped_lessons():
        if "diagram:" in Path(found.path).read_text(encoding="utf-8"):
            run = LessonRun(found.lesson)
            for part in walk(run, range(len(found.lesson.steps))):
                yield from (part.start.moment, run.session.moment)


def moments_of_classes():
    folder = shipped_lessons()[0].path.parents[1] / "classes"
    for path in sorted(folder.glob("*.plan.md")):
        for planned in read_plan(path.read_bytes()).slides:
            slide, number = result_of(preparing(planned, folder, ())), 0
            while slide and slide.has_stop(number):
                slide.restore(slide.stops[number])
                number += 1
                yield slide.session.moment


def is_correct_raft(end):
    is_changed = end.history.own_rules or end.variants
    is_unsafe = any(
        record.has(DECIDED, READ_LOCALLY) for record in end.branch.records(0, end.count)
    )
    return not (is_changed or is_unsafe)


@pytest.mark.long
@pytest.mark.parametrize("moments", [moments_of_lessons, moments_of_classes])
def test_each_result_of_a_shipped_diagram_has_its_evidence(moments):
    read = set()
    with shipped_course():
        for end in moments():
            diagram = diagram_of(end)
            if (
                diagram
                and (end.branch, diagram.first, end.count) not in read
                and is_correct_raft(end)
            ):
                read.add((end.branch, diagram.first, end.count))
                read_at_each_width(unhidden(DiagramScope(end, diagram.first)))
    assert read


def bare_picture(result, **fields):
    moves, cluster = BARE_MAJORITIES[result]
    script = f"raft 1; cluster {cluster}; {moves}; until leader".replace("; ", "\n")
    session = after_script(script) if "pre_vote" in cluster else board(moves, cluster)
    return picture_of(sheet_of(scope_of(session, **fields), width=2500))


def without_one_sign(picture):
    """Yield the picture once without each vote, confirmation, tile, candidacy and commit."""
    for mark in picture.marks:
        for sign in mark.signs:
            if sign.form in ("yes", "tile", "struck") or sign.kind in (Kind.ELECTION, Kind.COMMIT):
                rest = attrs.evolve(mark, signs=tuple(it for it in mark.signs if it is not sign))
                yield attrs.evolve(
                    picture, marks=[rest if it is mark else it for it in picture.marks]
                )


@pytest.mark.parametrize("result", BARE_MAJORITIES)
def test_the_reader_fails_if_one_sign_is_removed(result):
    picture = bare_picture(result)
    assert DiagramReader(picture).checked[result]
    for forged in without_one_sign(picture):
        with pytest.raises(MissingEvidenceError):
            DiagramReader(forged)


@pytest.mark.parametrize("result", BARE_MAJORITIES)
def test_the_reader_fails_if_the_last_response_seems_lost(result):
    picture = bare_picture(result)
    *others, last = sorted(picture.lines, key=lambda line: line.right)
    with pytest.raises(MissingEvidenceError):
        DiagramReader(attrs.evolve(picture, lines=[*others, attrs.evolve(last, has_head=False)]))


@pytest.mark.parametrize("has_combs", [False, True], ids=["open", "folded"])
@pytest.mark.parametrize("result", BARE_MAJORITIES)
def test_the_reader_fails_if_one_counted_arrow_is_removed(result, has_combs):
    picture = bare_picture(result, filter=DiagramFilter(has_combs=has_combs))
    DiagramReader(picture)
    thick = [line for line in picture.lines if line.is_thick]
    assert thick
    for removed in thick:
        lines = [line for line in picture.lines if line is not removed]
        with pytest.raises(MissingEvidenceError):
            DiagramReader(attrs.evolve(picture, lines=lines))


def last_result(session, **fields):
    """Return the words of the last commit, and the lanes from which thick arrows lead into it."""
    picture = picture_of(sheet_of(scope_of(session, **fields), width=2500))
    *_, mark = (mark for mark in picture.marks if mark.has(Kind.COMMIT))
    return mark.words, picture.senders_into(mark)


def test_a_response_that_arrived_before_a_fault_leads_on_to_its_commit():
    session = board(f"{WRITTEN}; copy S1 -> S2; partition S2; copy S1 -> S4")
    assert last_result(session) == ("commits x=A: S1, S2, S4", {2, 4})


def test_a_response_from_before_the_diagram_leads_from_the_start_of_its_lane():
    moves = f"{WRITTEN}; copy S1 -> S2"
    session = board(f"{moves}; copy S1 -> S4")
    assert last_result(session, first=board(moves).count) == ("commits x=A: S1, S2, S4", {2, 4})


def test_an_entry_of_an_earlier_term_is_committed_with_the_counted_one():
    moves = "elect S1 with S2; request x=A to S1; crash S1; restart S1; elect S1 with S3"
    session = board(f"{moves}; request x=B to S1; copy S1 -> S3", "3")
    assert last_result(session) == ("commits x=B: S1, S3 (along with x=A)", {3})


@pytest.mark.parametrize(("voter", "shows_logs"), [("S2", True), ("S4", False)])
def test_an_election_ends_with_the_logs_only_if_a_voter_refuses(voter, shows_logs):
    session = board(f"{COMMITTED}; elect S5; elect S5 with {voter}")
    sheet = sheet_of(scope_of(session, first=board(COMMITTED).count))
    assert bool(sheet.log_columns) is shows_logs
