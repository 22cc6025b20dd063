"""The answers of *Sites* in words: what losing each site leaves, and how long a write takes."""

from typing import NamedTuple

from raftviz.core.offers.offer import Offer, offer_of
from raftviz.core.offers.sites import site_offers
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.placement import (
    LeaderPlace,
    SiteLoss,
    Span,
    assumptions_sentence,
    placement_answers,
)
from raftviz.core.sim.units import in_ms, span_words
from raftviz.raft.quorum import Configuration, is_quorum
from raftviz.system.plurals import counted

CUT_OFF, CANNOT_LEAD = "cut off", "can't lead"
NO_MAJORITY = "The cluster can't commit with the current faults."
NO_LEADER = "There's no leader right now. Press Play to watch the election."


class LossRow(NamedTuple):
    """Whether the cluster survives without a site, why, and what the user can do to this site."""

    site: str
    survives: bool
    reason: str
    offers: tuple[Offer, Offer]
    latency: str
    """How long a write takes without the site, or "" if none succeeds."""

    @property
    def verdict(self) -> str:
        """The answer, with the site's name."""
        return f"{'Survives' if self.survives else 'Stops'} without {self.site}"


class LeaderRow(NamedTuple):
    """The time of a write from each site with clients while the leader is in ``site``.

    ``transfer`` moves the leader there, to the server ``heir``. A site that can't lead has no ``times``.
    """

    site: str
    is_current: bool
    times: tuple[str, ...]
    about: str
    heir: int
    transfer: Offer | None


class SitesReport(NamedTuple):
    """All that the panel says about a moment. ``warning`` is empty if the cluster has a working leader."""

    warning: str
    losses: tuple[LossRow, ...]
    client_sites: tuple[str, ...]
    leaders: tuple[LeaderRow, ...]
    assumptions: str


def sites_report(moment: Moment) -> SitesReport:
    """Return the answers for a cluster with sites."""
    answers, sites, leader = (
        placement_answers(moment),
        moment.network.sites,
        leader_of(moment.state.hosts),
    )
    # A leader that's cut off from the majority doesn't count.
    current = next((it for it in answers.leaders if leader and leader.id in it.servers), None)
    warning = "" if current else NO_LEADER
    return SitesReport(
        warning if answers.can_commit else NO_MAJORITY,
        tuple(_loss_row(moment, loss, answers.members) for loss in answers.losses),
        sites.client_sites,
        tuple(_leader_row(moment, place, current) for place in answers.leaders),
        assumptions_sentence(answers.assumptions),
    )


def _loss_row(moment: Moment, loss: SiteLoss, members: Configuration) -> LossRow:
    homes = {moment.network.sites.site_of(leader) for leader in loss.leaders}
    where = f", leader in {min(homes)}" if len(homes) == 1 else ""
    latency = f"Writes: {_time_text(loss.write_us)} ms{where}" if loss.write_us else ""
    offers = site_offers(moment, loss.site)
    return LossRow(loss.site, loss.survives, _reason(loss, members), offers, latency)


def _reason(loss: SiteLoss, members: Configuration) -> str:
    total = len({*members.voters, *members.outgoing})
    left = f"{len(loss.voters)} of {counted(total, 'voter')} left"
    if not is_quorum(loss.voters, members):
        lack = "not both majorities" if members.outgoing else "not a majority"
        return f"{left}: {'enough under the changed rules' if loss.survives else lack}"
    if not loss.survives:
        return f"{left}, but none can lead enough of the others"
    return f"{left}: {'both majorities' if members.outgoing else 'a majority'}"


def _leader_row(moment: Moment, place: LeaderPlace, current: LeaderPlace | None) -> LeaderRow:
    if place.commit_us is None:
        about = f"No server in {place.site} can lead a majority."
        return LeaderRow(place.site, place is current, (), about, 0, None)
    heir, transfer = place.servers[0], None
    if current and place is not current:
        names = "transfer", place.site, f"Move the leader to {place.site}"
        transfer = offer_of(moment, names, acts.TransferLeadership(heir))
    times = tuple(_time_text(span) if span else CUT_OFF for span in place.write_us.values())
    about = f"A leader in {place.site} takes {span_words(place.commit_us)} to commit."
    return LeaderRow(place.site, place is current, times, about, heir, transfer)


def _time_text(span: Span) -> str:
    """Return a time in ms without its unit. Only a short time has a decimal."""
    decimals = 1 if in_ms(span[0]) < 10 else 0
    return "–".join(dict.fromkeys(f"{round(in_ms(end), decimals):g}" for end in span))
