"""A printed call shows every value that the student's function can have depended on."""

import pytest

from raftviz.raft.log import Log
from raftviz.teaching.write_raft.exercises import EXERCISES, sample_arguments, wrong_example
from raftviz.teaching.write_raft.value_text import named_arguments
from tests.teaching.write_raft.trials import try_rule

RULE = "replicated_index"
HEAD = f"def {RULE}(boss, configuration):\n"


def shown(code: str, rule: str = RULE) -> dict[str, str]:
    return dict(named_arguments(rule, sample_arguments(EXERCISES[rule]), code))


def test_an_attribute_that_the_function_never_reads_is_left_out():
    code = f"{HEAD}    return max(boss.match_index.values())"
    assert [*shown(code)] == ["leader.match_index", "configuration.voters"]


def test_an_attribute_that_the_function_reads_is_shown():
    code = f"{HEAD}    return len(boss.next_index)"
    assert [*shown(code)] == ["leader.match_index", "leader.next_index", "configuration.voters"]


@pytest.mark.parametrize(
    "code",
    [
        f"{HEAD}    return helper(boss)",
        f"{HEAD}    return getattr(boss, 'batched')",
        f"@wrapped\n{HEAD}    return 0",
        f"def {RULE}(*arguments): return 0",
        f"{RULE} = lambda leader, configuration: 0",
    ],
)
def test_an_object_that_could_be_read_in_any_way_is_shown_whole(code):
    assert shown(code).keys() >= {"leader.next_index", "leader.flow", "leader.batched"}


def test_a_property_shows_the_fields_behind_it():
    code = "def must_persist(before, after): return after.leader_id > 0"
    assert "leader_id=2" in shown(code, "must_persist")["after.role"]


def test_commands_are_shown_to_a_function_that_reads_them():
    code = "def merge_entries(log, entries): return log[1].command"
    assert "x=1" in shown(code, "merge_entries")["log"]


def test_a_long_log_shows_all_its_terms():
    terms = (1,) * 50 + (2,)
    (_, text), *_ = named_arguments("entries_match", (Log.of_terms(*terms), 0, 0))
    assert text == f"Log.of_terms{terms}"


def test_a_wrong_example_shows_values_instead_of_variables():
    assert "request.leader_commit=5" in wrong_example("commit_index_from", lambda *_: 0)


def test_an_error_shows_the_attribute_that_caused_it():
    failure = try_rule(f"{HEAD}    return boss.next_index[1]")
    assert ("leader.next_index", "{2: 4, 3: 3}") in failure.arguments


@pytest.mark.slow
def test_a_blamed_call_shows_the_attributes_that_the_function_reads():
    finding = try_rule(f"{HEAD}    return max(boss.next_index.values(), default=1)")
    assert "leader.next_index" in dict(finding.run.call.arguments)
