"""Tests of the rule book: its texts, its links to the code, and the events that follow each rule."""

import re
from collections import Counter

import attrs
import pytest

from raftviz.core.reference.rulebook import CHAPTERS, RULES, fired
from raftviz.core.reference.source_code import SourceMissingError, source_of
from raftviz.core.sim.clients import client
from raftviz.core.sim.events import Lost, TimedOut
from raftviz.core.sim.history import Record
from raftviz.core.sim.secrecy.sources import of_beginner
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft import reasons as because
from raftviz.raft import rules
from raftviz.raft.cluster import Options
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Reason
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from tests.core.sim.worlds import a_world, do, led_by, wait
from tests.raft.reason_examples import ONE_OF_EACH
from tests.ui.worlds import step_until, world

REASONS = {
    key: value
    for module in (because, extensions, client)
    for key, value in vars(module).items()
    if isinstance(value, Reason)
}


class TestContents:
    @pytest.mark.parametrize("reason", REASONS.values(), ids=REASONS)
    def test_each_reason_of_an_event_belongs_to_exactly_one_rule(self, reason: Reason) -> None:
        assert sum(reason in rule.reasons for rule in RULES.values()) == 1

    @pytest.mark.parametrize("rule", RULES.values(), ids=RULES)
    def test_each_rule_has_a_text_a_section_and_events(self, rule: object) -> None:
        assert isinstance(rule, type(RULES["commit"]))
        assert rule.text.endswith((".", "?"))
        assert "  " not in rule.text
        assert all(
            s.startswith(("§", "Figure", "diss", because.RAFTVIZ_RULE))
            for s in rule.section.split(", ")
        )
        assert rule.reasons or rule.seen_in

    @pytest.mark.parametrize("rule", RULES.values(), ids=RULES)
    def test_the_source_code_of_each_rule_exists(self, rule: object) -> None:
        assert isinstance(rule, type(RULES["commit"]))
        assert rule.code
        for thing in rule.code:
            source = source_of(thing)
            assert source.path.startswith(("raftviz/raft/", "raftviz/core/sim/clients/client.py"))
            assert thing.__name__ in source.text.partition(":\n")[0]
            assert source.line > 1

    def test_the_rule_book_shows_every_replaceable_rule(self) -> None:
        shown = {thing for rule in RULES.values() for thing in rule.code}

        assert [f.name for f in attrs.fields(rules.Rules) if f.default not in shown] == []

    def test_chapters_are_in_the_order_of_figure_2(self) -> None:
        boxes = [chapter.title.partition(" · ")[0] for chapter in CHAPTERS]

        assert list(dict.fromkeys(boxes))[:4] == [
            "State",
            "AppendEntries RPC",
            "RequestVote RPC",
            "Rules for Servers",
        ]

    def test_no_two_rules_have_the_same_text(self) -> None:
        texts = [rule.text for rule in RULES.values()]

        assert len(set(texts)) == len(texts) == sum(len(chapter.rules) for chapter in CHAPTERS)

    @pytest.mark.usefixtures("shipped")
    def test_the_lesson_of_each_rule_exists(self) -> None:
        lessons = {summary.name for summary in shipped_summaries()}

        assert {rule.lesson for rule in RULES.values() if rule.lesson} <= lessons

    def test_plain_words_have_none_of_the_papers_identifiers(self) -> None:
        identifier = re.compile(r"\b[a-z]+[A-Z]|\[|[<>=≥]")

        assert [rule.id for rule in RULES.values() if identifier.search(rule.plain)] == []

    def test_a_beginner_gets_only_the_title(self) -> None:
        rule = RULES["commit"]

        assert rule.text_for(of_beginner(frozenset({"log_checks"}))) == f"{rule.title}."
        assert rule.text_for(of_beginner(frozenset())) == rule.text

    def test_missing_source_code_is_reported(self) -> None:
        with pytest.raises(SourceMissingError, match="doesn't include the file"):
            source_of(_from_nowhere())


def _from_nowhere() -> type:
    return type("Ghost", (), {"__module__": "raftviz.raft.ghost"})


def newest(seen: World) -> Record:
    return seen.branch[len(seen.branch) - 1]


class TestRulesOfEvents:
    def test_an_election_timeout_follows_the_rule_for_starting_an_election(self) -> None:
        seen = step_until(
            world(), lambda w: len(w.branch) > 0 and isinstance(newest(w).event, TimedOut)
        )

        assert {"start-election", "current-term", "voted-for"} <= set(fired(newest(seen)))

    @pytest.mark.parametrize("key", ONE_OF_EACH)
    def test_an_event_with_a_reason_follows_its_rule(self, key: str) -> None:
        reason = getattr(because, key)
        told = [b.reason for b in ONE_OF_EACH[key].because]

        assert reason in told
        assert reason.rule in RULES

    def test_a_lost_message_follows_no_rule(self) -> None:
        seen = led_by(1)
        do(seen, "loss 100%")
        lost = step_until(seen, lambda w: isinstance(newest(w).event, Lost))

        assert fired(newest(lost)) == ()

    def test_a_repeated_command_follows_the_rule_to_execute_each_command_once(self) -> None:
        # The client times out and sends its request again, so the log contains the command twice.
        seen = led_by(1, servers=3, client_timeout_us=ms(20))
        do(seen, "request x=1 to S1")
        seen.run_until(seen.time_us + ms(500))
        times = Counter(rule for record in seen.branch.records() for rule in fired(record))

        assert times["execute-once"]
        assert times["be-answered"]

    @pytest.mark.parametrize(("leader", "is_new"), [(1, False), (2, True)])
    def test_a_new_leader_must_commit_an_entry_before_it_changes_the_members(
        self, leader: int, is_new: bool
    ) -> None:
        seen = led_by(1, servers=4, options=Options(no_op=False))
        do(seen, "request x=1 to S1")
        wait(seen, "logs_agree and S1.commit_index == 1")
        do(seen, f"timeout S{leader}" if is_new else "members S1 S2 S3")
        wait(seen, f"leader == S{leader}")

        assert ("own-entry-first" in fired(do(seen, "members S1 S2"))) is is_new

    def test_a_busy_cluster_follows_the_rules_for_state_and_leaders(self) -> None:
        seen = a_world(3, requests_us=ms(30), options=Options(snapshot_every=8))
        seen.run_until(ms(2_000))
        times = Counter(rule for record in seen.branch.records() for rule in fired(record))
        state = ("current-term", "voted-for", "log", "snapshot", "commit-index", "last-applied")
        leaders = ("next-index", "match-index", "send-entries", "apply", "answer-committed")

        assert all(times[rule] for rule in (*state, *leaders, "compact"))
        assert times["keep-committed"] == times["one-leader"] == 0


def test_the_rule_for_earlier_terms_also_says_when_to_commit() -> None:
    assert "commit that entry and everything before it" in RULES["own-term-only"].text
