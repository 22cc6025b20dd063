"""List what can cause a violation in a run: broken assumptions, bugs, decisions and local reads."""

from collections.abc import Callable, Iterator
from functools import partial

import attrs

from raftviz.core.properties.data_losses import LOSSES
from raftviz.core.properties.leases import CLOCKS
from raftviz.core.properties.properties import LINEARIZABILITY, BrokenAssumption, Property
from raftviz.core.reason_words.table import say_about, words_for
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.settings import Settings

LOCAL_READS = "the reads=local setting, which lets a server answer reads without asking the others"

_SUSPECT_KINDS = (
    *LOSSES,
    acts.SetClock,
    acts.SetElectionTimeout,
    acts.SetOption,
    acts.EnableVariant,
    acts.Decide,
)

Actions = dict[int, acts.Action]
"""The actions of a run that had an effect, by the numbers of their events."""


@attrs.frozen
class Suspect:
    """A possible cause of a violation, and how to remove it from a run.

    ``name`` is the name of the broken assumption, or the words for another cause. ``events`` are the
    actions that a run without it omits, and ``start`` returns the settings of this run. If the suspect is a
    broken assumption, ``cause`` says how the run broke it. ``variant`` is the name of a built-in bug.
    """

    name: str
    events: frozenset[int]
    cause: str = attrs.field(default="", eq=False)
    start: Callable[[Settings], Settings] = attrs.field(default=lambda same: same, eq=False)
    variant: str = attrs.field(default="", eq=False)


def suspect_actions(branch: Branch, first: int, count: int) -> Actions:
    """Return the actions from event ``first`` to ``count - 1`` that can belong to a suspect."""
    events = ((number, branch[number].event) for number in sorted(branch.act_numbers(first, count)))
    return {
        number: event.act
        for number, event in events
        if isinstance(event, ActionPerformed)
        and not event.note
        and isinstance(event.act, _SUSPECT_KINDS)
    }


def lease_suspect(broken: BrokenAssumption, actions: Actions) -> Suspect:
    """Return the wrong clocks or the different settings that made a lease unsafe."""
    if broken.name == CLOCKS:
        events = frozenset(n for n, act in actions.items() if isinstance(act, acts.SetClock))
        return Suspect(broken.name, events, broken.cause, partial(attrs.evolve, drift=0.0))
    events = frozenset(n for n, act in actions.items() if _changes_leases(act))
    return Suspect(broken.name, events, broken.cause)


def _changes_leases(act: acts.Action) -> bool:
    if isinstance(act, acts.SetOption):
        return act.name == "reads" and (act.value != "lease" or act.server is not None)
    return isinstance(act, acts.SetElectionTimeout)


def bug_suspects(history: History, actions: Actions) -> Iterator[Suspect]:
    """Yield the rules of the user, and each bug that was enabled. A bug can do harm after it is disabled."""
    if history.needs_own_rules:
        yield Suspect("a rule you wrote", frozenset())
    enabled = {n: act.variant for n, act in actions.items() if isinstance(act, acts.EnableVariant)}
    for variant in dict.fromkeys((*history.start.network.all_variants, *enabled.values())):
        is_secret = history.is_bug_hunt or variant in history.hidden_variants
        yield Suspect(
            "an enabled bug" if is_secret else f"the bug {variant}",
            frozenset(number for number, name in enabled.items() if name == variant),
            start=partial(_without_variant, variant),
            variant=variant,
        )


def decision_suspects(branch: Branch, actions: Actions) -> Iterator[Suspect]:
    """Yield each decision in which a server has followed the user instead of Raft."""
    for number, act in actions.items():
        if isinstance(act, acts.Decide) and (wrong := branch[number].find(DECIDED)):
            name = str(say_about(wrong, words_for(DECIDED).cases["suspect"]))
            yield Suspect(name, frozenset({number}))


def _without_variant(variant: str, settings: Settings) -> Settings:
    return attrs.evolve(settings, variants=tuple(v for v in settings.variants if v != variant))


def local_read_suspects(
    history: History, actions: Actions, raft_property: Property
) -> Iterator[Suspect]:
    """Yield local reads, if the run has used them and they can violate this property."""
    events = frozenset(
        number
        for number, act in actions.items()
        if isinstance(act, acts.SetOption) and act.value == "local"
    )
    if raft_property is LINEARIZABILITY and (events or history.settings.options.reads == "local"):
        yield Suspect(LOCAL_READS, events, start=_without_local_reads)


def _without_local_reads(settings: Settings) -> Settings:
    if settings.options.reads != "local":
        return settings
    return attrs.evolve(settings, options=attrs.evolve(settings.options, reads="log"))
