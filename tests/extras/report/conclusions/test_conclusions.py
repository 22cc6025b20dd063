"""What the report concludes from lines, and what it leaves open."""

import re
from datetime import datetime

import pytest

from raftviz.extras.report.conclusions.evidence import CitedLine, Interval, Statement
from raftviz.extras.report.log_report import GUESS, marked
from raftviz.extras.report.sentences.advice import LEVEL_HIDES
from raftviz.extras.report.sentences.cause_sentences import NO_LEADER_YET
from raftviz.extras.report.sentences.event_sentences import HOW
from raftviz.extras.report.sentences.wording import interval_text
from tests.extras.report.conclusions.log_lines import (
    A_LEADS,
    STOP,
    A,
    B,
    campaign,
    closed,
    etcd,
    only,
    pre_vote,
    start,
    victory,
)
from tests.extras.report.sample_logs import START


def seconds(time: str) -> float:
    return (datetime.fromisoformat(time) - START).total_seconds()


GIVES_UP = [
    (10, "A", "A stepped down to follower since quorum is not active"),
    (10, "A", "A became follower at term 5"),
    *pre_vote(12, "A", 5),
    *pre_vote(17, "A", 5),
    *pre_vote(23, "A", 5),
]


class TestTypes:
    def test_a_statement_needs_a_line(self):
        with pytest.raises(ValueError, match="lines"):
            Statement("n1 crashed.", "seen", [])

    def test_an_uncertain_line_makes_a_guess(self):
        line = CitedLine("n1.log", 1, 1, 0, is_certain=False)
        assert marked(Statement("n1 won.", "seen", [line])) == f"{GUESS}n1 won."

    @pytest.mark.parametrize("limits", [(-1, None), (810, 7)])
    def test_an_interval_cannot_be_empty_or_negative(self, limits):
        with pytest.raises(ValueError, match="duration"):
            Interval(*limits)

    def test_rounded_limits_still_hold(self):
        assert re.findall(r"[\d.]+", interval_text(Interval(1_290_000, 3_010_000))) == [
            "1.2",
            "3.1",
        ]


class TestElections:
    def outcomes(self, folder, lines):
        return {
            election["term"]: election["outcome"]
            for election in etcd(folder, *lines).as_json()["elections"]
        }

    def test_a_candidate_alone_does_not_show_the_outcome(self, tmp_path):
        lines = [*campaign(1, "A", 8), *campaign(3, "A", 9)]
        assert self.outcomes(tmp_path, lines) == {8: "unknown", 9: "unknown"}

    def test_a_split_vote_of_a_majority_has_failed(self, tmp_path):
        lines = [*campaign(1, "A", 8), *campaign(1.001, "B", 8), *victory(3, "A", 9, "B")]
        assert self.outcomes(tmp_path, lines) == {8: "failed", 9: "won"}

    def test_a_candidate_whose_log_ends_can_have_won(self, tmp_path):
        lines = [*campaign(1, "A", 8), *campaign(1.001, "B", 8), *campaign(3, "A", 9)]
        assert self.outcomes(tmp_path, lines)[8] == "unknown"

    def test_a_follower_shows_the_winner(self, tmp_path):
        (election,) = etcd(tmp_path, *only("B", A_LEADS)).as_json()["elections"]
        assert (election["leader"], election["basis"]) == (A, "concluded")

    def test_pre_votes_are_no_elections(self, tmp_path):
        assert self.outcomes(tmp_path, [*pre_vote(1, "A", 4), *pre_vote(3, "A", 4)]) == {}

    def test_the_first_election_of_an_excerpt_is_not_the_first_one(self, tmp_path):
        (election,) = etcd(tmp_path, *campaign(1, "A", 8)).as_json()["elections"]
        assert NO_LEADER_YET not in election["cause"]

    @pytest.mark.parametrize(
        ("kind", "before"),
        [
            ("timeout", []),
            ("transfer", [(9, "B", "B [term 5] received MsgTimeoutNow from A and starts an election to get leadership.")]),
            ("removal", [(8, "B", 'removed member","local-member-id":"B","removed-remote-peer-id":"A')]),
        ],
    )  # fmt: skip
    def test_the_kind_of_an_election(self, tmp_path, kind, before):
        found = etcd(tmp_path, *A_LEADS, *before, *victory(9, "B", 6, "C")).as_json()
        assert found["elections"][-1]["kind"] == kind

    def test_the_first_start_is_a_kind_and_no_outage(self, tmp_path):
        found = etcd(tmp_path, *start(0, "A", 1), *victory(2, "A", 2, "B")).as_json()
        assert (found["elections"][0]["kind"], found["outages"]) == ("start", [])


class TestOutages:
    def test_a_leader_that_stops_proves_the_outage_for_the_cluster(self, tmp_path):
        found = etcd(tmp_path, *A_LEADS, (4, "A", STOP), *victory(5.195, "B", 6, "C"))
        (outage,) = found.as_json()["outages"]
        assert outage["scope"] == "cluster"
        assert 0 < outage["min_ms"] <= 1_200 <= outage["max_ms"] < 2_400

    def test_a_leader_without_a_last_line_can_have_led_until_the_end(self, tmp_path):
        (outage,) = etcd(tmp_path, *A_LEADS, *victory(9, "B", 6, "C")).as_json()["outages"]
        assert outage["min_ms"] < 10
        assert outage["max_ms"] >= 8_000

    def test_a_term_with_an_unknown_outcome_can_have_had_a_leader(self, tmp_path):
        found = etcd(tmp_path, *A_LEADS, (4, "A", STOP), *victory(30, "B", 9, "C"))
        assert found.as_json()["outages"][-1]["min_ms"] < 10

    def test_a_stalled_leader_can_learn_late_that_it_was_replaced(self, tmp_path):
        late = [
            (9, "A", "A became follower at term 6"),
            (9, "A", "raft.node: A elected leader B at term 6"),
        ]
        (outage,) = etcd(tmp_path, *only("A", A_LEADS), *late).as_json()["outages"]
        assert outage["max_ms"] > 7_900

    def test_an_outage_that_lasts(self, tmp_path):
        (outage,) = etcd(tmp_path, *A_LEADS, *GIVES_UP).as_json()["outages"]
        assert (seconds(outage["from"]), outage["to"], outage["max_ms"]) == (10, None, None)
        assert outage["min_ms"] == pytest.approx(13_000, abs=2)

    def test_one_server_does_not_speak_for_the_cluster(self, tmp_path):
        (outage,) = etcd(tmp_path, *only("A", A_LEADS), *GIVES_UP).as_json()["outages"]
        assert (outage["scope"], outage["server"]) == ("server", A)

    def test_the_report_begins_with_the_outage_that_lasts(self, tmp_path):
        first = next(etcd(tmp_path, *A_LEADS, *GIVES_UP).as_text())
        assert "no leader" in first
        assert "07:08:10" in first

    def test_a_paused_follower_is_no_outage(self, tmp_path):
        back = [
            (9.01, "B", "B became follower at term 5"),
            (9.01, "B", "raft.node: B elected leader A at term 5"),
        ]
        found = etcd(tmp_path, *A_LEADS, *pre_vote(9, "B", 5), *back).as_json()
        assert (found["outages"], found["state"]["leader"]) == ([], A)

    def test_a_power_failure_can_have_begun_after_the_last_line(self, tmp_path):
        lines = [*A_LEADS, closed(4, "A", "B"), *start(15, "A", 5), *start(15, "B", 5)]
        (outage,) = etcd(tmp_path, *lines, *victory(16, "A", 6, "B")).as_json()["outages"]
        assert (seconds(outage["from"]), outage["max_ms"]) == (4, pytest.approx(12_005, abs=2))

    def test_a_leader_that_only_gives_up_its_role_has_no_outage_before_it(self, tmp_path):
        assert len(etcd(tmp_path, *GIVES_UP).as_json()["outages"]) == 1

    def test_a_later_term_makes_the_leader_unknown(self, tmp_path):
        lines = [*only("B", A_LEADS), *only("B", victory(9, "C", 6, "B"))[:2]]
        state = etcd(tmp_path, *lines).as_json()["state"]
        assert (state["leader"], state["known"]) == (None, False)


class TestEvents:
    def kinds(self, folder, *lines):
        return [
            (event["server"], event["kind"]) for event in etcd(folder, *lines).as_json()["events"]
        ]

    def test_a_closed_connection_is_no_crash(self, tmp_path):
        assert (A, "crashed") not in self.kinds(tmp_path, *A_LEADS, closed(4, "B", "A"))

    def test_a_connection_that_stays_closed_makes_a_server_unreachable(self, tmp_path):
        assert self.kinds(tmp_path, *A_LEADS, closed(4, "A", "B")) == [(B, "unreachable")]

    def test_a_removed_server_is_not_unreachable(self, tmp_path):
        removed = (4.1, "A", 'removed member","local-member-id":"A","removed-remote-peer-id":"B')
        assert self.kinds(tmp_path, *A_LEADS, closed(4, "A", "B"), removed) == [(B, "removed")]

    def test_a_start_in_term_0_shows_lost_data(self, tmp_path):
        assert (B, "lost_data") in self.kinds(tmp_path, *A_LEADS, *start(9, "B", 0))

    def test_the_end_of_a_log_is_stated_without_a_guess(self, tmp_path):
        last = etcd(tmp_path, *A_LEADS, closed(4, "B", "A")).sentences()[-1]
        assert (last.text.startswith(A), last.basis) == (True, "concluded")

    def test_a_start_without_a_stop_shows_a_crash(self, tmp_path):
        assert self.kinds(tmp_path, *A_LEADS, *start(9, "A", 5)) == [(A, "crashed"), (A, "started")]

    def test_a_start_after_a_stop_shows_no_crash(self, tmp_path):
        found = self.kinds(tmp_path, *A_LEADS, (4, "A", STOP), *start(9, "A", 5))
        assert found == [(A, "stopped"), (A, "started")]

    def test_a_filtered_log_does_not_show_how_a_server_ended(self, tmp_path):
        assert self.kinds(tmp_path, *A_LEADS, *start(9, "A", 5)[1:]) == [(A, "started")]

    def test_members_that_are_listed_at_a_start_are_not_added(self, tmp_path):
        added = 'added member","local-member-id":"A","added-peer-id":"B'
        assert self.kinds(tmp_path, *start(0, "A", 5), (0.2, "A", added)) == [(A, "started")]

    def test_repeated_lines_are_one_statement(self, tmp_path):
        text = (
            'peer became inactive (message send to peer failed)","peer-id":"C","error":"dial tcp: '
            "connect: connection refused"
        )
        (problem,) = etcd(tmp_path, *A_LEADS, *((at, "A", text) for at in range(2, 99))).problems()
        assert (len(problem.lines), HOW["refused"] in problem.text) == (2, True)

    def test_a_slow_disk_is_named(self, tmp_path):
        slow = (5, "A", 'slow fdatasync","took":"3.1s","expected-duration":"1s')
        assert self.kinds(tmp_path, *A_LEADS, slow) == [(A, "slow_disk")]


class TestText:
    def test_each_statement_leads_to_lines_of_the_files(self, tmp_path):
        for statement in etcd(tmp_path, *A_LEADS, *GIVES_UP).as_json()["statements"]:
            assert statement["lines"]
            for cited in statement["lines"]:
                assert cited["line"] <= len((tmp_path / cited["file"]).read_text().splitlines())

    def test_many_elections_without_a_winner_are_one_statement(self, tmp_path):
        lines = [line for term in range(3, 40) for line in campaign(term, "A", term)]
        assert len(etcd(tmp_path, *lines).sentences()) == 3

    def test_the_report_names_the_missing_logs(self, tmp_path):
        *_, last = etcd(tmp_path, *only("A", A_LEADS), *GIVES_UP).advice()
        assert B in last
        assert "07:08:05" in last

    def test_a_log_without_roles_can_have_the_wrong_level(self, tmp_path):
        slow = (5, "A", 'slow fdatasync","took":"3.1s","expected-duration":"1s')
        advice = etcd(tmp_path, slow, level="warn").advice()
        assert advice[-1].startswith(LEVEL_HIDES.split("{}")[0])
