"""Tests that each rule of the algorithm is necessary: without the rule, a property is violated.

Most rules have a variant with its own script. ``BREAKS`` contains the other rules. If you add a rule,
add a variant or an item of ``BREAKS``. ``test_alternatives`` covers the rules that only alternatives change.
"""

import attrs
import pytest

from raftviz.raft.quorum import majority
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.variants import VARIANTS, variant_named
from raftviz.raft.variants.variant import Replacement
from tests.raft.extensions.incorrect_rules import MISTAKES
from tests.raft.variants.alternative_effects import EFFECTS, HARM
from tests.raft.variants.message_scripts import ROWS, ScriptRunner, parse_script
from tests.raft.variants.variant_scenarios import CASES, VIOLATIONS


@attrs.frozen
class Break:
    """An incorrect rule, and a script in which it violates the property named by ``violates``.

    ``given`` contains the other rules. With the correct rule, the script violates no property.
    """

    rule: str
    replacement: Replacement
    violates: str
    script: str
    servers: int = 3
    pipeline: int = 2
    given: Rules = RULES

    def violated_properties(self, rules: Rules) -> set[str]:
        """Return the properties that the script violates with these rules."""
        play = ScriptRunner.of(self.servers, rules, pipeline=self.pipeline).play(
            parse_script(self.script)
        )
        if self.violates.startswith("liveness"):
            play.look_for_progress()
        return {*play.watch.violations}


S1_LEADS = "timeout 1; deliver RequestVote 1>2; deliver VoteReply 2>1; lose_all;"

BREAKS = [
    Break(
        # S1 counts a vote of term 1 in term 2. The voter S2 can still vote for S3 in term 2.
        "accepts_term",
        lambda current, theirs: True,
        "ElectionSafety",
        """timeout 1; deliver RequestVote 1>2; timeout 1; deliver VoteReply 2>1
        timeout 3; timeout 3; deliver RequestVote 3>2 nth=1; deliver VoteReply 2>3""",
    ),
    Break(
        # Servers keep their vote in later terms, so they never vote for another candidate.
        "vote_in_term",
        lambda voted_for, current, new: voted_for,
        "liveness:no leader",
        S1_LEADS + "crash 1; timeout 3; settle 2 3; timeout 3; settle 2 3; timeout 2; settle 2 3",
    ),
    Break(
        # S2 votes for S1 and S3 in the same term.
        "may_vote",
        lambda voted_for, candidate: True,
        "ElectionSafety",
        """timeout 1; timeout 3; deliver RequestVote 1>2; deliver VoteReply 2>1
        deliver RequestVote 3>2; deliver VoteReply 2>3""",
    ),
    Break(
        # Two servers elect S1, and the other two servers elect S3.
        "quorum",
        lambda voters, configuration: len(voters) >= majority(len(configuration.voters) - 1),
        "ElectionSafety",
        """timeout 1; timeout 3; deliver RequestVote 1>2; deliver VoteReply 2>1
        deliver RequestVote 3>4; deliver VoteReply 4>3""",
        servers=4,
    ),
    Break(
        # S3 appends entry 2 of term 2, although its entry 1 differs from the leader's.
        "entries_match",
        lambda log, index, term: True,
        "LogMatching",
        """timeout 3; deliver RequestVote 3>2; deliver VoteReply 2>3; lose_all; client 3 x
        timeout 1; timeout 1; deliver RequestVote 1>2 nth=1; deliver VoteReply 2>1; lose_all
        client 1 y; replicate 1>3; drop AppendEntries 1>3
        client 1 z; replicate 1>3; deliver AppendEntries 1>3""",
    ),
    Break(
        # The follower acknowledges entry 1, but the leader sends entry 1 again.
        "next_index_after_success",
        lambda next_index, match_index: next_index,
        "liveness:follower stuck",
        S1_LEADS
        + """client 1 a; client 1 b; replicate 1>2 limit=1; settle 1 2
        replicate 1>2 limit=1; settle 1 2""",
        pipeline=1,
    ),
    Break(
        # The follower's log is empty, but the leader never sends entry 1.
        "back_off",
        lambda log, match_index, response: response.conflict_index + 1,
        "liveness:follower stuck",
        S1_LEADS
        + """client 1 a; client 1 b; replicate 1>2; settle 1 2; crash 1
        timeout 2; settle 2 3; timeout 2; settle 2 3
        replicate 2>3; settle 2 3; replicate 2>3; settle 2 3; replicate 2>3; settle 2 3""",
    ),
    Break(
        # S3 has acknowledged entries 1 and 2. Then it receives a late snapshot of entry 1.
        "retains_suffix",
        lambda log, index, term: False,
        "LeaderCompleteness",
        S1_LEADS
        + """client 1 a; client 1 b; replicate 1>3; deliver AppendEntries 1>3
        replicate 1>2 limit=1; settle 1 2; compact 1 through=1; replicate 1>3
        deliver AppendReply 3>1; deliver InstallSnapshot 1>3
        crash 1; timeout 2; settle 2 3; timeout 2; settle 2 3""",
        pipeline=1,
    ),
    Break(
        # S3 has committed entry 2, and receives an old request with a different entry 2.
        # Because of a second bug, S3 does not reject this request as stale.
        "keeps_committed",
        lambda conflict, commit_index: True,
        "CommittedDurable",
        S1_LEADS
        + """client 1 a; replicate 1>2; settle 1 2; replicate 1>3; settle 1 3
        client 1 x; replicate 1>3
        timeout 2; deliver RequestVote 2>3; deliver VoteReply 3>2
        client 2 y; replicate 2>3; settle 2 3; replicate 2>3; settle 2 3
        deliver AppendEntries 1>3""",
        given=attrs.evolve(RULES, accepts_leader=VARIANTS["stale_term_accepted"].replacement),
    ),
]
each_break = pytest.mark.parametrize("case", BREAKS, ids=[case.rule for case in BREAKS])


@each_break
def test_the_correct_rule_violates_no_property(case: Break) -> None:
    assert case.violated_properties(case.given) == set()


@each_break
def test_the_incorrect_rule_violates_a_property(case: Break) -> None:
    changes: dict[str, Replacement] = {case.rule: case.replacement}

    assert case.violates in case.violated_properties(attrs.evolve(case.given, **changes))


@pytest.mark.parametrize("rule", [field.name for field in attrs.fields(Rules)])
def test_each_rule_has_a_test_that_fails_without_it(rule: str) -> None:
    shown = {*VIOLATIONS, *(row["variant"] for row in ROWS), *(case.variant for case in CASES)}
    by_variant = {v.rule for v in VARIANTS.values() if v.name in shown}
    by_variant |= {variant_named(name).rule for name in (*HARM, *EFFECTS)}

    assert rule in by_variant | {case.rule for case in BREAKS} | MISTAKES.keys(), (
        f"no test fails without the rule {rule}: write a variant with a script, or a Break"
    )
