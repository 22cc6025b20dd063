"""What the report says about pasted pieces of the logs of hashicorp/raft, NATS and Kafka."""

import pytest

from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.reading.log_file import UnknownLogError, find_pattern
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.sentences.event_sentences import HOW, WHY
from tests.extras.report.log_accounts import account_of
from tests.extras.report.patterns.line_facts import KAFKA, META, facts_of
from tests.extras.report.sample_logs import _patterns, _result, opened

LEADS = 'raft: entering leader state: leader="Node at a:8300 [Leader]"'
FOLLOWS = 'raft: entering follower state: follower="Node at a:8300 [Follower]" leader='
ASKS = 'raft: entering candidate state: node="Node at a:8300 [Candidate]" term='
FAILS = 'raft: failed to heartbeat to: peer=b:8300 error="{}"'.format
STARTS = ["==> Starting Consul agent...", "raft: initial configuration: index=0 servers=[]"]


def account(folder, *texts):
    lines = (f"2026-01-06T10:00:{2 * at:02}.000Z [WARN] {text}" for at, text in enumerate(texts))
    return account_of(folder, "hashicorp-raft", *lines, file="a.log")


def problem(folder, *texts):
    (found,) = LogReport(account(folder, *texts)).problems()
    return found.text


def values(program, line, key):
    return [fact[key] for fact in facts_of(_patterns()[program], line) if key in fact]


def test_an_error_is_counted_only_for_its_own_lines(tmp_path):
    text = problem(tmp_path, FAILS("no route to host"), FAILS("odd"), FAILS("odd"))
    assert f"{HOW['route']} (1 line)" in text
    assert "“odd” (2 lines)" in text


def test_an_error_in_a_response_does_not_show_an_unreachable_server(tmp_path):
    assert "couldn't reach" not in problem(tmp_path, FAILS("unexpected command"))


def test_a_heartbeat_shows_that_its_sender_has_led(tmp_path):
    assert "Only leaders" in problem(tmp_path, FAILS("EOF"))


def test_elections_without_a_term_are_counted(tmp_path):
    timeout = "raft: Heartbeat timeout reached, starting election"
    assert "2 times" in problem(tmp_path, timeout, FOLLOWS, timeout)


@pytest.mark.parametrize("host", ["db-ssl-1", "geoffrey", "tls.example"])
def test_the_name_of_a_host_is_no_error(host):
    line = FAILS(f"dial tcp {host}:1: connection refused")
    assert values("hashicorp-raft", line, "how") == ["refused"]


@pytest.mark.parametrize("address", ["x.x.x.x:8300", "10.0.xx.xx:8300", "<IP>:8300", "[REDACTED]"])
def test_a_hidden_address_is_no_name(address):
    line = f'raft: failed to appendEntries to: peer="{{Voter b {address}}}" error=EOF'
    assert values("hashicorp-raft", line, "unreachable") == ["b"]


@pytest.mark.parametrize(
    ("program", "line", "key"),
    [
        ("hashicorp-raft", "raft: failed to heartbeat to: peer=10.0.0", "unreachable"),
        ("hashicorp-raft", 'raft: entering leader state: leader="Node at 10.', "address"),
        ("hashicorp-raft", "raft: initial configuration: [{Suffrage:Voter ID:a Addr", "members"),
        ("kafka-kraft", KAFKA + "Completed transition to Leader(localId=1, epoch=4", "term"),
        ("kafka-kraft", KAFKA + "Completed transition to Unattached(epoch=4, voters=[1", "members"),
        ("nats", "[INF] JetStream cluster new metadata leader: na", "leader"),
    ],
)
def test_a_value_whose_end_is_missing_is_unknown(program, line, key):
    assert values(program, line, key) == []


def test_the_first_digits_of_a_term_at_the_end_are_no_term(tmp_path):
    assert [
        election.term for election in account(tmp_path, ASKS + "571", ASKS + "57").elections
    ] == [571]


@pytest.mark.parametrize("cut", ["bet", "10.0."])
def test_the_beginning_of_a_name_at_the_end_is_no_leader(tmp_path, cut):
    assert len(account(tmp_path, FOLLOWS + "beta:8300", FOLLOWS + cut).leaderships) == 1


@pytest.mark.parametrize(
    "text", ["consul: cluster leadership lost", 'agent: sync failed: error="No cluster leader"']
)
def test_a_line_of_the_program_shows_that_its_leader_is_gone(tmp_path, text):
    elected = LEADS if "lost" in text else "consul: New leader elected: b"
    assert account(tmp_path, elected, text).state.leader is None


def test_an_excerpt_proves_no_crash(tmp_path):
    events = account(tmp_path, *STARTS, LEADS, *STARTS).events
    assert [event.kind for event in events] == ["started", "ended", "started"]


@pytest.mark.parametrize(
    ("program", "line", "key"),
    [
        ("hashicorp-raft", "[ERR] agent: rpc error making call: No cluster leader", "event"),
        ("hashicorp-raft", 'agent: Caught: signal="user defined signal 1"', "event"),
        ("kafka-kraft", KAFKA + "Node 2 disconnected.", "gone"),
        (
            "kafka-kraft",
            KAFKA + "Completed transition to CandidateState(epoch=4, retries=1) from null",
            "role",
        ),
    ],
)
def test_a_line_does_not_say_what_it_only_resembles(program, line, key):
    assert values(program, line, key) == []


def test_a_report_on_nats_says_which_group_it_covers(tmp_path):
    report = LogReport(account_of(tmp_path, "nats", META + "Starting campaign"))
    assert _patterns()["nats"].scope in " ".join(report.caveats())


def test_a_log_about_a_stream_of_nats_is_refused_with_the_cause(tmp_path):
    path = tmp_path / "one.log"
    path.write_text("[DBG] RAFT [aaaa - S-R3F-abcd] Switching to leader\n", encoding="utf-8")
    with pytest.raises(UnknownLogError) as raised:
        _result(find_pattern(LogSource.of(path)))
    assert _patterns()["nats"].scope in " ".join(raised.value.program.sentences)


def test_a_part_of_rqlite_is_no_server(tmp_path):
    line = "[raft] 2026/01/06 10:00:01 [INFO]  election won: term=3 tally=2"
    found = account_of(tmp_path, "hashicorp-raft", line)
    assert (found.name(found.state.leader.leader), found.has_dates) == ("one", True)


def test_a_timeout_in_the_first_line_is_the_cause_of_an_election(tmp_path):
    timeout = "raft: Election timeout reached, restarting election"
    assert account(tmp_path, timeout, ASKS + "5").elections[0].kind == "timeout"


def test_a_leader_that_learns_of_a_newer_term_is_no_leader(tmp_path):
    newer = 'raft: peer has newer term, stopping replication: peer="{Voter b b:8300}"'
    assert account(tmp_path, LEADS, newer).state.leader is None


def test_a_row_copied_from_kibana_has_the_time_of_its_line(tmp_path):
    line = f"Jan 6, 2026 @ 12:00:01.000\t2026-01-06T10:00:01.000Z [INFO]  {LEADS}"
    assert account_of(tmp_path, "hashicorp-raft", line).has_dates


UNNAMED_ROLES = [
    text.replace("a:8300", "[::]:8300") for text in (FOLLOWS, ASKS + "2", LEADS, ASKS + "3")
]


@pytest.mark.parametrize("others", [[], [FAILS("EOF")]], ids=["no name", "a name"])
def test_a_panic_is_reported_if_the_roles_fit_no_single_server(tmp_path, others):
    texts = enumerate([*UNNAMED_ROLES, *others])
    lines = [f"2026-01-06T10:00:0{at}.000Z [INFO]  {text}\n" for at, text in texts]
    (tmp_path / "paste.txt").write_text("".join(lines) + "panic: no space\n", encoding="utf-8")
    found = opened(tmp_path / "paste.txt").report
    assert "no space" in next(found.as_text())
    assert "no space" in found.as_json()["statements"][0]["text"]


@pytest.mark.parametrize(
    ("program", "line"),
    [
        ("hashicorp-raft", "2026/01/06 10:00:01 [INFO] nomad: cluster leadership lost"),
        ("etcd", "2026-01-06 10:00:01.000000 I | raft: raft.node: a1 lost leader a1 at term 4"),
    ],
)
def test_an_excerpt_that_begins_with_the_loss_of_the_role_tells_it(tmp_path, program, line):
    (told,) = LogReport(account_of(tmp_path, program, line)).sentences()
    assert "was no longer the leader" in told.text


@pytest.mark.parametrize(
    ("program", "line", "key", "value"),
    [
        ("etcd", "tocommit(9) is out of range [lastIndex(0)]", "event", "lost-data"),
        ("nats", "[WRN] RAFT [aaaa - _meta_] Resetting WAL state", "subject", "_meta_"),
        ("kafka-kraft", "[MetadataLoader id=4] we don't know the high water mark yet", "id", "4"),
    ],
)
def test_a_line_about_a_problem_is_read(program, line, key, value):
    assert value in values(program, line, key)


OLD_EXCERPT = (
    "09:12:40 [WARN] raft: Rejecting vote from a:8300 since we have a leader: b:8300",
    "09:12:40 [ERR] raft: peer a:8300 has newer term, stopping replication",
    "09:12:40 [INFO] raft: Node at b:8300 [Follower] entering Follower state",
    "09:12:42 [WARN] raft: Rejecting vote from a:8300 since our last index is greater (914, 909)",
    "09:12:44 [WARN] raft: Heartbeat timeout reached, starting election",
)
"""Only the third line says which server wrote it."""


@pytest.fixture
def old_excerpt(tmp_path):
    lines = (f"2019/05/14 {line}" for line in OLD_EXCERPT)
    return LogReport(account_of(tmp_path, "hashicorp-raft", *lines, file="pasted.log"))


def test_a_line_without_a_writer_tells_who_had_a_higher_term(old_excerpt):
    assert any("a:8300 had a higher term" in found.text for found in old_excerpt.problems())


@pytest.mark.parametrize("why", ["leader", "log"])
def test_a_line_without_a_writer_tells_why_a_vote_was_denied(old_excerpt, why):
    assert any(WHY[why] in found.text for found in old_excerpt.problems())


def test_the_stated_span_includes_the_lines_without_a_writer(old_excerpt):
    assert "about 4 s (2019-05-14, 09:12:40 to 09:12:44)" in old_excerpt.summary()[0]


@pytest.mark.parametrize("text", ["New leader elected", "new leader elected"])
def test_a_leader_that_fails_to_confirm_its_role_is_no_longer_the_leader(text):
    line = f"2019/05/14 09:12:40 [WARN] raft: {text}, stepping down"
    assert values("hashicorp-raft", line, "event") == ["not-leader"]
