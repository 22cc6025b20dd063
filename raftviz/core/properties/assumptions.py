"""Say in a violation whether it depends on a broken assumption of Raft, such as stable storage (dissertation §3.8).

A broken assumption itself violates no property, but its effects can. A loss of data that was repaired in
time explains nothing (``data_losses``), and an unsafe lease explains only stale reads (``leases``). For the
remaining ``suspects``, the simulator tries the run without them (``rerun``). If this is not possible or not
conclusive, the explanation says so.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from itertools import takewhile

import attrs

from raftviz.core.properties.data_losses import LOSSES, DataLoss, has_deleted_data
from raftviz.core.properties.properties import BrokenAssumption, Violation
from raftviz.core.properties.rerun import MOST_EVENTS, NewChecker, Rerun
from raftviz.core.properties.suspects import (
    Actions,
    Suspect,
    bug_suspects,
    decision_suspects,
    lease_suspect,
    local_read_suspects,
    suspect_actions,
)
from raftviz.core.sim.events import ActionPerformed, UnexplainedChange
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.host import Host
from raftviz.raft.sentences import paragraph
from raftviz.system.generators import result_of

BROKEN_ASSUMPTION = "One of Raft's assumptions was broken"

STABLE_STORAGE = "stable storage"

NOT_THE_ALGORITHM = ", so the algorithm isn't at fault"

MAYBE = ", which may be the cause"

NOT_TRIED = "The run wasn't repeated without this fault, so the cause is unknown."

_MOST_TRIED = 6
"""Only so many of the latest suspects are removed one at a time, because each needs a simulation."""

_MOST_VIOLATIONS = 6
"""Only so many violations of a branch are tried. One loss can cause hundreds, and users read the first."""

_Repeats = Callable[[Iterable[Suspect]], bool]
"""Return whether the violation also happens without these suspects."""


class Blame:
    """Adds their causes to the violations of a history. Pass the violations of each branch in order.

    ``new_checker`` creates the checker for a run without some suspects. If it is None, no run is repeated.
    """

    def __init__(self, history: History, new_checker: NewChecker | None = None) -> None:
        self._history, self._new_checker = history, new_checker
        self._branch: Branch | None = None
        self._read = self._tried = 0
        self._actions: Actions = {}
        self._losses: dict[int, DataLoss] = {}
        self._reruns: dict[frozenset[Suspect], Rerun] = {}
        self._can_start: dict[frozenset[int], bool | None] = {}
        """Whether the logs at the start can occur, by the appointed leaders."""

    def explained(self, violation: Violation, branch: Branch) -> Violation:
        """Return the violation with its cause. It has an ``assumption`` only if it can depend on one."""
        history, count, lease = self._history, violation.event + 1, violation.assumption
        if branch is not self._branch:
            self._branch, self._losses, self._reruns = branch, {}, {}
            self._read, self._tried, self._actions = 0, 0, {}
        self._actions |= suspect_actions(branch, self._read, count)
        self._read, actions = count, self._actions
        broken = self._harmful_losses(branch, count, actions)
        if lease is not None:
            broken.append(lease_suspect(lease, actions))
        bugs = [*bug_suspects(history, actions)]
        decided = [*decision_suspects(branch, actions)]
        others = [*bugs, *decided, *local_read_suspects(history, actions, violation.property)]
        if not broken and not others and (start := self._impossible_start(branch)):
            account = paragraph(violation.account, _assumption_sentence([start], NOT_THE_ALGORITHM))
            return attrs.evolve(violation, account=account, assumption=_assumption([start]))
        if not broken and (not others or (bugs and not (self._losses or decided))):
            # Without a rival, an enabled bug is the obvious cause.
            return attrs.evolve(violation, bugs=tuple([bug.variant for bug in bugs if bug.variant]))
        repeats = self._repeats(violation, branch)
        if repeats is None:
            text, blamed = _untried(broken, others, is_recording=history.is_recording), broken
        else:
            text, blamed = _tried(broken, others, repeats)
        account = paragraph(violation.account, text)
        return attrs.evolve(violation, account=account, assumption=_assumption(blamed), cause=text)

    def _impossible_start(self, branch: Branch) -> Suspect | None:
        """If the run begins with given logs that correct servers cannot have, return them as a suspect."""
        if not self._history.settings.start or self._history.is_recording:
            return None
        from raftviz.core.analysis.clusters import NoPositionError, position_at  # noqa: PLC0415 - slow to import
        from raftviz.core.analysis.origin import can_occur  # noqa: PLC0415

        setup = takewhile(
            lambda record: isinstance(record.event, ActionPerformed | UnexplainedChange),
            branch.records(),
        )
        appointed = frozenset(
            record.part
            for record in setup
            if isinstance(record.after, Host) and record.after.server.leader_id
        )
        if appointed not in self._can_start:
            with suppress(NoPositionError):
                position, _ = position_at(Moment(self._history, branch, 0, 0))
                origin = result_of(can_occur(attrs.evolve(position, leaders=appointed)))
                self._can_start[appointed] = origin.is_possible
        if self._can_start.get(appointed) is not False:
            return None
        return Suspect("a possible start", frozenset(), "the starting position is impossible")

    def _harmful_losses(self, branch: Branch, count: int, actions: Actions) -> list[Suspect]:
        numbers = sorted(number for number, act in actions.items() if isinstance(act, LOSSES))
        for number in numbers:
            if number not in self._losses and has_deleted_data(branch[number]):
                self._losses[number] = DataLoss(branch, number)
        losses = self._losses.values()
        harmful = {loss.number: loss for loss in losses if not loss.is_harmless(count)}
        found = []
        for first, loss in harmful.items():
            # Without this loss, a later action that did no harm can find more data to delete.
            later = (number for number in numbers if number > first and number not in harmful)
            found.append(self._loss_suspect(loss.server, loss.action, first, *later))
        # A recording can contain the result of a loss without its action.
        rest = sorted({*self._history.servers_at(branch, count)} - {loss.server for loss in losses})
        hosts = (self._history.host_at(branch, server, count) for server in rest)
        return found + [self._loss_suspect(h.id, h.disk.lost_by) for h in hosts if h.disk.lost_by]

    def _loss_suspect(self, server: int, action: str, *events: int) -> Suspect:
        name = self._history.naming.name(server)
        cause = f"the action “{action} {name}” made {name}'s disk lose data"
        return Suspect(STABLE_STORAGE, frozenset(events), cause)

    def _repeats(self, violation: Violation, branch: Branch) -> _Repeats | None:
        history, new_checker = self._history, self._new_checker
        if new_checker is None or not history.is_repeatable or violation.event > MOST_EVENTS:
            return None
        if self._tried == _MOST_VIOLATIONS:
            self._reruns.clear()
            return None
        self._tried += 1

        def repeats(suspects: Iterable[Suspect]) -> bool:
            omitted = frozenset(suspects)
            if omitted not in self._reruns:
                self._reruns[omitted] = Rerun(history, branch, omitted, new_checker)
            return self._reruns[omitted].repeats(violation)

        return repeats


def _tried(
    broken: list[Suspect], others: list[Suspect], repeats: _Repeats
) -> tuple[str, list[Suspect]]:
    """Return the sentences about the cause, and the broken assumptions on which the violation depends."""
    # Settings can break a lease in several ways, so a run without all suspects can still break it.
    has_lease = any(suspect.name != STABLE_STORAGE for suspect in broken)
    if not broken or (repeats(broken) and not (has_lease and repeats([*broken, *others]))):
        return _cause_sentence(_needed(others, repeats), is_certain=True), []
    broken = _needed(broken, repeats)
    if not others or repeats(others):
        return _assumption_sentence(broken, NOT_THE_ALGORITHM), broken
    also = (
        f"The same actions don't cause this violation without {_names(_needed(others, repeats))}."
    )
    return f"{_assumption_sentence(broken, MAYBE)} {also}", broken


def _untried(broken: list[Suspect], others: list[Suspect], *, is_recording: bool) -> str:
    """Return the sentences about the possible causes. The servers of a recording can have unknown bugs."""
    if not broken:
        return _cause_sentence(others, is_certain=not is_recording)
    if not others and not is_recording:
        return _assumption_sentence(broken, NOT_THE_ALGORITHM)
    sentences = [_assumption_sentence(broken, MAYBE), NOT_TRIED]
    return " ".join([*sentences, _cause_sentence(others, is_certain=False)])


def _needed(suspects: list[Suspect], repeats: _Repeats) -> list[Suspect]:
    """Return the suspects without which the violation does not happen. If each can be spared, return all."""
    if len(suspects) < 2:
        return suspects
    return [suspect for suspect in suspects[-_MOST_TRIED:] if not repeats([suspect])] or suspects


def _cause_sentence(others: Sequence[Suspect], *, is_certain: bool) -> str:
    if not others:
        return ""
    return f"The cause {'is' if is_certain else 'may be'} {_names(others)}."


def _names(suspects: Sequence[Suspect]) -> str:
    return " or ".join(dict.fromkeys(suspect.name for suspect in suspects))


def _assumption(broken: Sequence[Suspect]) -> BrokenAssumption | None:
    names = " and ".join(dict.fromkeys(suspect.name for suspect in broken))
    causes = ", and ".join(dict.fromkeys(suspect.cause for suspect in broken))
    return BrokenAssumption(names, causes) if broken else None


def _assumption_sentence(broken: Sequence[Suspect], verdict: str) -> str:
    assumption = _assumption(broken)
    assert assumption is not None
    return f"{BROKEN_ASSUMPTION} ({assumption.name}){verdict}: {assumption.cause}."
