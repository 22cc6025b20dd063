"""Find out whether the tested server still has its entries, with requests that a real leader sends.

A right response can hide a wrong log. So after each situation, a leader sends one more entry, and backs
up until the server accepts it.
"""

from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.other_servers import common_index
from raftviz.extras.check.situations.outcome import MistakeError, NotReachedError
from raftviz.extras.check.situations.situation_network import (
    TESTED,
    Link,
    SituationNetwork,
    is_positive,
)
from raftviz.extras.check.transcript import EventKind
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import AppendEntriesResponse

_COMMAND = Command("x=99")

_TRIES = 3
"""A server may reject the request that tells it a higher term."""


def probe(trial: SituationNetwork) -> None:
    """Raise MistakeError if an entry is gone that the server must keep. In doubt, return.

    A correct server needs one round trip. Afterwards, the trial is over.
    """
    try:
        lost = lost_entries(trial)
    except NotReachedError:
        return
    if lost:
        raise loss(trial, lost)


def lost_entries(trial: SituationNetwork) -> tuple[Entry, ...]:
    """A leader backs up until the server accepts its request. Raises NotReachedError."""
    if not trial.seen.kept:
        return ()
    trial.probe = len(trial.events)
    trial.links.update(dict.fromkeys(trial.links, Link.CUT))
    leader = _leader(trial)
    kept = common_index(trial.seen.kept, trial.others[leader].log)
    trial.others.write(leader, _COMMAND)
    for previous in range(kept, -1, -1):
        if any(_accepts(trial, leader, previous) for _ in range(_TRIES)):
            return tuple(trial.others[leader].log.slice(previous + 1, kept))
    raise NotReachedError("didn't accept a valid AppendEntries request")


def loss(trial: SituationNetwork, lost: tuple[Entry, ...]) -> MistakeError:
    """Return the mistake, and blame the last restart, or else the last rejection."""
    events = [
        (at, event)
        for at, event in enumerate(trial.events[: trial.probe])
        if event.server == TESTED
    ]
    restarts = [at for at, event in events if event.kind is EventKind.RESTART]
    rejections = [
        at
        for at, event in events
        for sent in event.sends
        if isinstance(sent.message, AppendEntriesResponse) and not sent.message.success
    ]
    rule, when = "store-entries", "later"
    if restarts:
        rule, when = "persist-first", "after a restart"
    elif rejections:
        rule, when = "replace-entries", "after it rejected a request"
    entry = lost[0]
    name = f"entry {entry.index}" + (f" ({entry.command.text})" if entry.command else "")
    if entry.index <= len(trial.others.committed):
        name = f"committed {name}"
    mistake = MistakeError(
        f"{{X}} had stored {name}. But {when}, that entry was gone from its log."
    )
    mistake.rule, mistake.severity = rule, Severity.SAFETY
    mistake.lost, mistake.guilty = lost, max(restarts or rejections, default=None)
    return mistake


def _leader(trial: SituationNetwork) -> int:
    """Return the leader of the highest term. If it is not another server, elect the most up-to-date one."""
    others = trial.others
    term = max(others.highest_term, trial.seen.term)
    for id_, server in others.servers.items():
        if others.is_leader(id_) and server.current_term == term:
            return id_
    best, *voters = sorted(
        others.servers, key=lambda id_: (-others[id_].log.last_term, -others[id_].log.last_index)
    )
    if others.is_leader(best):  # It steps down when it learns a higher term.
        rival, term = min(voters, key=others.is_leader), term + 1
        others.campaign(rival, term)
        others.answer(others.ask(rival, best))
    others.campaign(best, term + 1)
    for voter in voters:
        if not others.is_leader(best):
            others.deliver(others.answer(others.ask(best, voter)))
    return best


def _accepts(trial: SituationNetwork, leader: int, previous: int) -> bool:
    last = trial.others[leader].log.last_index
    question = trial.ask(trial.others.send(leader, TESTED, previous, last))
    trial.wait(2 * trial.pace.moment_s, lambda: question.response)
    if question.response is None or question.response.term > question.request.term:
        raise NotReachedError("didn't follow a new leader")
    return is_positive(question.response)
