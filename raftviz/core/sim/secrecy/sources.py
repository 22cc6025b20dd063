"""Builds the ``Secrecy`` of a step, a slide and a story."""

import attrs

from raftviz.core.sim.details import NO_CHANGE, USUAL_DETAILS, DetailChange, Details
from raftviz.core.sim.needs import NO_NEEDS, Needs
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Phase, Secrecy
from raftviz.raft.sentences import Ideas


def of_step(
    level: Details,
    change: DetailChange,
    phase: Phase,
    *,
    given: Details,
    needs: Needs,
    unmarked_servers: frozenset[int],
    hides_clients: bool,
    hides_responses: bool,
    hides_cards: bool,
    withheld_by_step: Details = frozenset(),
) -> Secrecy:
    """Return the secrecy of a lesson's step."""
    secrecy = Secrecy(
        phase=phase,
        details=change.applied_to(level),
        given=given,
        withheld=change.hidden,
        introduced=change.introduced,
        spoiling=change.spoiling,
        withheld_by_step=withheld_by_step,
        untaught=change.untaught,
        needs=needs,
        unmarked_servers=unmarked_servers,
        hides_clients=hides_clients,
        hides_responses=hides_responses,
        hides_cards=hides_cards,
    )
    return secrecy.only_facts if phase >= Phase.ASKED else secrecy


def given_by_slide(change: DetailChange) -> Details:
    """Return the conclusions that stay during the vote of a slide: only values, if it names them."""
    return change.named & {"values"}


def of_slide(
    level: Details,
    change: DetailChange = NO_CHANGE,
    needs: Needs = NO_NEEDS,
    step: Secrecy | None = None,
) -> Secrecy:
    """Return the secrecy of a slide, which can show a ``step``. A free run is a slide that changes nothing."""
    if step is None and change is NO_CHANGE and level is USUAL_DETAILS:
        step = NO_SECRETS
    base = step or Secrecy(details=change.applied_to(level), given=given_by_slide(change))
    if change.spoiling:  # A class looks at the picture long before it votes.
        base = attrs.evolve(base, spoiling=change.spoiling)
        base = base.without_spoiling_details if base.hides_results else base
    if not (change.hidden or needs):
        return base
    withheld = base.withheld | change.hidden
    return attrs.evolve(base, withheld=withheld, needs=base.needs | needs)


def of_beginner(untaught: Ideas) -> Secrecy:
    """Return the secrecy of sentences that keep no secret, but do without these ideas."""
    return Secrecy(untaught=untaught)


def of_story(home: Secrecy, details: Details | None = None) -> Secrecy:
    """Return the secrecy of a story beside a run. It has no question, but hides what the author hides."""
    shown = home.without_paper_words.details if details is None else details
    return Secrecy(details=shown, withheld=home.withheld, untaught=home.untaught)
