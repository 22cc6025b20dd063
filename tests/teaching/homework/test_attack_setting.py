"""Only assignments that say so are graded with attacks."""

from functools import partial

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework import code_checks
from raftviz.teaching.homework.corrections import correction_of
from raftviz.teaching.homework.student_copy import student_copy
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.write_raft.rule_search import RuleRequest
from tests.teaching.homework.attack_plans import NEW, OLD
from tests.teaching.homework.graded_class import assignment, grade, hand_in, submission

THREE_ARE_ENOUGH = """def quorum(voters, configuration):
    return len(voters) >= 3 or len(voters) > len(configuration.voters) / 2
"""
"""The examples and random runs have at most five servers. With six, a term gets two leaders."""


@pytest.mark.long
@pytest.mark.parametrize(("text", "points"), [(OLD, 2), (NEW, 0)], ids=["old", "new"])
def test_an_attack_only_costs_points_in_a_new_assignment(text, points, tmp_path, monkeypatch):
    monkeypatch.setattr(code_checks, "RuleRequest", partial(RuleRequest, runs=100))
    hand_in(tmp_path, submission(evidence=Evidence(code=THREE_ARE_ENOUGH), text=text))
    assert grade(tmp_path, text=text, runs_code=True).rows[0].points == (points,)


@pytest.mark.parametrize(("text", "is_exempt"), [(OLD, True), (NEW, False)], ids=["old", "new"])
def test_the_students_copy_is_graded_like_the_original(text, is_exempt):
    copy = assignment(student_copy(assignment(text)))
    assert copy.grades_without_attacks("quorum") is is_exempt


def test_the_setting_survives_a_correction():
    data = correction_of(NEW.encode(), NEW.replace("2 points", "3 points").encode()).data
    assert read_plan(data).has_attacks


def test_the_setting_survives_a_new_title():
    assert read_plan(read_plan(NEW.encode()).renamed("Other").text.encode()).has_attacks


def test_an_unknown_value_is_an_error():
    with pytest.raises(ScriptError, match="attacks"):
        assignment(NEW.replace("attacks: on", "attacks: maybe"))
