"""Check that the results of client requests are linearizable (§8)."""

from functools import partial

import attrs

from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.check_context import CheckFailure
from raftviz.core.properties.leases import broken_lease
from raftviz.core.properties.linearizability import (
    KeyCheck,
    ResponseVerdict,
    key_of_command,
    longest_order,
    new_check,
    with_call,
    with_loss,
    with_return,
)
from raftviz.core.properties.log_order import DeferredSearch, LogOrder
from raftviz.core.properties.order_search import LONGEST_ORDER, Call, Return
from raftviz.core.properties.properties import BrokenAssumption
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, History, Record
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse
from raftviz.raft.sentences import Phrase, joined, paragraph, say
from raftviz.raft.state_machine import MACHINES, SESSION_EXPIRED, command_words, session_limit

# Read client operations from event records


def changed_operations(record: Record) -> tuple[Operation | None, Operation | None]:
    """Return the client's operation that ended in this event, and the operation that began.

    An operation ends when the client receives the response. Under a load and in recordings, a client
    can also stop waiting without a response. A repeated request does not begin a new operation.
    """
    before, after = record.before, record.after
    assert isinstance(after, Client)
    was, now = before.operation if isinstance(before, Client) else None, after.operation
    if was is not None and now is not None:
        command = was.command
        if now.command is command or now.command == command:
            return None, None
    return was, now


def received_result(record: Record) -> str | None:
    """Return the result that a client received in this event, or None if the result is unknown."""
    event = record.event
    if isinstance(event, Delivered) and isinstance(event.flight.message, ClientResponse):
        return None if "result" in event.flight.unknown else event.flight.message.result
    return None


# Check whether the operations are linearizable


@attrs.frozen
class CheckedResponse:
    """The result of checking a response.

    ``before`` contains what the check knew before the response.
    """

    verdict: ResponseVerdict
    before: DeferredSearch
    end: Return


_Checks = tuple[LogOrder | None, DeferredSearch]
"""The two checks of a key. After the order of the log has failed once, only the search continues."""


def linearizability(facts: BranchFacts, number: int, record: Record) -> CheckFailure | None:
    """Each operation of a client seems to happen at one moment between its request and its response.

    So there is an order of all operations that explains all results that clients received. If an
    operation ended before another one began, it comes first in this order. This includes reads,
    even if servers do not store them in the log.

    If a client received no response, its operation may have happened or not. The same is true if
    the response says that the client's session has expired. If a client sends a request again, this
    is still the same operation.
    """
    checked = check_operations(facts, number, record)
    if checked is not None and checked.verdict is ResponseVerdict.UNKNOWN:
        facts.first(GAVE_UP, None, 0, number)
    if checked is None or checked.verdict is not ResponseVerdict.BROKEN:
        return None
    assert isinstance(record.event, Delivered)
    flight, before = record.event.flight, checked.before.result()
    failure = _failure(before, checked.end, flight.source, facts.history.naming)
    return attrs.evolve(failure, assumption=_broken_lease(facts, flight.cause, before))


def _broken_lease(facts: BranchFacts, answer: int, check: KeyCheck) -> BrokenAssumption | None:
    """Return why a lease was unsafe when a server sent a response in event ``answer``, or another recent one.

    A stale read can fit an order of the operations until an overlapping operation ends.
    """
    ends = (facts.branch[step.event].event for step in check.recent if isinstance(step, Return))
    answers = (answer, *(end.flight.cause for end in ends if isinstance(end, Delivered)))
    return next(filter(None, (broken_lease(facts, event) for event in answers)), None)


def check_operations(facts: BranchFacts, number: int, record: Record) -> CheckedResponse | None:
    """If an operation of a client ended in this event, check its result.

    If an operation began, store it for later checks. If no result was checked, return None.
    """
    checked = None
    ended, begun = changed_operations(record)
    if ended is not None and not session_limit(ended.command.text):
        checked = _check_end(facts, number, record, ended.command)
    if begun is not None and not session_limit(begun.command.text):
        _note_call(facts, Call(record.part, begun.command.text, number), begun.command)
    return checked


def _note_call(facts: BranchFacts, call: Call, command: Command) -> None:
    key = _key_of(facts, command)
    checks: _Checks | None = facts.latest(key)
    if checks is None:
        if facts.find(CHECKS_OPERATIONS) is None:
            return
        machine = facts.history.settings.options.machine
        checks = LogOrder(MACHINES[machine], key[1]), DeferredSearch(new_check(machine))
    order, search = checks
    if order is not None:
        order = order.with_call(call, command, facts)
    elif not search.result().now:
        return
    facts.note_latest(key, (order, search.then(partial(with_call, call=call))), call.event)


def _check_end(
    facts: BranchFacts, number: int, record: Record, command: Command
) -> CheckedResponse | None:
    key, client, event = _key_of(facts, command), record.part, record.event
    checks: _Checks | None = facts.latest(key)
    if checks is None:
        return None
    order, search = checks
    is_answered = isinstance(event, Delivered) and isinstance(event.flight.message, ClientResponse)
    operation = order.operation(command, facts) if order else None
    call = operation.call if operation else search.result().call_of(client)
    result = received_result(record)
    # Without a call, too many clients waited to store the request, or the search has stopped waiting.
    end = Return(
        call or Call(client, command.text, number),
        None if result == SESSION_EXPIRED else result,
        number,
    )
    if call is None and order is None:
        return CheckedResponse(ResponseVerdict.UNKNOWN, search, end) if is_answered else None
    after = search.then(partial(_search_end, end=end, is_answered=is_answered))
    if order is None or operation is None:
        order = None
    elif is_answered:
        order = order.with_return(end, command, facts)
    else:
        order = order.with_loss(command, number, facts)
    facts.note_latest(key, (order, after), number)
    if not is_answered:
        return None
    return CheckedResponse(ResponseVerdict.FINE if order else after.result().verdict, search, end)


def _search_end(check: KeyCheck, end: Return, *, is_answered: bool) -> KeyCheck:
    """Return the state of the search after an operation ended."""
    if check.call_of(end.call.client) is None:
        # The search has ended, or has stopped waiting for this response.
        return attrs.evolve(check, verdict=ResponseVerdict.UNKNOWN)
    return with_return(check, end) if is_answered else with_loss(check, end.call)


def _key_of(facts: BranchFacts, command: Command) -> tuple[str, str]:
    return "operations", key_of_command(facts.history.settings.options.machine, command.text)


class ResponseReader:
    """Checks the responses on a branch without a ``Checker``. It reads each event once.

    If the ``previous`` reader has read a branch with the same parent, the events of this parent are not read again.
    """

    def __init__(
        self, history: History, branch: Branch, previous: "ResponseReader | None" = None
    ) -> None:
        self.branch = branch
        self._read = 0
        self.parent: ResponseReader | None = None
        self._first: dict[ResponseVerdict, int] = {}
        """For each verdict, the number of the first event with this verdict."""
        facts = None
        if previous is not None and branch.parent is not None:
            parent = previous.parent
            if parent is None or parent.branch is not branch.parent:
                parent = ResponseReader(history, branch.parent)
            parent.is_violated(branch.fork)
            self.parent, self._read, facts = parent, branch.fork, parent._facts
            self._first = {key: at for key, at in parent._first.items() if at < branch.fork}
        self._facts: BranchFacts = BranchFacts(history, branch, facts, {}, history.start.network)
        note_if_checkable(self._facts, -1)

    def is_violated(self, count: int) -> bool:
        """Return whether a response among the first ``count`` events violates linearizability."""
        for number in range(self._read, count):
            record = self.branch[number]
            if record.part < 0 and (checked := check_operations(self._facts, number, record)):
                self._first.setdefault(checked.verdict, number)
        self._read = max(self._read, count)
        return self._first.get(ResponseVerdict.BROKEN, count) < count

    def has_given_up(self, count: int) -> bool:
        """Return whether one of the responses that ``is_violated(count)`` has read couldn't be checked."""
        return self._first.get(ResponseVerdict.UNKNOWN, count) < count


# Test whether a history contains all data for the check

CHECKS_OPERATIONS = "checks operations"
"""The key of a fact. If this fact is stored, the results of client requests can be checked."""

GAVE_UP = "gave up on operations"
"""The key of a fact about the first response that overlapped with too many operations to be checked."""

TOO_MANY_ORDERS = "There are too many overlapping operations to check linearizability."

_START = frozenset({"language", "log"})
"""The fields of a server that a recording must contain at the start. If a field is missing, the
results of clients cannot be checked.
"""


def note_if_checkable(facts: BranchFacts, event: int) -> None:
    """If the operations of clients after event number ``event`` can be checked, store this as a fact."""
    history = facts.history
    if not lacks_operations(history) and not starts_with_entries(history):
        facts.first(CHECKS_OPERATIONS, None, 0, event)


def lacks_operations(history: History) -> bool:
    """Return whether the history may lack data that is needed to check the operations of clients."""
    recording, start = history.recording, history.start
    return (
        (recording is not None and not recording.complete)
        or any(host.unknown & _START for host in start.hosts.values())
        or any(client.operation or client.unknown for client in start.clients.values())
    )


def starts_with_entries(history: History) -> bool:
    """Return whether a server has log entries at the start.

    These entries can change the state machine later, so the results of clients cannot be checked.
    """
    return any(host.server.log.last_index for host in history.start.hosts.values())


# Explain violations


def _failure(check: KeyCheck, end: Return, server: int, naming: Naming) -> CheckFailure:
    """Describe a violation: no order of the operations explains this response.

    ``check`` contains what was known about the operations before the response arrived.
    """
    order = longest_order(check)
    call = end.call
    key = key_of_command(check.machine, call.text)
    known = [
        step for step in order if isinstance(step, Return) and step.result is not None
        and step.event < call.event
    ]  # fmt: skip
    account = say(
        "{client} got {result} from {server} for {command}{although}. No order of the operations{on_key} that "
        "fits their timing can explain this response.",
        client=naming.mention(call.client),
        result=_shown(end.result),
        server=naming.mention(server),
        command=command_words(call.text),
        although=_although(known[-1], naming) if known else "",
        on_key=f" on {key}" if key else "",
    )
    if order:
        start = "…" if len(order) > LONGEST_ORDER else ""
        steps = joined(", ", [start, *(_step(step, naming) for step in order[-LONGEST_ORDER:])])
        account = paragraph(
            account, say("All the other responses fit this order: {steps}.", steps=steps)
        )
    earlier = known[-1].event if known else -1
    return CheckFailure(account, frozenset({server}), earlier, key=(call.client, call.event))


def _although(end: Return, naming: Naming) -> Phrase:
    template = ", even though {client} had already received {result} for {command}"
    if end.result == "ok":
        template = ", even though {command} had already been confirmed to {client}"
    client = naming.mention(end.call.client)
    return say(
        template, client=client, result=_shown(end.result), command=command_words(end.call.text)
    )


def _shown(result: str | None) -> str:
    return f"“{result}”" if result else "an empty response"


def _step(step: Call | Return, naming: Naming) -> Phrase:
    """Describe an operation, as in “C2: get x → 1”."""
    call = step if isinstance(step, Call) else step.call
    operation = call.text
    if isinstance(step, Return) and step.result not in (None, "ok"):
        operation += f" → {step.result or 'empty'}"
    return say("[{client}: ]{operation}", client=naming.mention(call.client), operation=operation)
