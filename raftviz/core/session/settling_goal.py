"""Find how far playback has to go until the cluster has settled."""

from raftviz.core.properties.time_limits import max_election_us
from raftviz.core.session.leadership import working_leader
from raftviz.core.session.playback import PlaybackGoal
from raftviz.core.session.session import Session
from raftviz.core.session.significance import MOST_EVENTS_A_STEP, ends_fine_step
from raftviz.core.sim.settling import is_settled, longest_silence_us
from raftviz.core.sim.units import US_PER_S
from raftviz.core.sim.world import World

SETTLED = "The cluster has settled."
NO_LEADER = "The cluster didn't settle: it has no leader that can commit."
STILL_BUSY = "The cluster didn't settle: servers or clients are still busy."

_MOST_ELECTIONS = 5
"""A cluster gets the time of this number of elections to settle."""
_QUIET_ELECTIONS = 2
"""It has settled if nothing significant follows for the time of this number of elections."""

_LONGEST_S, _SLOWEST = 2.5, 0.1
"""The real time that playback takes at most, and its speed if there's little to show."""


def settling_goal(session: Session) -> PlaybackGoal:
    """Simulate aside, and return where playback should pause. The session must be at the end of its branch."""
    start, world = session.moment, World.aside(session.moment)
    election_us = max_election_us(world)
    limit_us = start.time_us + _MOST_ELECTIONS * election_us
    silence_us, calm_us = longest_silence_us(start), start.time_us
    is_quiet, has_leader = False, bool(working_leader(world))
    for _ in range(MOST_EVENTS_A_STEP):
        is_quiet = world.next_us() > calm_us + _QUIET_ELECTIONS * election_us
        if is_quiet or calm_us > limit_us or world.step() is None:
            break
        # With a partition or loss, ``is_settled`` can promise nothing, so only the events count.
        is_open = silence_us is not None and not is_settled(world, silence_us)
        if is_open or ends_fine_step(world.moment):
            calm_us = world.time_us
        if world.time_us <= limit_us:
            has_leader = bool(working_leader(world))
    if not has_leader:
        end_us, outcome = min(limit_us, world.time_us), NO_LEADER
    elif is_quiet and calm_us <= limit_us:
        end_us, outcome = calm_us, SETTLED
    else:
        end_us, outcome = min(limit_us, world.time_us), STILL_BUSY
    speed = max(_SLOWEST, (end_us - start.time_us) / US_PER_S / _LONGEST_S)
    return PlaybackGoal(max(end_us, start.time_us), speed, outcome)
