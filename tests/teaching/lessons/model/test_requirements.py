"""What raftviz reads from the syntax tree of a condition."""

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.teaching.lessons.model.requirements import Requirement, parts_of, requirement_of


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("s1.Term<=2", [Requirement("term", ("S1",), "<=", 2)]),
        ('not has(leader, "x=1")', [Requirement("has", ("leader", "x=1"), "false")]),
        ("any_leader and up(S2)", [Requirement("any_leader"), Requirement("up", ("S2",))]),
        ("entry(S2, 1).term > S1.term", [Requirement("term", ("",), ">", None)]),
        ("up(S1) or up(S2)", [Requirement()]),
        ("not leaders == 1", [Requirement()]),
    ],
)
def test_a_condition_is_divided_into_requirements(text: str, expected: list[Requirement]) -> None:
    assert [*map(requirement_of, parts_of(parse_condition(text, 3)))] == expected
