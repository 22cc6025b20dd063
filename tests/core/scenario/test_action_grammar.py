"""Tests that each action has a text, and that the parser reads this text as the same action."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text, example_of, parts_of
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.statement_grammar import STATEMENTS
from raftviz.core.scenario.tokens import MAX_DURATION_US, MESSAGE_KINDS, MOST_CLIENTS
from raftviz.core.sim.actions import action as fields
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import Action, Target
from raftviz.core.sim.decisions.decision import DECISIONS
from raftviz.core.sim.links.network import LONGEST_DEADLINE_US, MOST_LOAD
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.server_settings import LONGEST_SETTING_US, SHORTEST_TIMER_US
from raftviz.raft.messages import MESSAGE_TYPES
from raftviz.raft.variants import VARIANTS
from tests.core.sim.placements import TWO_SITES
from tests.core.sim.worlds import HEAD, played

SERVERS = 9

# One line of text without quotation marks, so that it can be quoted.
lines = st.text(
    st.characters(exclude_characters='"', exclude_categories=("Cc", "Cs", "Zl", "Zp")), max_size=40
)
names = lines.filter(lambda text: text and text not in (*acts.ROLES, "*"))
targets = st.integers(1, SERVERS) | st.sampled_from(acts.ROLES) | names
ends = targets | st.just("*") | st.integers(-9, -1)
durations = st.integers(0, MAX_DURATION_US)
spans = st.tuples(durations, durations).map(lambda pair: (min(pair), max(pair)))
timers = st.integers(SHORTEST_TIMER_US, LONGEST_SETTING_US)
choices = st.builds(
    acts.MessageSelector, st.sampled_from(MESSAGE_KINDS), ends, ends, st.integers(1, 999_999)
)
sides = st.lists(targets, min_size=1, max_size=6, unique=True).flatmap(
    lambda servers: st.integers(0, len(servers) - 1).map(
        lambda at: tuple(tuple(side) for side in (servers[:at], servers[at:]) if side)
    )
)

STRATEGIES: dict[tuple[object, ...], st.SearchStrategy[object]] = {
    (Target,): targets,
    (fields.Targets,): st.lists(targets, min_size=1, max_size=9, unique=True).map(tuple),
    (fields.Receivers,): st.lists(targets, min_size=1, max_size=9, unique=True).map(tuple),
    (fields.SiteName,): lines,
    (fields.WholeSite,): lines,
    (fields.Flag,): st.booleans(),
    (fields.Switch,): st.booleans(),
    (fields.LastIndex,): st.integers(0, 1000),
    (Mishap,): st.sampled_from(Mishap),
    (fields.Learners,): st.lists(targets, max_size=9, unique=True).map(tuple),
    (Target, Target, bool): st.tuples(targets, targets, st.booleans()),
    (fields.Link,): st.tuples(targets, targets),
    (fields.Groups, bool): sides.flatmap(
        lambda groups: st.tuples(
            st.just(groups), st.booleans() if len(groups) == 2 else st.just(value=False)
        )
    ),
    (acts.MessageSelector,): choices,
    (fields.Duration,): durations,
    (fields.LatencyRange,): spans,
    (fields.TimeoutRange,): st.tuples(timers, timers).map(lambda pair: (min(pair), max(pair))),
    (fields.HeartbeatInterval,): timers,
    (fields.DiskRange,): st.tuples(st.just(0), timers),
    (fields.ApplyDelay,): st.just(0) | timers,
    (fields.ClockSpeed,): st.integers(100, 100_000).map(lambda part: part / 10_000),
    (fields.Interval,): st.just(0) | st.integers(1_000, MAX_DURATION_US),
    (fields.WriteRate,): st.integers(0, MOST_LOAD),
    (fields.Deadline,): st.integers(1_000, LONGEST_DEADLINE_US),
    (fields.Probability,): st.integers(0, 10**8).map(lambda part: part / 10**8),
    (fields.SeedNumber, bool): st.tuples(st.integers(1, 10**12), st.booleans()),
    (fields.CommandText,): lines,
    (fields.RequestClient,): st.integers(1, 9),
    (fields.AnyClient,): st.integers(1, MOST_CLIENTS),
    (fields.OptionName, fields.OptionValue): st.sampled_from(
        [(name, value) for name, values in acts.CHANGEABLE.items() for value in values]
    ),
    (fields.DecisionName, fields.DecisionAnswer): st.tuples(
        st.sampled_from(DECISIONS), st.integers(0, 1)
    ),
    (fields.VariantName, bool): st.tuples(st.sampled_from(list(VARIANTS)), st.booleans()),
}
"""Random values for each type of field."""


@st.composite
def actions(draw: st.DrawFn, kind: type[Action]) -> Action:
    """Generate actions of one kind. They can lack optional fields."""
    values: dict[str, object] = {}
    for part in parts_of(kind):
        if part.is_flag and [*values] == ["command"]:
            continue  # The word would be a part of the command.
        if not part.is_optional or draw(st.booleans()):
            values |= part.values(draw(STRATEGIES[part.types]))
    return kind(**values)


def test_actions_can_select_each_type_of_message() -> None:
    assert {*MESSAGE_TYPES} < {*MESSAGE_KINDS}


@pytest.mark.long
@pytest.mark.parametrize("kind", acts.ACTIONS, ids=lambda kind: kind.word)
def test_parsing_the_text_of_an_action_returns_the_same_action(kind: type[Action]) -> None:
    @given(actions(kind))
    def check(act: Action) -> None:
        assert act_from_text(act_to_text(act), SERVERS) == act

    check()


@given(st.integers(0, 10**10))
def test_each_parsed_probability_has_an_exact_text(part: int) -> None:
    text = f"{part / 10**10:.10f}"
    act = act_from_text(f"loss {text}", SERVERS)
    assert act_from_text(act_to_text(act), SERVERS) == act


@pytest.mark.parametrize("kind", acts.ACTIONS, ids=lambda kind: kind.word)
def test_the_example_of_each_action_is_valid(kind: type[Action]) -> None:
    assert isinstance(act_from_text(example_of(kind), 5), kind)


@pytest.mark.parametrize("kind", acts.ACTIONS, ids=lambda kind: kind.word)
def test_the_example_of_each_action_can_be_played(kind: type[Action]) -> None:
    played(f"{TWO_SITES}until leader\n{example_of(kind)}\nrun 1s\n")


def test_the_examples_of_all_other_lines_form_a_valid_scenario() -> None:
    lines = [form.example for form in STATEMENTS.values()]
    lines.insert(lines.index(STATEMENTS["site"].example), "site Rome S3 S4 S5")
    parse_scenario("\n".join((HEAD.rstrip(), *lines)))


@pytest.mark.parametrize("kind", acts.ACTIONS, ids=lambda kind: kind.word)
def test_the_description_of_each_action_is_a_sentence(kind: type[Action]) -> None:
    assert kind.meaning()[0].isupper()
    assert kind.meaning().endswith(".")


@pytest.mark.parametrize(
    ("text", "act"),
    [
        ("crash the leader", acts.Crash("leader")),
        ("crash a follower", acts.Crash("follower")),
        ('crash "the old leader"', acts.Crash("the old leader")),
        ("request x=1", acts.Request("x=1")),
        ("request get x", acts.Request("get x")),
        ("request x=1 from C2 to S3", acts.Request("x=1", 3, 2)),
        ('request "from to as"', acts.Request("from to as")),
        ('request say "to" to S1', acts.Request("say to", 1)),
        ("partition S1 S2 | S3", acts.Partition(((1, 2), (3,)))),
        ("partition S1 S2 -> S3", acts.Partition(((1, 2), (3,)), one_way=True)),
        ("cut S1 → S2", acts.Cut(1, 2)),
        ("cut S1 ↔ S2", acts.Cut(1, 2, both=True)),
        (
            "drop 3rd message * -> leader",
            acts.Drop(acts.MessageSelector("message", "*", "leader", 3)),
        ),
        ("drop ClientResponse S1 -> C1", acts.Drop(acts.MessageSelector("ClientResponse", 1, -1))),
        (
            "delay Heartbeat S1 -> S2 by 1.5s",
            acts.Delay(acts.MessageSelector("Heartbeat", 1, 2), 1_500_000),
        ),
        ("loss 0.1", acts.SetLoss(0.1)),
        ("loss 10% on S1 <-> S2", acts.SetLoss(0.1, (1, 2))),
        ("latency 10..15ms", acts.SetLatency((10_000, 15_000))),
        ("latency 1ms–2s", acts.SetLatency((1_000, 2_000_000))),
        ("latency 250us", acts.SetLatency((250, 250))),
        ("requests off", acts.SetRequests(0)),
        ("heal   # at last", acts.Heal()),
        ("members S1 S2 the leader", acts.ChangeMembers((1, 2, "leader"))),
        ("transfer a follower", acts.TransferLeadership("follower")),
        ("option check_quorum off", acts.SetOption("check_quorum", value=False)),
        ("option reads lease", acts.SetOption("reads", "lease")),
    ],
)
def test_texts_are_parsed_as_the_expected_actions(text: str, act: Action) -> None:
    assert act_from_text(text, SERVERS) == act


@pytest.mark.parametrize(
    ("act", "text"),
    [
        (acts.Request("x=1", 2, 3), "request x=1 to S2 from C3"),
        (acts.Request("x=to"), "request x=to"),
        (acts.Request("walk to town"), 'request "walk to town"'),
        (acts.Crash("leader"), "crash leader"),
        (acts.Cut(1, 2, both=True), "cut S1 <-> S2"),
        (acts.Drop(acts.MessageSelector("RequestVote", 3, 1)), "drop RequestVote S3 -> S1"),
        (
            acts.Drop(acts.MessageSelector("RequestVote", "*", 1, 12)),
            "drop 12th RequestVote * -> S1",
        ),
        (acts.SetLatency((10_000, 15_000)), "latency 10ms..15ms"),
        (acts.SetLoss(0.125), "loss 12.5%"),
        (acts.SetLoss(1.0), "loss 100%"),
        (acts.SetRequests(0), "requests off"),
    ],
)
def test_actions_have_the_expected_texts(act: Action, text: str) -> None:
    assert act_to_text(act) == text


@pytest.mark.long
@pytest.mark.parametrize("kind", acts.ACTIONS, ids=lambda kind: kind.word)
def test_all_servers_in_an_action_can_be_replaced(kind: type[Action]) -> None:
    @given(actions(kind))
    def check(act: Action) -> None:
        replaced = act.with_targets(lambda target: f"<{target}>")
        assert replaced.targets == tuple(f"<{target}>" for target in act.targets)
        assert act.with_targets(lambda target: target) == act

    check()
