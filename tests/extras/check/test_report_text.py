"""The report says what was found, and keeps the text of programs harmless."""

import json

import attrs
import pytest

from raftviz.core.reference.rulebook import RULES
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckVerdict, Omission, Problem, Report, Severity
from raftviz.extras.check.report_text import (
    PRACTICE_TOPICS,
    finding_text,
    last_messages,
    legend,
    report_json,
    report_text,
)
from raftviz.teaching.rounds.topics import TOPICS
from tests.extras.check.findings import finding_in


def test_a_finding_has_its_sentence_its_rule_and_its_messages():
    finding = finding_in("vote-survives")
    text, rule = report_text(Report(CheckVerdict.FAULTS, (finding,))), RULES[finding.rule]
    for part in (
        finding.sentence,
        rule.text,
        rule.section,
        *last_messages(finding),
    ):
        assert part in text


def test_the_last_messages_show_both_votes_and_the_restart():
    lines = last_messages(finding_in("vote-survives"))[-5:]
    ends = [line.partition(":")[0] for line in lines]
    assert (ends[:2], ends[3:]) == (["S4 → S3", "S3 → S4"], ["S5 → S3", "S3 → S5"])
    assert "→" not in ends[2]


def test_a_broadcast_needs_one_line():
    assert last_messages(finding_in("late-request"))[-1].startswith("S3 → S1, S2, S4, S5:")


def test_a_duplicate_has_its_own_line():
    lines = last_messages(finding_in("duplicated-vote"))
    assert sum(line.startswith("S1 → S3") for line in lines) == 2


def test_the_legend_names_no_server_if_all_servers_run_the_program():
    finding = finding_in("gap")
    among_copies = attrs.evolve(
        finding, transcript=attrs.evolve(finding.transcript, has_copies=True)
    )
    assert "S3" in legend(Report(CheckVerdict.FAULTS, (finding,)))
    assert "S3" not in legend(Report(CheckVerdict.FAULTS, (among_copies,)))


def test_a_note_has_its_remark():
    finding = finding_in("vote-again")
    assert finding.severity is Severity.NOTE
    assert finding.remark
    assert finding.remark in finding_text(finding)


def test_omissions_are_named():
    ids = tuple(f"situation-{number}" for number in range(17))
    titles = tuple(f"Title {number}" for number in range(17))
    text = report_text(Report(CheckVerdict.CLEAN, omissions=(Omission("A reason.", ids, titles),)))
    assert "A reason." in text
    assert all(title in text for title in titles)


def test_a_situation_that_cannot_apply_is_only_in_the_json():
    omission = Omission("A reason.", ("gap",), ("A gap",), can_apply=False)
    report = Report(CheckVerdict.CLEAN, omissions=(omission,))
    assert report_text(report) == report_text(Report(CheckVerdict.CLEAN))
    assert report_json(report)["omissions"] == [{"reason": "A reason.", "situations": ["gap"]}]


def test_each_topic_of_practice_belongs_to_rules_of_the_rule_book():
    assert set(PRACTICE_TOPICS) <= set(RULES)
    assert set(PRACTICE_TOPICS.values()) == set(TOPICS)


@pytest.mark.parametrize(
    "write", [report_text, lambda report: json.dumps(report_json(report), ensure_ascii=False)]
)
def test_the_text_of_a_program_loses_its_control_characters(write):
    nasty = "\x1b[31mred\x1b[0m\x1b]0;title\x07\r\u202e\ud800end"
    finding = attrs.evolve(finding_in("vote-twice"), sentence=nasty, lines=(nasty,))
    problem, omission = (
        Problem(Trouble.CRASH, nasty, (nasty,)),
        Omission(nasty, ("gap",), ("A gap",)),
    )
    text = write(Report(CheckVerdict.FAULTS, (finding,), (problem,), omissions=(omission,)))
    assert text.count("red ]0;title    end") == 5
    assert "[31m" not in text


def test_the_json_blames_no_rule_for_a_crash():
    crash = attrs.evolve(finding_in("vote-twice"), is_stop=True)
    (finding,) = report_json(Report(CheckVerdict.FAULTS, (crash,)))["findings"]
    assert (finding["rule"], finding["rule_text"], finding["section"]) == (None, None, None)
