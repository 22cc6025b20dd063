"""Changes of the members: what §6 of the paper, the dissertation (§4) and etcd's tests demand."""

import pytest

from raftviz.core.reason_words.table import reason_sentence
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions import reasons as why
from raftviz.raft.inputs import ChangeVoters, Persisted
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteResponse,
)
from raftviz.raft.phrases import members_words
from raftviz.raft.quorum import Configuration
from raftviz.raft.reasons import REPLACE_ENTRIES
from raftviz.raft.server import Candidate, Follower, Leader, Server
from raftviz.raft.state_machine import Replica
from tests.core.sim.worlds import do, note_of, run, wait
from tests.raft.builders import (
    FIVE,
    THREE,
    answer,
    append,
    append_success,
    fire,
    leader,
    receive,
    request,
    server,
    vote,
    vote_request,
    win_election,
)
from tests.raft.extensions.clusters import (
    cluster_with,
    leaders,
    members,
    reasons,
    terms,
    violations,
)

LEARNER = Configuration((1, 2), learners=(3,))
JOINT = Configuration((1, 4, 5), outgoing=(1, 2, 3))


def changed_to(configuration: Configuration) -> Log:
    """Return a log of term 1 in which entry 2 changes the members."""
    return Log.of_terms(1).append((Entry(2, 1, None, configuration),))


def test_a_new_server_is_a_learner_until_it_has_all_entries() -> None:
    """Dissertation §4.2.1; etcd: TestAddLearner."""
    world = cluster_with(4, members=3)
    do(world, "partition S4", "members S1 S2 S3 S4")
    run(world, 200)
    assert members(world, 1) == "S1 S2 S3 + learner S4"
    do(world, "heal")
    run(world, 400)
    assert members(world, 4) == members(world, 1) == "S1 S2 S3 S4"
    assert violations(world) == []


def test_a_new_voter_can_become_the_leader() -> None:
    """etcd: TestLearnerPromotion."""
    world = cluster_with(2, members=1)
    do(world, "members S1 S2")
    wait(world, "S2.is_voter and logs_agree")
    do(world, "transfer S2")
    wait(world, "leader == S2")


def test_a_cluster_can_grow_from_one_server() -> None:
    """Dissertation §4.4; etcd: TestAddNode."""
    world = cluster_with(3, members=1)
    for new in ("S1 S2", "S1 S2 S3"):
        do(world, f"members {new}")
        run(world, 200)
        assert members(world, 1) == members(world, 2) == new
    assert violations(world) == []


def after_slow_rounds(count: int) -> Server:
    """Return S1, which leads alone, after S2 needed an election timeout for each of some rounds."""
    cluster = Cluster(Configuration((1,)))
    adding = step(cluster, leader(1, (1,), of=1, commit=1), ChangeVoters((1, 2))).server
    adding = step(cluster, adding, Persisted(1, 2)).server
    for last_index in range(2, 2 + count):
        adding = receive(cluster, adding, -1, request(serial=last_index)).server
        for _ in range(cluster.timeout_beats):
            adding = fire(cluster, adding).server
        adding = receive(cluster, adding, 2, append_success(1, last_index)).server
    return adding


def test_the_leader_cancels_a_change_after_ten_slow_rounds() -> None:
    """Dissertation §4.2.1: the new server receives entries more slowly than clients send commands."""
    assert after_slow_rounds(9).log.configuration == Configuration((1,), learners=(2,))
    assert after_slow_rounds(10).log.configuration == Configuration((1,))


def test_the_leader_gives_up_a_change_if_a_new_server_is_unavailable() -> None:
    """Dissertation §4.2.1: it is probably a mistake, such as a wrong address."""
    world = cluster_with(4, members=3)
    do(world, "crash S4", "members S1 S2 S3 S4")
    run(world, 2_000)
    assert members(world, 1) == "S1 S2 S3"
    do(world, "restart S4", "members S1 S2 S3 S4")
    run(world, 200)
    assert members(world, 1) == "S1 S2 S3 S4"


def test_a_removed_server_receives_no_more_entries() -> None:
    """§6; etcd: TestRemoveNode."""
    world = cluster_with(3)
    do(world, "members S1 S2")
    run(world, 100)
    do(world, "request x=1 to S1")
    run(world, 100)
    assert members(world, 1) == members(world, 2) == "S1 S2"
    assert world.hosts[3].server.log.last_index < world.hosts[1].server.log.last_index


def test_a_server_returns_to_the_previous_members_if_it_deletes_their_entry() -> None:
    """Dissertation §4.1."""
    changed = server(1, changed_to(Configuration((1, 2))))
    after = receive(THREE, changed, 2, append(2, (1, 1), (2,))).server
    assert THREE.configuration_of(after) == THREE.configuration


def test_a_server_accepts_entries_from_a_leader_that_is_not_a_member() -> None:
    """Dissertation §4.1: otherwise, a new server could not learn who the members are."""
    answered = receive(THREE, server(), 4, append(1, new=(1,), leader_id=4))
    assert answer(answered, AppendEntriesResponse).success


@pytest.mark.parametrize(
    "voter",
    [server(1, (1,)), server(1, changed_to(LEARNER), me=3)],
    ids=["candidate is not a member", "voter is a learner"],
)
def test_a_server_votes_regardless_of_the_members_that_it_knows(voter: Server) -> None:
    """Dissertation §4.1; etcd: TestLearnerCanVote."""
    asked = receive(THREE, voter, 4, vote_request(2, (2, 1), sender=4))
    assert answer(asked, RequestVoteResponse).vote_granted


def test_a_new_voter_can_elect_a_leader_before_it_knows_that_it_is_a_voter() -> None:
    """Dissertation §4.1; etcd: campaign_learner_must_vote.txt."""
    world = cluster_with(3, members=2)
    do(world, "members S1 S2 S3")
    wait(world, "S3.is_voter")
    do(world, "partition S3")
    run(world, 100)
    do(world, "crash S1")
    run(world, 20)
    do(world, "heal")
    assert members(world, 3) == "S1 S2 + learner S3"
    wait(world, "leader == S2")
    assert violations(world) == []


@pytest.mark.parametrize(
    ("configuration", "can_start"),
    [
        (Configuration((1,)), True),
        (Configuration((1, 2, 3)), True),
        (Configuration((2, 3), outgoing=(1, 2)), True),
        (Configuration((2, 3), learners=(1,)), False),
        (Configuration((2, 3)), False),
    ],
    ids=lambda value: value.text if isinstance(value, Configuration) else "",
)
def test_only_voters_start_elections(configuration: Configuration, can_start: bool) -> None:
    """etcd: TestPromotable, TestLearnerElectionTimeout."""
    assert (fire(Cluster(configuration), server(1)).server.current_term == 2) is can_start


def test_the_same_members_need_no_new_entry() -> None:
    """In etcd, the leader appends an entry without an effect: TestRawNodeProposeAddDuplicateNode."""
    unchanged = leader(1, (1,), commit=1)
    assert step(THREE, unchanged, ChangeVoters((1, 2, 3))).server is unchanged
    assert step(THREE, unchanged, ChangeVoters((3, 1, 1, 2))).server is unchanged


def test_several_servers_change_through_joint_consensus() -> None:
    """§6; dissertation §4.3."""
    world = cluster_with(5, members=3)
    do(world, "members S1 S4 S5")
    run(world, 600)
    used = [configuration.text for _, configuration in world.hosts[1].server.log.configurations]
    assert used == ["S1 S2 S3 + learner S4 S5", "S1 S2 S3 → S1 S4 S5", "S1 S4 S5"]
    assert violations(world) == []


def test_joint_consensus_commits_with_majorities_of_the_old_and_the_new_members() -> None:
    """Dissertation §4.3; etcd: joint_commit.txt."""
    old = receive(FIVE, leader(1, changed_to(JOINT), of=5, commit=1), 2, append_success(1, 2))
    assert old.server.commit_index == 1
    assert receive(FIVE, old.server, 4, append_success(1, 2)).server.commit_index == 2


@pytest.mark.parametrize("candidate", [2, 4])
def test_during_joint_consensus_old_and_new_members_can_lead(candidate: int) -> None:
    """Dissertation §4.3; etcd: confchange_v2_replace_leader.txt."""
    won = win_election(FIVE, server(1, changed_to(JOINT), me=candidate))
    assert isinstance(won.server.role, Leader)


def test_the_leader_accepts_commands_during_joint_consensus() -> None:
    """Dissertation §4.2.4, §4.3."""
    world = cluster_with(5, members=3)
    do(world, "members S1 S4 S5")
    wait(world, "joint_consensus")
    do(world, "request x=1 to S1")
    wait(world, 'committed("x=1")', within_ms=100)


def test_the_next_leader_completes_joint_consensus() -> None:
    """§6; etcd: TestRawNodeJointAutoLeave. C(old,new) is in its log, so it appends C(new)."""
    world = cluster_with(5)
    do(world, "members S2 S3 S4")
    wait(world, "S1.commit_index > 1")
    do(world, "crash S1")
    wait(world, "any_leader")
    run(world, 200)
    assert members(world, leaders(world)[0]) == "S2 S3 S4"
    assert violations(world) == []


@pytest.mark.parametrize("new", ["S1 S2 S3 S4", "S2 S3 S4", "S2 S4 S5"])
@pytest.mark.parametrize(
    "interruption",
    [
        ("crash S1", "restart S1"),
        ("transfer S2",),
        ("compact S1", "compact S2", "compact S3", "crash S1"),
        ("crash S1", "crash S2", "crash S3", "restart S1", "restart S2", "restart S3"),
    ],
    ids=["crash", "transfer", "snapshot", "restart of all"],
)
def test_the_next_leader_completes_a_change_with_learners(
    new: str, interruption: tuple[str, ...]
) -> None:
    """Otherwise, the new servers would stay learners forever."""
    world = cluster_with(5, members=3, check_quorum=True)
    do(world, "partition S4 S5", f"members {new}")
    wait(world, "S2.commit_index == 2 and S3.commit_index == 2")
    do(world, *interruption, "heal")
    run(world, 1_000)
    assert members(world, leaders(world)[0]) == new
    assert why.CONTINUE_CHANGE in reasons(world)
    assert violations(world) == []


def test_the_next_leader_cancels_a_change_if_a_new_server_is_unavailable() -> None:
    world = cluster_with(4, members=3)
    do(world, "crash S4", "members S1 S2 S3 S4")
    wait(world, "S2.commit_index == 2 and S3.commit_index == 2")
    do(world, "crash S1")
    run(world, 3_000)
    assert members(world, leaders(world)[0]) == "S1 S2 S3"


def test_a_server_that_deletes_a_change_says_which_members_it_uses_now() -> None:
    """Dissertation §4.1: only S1 has the entry, so the next leader does not know the change."""
    world = cluster_with(4, members=3)
    do(world, "partition S1", "members S1 S2 S3 S4")
    wait(world, "S2.role == 'leader' or S3.role == 'leader'")
    do(world, "heal")
    wait(world, "logs_agree")
    (replaced,) = (
        because
        for record in world.branch.records()
        for because in record.because
        if because.reason is REPLACE_ENTRIES
    )
    assert replaced.values["members"] == "S1 S2 S3"
    assert members_words("S1 S2 S3") in reason_sentence(replaced)


@pytest.mark.parametrize("servers", [2, 3, 5])
def test_a_leader_can_remove_itself(servers: int) -> None:
    """Dissertation §4.2.2: it steps down after the new configuration is committed."""
    world = cluster_with(servers)
    do(world, f"members {' '.join(f'S{server}' for server in range(2, servers + 1))}")
    run(world, 60)
    assert leaders(world) == []
    wait(world, "any_leader")
    run(world, 1_000)
    assert leaders(world) != [1]
    assert violations(world) == []


def test_a_leader_can_transfer_its_role_before_it_is_removed() -> None:
    """Dissertation §4.2.2: so the cluster always has a leader."""
    world = cluster_with(check_quorum=True)
    do(world, "transfer S2")
    wait(world, "leader == S2 and logs_agree")
    do(world, "members S2 S3")
    run(world, 1_000)
    assert leaders(world) == [2]
    assert terms(world)[1:] == [2, 2]


def test_a_removed_leader_does_not_count_its_own_log() -> None:
    """Dissertation §4.2.2; etcd: confchange_v1_remove_leader.txt."""
    removed = leader(1, changed_to(Configuration((2, 3))), commit=1)
    after_first = receive(THREE, removed, 2, append_success(1, 2)).server
    assert after_first.commit_index == 1
    assert receive(THREE, after_first, 3, append_success(1, 2)).server.commit_index == 2


def test_a_removed_server_does_not_count_its_own_vote() -> None:
    """Dissertation §4.2.2: it can still start an election, because its removal is not committed."""
    removed = fire(THREE, server(1, changed_to(Configuration((2, 3))))).server
    after_first = receive(THREE, removed, 2, vote(2)).server
    assert isinstance(after_first.role, Candidate)
    assert isinstance(receive(THREE, after_first, 3, vote(2)).server.role, Leader)


def test_one_change_must_be_committed_before_the_next_one_begins() -> None:
    """Dissertation §4.1; etcd: TestStepIgnoreConfig."""
    world = cluster_with(4)
    do(world, "members S1 S2 S3", "members S1 S2 S4")
    assert why.CHANGE_TOO_EARLY in reasons(world)
    run(world, 100)
    assert members(world, 1) == "S1 S2 S3"


@pytest.mark.parametrize("new", ["S1 S2 S3", "S1 S2"])
def test_a_rejected_change_has_no_effect_and_a_note(new: str) -> None:
    world = cluster_with(4, members=3)
    do(world, "members S1 S2 S3 S4" if new == "S1 S2" else "heal")
    record = do(world, f"members {new}")
    assert note_of(record)
    assert reason_sentence(record.because[0]) == f"{note_of(record)}."


def test_a_new_leader_first_commits_an_entry_of_its_own_term() -> None:
    """The bug found in 2015: see the dissertation's errata. etcd: TestNewLeaderPendingConfig."""
    world = cluster_with(4, no_op=False)
    do(world, "transfer S2")
    wait(world, "leader == S2")
    do(world, "members S1 S2 S3")
    assert why.CHANGE_TOO_EARLY in reasons(world)


def test_a_rejected_change_names_the_entry_that_must_be_committed_first() -> None:
    unfinished = leader(1, changed_to(Configuration((1, 2))), commit=1)
    elected = leader(2, (1,), commit=1)
    rejected = [
        step(THREE, changing_leader, ChangeVoters((1, 2, 3, 4))).because
        for changing_leader in (unfinished, elected)
    ]
    assert [because.reason for (because,) in rejected] == [why.CHANGE_TOO_EARLY] * 2
    assert reason_sentence(rejected[0][0]) != reason_sentence(rejected[1][0])


def test_a_server_that_needs_its_own_old_vote_can_start_an_election() -> None:
    """Dissertation §4.2.2: only S1 has the new configuration, in which it has no vote."""
    world = cluster_with(2)
    do(world, "partition S1", "members S2")
    run(world, 20)
    do(world, "crash S1", "restart S1", "heal")
    wait(world, "any_leader", within_ms=3_000)
    run(world, 1_000)
    assert leaders(world) == [2]
    assert members(world, 2) == "S2"


def test_fewer_servers_can_commit_earlier_entries() -> None:
    """etcd: TestCommitAfterRemoveNode."""
    world = cluster_with(2)
    do(world, "members S1", "request x=1 to S1")
    run(world, 100)
    assert world.hosts[1].server.commit_index == 3
    assert violations(world) == []


def test_a_learner_does_not_count_for_a_majority() -> None:
    """Dissertation §4.2.1; etcd: TestLearnerLogReplication."""
    world = cluster_with(4, members=3)
    do(world, "partition S1 S4 | S2 S3", "members S1 S2 S3 S4")
    run(world, 200)
    leader, learner = world.hosts[1].server, world.hosts[4].server
    assert members(world, 4) == "S1 S2 S3 + learner S4"
    assert learner.log == leader.log
    assert leader.commit_index < leader.log.last_index


def test_a_new_change_replaces_a_change_whose_learner_lacks_entries() -> None:
    """Otherwise, the learner of the first change would vote without the entries."""
    world = cluster_with(4, members=3)
    do(world, "partition S4", "members S1 S2 S3 S4")
    run(world, 60)
    do(world, "members S1 S2")
    run(world, 200)
    assert members(world, 1) == "S1 S2"


def test_a_server_without_a_vote_forgets_a_leader_that_sends_nothing() -> None:
    """It may have been removed. If it still named this leader, clients would never find the new one."""
    cluster = Cluster(Configuration((1, 2)))
    removed = server(role=Follower(leader_id=1), me=3)
    assert fire(cluster, removed).server.leader_id == 0


def test_a_snapshot_contains_the_members() -> None:
    """Dissertation §5.1; etcd: TestLearnerReceiveSnapshot."""
    world = cluster_with(4, members=3)
    do(world, "partition S4", "members S1 S2")
    run(world, 60)
    do(world, "compact S1", "heal", "members S1 S2 S4")
    run(world, 400)
    assert world.hosts[4].server.snapshot is not None
    assert members(world, 4) == "S1 S2 S4"
    assert violations(world) == []


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (Configuration((1, 2, 3)), LEARNER),
        (LEARNER, Configuration((1, 2, 3))),
        (Configuration((1, 2, 3)), Configuration((2, 4, 5), outgoing=(1, 2, 3))),
    ],
    ids=lambda configuration: configuration.text,
)
def test_a_server_uses_the_members_in_a_snapshot(
    before: Configuration, after: Configuration
) -> None:
    """Dissertation §5.1. The snapshot can contain several changes.

    etcd: TestRestoreWithLearner, TestRestoreWithVotersOutgoing, TestRestoreVoterToLearner,
    TestRestoreLearnerPromotion.
    """
    cluster, data = Cluster(before), Replica().to_text()
    snapshot = InstallSnapshotRequest(1, 2, 5, 1, 0, data, done=True, configuration=after)
    installed = receive(cluster, server(1, me=3), 2, snapshot).server
    assert cluster.configuration_of(installed) == after


def test_a_restarted_server_knows_the_members() -> None:
    """§6: the configuration is part of the log."""
    world = cluster_with(3)
    do(world, "members S1 S2")
    run(world, 60)
    do(world, "crash S2", "restart S2")
    assert members(world, 2) == "S1 S2"
