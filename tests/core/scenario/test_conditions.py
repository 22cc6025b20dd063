"""Tests of conditions: their names, functions and error messages."""

import pytest

from raftviz.core.scenario.condition_fields import ATTRIBUTES
from raftviz.core.scenario.condition_functions import FUNCTIONS
from raftviz.core.scenario.condition_names import NAMES
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.state_view import StateView
from raftviz.core.sim.world import World
from raftviz.system.input_errors import ScriptError
from tests.core.recordings.recording_builder import read
from tests.core.sim.whiteboards import COMMITTED
from tests.core.sim.worlds import a_world, do, led_by, played, run, wait


def holds(scene: StateView, text: str) -> bool:
    """Return whether a condition is true for a state."""
    return parse_condition(text, len(scene.hosts)).holds(scene)


@pytest.fixture
def world() -> World:
    """Return a cluster with the leader S1. S4 has crashed, and S5 is paused and lacks x=1."""
    world = led_by(1)
    do(world, "crash S4", "pause S5", "request x=1 to S1")
    wait(world, "answered == 1 and S2.commit_index == 2 and S3.commit_index == 2")
    return world


TRUE = [
    "leader",
    "leader == S1",
    "S1 == leader",
    "not (leader == S2)",
    "leader != S2",
    "leader.id == 1",
    "any_leader",
    "leaders == 1",
    "leaders >= 1",
    "0 < leaders < 2",
    "leaders + followers > 5 / 2",
    "followers × 3 // 4 - 2 == -leaders",
    "not (1 / candidates > 0)",
    "candidates == 0",
    "followers == 2",
    "term == 1",
    "term >= 1.0",
    "leader.term == 1",
    "S1.current_term == S2.term",
    "S2.voted_for == 1",
    'S1.role == "leader"',
    "S2.role == 'follower'",
    "S1.commit_index == 2 and S1.last_applied == 2",
    "S1.last_log_index == 2",
    "S1.last_log_term == 1",
    "S5.last_log_index < leader.last_log_index",
    "time > 0",
    "messages >= 0",
    "not partitioned",
    "answered == 1",
    "waiting == 0",
    "crashed(S4)",
    "paused(S5)",
    "up(S1) and not up(S4) and not up(S5)",
    "up(leader)",
    "votes(S1) == 0",
    'committed("x=1")',
    "committed x=1",
    "committed x=1 and leader",
    'copies("x=1") == 3',
    "copies x=1 == 3",
    'copies("y=1") == 0',
    "True",
    "1 == 1 or nonsense == 2".replace("nonsense", "term"),
    "logs_agree",
]

FALSE = [
    "leader == S2",
    "candidates",
    "leaders > 1",
    "partitioned",
    "waiting",
    "crashed(S1)",
    "committed x=2",
    'committed("x=")',
    "S1.term > 1",
    "S1.term < S2.term",
    "False",
    "not leader",
    "leader and candidates",
]


@pytest.mark.parametrize("text", TRUE)
def test_the_condition_is_true(world: World, text: str) -> None:
    assert holds(world, text)


@pytest.mark.parametrize("text", FALSE)
def test_the_condition_is_false(world: World, text: str) -> None:
    assert not holds(world, text)


@pytest.mark.parametrize(
    "text",
    [
        "leader",
        "any_leader",
        "leader == S1",
        "leader.term >= 0",
        "leader.term < 9",
        "leader.commit_index == S1.commit_index",
        "up(leader)",
        "crashed(leader)",
        "votes(leader) > 0",
    ],
)
def test_conditions_on_a_missing_leader_are_false(text: str) -> None:
    assert not holds(a_world(3), text)


def test_conditions_can_be_evaluated_for_states_in_the_history(world: World) -> None:
    scenes = StateCursor(world.history, world.branch, 0)
    assert not holds(scenes, "leader")
    assert holds(scenes.at(len(world.branch)), "committed x=1")


def test_logs_agree_only_if_all_entries_are_committed() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "S1.last_log_index == 2")
    assert not holds(world, "logs_agree")


def test_logs_agree_even_if_only_one_server_has_a_snapshot() -> None:
    world = led_by(1)
    do(world, "compact S2")
    assert world.hosts[2].server.log != world.hosts[1].server.log
    assert holds(world, "logs_agree")


def test_a_condition_can_count_the_votes_of_a_candidate() -> None:
    world = a_world(5)
    do(world, "timeout S2")
    assert holds(world, "votes(S2) == 1 and candidates == 1")


def test_a_condition_can_check_for_a_partition() -> None:
    world = a_world(3)
    do(world, "partition S1 | S2 S3")
    assert holds(world, "partitioned")


def test_leader_means_the_leader_with_the_highest_term() -> None:
    world = led_by(1)
    do(world, "partition S1 | S2 S3 S4 S5")
    wait(world, "leaders == 2")
    assert holds(world, "leader.term > S1.term and S1.role == 'leader'")


def test_an_entry_on_a_crashed_leader_counts_as_a_copy_but_not_as_committed() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, "copies x=1 == 1")
    run(world, 3)
    do(world, "crash S1")
    assert holds(world, "copies x=1 >= 1")
    assert not holds(world, "committed x=1")


@pytest.mark.parametrize("name", [*NAMES, "S1", *(f"S1.{name}" for name in ATTRIBUTES)])
def test_each_name_can_be_used_in_a_condition(world: World, name: str) -> None:
    parse_condition(name, 5).holds(world)


@pytest.mark.parametrize("name", FUNCTIONS)
def test_the_example_of_each_function_is_a_valid_condition(world: World, name: str) -> None:
    text = FUNCTIONS[name].example
    assert text.startswith(f"{name}(")
    parse_condition(text, 5).holds(world)


def test_each_name_and_function_has_a_description() -> None:
    assert all(name.meaning for name in (*NAMES.values(), *ATTRIBUTES.values()))
    assert all(function.meaning for function in FUNCTIONS.values())


def test_conditions_can_use_the_number_and_time_of_actions(world: World) -> None:
    assert holds(world, "did(crash) == 1 and did('request') == 1 and did(restart) == 0")
    assert holds(world, "time_since(crash) == time_since(pause)")
    assert holds(world, "0 < time_since(crash) < 5000")
    assert not holds(world, "time_since(heal) < 1e9")


def test_actions_without_an_effect_and_actions_of_earlier_steps_do_not_count() -> None:
    world = led_by(1)
    do(world, "crash S4", "crash S4")
    assert holds(world, "did(crash) == 1")
    _, since = world.place
    later = StateCursor(world.history, world.branch, since, since)
    assert not holds(later, "did(crash) >= 1")
    do(world, "crash S5")
    assert holds(later.at(len(world.branch)), "did(crash) == 1")


def test_did_counts_the_actions_of_the_branch_and_those_before_its_start() -> None:
    world = led_by(1)
    do(world, "crash S4")
    fork = len(world.branch)
    do(world, "crash S5")
    other = World.at(world.history, world.branch, count=fork, new_branch="other")
    do(other, "restart S4")
    assert holds(other, "did(crash) == 1 and did(restart) == 1")


def test_conditions_can_use_logs_votes_and_the_indexes_of_the_leader(world: World) -> None:
    assert holds(world, "has(S1, 'x=1') and not has(S4, 'x=1') and term_at(S1, 2) == 1")
    assert holds(world, "match_index(S2) == 2 and next_index(S2) == 3 and match_index(S5) < 2")
    assert not holds(world, "term_at(S1, 99) >= 0")
    assert holds(world, "voted(S2, S1) and not voted(S2, S3)")
    assert holds(world, "majority == 3 and servers == 5")


def test_refusals_count_only_the_votes_that_a_log_has_cost() -> None:
    moves = f"{COMMITTED}; elect S4 with S1; elect S4 with S1 S2 S5; elect S4 with S3"
    scene = played(f"cluster 5 no_op=off\nwhiteboard on\n{moves}".replace("; ", "\n")).world
    assert holds(scene, "refusals(S4) == 3 and refusals(S1) == 0")


def test_a_condition_can_read_the_state_machines_of_running_servers(world: World) -> None:
    assert holds(world, "value(S1, 'x') == '1' and value(S1, 'x') == value(S2, 'x')")
    assert not holds(world, "value(S1, 'nothing')")
    do(world, "crash S2")
    assert not holds(world, "value(S2, 'x') == '1'")


def test_acknowledged_counts_the_responses_that_the_leader_received() -> None:
    world = a_world(3)
    assert not holds(world, "acknowledged(1) >= 0")
    do(world, "timeout S1")
    wait(world, "leader == S1")
    assert holds(world, "acknowledged(1) == 0")
    wait(world, "acknowledged(1) == 1")
    assert holds(world, "match_index(S2) == 1 or match_index(S3) == 1")
    wait(world, "acknowledged(1) == 2")


def test_in_flight_counts_messages_by_type() -> None:
    world = a_world(5)
    do(world, "timeout S2")
    wait(world, "in_flight(RequestVote) >= 1")
    assert holds(world, "in_flight(RequestVote) == 4 and in_flight(message) == 4")
    assert holds(world, "in_flight(AppendEntries) == 0 and most_votes == 1")


def test_a_server_is_not_durable_until_its_state_is_on_disk() -> None:
    world = a_world(3)
    do(world, "timeout S2")
    assert not holds(world, "durable(S2)")
    assert holds(world, "durable(S1)")


def test_a_server_does_not_reach_another_server_over_a_cut_link() -> None:
    world = a_world(3)
    do(world, "cut S1 -> S2")
    assert holds(world, "not reaches(S1, S2) and reaches(S2, S1)")


def test_conditions_can_use_the_members_during_a_change() -> None:
    player = played("""cluster 4 members=3
expect voters == 3 and majority == 2 and not S4.is_voter
until leader and logs_agree
members S1 S2 S3 S4
until S4.is_learner within 1s
expect learners == 1 and voters == 3
until S4.is_voter within 1s
expect learners == 0 and majority == 3
until logs_agree within 1s
members S1 S2
until joint_consensus within 1s
expect voters == 4
until not joint_consensus within 1s
expect voters == 2 and not S4.is_voter
""")
    assert player.failures == []


def test_a_condition_uses_the_current_value_of_an_option() -> None:
    player = played("""cluster 3 pre_vote=on
expect option(pre_vote) and option(reads) == "log"
option reads lease
option pre_vote off
expect not option(pre_vote) and option(reads) == "lease"
""")
    assert player.failures == []


# Invalid conditions

INVALID = [
    ("leader.__class__", "a server has no field named “__class__”"),
    ("leader.server", "a server has no field named “server”"),
    ("S1.term.__class__", "a server has no field named “__class__”"),
    ("().__class__.__bases__", "“()” isn't allowed"),
    ("__import__('os')", "unknown function “__import__”"),
    ("open('/etc/passwd')", "unknown function “open”"),
    ("exec('1')", "unknown function “exec”"),
    ("leader.evaluate()", "unknown function “leader.evaluate”"),
    ("crashed(S1)(S2)", "unknown function “crashed(S1)”"),
    ("up(*S1)", "isn't allowed in a condition"),
    ("up(S1, S2)", "“up” takes 1 argument, as in up(S1)"),
    ("up(server=S1)", "“up” takes 1 argument"),
    ("up()", "“up” takes 1 argument"),
    ("crashd(S1)", "Did you mean “crashed”?"),
    ("[s for s in leader]", "isn't allowed in a condition"),
    ("{S1: S2}", "isn't allowed in a condition"),
    ("[S1]", "isn't allowed in a condition"),
    ("(S1, S2)", "isn't allowed in a condition"),
    ("lambda: leader", "isn't allowed in a condition"),
    ("(x := 1)", "isn't allowed in a condition"),
    ("leader if leader else S1", "isn't allowed in a condition"),
    ("f'{leader}'", "isn't allowed in a condition"),
    ("b'x'", "isn't allowed in a condition"),
    ("1j", "isn't allowed in a condition"),
    ("None", "isn't allowed in a condition"),
    ("...", "isn't allowed in a condition"),
    ("9 ** 9 ** 9", "isn't allowed in a condition"),
    ("'x' * 10 == 1", '“"x"” isn\'t a number'),
    ("leader + 1 == 2", "“leader” isn't a number"),
    ("term % 2 == 1", "isn't allowed in a condition"),
    ("term + 1", "a condition must be true or false"),
    ("leader and -term", "a condition must be true or false"),
    ("leader is S1", "isn't allowed in a condition"),
    ("S1 in leader", "isn't allowed in a condition"),
    ("S1[0]", "isn't allowed in a condition"),
    ("await leader", "isn't allowed in a condition"),
    ("leader = S1", "can't read the condition"),
    ("leader; term", "can't read the condition"),
    ("leader ==", "can't read the condition"),
    ("", "can't read the condition"),
    ("(((", "can't read the condition"),
    ("(" * 400, "can't read the condition"),
    ("S6", "unknown server S6: the cluster has only 5 servers"),
    ("S0", "unknown server S0"),
    ("sever", "unknown name “sever”"),
    ("canidates", "Did you mean “candidates”?"),
    ("term < " + "9" * 600, "the condition is longer than 500 characters"),
    ("not " * 110 + "leader", "the condition has more than 100 names"),
    (" or ".join(["0<1"] * 50), "the condition has more than 100 names"),
]


@pytest.mark.parametrize(("text", "words"), INVALID)
def test_an_invalid_condition_is_an_error(text: str, words: str) -> None:
    with pytest.raises(ScriptError) as caught:
        parse_condition(text, 5, 7, 3)
    assert words in caught.value.message
    assert (caught.value.line, caught.value.column) == (7, 3)


@pytest.mark.parametrize("text", ["crashed(3)", "up('S1')", "votes(term)", "S1.term.term > 1"])
def test_a_function_for_servers_rejects_other_values(world: World, text: str) -> None:
    with pytest.raises(ScriptError, match=r"(expects|must follow) a server"):
        parse_condition(text, 5).holds(world)


def test_a_condition_can_contain_a_very_large_number(world: World) -> None:
    assert holds(world, "term < " + "9" * 450)
    assert holds(world, "term < 1e999")


ALWAYS_EQUAL_OR_NEVER = [
    ('leader.role != "Leader"', '"follower", "pre-candidate", "candidate" or "leader"'),
    ("S1.role > S2.term", '"follower", "pre-candidate", "candidate" or "leader"'),
    ("S1.role == leader", '"follower", "pre-candidate", "candidate" or "leader"'),
    ("S1.role == follower", "quotation marks"),
    ('option(reads) == "leases"', '"log", "index", "lease" or "local"'),
    ('option(pre_vote) == "on"', "True or False"),
    ("2 == any_leader", "True or False"),
    ('"99" > leader.term', "a number"),
    ('1 <= time_since(crash) < "5"', "a number"),
    ('leader == "S3"', "a server, such as S3"),
    ("value(S2, 'x') == 1", 'such as "1"'),
    ("committed(1)", 'such as "x=1"'),
    ("term_at(S2, '3') == 1", "a number"),
    ('"leader.term >= 99"', "with no quotation marks"),
    ('S1.role == "leader" or "candidate"', "Write a full comparison"),
    ("leaders == 1 or 2", "Write a full comparison"),
    ("not 'leader'", "Write a full comparison"),
]


@pytest.mark.parametrize(("text", "words"), ALWAYS_EQUAL_OR_NEVER)
def test_a_condition_that_is_always_true_or_always_false_is_an_error(text: str, words: str) -> None:
    with pytest.raises(ScriptError) as caught:
        parse_condition(text, 5)
    assert words in caught.value.message


# Unknown values in recordings


@pytest.mark.parametrize(
    ("condition", "fulfilled"),
    [
        ("S1.term == 0", False),
        ("S1.term >= 0", False),
        ('S1.role == "follower"', False),
        ("S1.commit_index < 5", False),
        ("S1.last_log_index == 0", False),
        ("up(S1) or crashed(S1)", False),
        ("followers > 1", False),
        ("logs_agree", False),
        ("S2.term == 4", True),
        ('S2.role == "follower"', True),
        ("followers == 1 and up(S2)", True),
    ],
)
def test_a_comparison_with_an_unknown_value_is_false(condition: str, fulfilled: bool) -> None:
    told = {"status": "up", "role": "follower", "current_term": 4}
    found = read({"kind": "note", "part": "S2", "time_us": 0, "state": told}).history

    assert holds(StateCursor(found, found.root, 1), condition) is fulfilled


TWO_LEADERS = """raft 1
cluster 3 disk=0 no_op=off
variant vote_reset_in_term
cut S1 <-> S3
timeout S1
until leader == S1
run 30ms
timeout S3
until violated(election_safety) within 1s
"""


def test_a_scenario_can_wait_until_a_property_is_violated() -> None:
    session = Session.of_scenario(parse_scenario(TWO_LEADERS))
    session.go_to_end()
    branch, count, checker = session.branch, session.count, session.checker
    for since, violated in ((0, True), (count, False)):
        scene = StateCursor(session.history, branch, count, since, checker)
        assert holds(scene, "violated(election_safety)") is violated
        assert not holds(scene, "violated(log_matching)")


@pytest.mark.parametrize(
    "name", ["exactly_once_execution", "correct_responses", "applied_in_order"]
)
def test_a_command_that_ran_twice_also_fulfills_conditions_with_its_former_properties(
    name: str,
) -> None:
    text = (
        "raft 1\ncluster 1\nvariant no_sessions\ntimeout S1\nuntil leader\nrequest x=1 to S1 from C1\n"
        f"wake C1\nuntil violated({name}) within 1s\n"
    )
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    scene = StateCursor(session.history, session.branch, session.count, 0, session.checker)
    assert holds(scene, f"violated({name})")


@pytest.mark.parametrize(
    ("typed", "correct"),
    [
        ("leaders = 1", "leaders == 1"),
        ("leaders => 1", "leaders >= 1"),
        ("leaders <> 1", "leaders != 1"),
        ("leader && leaders == 1", "leader and leaders == 1"),
        ("leader || paused(S1)", "leader or paused(S1)"),
        ("!crashed(S1)", "not crashed(S1)"),
        ("crashed S1", "crashed(S1)"),
    ],
)
def test_the_error_for_the_syntax_of_another_language_shows_the_correct_form(
    typed: str, correct: str
) -> None:
    with pytest.raises(ScriptError) as caught:
        parse_condition(typed, 3)
    assert f"“{correct}”" in caught.value.message


@pytest.mark.parametrize(("server", "expected"), [("S1", False), ("S2", True)])
def test_linearizable_is_false_from_the_response_to_a_stale_read_on(
    server: str, expected: bool
) -> None:
    world = led_by(1, 3)
    do(world, "option reads local", "partition S1 | S2 S3", "timeout S2")
    wait(world, "leader == S2")
    do(world, "request x=1 to S2")
    wait(world, "answered == 1")
    do(world, f"request get x to {server}")
    wait(world, "answered == 2")
    condition, count = parse_condition("linearizable", 3), len(world.branch)
    scenes = StateCursor(world.history, world.branch, count)
    assert condition.holds(world) is expected
    assert condition.holds(scenes) is expected
    assert condition.holds(scenes.at(count - 1))
