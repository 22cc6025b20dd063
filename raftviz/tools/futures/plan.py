"""Plan the runs of a row: where they start, and which actions happen when.

A run continues from the moment before the failure, which keeps the leader and saves an election. If no action
can set a value, the runs start with a new cluster instead, and that elects the same leader.
"""

from collections.abc import Iterator, Mapping

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.server_settings import timing_warning
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, ms_words
from raftviz.tools.futures.failure import FailureStep
from raftviz.tools.futures.new_cluster import NoCounterpartError, ServerPairing, is_like_new
from raftviz.tools.futures.question import FuturesQuestion
from raftviz.tools.futures.variation import TIMEOUT, Variation, present_settings, variations

THIS_CLUSTER = "this cluster"

NOT_HEALTHY = (
    "This value needs a new cluster, so your earlier faults and changes can't be replayed."
)
TOO_SHORT = "The runs are too short for this election timeout."
NO_ENTRY = "This value needs a new cluster, which doesn't have the entry you're following."

TimedActions = tuple[tuple[int, acts.Action], ...]
"""Actions, each with its time in µs."""


@attrs.frozen
class RowPlan:
    """What all runs of a row have in common.

    - ``new_cluster``: the settings of the cluster with which a run starts, or None if it continues the moment.
    - ``changes``: the actions that prepare the cluster, with their times after the start.
    - ``lead_in_us``: the shortest and the longest time until the first of the ``steps``, when watching begins.
    - ``leader``: the server that should lead then, or 0.
    - ``obstacle``: why the row can't have runs, or "".
    """

    label: str
    settings: Settings
    new_cluster: Settings | None = None
    changes: TimedActions = ()
    lead_in_us: tuple[int, int] = (0, 0)
    steps: tuple[FailureStep, ...] = ()
    leader: int = 0
    notes: tuple[str, ...] = ()
    obstacle: str = ""

    def lead_in_of(self, reseed: int) -> int:
        """Return a run's time until the failure. It varies, so the failure meets the timers at every phase."""
        return KeyedRandom(reseed).between(*self.lead_in_us, Purpose.FAULTS, 0, 0, 0)


@attrs.frozen
class RunSchedule:
    """The actions of one run. It's watched from ``failure_us`` to ``end_us``, when its load stops."""

    lead_in: TimedActions
    failure_us: int
    failure: TimedActions
    end_us: int
    ending: TimedActions

    @property
    def actions(self) -> TimedActions:
        """All actions, in order."""
        return *self.lead_in, *self.failure, *self.ending


def start_of(moment: Moment, question: FuturesQuestion) -> Moment:
    """Return the moment from which the runs continue: the one before the failure, if there is one."""
    failure = question.failure
    if failure is None:
        return moment
    return Moment(moment.history, moment.branch, failure.count, failure.time_us)


def plans_of(start: Moment, question: FuturesQuestion) -> tuple[RowPlan, ...]:
    """Return a plan for each row. Raises FuturesError for a value that can't be read."""
    usual = present_settings(start)
    if question.load:
        usual = attrs.evolve(usual, load=question.load, deadline_us=question.deadline_us)
    values: tuple[Variation, ...] = (Variation(THIS_CLUSTER, usual),)
    if question.varied:
        values = variations(start, usual, question.varied, question.values)
    # Rows are only comparable if they all start in the same way.
    is_new = any(value.leaders or _changes(usual, value.settings) is None for value in values)
    plan = _starting_anew if is_new else _continuing
    return tuple(_with_notes(plan(start, question, value), question) for value in values)


def _changes(old: Settings, new: Settings) -> list[acts.Action] | None:
    """Return the actions that give a running cluster the new settings, or None if there are none."""
    setters: Mapping[str, acts.Action] = {
        "election_timeout_us": acts.SetElectionTimeout(new.election_timeout_us),
        "heartbeat_us": acts.SetHeartbeat(new.heartbeat_us),
        "disk_us": acts.SetDisk(new.disk_us),
        "latency_us": acts.SetLatency(new.latency_us),
        "loss": acts.SetLoss(new.loss),
        "duplicate": acts.SetDuplication(new.duplicate),
        "reorder": acts.SetReorder(new.reorder),
        **dict.fromkeys(("load", "deadline_us"), acts.SetLoad(new.load, new.deadline_us)),
        **{key: acts.SetOption(key, getattr(new.options, key)) for key in acts.CHANGEABLE},
    }
    changed = [*_changed_fields(old, new), *_changed_fields(old.options, new.options)]
    fields = [field for field in changed if field != "options"]
    if not setters.keys() >= {*fields}:
        return None
    return list(dict.fromkeys(setters[field] for field in fields))


def _changed_fields(old: attrs.AttrsInstance, new: attrs.AttrsInstance) -> Iterator[str]:
    names = (field.name for field in attrs.fields(type(old)))
    return (name for name in names if getattr(old, name) != getattr(new, name))


def _continuing(start: Moment, question: FuturesQuestion, value: Variation) -> RowPlan:
    present, leader = present_settings(start), _leader_at(start)
    changes = _changes(present, value.settings) or []
    if leader and value.settings.heartbeat_us != present.heartbeat_us:
        changes.append(acts.Timeout(leader))  # its running timer still has the old interval
    if not leader and value.settings.election_timeout_us != present.election_timeout_us:
        # No heartbeat will restart the timers that have the old timeout.
        changes += (acts.RedrawTimer(host.id) for host in start.state.hosts.values() if host.is_up)
    plan = RowPlan(value.label, value.settings, changes=tuple((0, act) for act in changes))
    if question.failure is None:
        return plan
    # Without a leader, the failure interrupts an election, and a lead-in would let that finish.
    lead_in_us = _lead_in_us(value.settings, 0, is_loaded=bool(present.load)) if leader else (0, 0)
    return attrs.evolve(plan, lead_in_us=lead_in_us, steps=question.failure.steps, leader=leader)


def _starting_anew(start: Moment, question: FuturesQuestion, value: Variation) -> RowPlan:
    settings, old_leader = attrs.evolve(value.settings, start={}), _leader_at(start)
    plan = RowPlan(value.label, settings)
    if not is_like_new(start):
        return attrs.evolve(plan, obstacle=NOT_HEALTHY)
    if question.followed:
        return attrs.evolve(plan, obstacle=NO_ENTRY)
    steps = question.failure.steps if question.failure else ()
    pairing = ServerPairing(present_settings(start), settings)
    try:
        leader = pairing.server(old_leader) if old_leader else 1
        moved = tuple(attrs.evolve(step, act=pairing.action(step.act)) for step in steps)
    except NoCounterpartError as error:
        return attrs.evolve(plan, obstacle=str(error))
    if value.leaders and leader not in value.leaders:
        leader = value.leaders[0]
    # The first election only puts the leader in its place, so no timeout may disturb it.
    elected_us = 2 * _round_trip_us(settings)
    patient_us = max(2 * elected_us, settings.election_timeout_us[1])
    return attrs.evolve(
        plan,
        new_cluster=attrs.evolve(
            settings, election_timeout_us=(patient_us, 2 * patient_us), load=0
        ),
        changes=(
            (0, acts.Timeout(leader)),
            (elected_us, acts.SetElectionTimeout(settings.election_timeout_us)),
            (elected_us, acts.SetLoad(settings.load, settings.deadline_us)),
        ),
        lead_in_us=_lead_in_us(settings, elected_us, is_loaded=False),
        steps=moved,
        leader=leader,
    )


def _leader_at(start: Moment) -> int:
    leader = leader_of(start.state.hosts)
    return leader.id if leader else 0


def _round_trip_us(settings: Settings) -> int:
    """Return the longest time for a request, its disk writes and its response."""
    return 2 * settings.network.longest_latency_us + 2 * settings.disk_us[1]


def _lead_in_us(settings: Settings, ready_us: int, *, is_loaded: bool) -> tuple[int, int]:
    """Let a heartbeat restart all timers, and let the clients of a new load find the leader."""
    write_us = US_PER_S // settings.load if settings.load else 0
    search_us = 2 * _round_trip_us(settings) + write_us * max(1, len(settings.sites.load_sites))
    settled_us = max(settings.heartbeat_us, 0 if is_loaded else search_us)
    shortest_us = ready_us + settled_us + _round_trip_us(settings)
    return shortest_us, shortest_us + max(settings.heartbeat_us, write_us)


def _with_notes(plan: RowPlan, question: FuturesQuestion) -> RowPlan:
    settings = plan.settings
    notes = [timing_warning(settings, settings.network)]
    if question.duration_us < 3 * settings.election_timeout_us[1]:
        notes.append(TOO_SHORT)
    if question.varied == TIMEOUT:
        notes.insert(0, f"The heartbeat interval is {ms_words(settings.heartbeat_us)}.")
    return attrs.evolve(plan, notes=tuple(filter(None, notes)))
