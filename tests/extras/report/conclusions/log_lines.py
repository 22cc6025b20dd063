"""Writes the log lines of elections, and creates reports about them."""

import re
from pathlib import Path

from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.log_report import LogReport
from tests.extras.report.sample_logs import cluster_logs

A, B, C = "a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2", "c3c3c3c3c3c3c3c3"

IDS = {"A": A, "B": B, "C": C}


def etcd(folder: Path, *lines: tuple[float, str, str], level: str = "info") -> LogReport:
    """Return the report about lines of etcd: seconds, server, and text. A, B and C become ids."""
    texts = {}
    for seconds, server, text in sorted(lines, key=lambda line: line[0]):
        message = re.sub(r"\b[ABC]\b", lambda name: IDS[name[0]], text)
        time = f"2026-05-06T07:{8 + int(seconds // 60):02}:{seconds % 60:06.3f}Z"
        line = f'{{"level":"{level}","ts":"{time}","msg":"{message}"}}\n'
        texts[IDS[server]] = texts.get(IDS[server], "") + line
    account = ClusterAccount(cluster_logs(folder, **texts)[-1])
    list(account.reading())
    return LogReport(account)


def campaign(at: float, server: str, term: int) -> list[tuple[float, str, str]]:
    return [
        (at, server, f"{server} is starting a new election at term {term - 1}"),
        (at, server, f"{server} became candidate at term {term}"),
        *(
            (
                at,
                server,
                f"{server} [logterm: 1, index: 3] sent MsgVote request to {other} at term {term}",
            )
            for other in "ABC"
            if other != server
        ),
    ]


def victory(at: float, server: str, term: int, voter: str) -> list[tuple[float, str, str]]:
    vote = f"[logterm: 1, index: 3, vote: 0] cast MsgVote for {server} [logterm: 1, index: 3]"
    return [
        *campaign(at, server, term),
        (at + 0.002, voter, f"{voter} became follower at term {term}"),
        (at + 0.002, voter, f"{voter} {vote} at term {term}"),
        (at + 0.004, server, f"{server} received MsgVoteResp from {voter} at term {term}"),
        (at + 0.005, server, f"{server} became leader at term {term}"),
        (at + 0.007, voter, f"raft.node: {voter} elected leader {server} at term {term}"),
    ]


def pre_vote(at: float, server: str, term: int) -> list[tuple[float, str, str]]:
    return [
        (at, server, f"{server} is starting a new election at term {term}"),
        (at, server, f"{server} became pre-candidate at term {term}"),
    ]


def start(at: float, server: str, term: int) -> list[tuple[float, str, str]]:
    return [
        (at, server, 'Running: ","args":"etcd'),
        (
            at + 0.1,
            server,
            f'restarting local member","cluster-id":"c0","local-member-id":"{server}',
        ),
        (at + 0.1, server, f"{server} became follower at term {term}"),
    ]


def closed(at: float, server: str, other: str) -> tuple[float, str, str]:
    text = (
        f'lost TCP streaming connection with remote peer","remote-peer-id":"{other}","error":"EOF'
    )
    return at, server, text


def only(server: str, lines: list[tuple[float, str, str]]) -> list[tuple[float, str, str]]:
    return [line for line in lines if line[1] == server]


A_LEADS = victory(1, "A", 5, "B")[4:]
"""An excerpt that begins during the election that A wins."""

STOP = "received signal; shutting down"
