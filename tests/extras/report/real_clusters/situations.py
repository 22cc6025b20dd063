"""What can happen to a cluster. Each situation begins with three servers and their leader."""

import contextlib
import signal
import subprocess
import time

from tests.extras.report.real_clusters.cluster import FIRST_MEMBERS, Cluster

NOTICE_S = 6
"""After this time, all servers have noticed a change."""


def leader_killed(cluster: Cluster, leader: str) -> None:
    cluster.kill(leader)
    cluster.leader()
    time.sleep(NOTICE_S)
    cluster.start(leader)


def majority_down(cluster: Cluster, leader: str) -> None:
    cluster.kill(*cluster.others(leader))


def one_follower_left(cluster: Cluster, leader: str) -> None:
    cluster.kill(leader, cluster.others(leader)[0])


def power_failure(cluster: Cluster, _: str) -> None:
    cluster.kill(*FIRST_MEMBERS)
    time.sleep(NOTICE_S)
    cluster.start(*FIRST_MEMBERS)


def leader_stopped(cluster: Cluster, leader: str) -> None:
    cluster.stop(leader)


def _pause(cluster: Cluster, name: str) -> None:
    cluster.note("paused", name)
    cluster.running[name].send_signal(signal.SIGSTOP)
    time.sleep(NOTICE_S)
    cluster.leader(other_than=name)
    cluster.note("resumed", name)
    cluster.running[name].send_signal(signal.SIGCONT)


def leader_paused(cluster: Cluster, leader: str) -> None:
    _pause(cluster, leader)


def follower_paused(cluster: Cluster, leader: str) -> None:
    _pause(cluster, cluster.others(leader)[0])


def transfer(cluster: Cluster, leader: str) -> None:
    cluster.note("transfer", leader)
    cluster.transfer(leader, cluster.others(leader)[0])


def member_added(cluster: Cluster, leader: str) -> None:
    cluster.note("added", "n4")
    cluster.add(leader, "n4")


def follower_removed(cluster: Cluster, leader: str) -> None:
    follower = cluster.others(leader)[0]
    cluster.note("removed", follower)
    cluster.remove(leader, follower)


def leader_removed(cluster: Cluster, leader: str) -> None:
    cluster.note("removed", leader)
    cluster.remove(leader, leader)


def lost_data(cluster: Cluster, leader: str) -> None:
    follower = cluster.others(leader)[0]
    cluster.write(leader)
    cluster.kill(follower)
    cluster.erase(follower)
    cluster.start(follower)


def slow_disk(cluster: Cluster, leader: str) -> None:
    """Delay each write of the leader to its disk by 3 s. This needs ``strace``."""
    cluster.note("slow_disk", leader)
    delay = "inject=fdatasync,fsync:delay_enter=3s"
    words = ["-f", "-qq", "-o", cluster.data / "calls", "-e", "trace=fdatasync,fsync", "-e", delay]
    with subprocess.Popen(["strace", *words, "-p", str(cluster.running[leader].pid)]) as tracer:
        time.sleep(1)
        with contextlib.suppress(OSError, subprocess.SubprocessError):
            cluster.write(leader)
        time.sleep(NOTICE_S)
        tracer.terminate()


WITHOUT_LEADER = (majority_down, one_follower_left)
"""The situations that end without a leader."""

SITUATIONS = {
    situation.__name__.replace("_", "-"): situation
    for situation in (
        leader_killed, *WITHOUT_LEADER, power_failure, leader_stopped, leader_paused, follower_paused,
        transfer, member_added, follower_removed, leader_removed, lost_data, slow_disk,
    )
}  # fmt: skip


def play(cluster: Cluster, situation: str) -> dict[str, object]:
    """Run a cluster through a situation, and return the truth about it."""
    try:
        cluster.begin()
        cluster.leader()
        time.sleep(NOTICE_S)
        SITUATIONS[situation](cluster, cluster.leader())
        time.sleep(NOTICE_S)
        last = None if SITUATIONS[situation] in WITHOUT_LEADER else cluster.leader()
        time.sleep(1 if last else NOTICE_S)
    finally:
        cluster.close()
    return {"leaders": cluster.leaders, "last_leader": last, "actions": cluster.actions}
