"""Random runs that grow, and that use the actions of the scenario language in any order."""

from random import Random

import attrs

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.possible_moves import possible_moves
from raftviz.core.sim.actions.targets import leader_of, selector_of
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.tools.search.random.random_user import RandomSource, act_of_kind
from tests.core.sim.whiteboards import play

CLUSTERS = (
    "3 batch=2",
    "5 machine=seats",
    "1 reads=index snapshot_every=3 chunk=40",
    "3 reads=lease drift=5%",
    "4 members=3 batch=3 pipeline=2",
    "2 pre_vote=on check_quorum=on",
)

_SITES = {
    "5 machine=seats": "site A S1 S2\nsite B S3 S4\nsite C S5\nround-trip A B 30ms\nround-trip A C 40ms\nround-trip B C 30ms"
}

_ROUNDS = 30
_TRIES = 5
_REPAIRS = acts.Restart, acts.Resume, acts.FreeDisk, acts.Heal


def run_of_all_actions(seed: int) -> Session:
    """Return a run that begins on the whiteboard if it can, and then tries each kind of action."""
    random = Random(seed)
    cluster = CLUSTERS[seed % len(CLUSTERS)]
    text = f"raft 1\ncluster {cluster} seed={seed}\n{_SITES.get(cluster, '')}\nserver S1 term=1"
    session = Session.of_scenario(parse_scenario(text))
    options = session.history.settings.options
    if not options.check_quorum and options.reads != "lease":
        play(session, "whiteboard on; appoint S1")
        for kind in (acts.Copy, acts.Elect, acts.ReachVoters, acts.Request):
            _try(session, kind, random)
        play(session, "whiteboard off")
    play(session, "timeout S1")
    _wait(session, 100)
    play(session, "new-server")
    unused = random.sample(acts.ACTIONS, len(acts.ACTIONS))
    for _ in range(_ROUNDS):
        _keep_working(session, random)
        for _ in range(2):
            if kind := next((kind for kind in unused if _try(session, kind, random)), None):
                unused.remove(kind)
            _wait(session, random.choice((0, 3, 12, 60)))
    return session


def _prepare(session: Session, kind: type, random: Random) -> None:
    """Create the state that an action needs, if chance hardly ever creates it."""
    hosts = session.moment.state.hosts
    if kind is acts.RestoreBackup:
        for act in (acts.Backup(max(hosts)), acts.Crash(max(hosts))):
            if not act.why_not(session.moment.state):
                session.dispatch(act)
    elif kind is acts.RestartSite:
        _try(session, acts.CrashSite, random)
    elif kind is acts.Restore:
        _try(session, acts.Cut, random)
    elif kind is acts.SendBatch and session.history.settings.options.batch > 1 and leader_of(hosts):
        session.dispatch(acts.Request("x=3", "leader"))
        if not session.is_on_whiteboard:
            play(session, "deliver ClientRequest * -> *")


def used_actions(session: Session) -> set[type]:
    """Return the kinds of the actions that had an effect."""
    events = (record.event for record in session.branch.acts(0, len(session.branch)))
    return {type(event.act) for event in events if not event.note}


def _wait(session: Session, milliseconds: int) -> None:
    if not session.is_on_whiteboard:
        session.advance_to(session.time_us + ms(milliseconds))


def _keep_working(session: Session, random: Random) -> None:
    """Repair faults, and cause elections and requests in which the added servers take part."""
    for kind in random.sample(_REPAIRS, 2):
        _try(session, kind, random)
    hosts = session.moment.state.hosts
    leader = leader_of(hosts)
    if session.is_on_whiteboard:
        _try(session, random.choice((acts.Whiteboard, acts.Elect, acts.Copy)), random)
    elif leader is None:
        _try(session, acts.Timeout, random)
        _wait(session, 60)
    elif leader.server.log.configuration is None or random.random() < 0.1:
        session.dispatch(acts.ChangeMembers(tuple(hosts)))
        _wait(session, 150)
    elif random.random() < 0.2:
        session.dispatch(
            random.choice((acts.Crash(leader.id), acts.TransferLeadership(max(hosts))))
        )
    else:
        has_seats = session.history.settings.options.machine == "seats"
        commands = ("book Ann", "book Bob", "get") if has_seats else ("x=1", "x=2", "get x")
        session.dispatch(acts.Request(random.choice(commands), leader.id))
        _wait(session, 15)


def _try(session: Session, kind: type, random: Random) -> bool:
    """Perform a random action of this kind if one is possible. Return whether it had an effect."""
    _prepare(session, kind, random)
    moment = session.moment
    for _ in range(_TRIES):
        # Only an attempt shows whether an action has an effect, so make it on a copy.
        world = World.aside(moment)
        act = _random_action(kind, world, random)
        if act and not act.why_not(world) and not perform(world, act).event.note:
            session.dispatch(act)
            return True
    return False


def _random_action(kind: type, world: World, random: Random) -> acts.Action | None:
    if kind is acts.Whiteboard:
        return kind(is_on=not world.network.is_whiteboard)
    if kind is acts.Decide:
        choices = [
            kind(selector_of(flight), name, answer)
            for flight in world.flights.values()
            for name, decision in open_decisions(world, flight).items()
            for answer in decision.answers
        ]
    elif issubclass(kind, acts.SiteAction):
        choices = [*map(kind, world.network.sites.names)]
    elif kind is acts.SetLoad:
        choices = [kind(0 if world.network.load else 5)]
    elif kind is acts.PlaceServer:
        choices = [kind(max(world.hosts), site) for site in world.network.sites.names]
    elif issubclass(kind, acts.ExchangeMove):
        moves = possible_moves(world, world.settings.options.machine)
        choices = [move for move in moves if type(move) is kind]
    else:
        act = act_of_kind(kind, RandomSource(KeyedRandom(random.getrandbits(32)), 0), world)
        choices = [act]
        if hasattr(act, "server"):
            choices += [attrs.evolve(act, server=server) for server in (1, max(world.hosts))]
    return random.choice(choices) if choices else None
