"""Lines that look like a sign of a working leader, but are none."""

import pytest

from tests.extras.report.conclusions.log_lines import (
    A_LEADS,
    STOP,
    C,
    campaign,
    closed,
    etcd,
    only,
    start,
    victory,
)
from tests.extras.report.sample_logs import report

LATE = "leader failed to send out heartbeat on time; took too long"

NOISE = "compact tree index"


def longest_ms(folder, *lines):
    return etcd(folder, *lines).as_json()["outages"][-1]["max_ms"]


class TestUpperLimit:
    @pytest.mark.parametrize(
        "removal",
        [
            'removed member","local-member-id":"A","removed-remote-peer-id":"A',
            f"A switched to configuration voters=({int(C, 16)})",
        ],
    )
    def test_a_removed_leader_runs_without_its_role(self, tmp_path, removal):
        lines = [*A_LEADS, (4, "A", removal), (5, "A", NOISE), *victory(5.5, "B", 6, "C")]
        assert longest_ms(tmp_path, *lines) >= 1_500

    def test_one_follower_can_notice_a_closed_connection_late(self, tmp_path):
        assert longest_ms(tmp_path, *A_LEADS, closed(8, "B", "A"), *victory(9, "B", 6, "C")) > 7_900

    def test_two_followers_show_when_the_leader_ended(self, tmp_path):
        closings = closed(8, "B", "A"), closed(8.001, "C", "A")
        assert longest_ms(tmp_path, *A_LEADS, *closings, *victory(9, "B", 6, "C")) < 1_200

    def test_a_leader_without_a_log_can_have_lost_its_role_before_it_ended(self, tmp_path):
        lines = [*only("B", A_LEADS), closed(8, "B", "A"), closed(8.001, "C", "A")]
        assert longest_ms(tmp_path, *lines, *victory(9, "B", 6, "C")) > 3_000

    def test_a_late_heartbeat_does_not_show_when_the_leader_worked(self, tmp_path):
        assert longest_ms(tmp_path, (8, "A", LATE), *victory(9, "B", 6, "C")) is None

    def test_a_leader_does_not_work_after_a_later_term_has_begun(self, tmp_path):
        gives_up = (8, "A", "A stepped down to follower since quorum is not active")
        lines = [*A_LEADS, *campaign(3, "C", 6), gives_up, *victory(9, "B", 7, "C")]
        assert longest_ms(tmp_path, *lines) >= 6_000


class TestClocksThatMayDiffer:
    WINS = ("entering candidate state: node={} term={}", "entering leader state: leader={}")

    def without_leader_ms(self, folder, last_leader):
        logs = {
            "a": [(1, text.format('"Node at a:1 [Leader]"', 2)) for text in self.WINS]
            + [(8.9, "failed to contact: server-id=c time=1s")],
            "b": [(9, f"heartbeat timeout reached, starting election: last-leader={last_leader}")]
            + [(9.1, text.format('"Node at b:1 [Leader]"', 3)) for text in self.WINS],
        }
        for name, lines in logs.items():
            text = "".join(
                f"2026-05-06T07:08:{at:06.3f}Z [INFO]  raft: {text}\n" for at, text in lines
            )
            (folder / f"{name}.log").write_text(text)
        return report(*sorted(folder.iterdir())).as_json()["elections"][1]["without_leader_ms"]

    def test_the_timeout_of_the_winner_limits_the_time_without_a_leader(self, tmp_path):
        assert self.without_leader_ms(tmp_path, "a:1") == pytest.approx(2_100)

    def test_the_clock_of_the_previous_leader_alone_gives_no_number(self, tmp_path):
        assert self.without_leader_ms(tmp_path, "") is None


def test_a_server_that_starts_in_a_later_term_makes_the_leader_unknown(tmp_path):
    assert etcd(tmp_path, *A_LEADS, *start(9, "C", 6)).as_json()["state"]["leader"] is None


def test_a_server_that_learns_of_a_leader_late_does_not_show_when_the_outage_was(tmp_path):
    lines = [
        (at, "C", f"raft.node: C elected leader {leader} at term {term}")
        for at, leader, term in ((1, "A", 5), (9, "B", 6))
    ]
    (outage,) = etcd(tmp_path, *lines).as_json()["outages"]
    assert {line["line"] for line in outage["lines"]} == {1, 2}


def test_a_lost_request_to_take_over_is_no_transfer(tmp_path):
    asks = (8.3, "A", "A [term 5] starts to transfer leadership to B")
    lines = [*A_LEADS, asks, *only("C", victory(9, "B", 6, "C"))]
    assert etcd(tmp_path, *lines).as_json()["elections"][-1]["kind"] != "transfer"


def test_a_removal_on_a_clock_that_nothing_checks_is_no_cause(tmp_path):
    removal = (8, "C", 'removed member","local-member-id":"C","removed-remote-peer-id":"A')
    lines = [*A_LEADS, removal, *only("B", victory(9, "B", 6, "C"))]
    assert etcd(tmp_path, *lines).as_json()["elections"][-1]["kind"] == "timeout"


def test_lines_of_one_moment_in_any_order_show_no_crash(tmp_path):
    lines = [(1, server, text) for _, server, text in reversed(start(0, "A", 5))]
    assert "crashed" not in [event["kind"] for event in etcd(tmp_path, *lines).as_json()["events"]]


class TestBannersInTheJournal:
    BANNER = "{} n1 nomad[{}]: ==> Nomad agent configuration:\n"

    def start_time(self, folder, text):
        (folder / "n1.log").write_text(text)
        events = report(folder / "n1.log").as_json()["events"]
        return [event["time"] for event in events if event["kind"] == "started"][-1]

    def test_a_banner_alone_has_no_year_and_no_zone(self, tmp_path):
        assert self.start_time(tmp_path, self.BANNER.format("May 06 09:08:24", 1)) is None

    def test_a_banner_after_new_year_is_in_the_next_year(self, tmp_path):
        before = (
            "Dec 31 23:59:59 n1 nomad[1]: 2026-12-31T23:59:59Z [INFO]  nomad.raft: "
            'entering follower state: follower="Node at a:1 [Follower]"\n'
        )
        text = before + self.BANNER.format("Jan 01 00:00:05", 2)
        assert self.start_time(tmp_path, text).startswith("2027-01-01")


def test_two_lines_about_one_victory_have_no_outage_between_them(tmp_path):
    lines = 'entering leader state: leader="Node at a:1 [Leader]"', "election won: term=4 tally=2"
    path = tmp_path / "a.log"
    path.write_text("".join(f"2026-05-06T07:08:16.358Z [INFO]  raft: {line}\n" for line in lines))
    assert report(path).as_json()["outages"] == []


def test_a_candidate_that_wins_late_can_have_been_overtaken(tmp_path):
    lines = [*A_LEADS, (4, "A", STOP), *campaign(5, "B", 6), (9, "B", "B became leader at term 6")]
    assert etcd(tmp_path, *lines).as_json()["outages"][-1]["min_ms"] <= 1_000
