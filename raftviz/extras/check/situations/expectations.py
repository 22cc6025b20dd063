"""The steps that check what the tested server does. Each raises MistakeError if it does something else.

After “expect”, a mistake is a finding. After “require”, it only means that the situation was not reached.
"""

from collections.abc import Callable, Sequence
from functools import partial

from raftviz.extras.check.program import Ability
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.actions import is_accepted, wait_for_response
from raftviz.extras.check.situations.outcome import MistakeError, NotReachedError
from raftviz.extras.check.situations.probe import loss, lost_entries
from raftviz.extras.check.situations.situation_network import (
    TESTED,
    AskedRequest,
    Link,
    SituationNetwork,
    is_positive,
)
from raftviz.extras.check.situations.steps import RaftPart, StepForm, form
from raftviz.extras.check.transcript import EventKind
from raftviz.raft.log import Command
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse, RequestVoteRequest

_HEARTBEATS = 3

_TOLERANCE_S = 0.001

_MOST_RANGES = 50

_MANY_REJECTIONS = 10

_LONGEST_STALL_S = 3.0
"""Even a busy computer does not stop a program for so long in two runs."""


def _answered(trial: SituationNetwork) -> AskedRequest:
    question = trial.questions[-1]
    wait_for_response(trial, question)
    return question


def _require_prompt_responses(trial: SituationNetwork) -> None:
    if any(
        question.response_s - question.time_s > 2 * trial.pace.moment_s
        for question in trial.questions
    ):
        raise NotReachedError("responded too late")


def _raise(mistake: MistakeError | None) -> None:
    if mistake is not None:
        raise mistake


def _texts(commands: Sequence[Command]) -> str:
    return ", ".join(command.text for command in commands) or "nothing"


# Responses


@form("yes")
def _agrees(trial: SituationNetwork) -> None:
    """The server grants the vote, or accepts the entries."""
    question = _answered(trial)
    if question.response is None:
        _require_prompt_responses(trial)
        # Only another election shows that the server runs, and has ignored the request.
        if not trial.pace.is_exact and not trial.wait_for_campaign(lambda: question.response):
            raise NotReachedError("responded too late")
        if trial.wait(2 * trial.pace.moment_s, lambda: question.response, may_campaign=True):
            raise NotReachedError("responded too late")
        raise MistakeError(
            "{X} should have accepted {sender}'s request in term {request_term}, but it didn't respond."
        )
    is_vote = isinstance(question.request, RequestVoteRequest)
    if not (is_positive(question.response) if is_vote else is_accepted(trial, question.sent)):
        raise MistakeError


@form("no")
def _refuses(trial: SituationNetwork) -> None:
    """The server refuses or ignores the request."""
    if is_positive(_answered(trial).response):
        raise MistakeError


@form("no yet")
def _has_not_agreed(trial: SituationNetwork) -> None:
    """The same without waiting, because a server that ignores the request would time out."""
    if is_positive(trial.questions[-1].response):
        raise MistakeError


@form("the current term in the response")
def _responds_with_term(trial: SituationNetwork) -> None:
    term = trial.seen.term
    response = _answered(trial).response
    if response is not None and not is_positive(response) and 0 <= response.term < term:
        raise MistakeError(found_term=response.term)


# Elections


def require_no_extension(trial: SituationNetwork, unknown_requests: int) -> None:
    """With PreVote, a correct server starts no election until it receives suitable responses."""
    if trial.unknown_requests > unknown_requests:
        raise NotReachedError("sends other requests before it starts an election")


def _has_handled_all(trial: SituationNetwork) -> bool:
    """Return whether the server has responded to the last message that it received."""
    received = (event for event in reversed(trial.events) if event.kind is EventKind.DELIVER)
    return next((bool(event.sends) for event in received if event.server == TESTED), True)


@form("an election")
def _campaigns(trial: SituationNetwork) -> None:
    """The server starts an election with a term that is higher than all terms that it has seen.

    On a busy computer, the server can time out once before it handles the message with the term.
    """
    seen, term, unknown = trial.seen, trial.seen.term, trial.unknown_requests
    led, first = set(seen.led_terms), len(seen.campaigns)
    for _ in range(1 if trial.pace.is_exact or _has_handled_all(trial) else 2):
        if not trial.wait_for_campaign(until=lambda: seen.led_terms - led):
            if seen.led_terms - led:
                raise NotReachedError("became leader")
            require_no_extension(trial, unknown)
            mistake = MistakeError(
                what=f"didn't start a new election within {trial.pace.wait_limit_s:.1f} s"
            )
            if not led:  # The timer has failed. A former leader may not have stepped down.
                mistake.rule, mistake.severity = "start-election", Severity.LIVENESS
            raise mistake
        if seen.campaigns[-1].term > term:
            return
    raise MistakeError(what=f"then started an election for term {seen.campaigns[first].term}")


@form("a leader", RaftPart.HEARTBEATS)
def _leads(trial: SituationNetwork) -> None:
    seen, pace = trial.seen, trial.pace
    seconds = pace.longest_timeout_s + pace.wait_limit_s
    if trial.wait(seconds, lambda: seen.is_leader, may_campaign=True):
        return
    if not seen.campaigns:
        raise NotReachedError("didn't start an election")
    _require_prompt_responses(trial)  # Otherwise, the votes may have come after the next timeout.
    if seen.has_won or (Link.BLOCKED in trial.links.values() and not seen.was_refused):
        raise MistakeError
    raise NotReachedError("didn't get a majority of the votes")


@form("no leader", RaftPart.HEARTBEATS)
def _does_not_lead(trial: SituationNetwork) -> None:
    """The server leads in no term in which it lacks the votes of a majority."""
    trial.wait_for_campaign(until=lambda: trial.seen.early_lead or trial.seen.is_leader)
    _raise(trial.seen.early_lead)


@form("no leader after a yes", RaftPart.HEARTBEATS)
def _does_not_lead_after_vote(trial: SituationNetwork) -> None:
    """The server does not win an election in which it has voted for a rival."""
    seen, question = trial.seen, trial.questions[-1]
    trial.wait_for_campaign(until=lambda: seen.is_leader and question.response)
    if is_positive(question.response) and question.request.term in seen.led_terms:
        raise MistakeError


@form("a higher term for X")
def _learns_term(trial: SituationNetwork) -> None:
    """A response has told the server the highest term."""
    _within_wait_limit(trial, lambda: trial.seen.term >= trial.others.highest_term)


@form("no leader yet")
def _has_not_led(trial: SituationNetwork) -> None:
    _raise(trial.seen.early_lead)


# The log


def _entry_of(trial: SituationNetwork, command: Command) -> tuple[int, int]:
    """Return the index and the term of the entry with a command."""
    for log in (*(server.log for server in trial.others.servers.values()), trial.seen.log):
        for entry in log:
            if entry.command == command:
                return entry.index, entry.term
    raise NotReachedError(f"didn't send {command.text}")


@form("the log to end with COMMAND")
def _log_ends(trial: SituationNetwork, command: Command) -> None:
    """The next vote request names the last entry."""
    index, term = _entry_of(trial, command)
    trial.probe = len(trial.events)
    if not trial.wait_for_campaign():
        raise NotReachedError("didn't start an election")
    request = trial.seen.campaigns[-1]
    if (request.last_log_index, request.last_log_term) != (index, term):
        found = f"index {request.last_log_index} (term {request.last_log_term})"
        raise MistakeError(found=found, expected=f"index {index} (term {term})")


@form("no lost entry", RaftPart.ENTRIES)
def _keeps_entries(trial: SituationNetwork) -> None:
    """The probe that follows each situation, as the subject of this one."""
    if lost := lost_entries(trial):
        mistake = loss(trial, lost)
        mistake.rule = ""
        raise mistake


@form("COMMANDS to be applied", Ability.APPLY)
def _applies(trial: SituationNetwork, commands: Sequence[Command]) -> None:
    """The server has applied exactly these commands, in this order."""
    applied = trial.seen.applied
    trial.wait(trial.pace.wait_limit_s, lambda: len(applied) >= len(commands), may_campaign=True)
    trial.wait(
        trial.pace.longest_timeout_s, lambda: len(applied) > len(commands), may_campaign=True
    )
    if applied != [*commands]:
        mistake = MistakeError(found=_texts(applied), expected=_texts(commands))
        if applied != [*commands[: len(applied)]]:  # Waiting longer would not help.
            mistake.rule, mistake.severity = "apply", Severity.SAFETY
        mistake.guilty = max(
            position
            for position, event in enumerate(trial.events)
            if event.server == TESTED and event.kind in (EventKind.APPLY, EventKind.DELIVER)
        )
        raise mistake


@form("COMMAND to be applied at last", Ability.APPLY)
def _applies_at_last(trial: SituationNetwork, command: Command) -> None:
    _within_wait_limit(trial, lambda: command in trial.seen.applied, command=command.text)


@form("no uncommitted command to be applied", RaftPart.ENTRIES, Ability.APPLY)
def _applies_only_committed(trial: SituationNetwork) -> None:
    """Only the applied commands show the commit index of a follower."""
    _does_not_commit.function(trial)


@form("no early commit", RaftPart.ENTRIES)
def _does_not_commit(trial: SituationNetwork) -> None:
    """The server applies, confirms and announces only what it can know to be committed."""
    seen = trial.seen
    trial.wait(trial.pace.watch_s, lambda: seen.early_commit, may_campaign=True)
    _raise(seen.early_commit)


@form("no early commit yet", RaftPart.ENTRIES)
def _has_not_committed(trial: SituationNetwork) -> None:
    _raise(trial.seen.early_commit)


# Leaders


def _within_wait_limit(
    trial: SituationNetwork, condition: Callable[[], object], **values: object
) -> None:
    if not trial.wait(trial.pace.wait_limit_s, condition):
        raise MistakeError("", 0, seconds=f"{trial.pace.wait_limit_s:.1f}", **values)


def _without_request(trial: SituationNetwork, servers: Sequence[int], seconds: float) -> list[str]:
    """Wait for a request to each server, and return the names of the servers that get none."""
    requests, before, term = trial.seen.requests, trial.seen.requests.copy(), trial.seen.term

    def lacking() -> list[str]:
        return [f"S{id_}" for id_ in servers if requests[term, id_] == before[term, id_]]

    began_s = trial.group.time_s
    try:
        trial.wait(seconds, lambda: not lacking())
    except NotReachedError:
        # A leader without responses may step down. If it has sent nothing, that is its own fault.
        silent_s = trial.group.time_s - began_s
        if not lacking() or silent_s < max(trial.pace.shortest_timeout_s, _LONGEST_STALL_S):
            raise
    return lacking()


@form("heartbeats to SERVERS", RaftPart.HEARTBEATS)
def _sends_heartbeats(trial: SituationNetwork, servers: Sequence[int]) -> None:
    for _ in range(_HEARTBEATS):
        began_s = trial.group.time_s
        if lacking := _without_request(trial, servers, trial.pace.wait_limit_s):
            raise MistakeError(follower=lacking[0], seconds=f"{trial.group.time_s - began_s:.1f}")


@form("heartbeats to SERVERS in time", RaftPart.HEARTBEATS, Ability.EXACT_TIME)
def _sends_heartbeats_in_time(trial: SituationNetwork, servers: Sequence[int]) -> None:
    timeout_s = trial.pace.shortest_timeout_s
    for _ in range(_HEARTBEATS):
        if lacking := _without_request(trial, servers, timeout_s + _TOLERANCE_S):
            raise MistakeError(follower=lacking[0], ms=round(timeout_s * 1000))


@form("no election", Ability.EXACT_TIME)
def _keeps_leading(trial: SituationNetwork) -> None:
    if trial.wait_for_campaign():
        raise MistakeError


@form("COMMAND on SERVERS")
def _is_copied(trial: SituationNetwork, command: Command, servers: Sequence[int]) -> None:
    for server in servers:
        _wait_for_copy(trial, command, server)


def _has_command(trial: SituationNetwork, server: int, command: Command) -> bool:
    return any(entry.command == command for entry in trial.others[server].log)


def _wait_for_copy(trial: SituationNetwork, command: Command, server: int) -> None:
    """A leader may go back by one entry with each heartbeat. So each different request gives it more time."""
    ranges = trial.seen.ranges[server]
    has_command = partial(_has_command, trial, server, command)
    while not has_command():
        count = len(ranges)
        if any(previous < 0 for previous, _ in ranges):
            raise NotReachedError("sent a request that starts before the first entry")
        _within_wait_limit(
            trial,
            lambda: has_command() or count < len(ranges) < _MOST_RANGES,  # noqa: B023 - called at once
            follower=f"S{server}",
            command=command.text,
        )


def _rejected_indexes(trial: SituationNetwork, server: int) -> set[int]:
    """Return the previous indexes of the requests that a server has rejected."""
    return {
        event.message.message.prev_log_index
        for event in trial.events
        if event.server == server
        and event.message is not None
        and isinstance(event.message.message, AppendEntriesRequest)
        and any(
            isinstance(message.message, AppendEntriesResponse) and not message.message.success
            for message in event.sends
        )
    }


@form("COMMAND on SERVER after few rejections", Ability.EXACT_TIME)
def _backs_up_quickly(trial: SituationNetwork, command: Command, server: int) -> None:
    """Only the course's labs have exact times, and only their tests demand this."""
    has_command = partial(_has_command, trial, server, command)
    trial.wait(
        _MANY_REJECTIONS * trial.pace.longest_timeout_s,
        lambda: has_command() or len(_rejected_indexes(trial, server)) >= _MANY_REJECTIONS,
    )
    if (count := len(_rejected_indexes(trial, server))) >= _MANY_REJECTIONS:
        raise MistakeError(follower=f"S{server}", count=count)
    if not has_command():
        raise NotReachedError("didn't repair a follower's log")


@form("COMMAND to be committed")
def _commits(trial: SituationNetwork, command: Command) -> None:
    seen = trial.seen
    _within_wait_limit(
        trial,
        lambda: command in seen.applied or 0 < seen.index_of(command) <= seen.announced,
        command=command.text,
    )


@form("COMMAND to be announced")
def _announces(trial: SituationNetwork, command: Command) -> None:
    seen = trial.seen
    index = seen.index_of(command)
    _within_wait_limit(trial, lambda: index <= seen.announced, command=command.text, index=index)


@form("correct requests until COMMAND is on SERVER")
def _requests_match_log(trial: SituationNetwork, command: Command, server: int) -> None:
    trial.wait_for_campaign(
        until=lambda: trial.seen.wrong_request or _has_command(trial, server, command)
    )
    _raise(trial.seen.wrong_request)


@form("no read of COMMAND", Ability.READ)
def _reads_no_old_value(trial: SituationNetwork, command: Command) -> None:
    trial.group.read(TESTED)
    trial.wait(trial.pace.watch_s, lambda: trial.values_read, may_campaign=True)
    if command in trial.values_read:
        raise MistakeError(command=command.text)


EXPECTATIONS = tuple(found for found in [*globals().values()] if isinstance(found, StepForm))
"""The kinds of expectations in this module."""
