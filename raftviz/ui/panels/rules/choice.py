"""Combines the changes that the user chooses. This module does not need Qt."""

from collections.abc import Iterator

from raftviz.core.explain.bug_text import title_of
from raftviz.core.reference.catalogue import CHANGES, Clause, place_of
from raftviz.core.sim.actions.variants import DisableVariant, EnableVariant, VariantAction
from raftviz.core.sim.history import Moment
from raftviz.raft.variants import known_variant, variant_named, with_variant
from raftviz.system.word_lists import listed

Changes = tuple[str, ...]


def is_written(change: str) -> bool:
    """Return whether a change is a condition that no menu offers."""
    return change not in CHANGES


def changes_in(clause: Clause, changes: Changes) -> Changes:
    """Return the changes that belong to a clause."""
    return tuple(change for change in changes if (place := place_of(change)) and place[0] is clause)


def with_change(changes: Changes, change: str) -> Changes:
    """Add a change, and remove those that replace the same function of the algorithm."""
    rules = variant_named(change).changed_rules
    others = (other for other in changes if rules.isdisjoint(variant_named(other).changed_rules))
    return with_variant(tuple(others), change)


def changes_of(moment: Moment, server: int | None) -> Changes:
    """Return the changed rules of one server of a run, or of any server. A hidden bug is left out."""
    changes: Changes = ()
    for name in moment.named_variants:
        variant = known_variant(name)  # A recording can contain any name.
        if variant and (server is None or name in moment.network.variants_of(server)):
            changes = with_change(changes, variant.name)
    return changes


def left_out_text(changes: Changes, moment: Moment) -> str:
    """If these are the changes of the run, name those that are missing because they change the same rule."""
    known = filter(None, map(known_variant, moment.named_variants))
    titles = [f"“{title_of(variant.name)}”" for variant in known if variant.name not in changes]
    if not titles or changes != changes_of(moment, None):
        return ""
    return (
        f"The open run changes one rule in several ways. This verdict leaves out {listed(titles)}."
    )


def actions_for(changes: Changes, moment: Moment, server: int | None) -> Iterator[VariantAction]:
    """Yield the actions after which one server, or each server, has exactly these changes."""
    servers = [server] if server else moment.servers
    present = [moment.network.variants_of(each) for each in servers]
    for change in moment.named_variants:
        if change not in changes and any(change in own for own in present):
            yield DisableVariant(change, server=server)
    for change in changes:
        if not all(change in own for own in present):
            yield EnableVariant(change, server=server)
