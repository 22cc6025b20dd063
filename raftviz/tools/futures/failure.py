"""Find the failure that the user made, so that many runs can repeat it."""

from collections.abc import Iterator
from contextlib import suppress

import attrs

from raftviz.core.scenario.action_grammar import act_phrase
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import NoEffect
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.units import US_PER_S, duration_words
from raftviz.system.plurals import counted

_FAULTS = (
    acts.Crash, acts.Pause, acts.SplitAction, acts.Cut, acts.CrashSite, acts.FillDisk,
    acts.Tear, acts.Damage, acts.Wipe, acts.RestoreBackup, acts.FailApply,
)  # fmt: skip
_REPAIRS = (acts.Restart, acts.RestartSite, acts.Resume, acts.Heal, acts.Restore, acts.FreeDisk)

_QUIET_US = 5 * US_PER_S
"""A fault begins a new failure if the last fault or repair was longer ago than this."""

_MOST_TOLD = 4
"""The highest number of steps that the words of a failure name."""


@attrs.frozen
class FailureStep:
    """A fault or a repair, ``after_us`` after the first fault. It names its servers by their numbers."""

    after_us: int
    act: acts.Action


@attrs.frozen
class UserFailure:
    """Faults that belong together, and the repairs that followed.

    The first fault came after ``count`` events, at ``time_us``. ``words`` is a text such as “crash S1, then
    restart S1 800 ms later”. ``omitted`` is the number of other actions since the first fault.
    """

    count: int
    time_us: int
    steps: tuple[FailureStep, ...]
    words: str
    omitted: int


def failure_before(moment: Moment) -> UserFailure | None:
    """Return the latest failure up to this moment, or None. It begins with a fault in a healthy cluster."""
    found: list[tuple[Moment, acts.Action]] = []
    length = 0
    for before, act in _actions_before(moment):
        if not isinstance(act, (*_FAULTS, *_REPAIRS)):
            continue
        if length and found[-1][0].time_us - before.time_us > _QUIET_US:
            break
        state = before.state
        found.append((before, _with_numbers(act, state)))
        if isinstance(act, _FAULTS):
            length = len(found)
            if is_healthy(state):
                break
    if not length:
        return None
    first = found[length - 1][0]
    steps = tuple(
        FailureStep(before.time_us - first.time_us, act) for before, act in reversed(found[:length])
    )
    actions = sum(
        before.count >= first.count and not isinstance(act, acts.SetLoad)
        for before, act in _actions_before(moment)
    )
    words = _words(steps, moment)
    return UserFailure(first.count, first.time_us, steps, words, actions - length)


def is_healthy(state: State) -> bool:
    """Return whether all servers run, and all links and disks work."""
    hosts, network = state.hosts.values(), state.network
    are_hosts_fine = all(host.is_up and not host.disk.fails for host in hosts)
    return are_hosts_fine and not (network.cuts or network.groups)


def _actions_before(moment: Moment) -> Iterator[tuple[Moment, acts.Action]]:
    """Yield each action that had an effect, with the moment before it, newest first."""
    for number in moment.branch.act_numbers(0, moment.count):
        record = moment.branch[number]
        if isinstance(record.event, ActionPerformed) and not record.event.note:
            yield Moment(moment.history, moment.branch, number, record.time_us), record.event.act


def _with_numbers(act: acts.Action, state: State) -> acts.Action:
    with suppress(NoEffect):
        return act.with_targets(lambda it: resolve(state, it) if it in acts.ROLES else it)
    return act


def _words(steps: tuple[FailureStep, ...], moment: Moment) -> str:
    words, previous_us = act_phrase(steps[0].act, moment.naming), 0
    for step in steps[1:_MOST_TOLD]:
        phrase, pause_us = act_phrase(step.act, moment.naming), step.after_us - previous_us
        words += f", then {phrase} {duration_words(pause_us)} later" if pause_us else f", {phrase}"
        previous_us = step.after_us
    more = len(steps) - _MOST_TOLD
    return f"{words}, and {counted(more, 'more step')}" if more > 0 else words
