"""The steps in which the other servers, the network and the clients act."""

from collections.abc import Iterable, Sequence
from functools import partial

from raftviz.extras.check.program import Ability
from raftviz.extras.check.situations.other_servers import common_index
from raftviz.extras.check.situations.outcome import NotReachedError
from raftviz.extras.check.situations.situation_network import (
    TESTED,
    AskedRequest,
    Link,
    SituationNetwork,
    is_positive,
)
from raftviz.extras.check.situations.steps import RaftPart, StepForm, form
from raftviz.extras.check.transcript import EventKind, SentMessage
from raftviz.raft.log import Command, Log

_TRIES = 3
"""How often a leader repeats a request. A server may reject the request that tells it a higher term."""

_ELECTIONS = 3


class NothingSavedError(NotReachedError):
    """The program does not save its state yet."""


def wait_for_response(trial: SituationNetwork, question: AskedRequest) -> None:
    """Wait until the server responds. It may also ignore a request, and then starts an election.

    Raises NotReachedError if the server started the election before it handled the request.
    """
    if trial.wait_for_campaign(until=lambda: question.response):
        trial.wait(trial.pace.moment_s, lambda: question.response, may_campaign=True)
        if question.response is not None:
            raise NotReachedError("started an election in the middle of the situation")


def _pass(trial: SituationNetwork, request: SentMessage) -> SentMessage | None:
    """Deliver a request to any server. Return its response, if it sends one in a moment."""
    if request.receiver != TESTED:
        return trial.others.answer(request)
    question = trial.ask(request)
    trial.wait(2 * trial.pace.moment_s, lambda: question.response)
    return next(iter(trial.events[question.event].sends), None)


def is_accepted(trial: SituationNetwork, request: SentMessage) -> bool:
    """Return whether the tested server accepts the request that it has just received, or a repetition."""
    for tries in range(1, _TRIES + 1):
        question = trial.questions[-1]
        wait_for_response(trial, question)
        if question.response is None or is_positive(question.response) or tries == _TRIES:
            break
        trial.ask(request)
    return is_positive(trial.questions[-1].response)


def _index_in(log: Log, command: Command) -> int:
    for entry in log:
        if entry.command == command:
            return entry.index
    raise NotReachedError(f"didn't send {command.text}")


# Elections


@form("SERVER campaigns")
def _campaign(trial: SituationNetwork, server: int) -> None:
    """Start an election in a term that is higher than all others."""
    if trial.pace.protects_leader and not trial.has_timed_out:
        _wait_for_campaign.function(trial)
    _campaign_alone.function(trial, server)


@form("SERVER campaigns alone")
def _campaign_alone(trial: SituationNetwork, server: int) -> None:
    """The same for a candidate that will not ask X."""
    trial.others.campaign(server, max(trial.others.highest_term, trial.seen.term) + 1)


@form("SERVER campaigns in the term of X")
def _campaign_in_same_term(trial: SituationNetwork, server: int) -> None:
    if trial.others[server].current_term >= trial.seen.term:
        raise NotReachedError("was in a term in which its rival couldn't be a candidate")
    trial.others.campaign(server, trial.seen.term)


@form("SERVER asks SERVERS")
def _ask(trial: SituationNetwork, candidate: int, voters: Sequence[int]) -> None:
    """Request votes. The responses of X are lost, until the step ``wins with``."""
    for voter in voters:
        _pass(trial, trial.others.ask(candidate, voter))


@form("SERVER wins with SERVERS")
def _win(trial: SituationNetwork, candidate: int, voters: Sequence[int]) -> None:
    """Collect these votes. X must already have granted its vote."""
    for voter in voters:
        if voter == TESTED:
            trial.others.deliver(trial.events[trial.questions[-1].event].sends[0])
        else:
            trial.others.deliver(trial.others.answer(trial.others.ask(candidate, voter)))
    if not trial.others.is_leader(candidate):
        raise NotReachedError("kept another server from becoming leader")


@form("elect SERVER with SERVERS")
def _elect(trial: SituationNetwork, candidate: int, voters: Sequence[int]) -> None:
    """Elect a leader for a new term. X notices nothing."""
    _campaign_alone.function(trial, candidate)
    _win.function(trial, candidate, voters)


@form("X campaigns")
def _wait_for_campaign(trial: SituationNetwork) -> None:
    if not trial.wait_for_campaign():
        raise NotReachedError("didn't start an election")
    trial.wait(trial.pace.moment_s)


@form("elect X with SERVERS", RaftPart.HEARTBEATS)
def _elect_tested(trial: SituationNetwork, voters: Sequence[int]) -> None:
    """Afterwards, all links are cut, and no server has received entries from X."""
    seen = trial.seen
    trial.links.update(dict.fromkeys(trial.links, Link.CUT) | dict.fromkeys(voters, Link.VOTING))
    for _ in range(_ELECTIONS):
        if not trial.wait_for_campaign(until=lambda: seen.is_leader) or seen.is_leader:
            break
    trial.wait(trial.pace.moment_s, lambda: seen.is_leader)
    if not seen.is_leader or seen.early_lead:
        raise NotReachedError("didn't win an election in the usual way")
    trial.links.update(dict.fromkeys(voters, Link.CUT))


# Entries


@form("write COMMANDS to SERVERS")
def _write(trial: SituationNetwork, commands: Sequence[Command], servers: Sequence[int]) -> None:
    [server] = servers
    for command in commands:
        if server == TESTED:
            trial.record(EventKind.WRITE, command)
            trial.group.write(TESTED, command)
        else:
            trial.others.write(server, command)
    if server == TESTED and trial.seen.is_leader:
        # A leader that waits for delayed responses may send nothing yet.
        trial.wait(trial.pace.longest_timeout_s, lambda: trial.seen.index_of(commands[-1]))


def _request(
    trial: SituationNetwork, leader: int, follower: int, commands: Sequence[Command]
) -> SentMessage:
    log = trial.others[leader].log
    first, last = _index_in(log, commands[0]), _index_in(log, commands[-1])
    return trial.others.send(leader, follower, first - 1, last)


@form("SERVER sends COMMANDS to SERVERS")
def _send(
    trial: SituationNetwork, leader: int, commands: Sequence[Command], to: Sequence[int]
) -> None:
    """Send entries. The responses are lost, so the leader commits nothing."""
    for follower in to:
        _pass(trial, _request(trial, leader, follower, commands))


@form("SERVER sends a heartbeat to X", RaftPart.HEARTBEATS)
def _send_heartbeat(trial: SituationNetwork, leader: int) -> None:
    last = trial.others[leader].log.last_index
    _pass(trial, trial.others.send(leader, TESTED, last, last))


@form("SERVER sends a heartbeat after COMMAND to X")
def _send_heartbeat_after(trial: SituationNetwork, leader: int, command: Command) -> None:
    index = _index_in(trial.others[leader].log, command)
    _pass(trial, trial.others.send(leader, TESTED, index, index))


@form("SERVER sends COMMANDS to X with a delay")
def _send_late(trial: SituationNetwork, leader: int, commands: Sequence[Command]) -> None:
    trial.delayed_request = _request(trial, leader, TESTED, commands)


@form("SERVER sends a heartbeat to X with a delay", RaftPart.HEARTBEATS)
def _send_heartbeat_late(trial: SituationNetwork, leader: int) -> None:
    last = trial.others[leader].log.last_index
    trial.delayed_request = trial.others.send(leader, TESTED, last, last)


@form("the delayed request arrives")
def _deliver_request(trial: SituationNetwork) -> None:
    assert trial.delayed_request is not None
    _pass(trial, trial.delayed_request)


@form("SERVER replicates to SERVERS", RaftPart.HEARTBEATS)
def _replicate(trial: SituationNetwork, leader: int, followers: Sequence[int]) -> None:
    """Send each follower what it lacks, and count its response. So the leader can commit entries."""
    others = trial.others
    log = others[leader].log
    for follower in followers:
        has = trial.seen.log if follower == TESTED else others[follower].log
        request = others.send(leader, follower, common_index(log, has), log.last_index)
        if follower != TESTED:
            others.deliver(others.answer(request))
            continue
        trial.ask(request)
        if not is_accepted(trial, request):
            raise NotReachedError("didn't accept a valid AppendEntries request")
        others.deliver(trial.events[trial.questions[-1].event].sends[0])


# The network, the clients and the disk


def _set_links(link: Link, trial: SituationNetwork, servers: Iterable[int]) -> None:
    trial.links.update(dict.fromkeys(servers, link))


@form("the delayed responses arrive")
def _deliver_responses(trial: SituationNetwork) -> None:
    trial.deliver_responses()


@form("wait for a moment")
def _wait_for_moment(trial: SituationNetwork) -> None:
    trial.wait(trial.pace.moment_s)


@form("the responses arrive again", Ability.DUPLICATE)
def _repeat_responses(trial: SituationNetwork) -> None:
    trial.deliver_responses(again=True)


@form("wait for requests to SERVERS", RaftPart.HEARTBEATS)
def _wait_for_requests(trial: SituationNetwork, servers: Sequence[int]) -> None:
    """Wait for the next AppendEntries request to each server. A leader may also wait for responses."""
    requests, before, term = trial.seen.requests, trial.seen.requests.copy(), trial.seen.term
    trial.wait(
        trial.pace.longest_timeout_s,
        lambda: all(requests[term, id_] > before[term, id_] for id_ in servers),
    )


@form("wait for an election timeout")
def _wait_for_timeout(trial: SituationNetwork) -> None:
    """Wait so long that a lease of X has ended."""
    trial.wait(1.5 * trial.pace.longest_timeout_s, may_campaign=True)


@form("restart X", Ability.RESTART)
def _restart(trial: SituationNetwork) -> None:
    if not trial.group.restart(TESTED):
        raise NothingSavedError("doesn't save its state")
    trial.record(EventKind.RESTART)
    trial.seen.restart()


ACTIONS: tuple[StepForm, ...] = (
    *(found for found in [*globals().values()] if isinstance(found, StepForm)),
    *(form(f"{link.value} SERVERS")(partial(_set_links, link)) for link in Link),
)
"""All kinds of actions."""
