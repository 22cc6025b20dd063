"""Decide which lanes, marks and arrows an audience may see."""

from raftviz.core.changes.change import NEW_ROLES, REVEALING, SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.messages import RequestVoteResponse, carries_data
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.model.state import is_shown


def shown_servers(scope: DiagramScope) -> list[int]:
    """Return the servers that can have a lane."""
    secrecy = scope.end.secrecy
    if secrecy.hides_cluster:
        return []
    servers = scope.end.servers if secrecy.shows("other_servers") else (1,)
    return [
        server for server in servers if not scope.filter.servers or server in scope.filter.servers
    ]


def shown_kinds(moment: Moment) -> set[Kind]:
    """Return the kinds of changes that can have a mark. While a question is asked, results have none."""
    secrecy = moment.secrecy
    conditions = (
        (NEW_ROLES, secrecy.shows("roles")),
        ({Kind.TERM, Kind.LOST_TERM}, secrecy.shows_terms),
        (
            {Kind.VOTE, Kind.REPEATED_VOTE, Kind.KEPT_VOTE, Kind.LOST_VOTE, Kind.REFUSAL},
            secrecy.shows_votes,
        ),
        (
            {Kind.COMMIT, Kind.KNOWN_COMMIT, Kind.COMMIT_INDEX, Kind.CONFIRMATION},
            secrecy.shows_commits,
        ),
        ({Kind.APPEND, Kind.COPY, Kind.DELETION, Kind.LOST_ENTRIES}, not secrecy.hides_cards),
        ({Kind.DELETION}, not secrecy.hides_explanations),
        ({Kind.DECISION}, not (secrecy.hides_results or hides_rules(moment))),
        (SAVES, secrecy.shows_saving and not hides_rules(moment)),
        ({Kind.RESPONSE}, _shows_results(secrecy)),
        (REVEALING, not hides_rules(moment)),
        (Kind, not secrecy.hides_cluster),
    )
    return {*Kind}.difference(*(kinds for kinds, is_allowed in conditions if not is_allowed))


def shows_message(flight: Flight, secrecy: Secrecy) -> bool:
    """Return whether a message between two servers may be drawn."""
    return is_shown(flight, secrecy.shown_details) and not (
        secrecy.hides_cluster
        or (isinstance(flight.message, RequestVoteResponse) and secrecy.question_hides_votes)
        or (carries_data(flight.message) and secrecy.hides_cards)
    )


def _shows_results(secrecy: Secrecy) -> bool:
    return secrecy.shows_receipts and not (secrecy.hides_responses or secrecy.hides_clients)
