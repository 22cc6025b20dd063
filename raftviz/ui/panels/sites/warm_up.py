"""Runs a cluster until it has a leader, so that nobody has to wait for an election and pause in time."""

from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.placement import placement_answers
from raftviz.core.sim.server_settings import current_settings
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, ms_words, span_words

_MOST_EVENTS = 4_000
"""The most events that are simulated for one wait, so that the window soon responds."""

_ROUNDS = 20
"""How many of the longest election timeouts a wait can last."""

_FIRST_WRITES = 10
"""A load runs until about this many writes have begun."""


def wait_for_leader(session: Session, wanted: int = 0) -> bool:
    """Go on until the servers that a leader reaches follow it, and return whether they do.

    Unless ``wanted`` is 0, only this server counts as a leader.
    """
    settings = current_settings(session.history.settings, session.moment.network)
    rounds = 2 if wanted else _ROUNDS
    round_us = settings.election_timeout_us[1] + 2 * settings.network.longest_latency_us
    end_us = session.time_us + rounds * round_us
    for _ in range(_MOST_EVENTS):
        if session.next_us > end_us:
            break
        session.step()
        if not session.branch[session.count - 1].keeps_server and _is_led(session.moment, wanted):
            return True
    return False


def _is_led(moment: Moment, wanted: int) -> bool:
    hosts, network = moment.state.hosts, moment.network
    leader = leader_of(hosts)
    if leader is None or wanted not in (0, leader.id):
        return False
    log, commit_index = leader.server.log, leader.server.commit_index
    reached = (it for it in hosts.values() if it.is_up and not network.is_cut(leader.id, it.id))
    # Under a load, the leader never commits its whole log.
    is_current = commit_index == log.last_index or log.term_at(commit_index) == log.last_term
    return is_current and all(host.server.leader_id == leader.id for host in reached)


def warm_up(session: Session, settings: Settings) -> str:
    """Elect a leader in a new cluster, and then start the load of the ``settings``. Return why there's no leader.

    If the load began earlier, the first election would count as a stall.
    """
    is_led = wait_for_leader(session)
    trouble = "" if is_led else _why_no_leader(session, settings)
    if settings.load:
        session.dispatch(acts.SetLoad(settings.load, settings.deadline_us))
    if settings.load and is_led:
        lasts_us = (
            _FIRST_WRITES * US_PER_S // settings.load + 4 * settings.network.longest_latency_us
        )
        session.advance_to(session.time_us + lasts_us, _MOST_EVENTS)
    return trouble


def _why_no_leader(session: Session, settings: Settings) -> str:
    timeout, longest_us = span_words(settings.election_timeout_us), settings.election_timeout_us[1]
    places = placement_answers(session.moment).leaders
    fastest_us = min((place.commit_us[0] for place in places if place.commit_us), default=None)
    fact = f"No leader has settled in after {ms_words(session.time_us)}."
    if fastest_us is None:
        return f"{fact} With these settings, no server can win over a majority."
    if fastest_us >= longest_us:
        return (
            f"{fact} It takes at least {ms_words(fastest_us)} to hear from a majority, but the election "
            f"timeout is only {timeout}. Choose a longer one."
        )
    if settings.election_timeout_us[0] <= max(
        settings.heartbeat_us, 2 * settings.network.longest_latency_us
    ):
        return (
            f"{fact} The election timeout ({timeout}) should be well above the longest round trip and the "
            f"time between heartbeats ({ms_words(settings.heartbeat_us)})."
        )
    return f"{fact} Press Play to watch the elections go on."
