"""Play the moves of a recipe on the whiteboard, with random servers, commands and a random past.

The server ``me`` decides. The others are ``a`` to ``d``, and a smaller cluster leaves out the last ones.
Besides the moves ``elect``, ``reach``, ``copy`` and ``crash`` of scenarios, a recipe has these:

- ``lead a``: the past, after which all servers follow ``a`` and have committed the same log.
- ``write a``: a client sends a command. ``up to +1`` means the first entry after the past.
- ``reboot a``: crash and restart.
- ``from the start`` after an election: the winner guesses the next index 1, which is safe. Only such a leader
  sends an entry that matches and then one that conflicts.
- ``?`` after a move holds its message to ``me``. The decision is about this message.
- ``repeat``: a copy of the held message arrives.
- ``release``: the oldest held message arrives.
- ``begin a``: a past without entries, after which all servers follow ``a``.
- ``p asks a``: one of the clients ``p``, ``q`` and ``r`` sends its command, which is the same in each of its
  requests. With ``p retries a``, it repeats its request. With ``p reads a``, it reads by ReadIndex.
- ``compact a``: the server takes a snapshot.
- ``members a -> a b c``: the leader ``a`` begins to change the members.

The recipes of stored tests use this notation, too. So it can grow, but their moves must keep their effect.
"""

from random import Random
from string import ascii_uppercase

import attrs

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.targets import held_flights, is_of_kind, selector_of
from raftviz.core.sim.decisions.decision import READ, Case, OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.whiteboard import MESSAGE_US
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import name
from raftviz.raft.messages import message_name

CLUSTER = "no_op=off client_timeout=60s"
"""The settings of every round."""

_PARTS = ("me", "a", "b", "c", "d")
_CLIENTS = ("p", "q", "r")
_LOW_GUESS = "next_index_starts_at_one"


@attrs.frozen
class Recipe:
    """The ``moves`` before a ``decision`` with the reason ``case``. They work for ``servers`` and for five.

    With ``keeps_size``, a larger cluster first removes its other servers.
    """

    decision: str
    case: Case
    moves: str
    servers: int = 5
    keeps_size: bool = False


@attrs.frozen
class Round:
    """A decision, and the ``statements`` that lead to it in a new cluster with the settings ``CLUSTER``.

    After the statements in ``release``, the message of the decision arrives within ``within_us``.
    """

    topic: str
    number: int
    servers: int
    seed: int
    statements: tuple[str, ...]
    decision: OpenDecision
    release: tuple[str, ...]
    within_us: int = MESSAGE_US

    @property
    def scenario(self) -> str:
        """The text of a scenario that ends just before the decision."""
        cluster = f"cluster {self.servers} seed={self.seed} {CLUSTER}"
        return "\n".join(("raft 1", cluster, *self.statements, ""))


class UnfitError(Exception):
    """The drawn numbers did not lead to a situation that a question can use."""


def message_text(flight: Flight) -> str:
    """Return how statements name a message, such as ``RequestVote S1 -> S2``."""
    kind = "Heartbeat" if is_of_kind(flight.message, "Heartbeat") else message_name(flight.message)
    return f"{kind} {name(flight.source)} -> {name(flight.target)}"


def _client_action(client: int, verb: str, server: int) -> acts.Action:
    """Return a request of a client. Its command appends a letter, so that a second execution is visible."""
    if verb == "retries":
        return acts.Wake(client, server)
    command = "get x" if verb == "reads" else f"append x {ascii_uppercase[client - 1]}"
    return acts.Request(command, server, client)


class RoundSituation:
    """The cluster after the moves of a recipe, and the ``statements`` that lead to it.

    The past has at most ``past_leaders`` leaders, and as many entries.
    """

    def __init__(
        self, recipe: Recipe, chance: Random, servers: int = 0, past_leaders: int = 3
    ) -> None:
        servers = servers or recipe.servers
        self.seed, self.statements = chance.randrange(1, 10**6), list[str]()
        scenario = parse_scenario(f"raft 1\ncluster {servers} seed={self.seed} {CLUSTER}")
        self.world = World.at(new_history(scenario.settings))
        self._recipe, self._chance, self._past_leaders = recipe, chance, past_leaders
        self._ids = dict(zip(_PARTS, chance.sample(range(1, servers + 1), servers), strict=False))
        self._values, self._past_entries = chance.sample(range(1, 10), 9), 0
        self._clients: dict[str, int] = {}
        self._do(acts.Whiteboard(is_on=True))
        if recipe.decision == READ:
            self._do(acts.SetOption("reads", "index"))
        for move in recipe.moves.split("; "):
            self._play(move)

    @property
    def decision(self) -> OpenDecision:
        """The decision about the held message."""
        return open_decisions(self.world, self._held)[self._recipe.decision]

    def as_round(self, topic: str, number: int) -> Round:
        """Return the situation as the round with this number about a topic."""
        servers, release = len(self.world.hosts), (f"release {message_text(self._held)}",)
        return Round(topic, number, servers, self.seed, (*self.statements,), self.decision, release)

    @property
    def _held(self) -> Flight:
        (flight,) = self.world.flights.values()
        return flight

    def _do(self, act: acts.Action) -> None:
        event = play_move(self.world, act).event
        assert isinstance(event, ActionPerformed)
        assert not event.note, event.note
        self.statements.append(act_to_text(without_message_id(event.act)))

    def _play(self, move: str) -> None:  # noqa: C901 - one case per move
        match move.split():
            case ["lead", part]:
                self._make_past(self._ids[part])
            case ["begin", part]:
                self._begin(self._ids[part])
            case [client, "asks" | "retries" | "reads" as verb, part]:
                self._do(_client_action(self._clients[client], verb, self._ids[part]))
            case ["compact", part]:
                self._do(acts.Compact(self._ids[part]))
            case ["members", part, "->", *parts]:
                voters = tuple(sorted(self._ids[voter] for voter in parts))
                self._do(acts.ChangeMembers(voters, self._ids[part]))
            case ["release"]:
                self._do(acts.Release(selector_of(held_flights(self.world)[0])))
            case ["write", part]:
                self._write(self._ids[part])
            case ["crash", part]:
                self._do(acts.Crash(self._ids[part]))
            case ["reboot", part]:
                self._do(acts.Crash(self._ids[part]))
                self._do(acts.Restart(self._ids[part]))
            case ["repeat"]:
                self._do(acts.Duplicate(selector_of(self._held)))
            case [*election, "from", "the", "start"]:
                self._do(acts.EnableVariant(_LOW_GUESS))
                self._exchange(" ".join(election))
                self._do(acts.DisableVariant(_LOW_GUESS))
            case _:
                self._exchange(move)

    def _exchange(self, move: str) -> None:
        start, _, failure = move.removesuffix("?").partition(" but ")
        start, _, last = start.partition(" up to +")
        verb, part, *words = start.split()
        sender = self._ids[part]
        receivers = tuple(sorted(self._ids[word] for word in words if word in self._ids))
        mishap = Mishap(failure) if failure else None
        if move.endswith("?"):
            mishap = Mishap.HOLD_RESPONSE if part == "me" else Mishap.HOLD_REQUEST
        if verb == "elect":
            self._do(acts.Elect(sender, receivers or None, mishap))
        elif verb == "reach":
            self._do(acts.ReachVoters(sender, receivers, mishap))
        elif receivers:
            up_to = self._past_entries + int(last) if last else None
            self._do(acts.Copy(sender, receivers, up_to, mishap))

    def _write(self, leader: int) -> None:
        self._do(acts.Request(f"{self._chance.choice('xy')}={self._values.pop()}", leader))

    def _others(self, server: int) -> tuple[int, ...]:
        return tuple(other for other in sorted(self._ids.values()) if other != server)

    def _draw_leaders(self, last_leader: int) -> list[int]:
        leaders = [last_leader]
        for _ in range(self._chance.randrange(self._past_leaders)):
            leaders.insert(0, self._chance.choice(self._others(leaders[0])))
        return leaders

    def _begin(self, last_leader: int) -> None:
        numbers = self._chance.sample(range(1, len(_CLIENTS) + 1), len(_CLIENTS))
        self._clients = dict(zip(_CLIENTS, numbers, strict=True))
        for leader in self._draw_leaders(last_leader):
            self._do(acts.Elect(leader, self._others(leader)))
        self._do(acts.Copy(last_leader, self._others(last_leader)))

    def _make_past(self, last_leader: int) -> None:
        for leader in self._draw_leaders(last_leader):
            self._do(acts.Elect(leader, self._others(leader)))
            if leader == last_leader or self._chance.randrange(2):
                self._write(leader)
                self._do(acts.Copy(leader, self._others(leader)))
                self._past_entries += 1
        self._do(acts.Copy(last_leader, self._others(last_leader)))
        if self._recipe.keeps_size and len(self._ids) > self._recipe.servers:
            self._shrink(last_leader)

    def _shrink(self, leader: int) -> None:
        removed = [self._ids.pop(part) for part in _PARTS[self._recipe.servers :]]
        self._do(acts.ChangeMembers(tuple(sorted(self._ids.values())), leader))
        # The followers receive the joint configuration, the new one, and the commit index.
        for _ in range(3):
            self._do(acts.Copy(leader, self._others(leader)))
        self._past_entries += 2
        for server in removed:
            self._do(acts.Crash(server))
