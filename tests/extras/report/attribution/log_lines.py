"""Writes log lines that name servers, and reads who won each term."""

from datetime import timedelta

from tests.extras.report.sample_logs import START


def winners(log):
    wins = (sight for sight in log.sights() if sight.facts.get("role") == "leader")
    return [(win.facts["term"], log.servers[win.server - 1]) for win in wins if "term" in win.facts]


def unknown_lines(log):
    """Return the numbers of the lines whose writer is unknown."""
    return {sight.line for sight in log.stray_sights()}


def hclog(*lines):
    return "".join(
        f"{START + timedelta(seconds=at):%Y-%m-%dT%H:%M:%S.%f}Z [INFO]  storage.raft: {text}\n"
        for at, text in lines
    )


def follower(at, address):
    return at, f'entering follower state: follower="Node at {address} [Follower]" leader='


def campaign(at, address, term):
    return (
        (at, f'entering candidate state: node="Node at {address} [Candidate]" term={term}'),
        (at + 0.01, f"election won: term={term} tally=2"),
        (at + 0.01, f'entering leader state: leader="Node at {address} [Leader]"'),
    )


def members(at, **addresses):
    servers = (
        f"{{Suffrage:Voter ID:{name} Address:{address}}}" for name, address in addresses.items()
    )
    return at, f'initial configuration: index=1 servers="[{" ".join(servers)}]"'


def pipelining(at, name, address):
    return at, f'pipelining replication: peer="{{Voter {name} {address}}}"'


def library(*lines):
    return "".join(f"raft2026/05/06 07:08:{at:02} INFO: {text}\n" for at, text in lines)
