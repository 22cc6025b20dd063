"""The row of a reason decides what the window says about it, and nothing else."""

import json
import zipfile
from pathlib import Path

import attrs
import pytest

from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.reason_words.table import ROWS, is_forbidden
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.session.milestone_index import moment_after
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import read_submission
from tests.core.reason_words.told_runs import RUNS, play, texts_of

HOMEWORK = Path(__file__).parents[2] / "data" / "homework-4"

NEW_WORDS = {
    why.REFUSE_VOTE_ALREADY_VOTED: {
        "cause": "{it} had no vote left",
        "note": "no vote left",
        "reply": "no vote left",
        "present": "{me} {has|have} no vote left",
    },
    why.REJECT_MISMATCH: {
        "cause": "{it} had a rival entry",
        "note": "rival entry at #{index}",
        "reply": "rival entry at #{index}",
        "present": "{me} {has|have} a rival entry",
    },
    extensions.IGNORE_VOTE_REQUEST: {
        "cause": "{it} trusted the leader",
        "note": "trusted the leader",
        "label": "trusted the leader",
        "decision_in_story": "{me} trusted the leader",
        "after_restart": {},
    },
}

REFUSALS = {
    "vote": (
        why.REFUSE_VOTE_ALREADY_VOTED,
        "no vote left",
        [RUNS["rivals"], ("", "whiteboard on; elect S1; elect S2 with S1")],
    ),
    "log check": (
        why.REJECT_MISMATCH,
        "rival entry",
        [
            ("", "server S1 term=3 log=1,3; server S2 term=3 log=1,2; timeout S1; run 60ms"),
            (
                "no_op=off",
                (
                    "server S1 term=3 vote=S1 log=1,3; server S2 term=3 vote=S1 log=1,2; "
                    "whiteboard on; appoint S1; copy S1 -> S2 but lose response"
                ),
            ),
        ],
    ),
    "extension": (
        extensions.IGNORE_VOTE_REQUEST,
        "trusted the leader",
        [RUNS["restart with a lease"]],
    ),
}


def reword(monkeypatch, reason):
    monkeypatch.setitem(ROWS, reason, attrs.evolve(ROWS[reason], **NEW_WORDS[reason]))


def places_of(words, runs):
    """Return the places that show these words. A story can also tell a whole run as one move."""
    texts = []
    for session in (play(*run) for run in runs):
        end = session.moment
        texts += (
            *texts_of(session),
            ("story", move_text(moment_after(end, 0), end, is_decisive=True)),
        )
    return {place for place, text in texts if words in str(text)}


@pytest.mark.slow
@pytest.mark.parametrize(("reason", "words", "runs"), REFUSALS.values(), ids=REFUSALS)
def test_rewording_a_row_changes_caption_card_diagram_and_story(reason, words, runs, monkeypatch):
    assert not places_of(words, runs)
    reword(monkeypatch, reason)
    assert places_of(words, runs) >= {"caption", "card", "diagram", "story"}


@pytest.mark.parametrize(("reason", "words", "runs"), REFUSALS.values(), ids=REFUSALS)
def test_rewording_a_row_keeps_the_checksum_of_a_run(reason, words, runs, monkeypatch):
    checksums = [trace_hash(play(*run).history) for run in runs]
    reword(monkeypatch, reason)
    assert [trace_hash(play(*run).history) for run in runs] == checksums


def test_a_sentence_contains_the_cause_of_its_row(monkeypatch):
    reword(monkeypatch, why.REJECT_MISMATCH)
    assert "{me} had a rival entry" in ROWS[why.REJECT_MISMATCH].template("usual")


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
def test_rewording_rows_keeps_the_points_of_homework(monkeypatch):
    for reason in NEW_WORDS:
        reword(monkeypatch, reason)
    with zipfile.ZipFile(HOMEWORK / "work.zip") as archive:
        assignment = read_assignment(archive.read("course.plan.md"))
        work = read_submission(archive.read("Ada.raftviz-homework"))
    points = json.loads((HOMEWORK / "points.json").read_text(encoding="utf-8"))
    assert [item.points for item in score(assignment, work).items] == points["Ada"]


def test_a_reworded_decision_stays_forbidden(monkeypatch):
    row = attrs.evolve(ROWS[why.STAY_LEADER], sentence="{me} kept leading.")
    monkeypatch.setitem(ROWS, why.STAY_LEADER, row)
    assert is_forbidden(Explanation(why.STAY_LEADER, {"me": 1}))
