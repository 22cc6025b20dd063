"""Play moves in the real simulator, and remove those that a harm does not need."""

from collections.abc import Generator, Iterable, Iterator, Mapping, Sequence
from itertools import combinations

import attrs

from raftviz.core.explain.harms.visible_harm import concluding_harm
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.session.background_run import BackgroundRun, branch_off
from raftviz.core.session.positions import play_moves
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import next_command
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.variants import rules_with
from raftviz.raft.variants.variant import Replacement
from raftviz.tools.search.exhaustive.bounds import default_bounds
from raftviz.tools.search.verdict.exploration import Moves
from raftviz.tools.search.verdict.story import StoryScript

_READ_RULES = frozenset({"read_index", "read_is_ready", "confirmed_round"})


def changed_rules(rules: Rules) -> set[str]:
    """Return the names of the functions that differ from Raft's."""
    names = attrs.fields_dict(Rules).keys() - {"keeps_committed"}
    return {name for name in names if getattr(rules, name) is not getattr(RULES, name)}


def _options_for(changes: tuple[str, ...]) -> Options:
    """Return plain options in which each entry belongs to a passenger, unless a change needs others."""
    changed = changed_rules(rules_with(changes))
    return Options(
        machine="seats",
        # With wrong terms in bookings, only a no-op can be committed.
        no_op="entry_term" in changed,
        pipeline=default_bounds(changes)[1].pipeline,
        reads="index" if changed & _READ_RULES else "log",
    )


class TrialRun(BackgroundRun):
    """A run on a temporary branch, which continues from a moment without changing its history."""

    def __init__(self, start: Moment, checker: Checker, violations: Sequence[Violation]) -> None:
        super().__init__(*branch_off(start, checker))
        self._earlier_violations = violations
        self.moves: Moves = ()
        self.world.finish_move()
        self.harm = concluding_harm(self.end, self._violations)

    @classmethod
    def of(cls, session: Session) -> "TrialRun":
        """Return the run that continues the position which a session shows."""
        return cls(session.moment, session.checker, session.violations)

    @classmethod
    def of_new_cluster(
        cls,
        changes: Sequence[str],
        servers: int,
        *,
        has_pipeline: bool = False,
        own_rules: Mapping[str, Replacement] | None = None,
    ) -> "TrialRun":
        """Return the run of a new cluster on the whiteboard. ``own_rules`` replace Raft's, by name."""
        variants = tuple(changes)
        options = _options_for(variants)
        if has_pipeline:
            options = attrs.evolve(options, pipeline=2, max_entries=1)
        settings = Settings(servers=servers, options=options, variants=variants)
        session = Session.of_settings(settings)
        if own_rules:
            session.set_own_rules(own_rules)
        play_moves(session, [acts.Whiteboard(is_on=True)])
        return cls.of(session)

    @property
    def end(self) -> Moment:
        """The moment after the last move."""
        return self.world.moment

    @property
    def script(self) -> StoryScript:
        """The cluster and the moves, for a story."""
        return StoryScript(self.world.history.settings, tuple(map(act_to_text, self.moves)))

    @property
    def fits_board(self) -> bool:
        """Whether a search can begin here: on the whiteboard, and without snapshots."""
        world = self.world
        has_snapshots = any(host.server.log.snapshot_index for host in world.hosts.values())
        takes_snapshots = has_snapshots or world.cluster.options.snapshot_every
        return world.network.is_whiteboard and not takes_snapshots

    @property
    def new_events(self) -> int:
        """The number of events that this run has added."""
        return len(self.world.branch) - self.world.branch.fork

    @property
    def _violations(self) -> list[Violation]:
        return [*self._earlier_violations, *self.checker.violations]

    @property
    def retry(self) -> acts.Wake:
        """The move in which the first waiting client repeats its request."""
        waiting = (-client.id for client in self.world.clients.values() if client.operation)
        return acts.Wake(min(waiting, default=1))

    def after(self, moves: Iterable[acts.Action]) -> "TrialRun":
        """Return a run that continues with these moves until the first harm. It omits impossible moves."""
        run = TrialRun(self.end, self.checker, self._violations)
        run.moves = self.moves
        for move in moves:
            if not run.harm and not move.why_not(run.world):
                played = run._with_passenger(move)
                play_move(run.world, played)
                run.moves += (played,)
                run.harm = concluding_harm(run.end, run._violations)
        return run

    def repaired(self) -> "TrialRun":
        """Return the run with the network healed, all servers running and all writes done."""
        kinds = acts.Restart, acts.Resume, acts.FinishWrite
        return self.after([acts.Heal(), *(kind(at) for at in self.world.hosts for kind in kinds)])

    def _with_passenger(self, move: acts.Action) -> acts.Action:
        """If a move is a booking without a client, give it the next passenger."""
        if not isinstance(move, acts.Request) or move.client or not move.command.startswith("book"):
            return move
        command = next_command(self.world, self.world.cluster.options.machine)
        return attrs.evolve(move, command=command)


def shortened(start: TrialRun, end: TrialRun) -> Generator[None, None, TrialRun]:
    """Return a run from ``start`` to the same kind of harm as ``end``, without what the harm does not need."""
    done, before = start, end.moves
    while rest := end.moves[len(done.moves) :]:
        for moves in _simpler(rest):
            run = done.after(moves)
            yield
            if run.harm and end.harm and run.harm.kind is end.harm.kind:
                end = run
                break
        else:
            done = done.after(rest[:1])
    return end if end.moves == before else (yield from shortened(start, end))


def _simpler(moves: Moves) -> Iterator[Moves]:
    """Yield the moves without the first one, and then with simpler versions of the first one."""
    first, rest = moves[0], moves[1:]
    yield rest
    if not isinstance(first, acts.Copy | acts.Elect | acts.ReachVoters):
        return
    receivers = first.receivers or ()
    if isinstance(first, acts.Copy):
        if first.up_to is not None:
            yield attrs.evolve(first, up_to=None), *rest
        for at, later in enumerate(rest):
            if isinstance(later, acts.Copy) and later.sender == first.sender:
                both = tuple(sorted({*receivers, *later.receivers}))
                yield attrs.evolve(first, receivers=both), *rest[:at], *rest[at + 1 :]
    if first.mishap is Mishap.HOLD_RESPONSE:
        yield attrs.evolve(first, mishap=Mishap.LOSE_RESPONSE), *rest
    if len(receivers) > 1:
        for fewer in combinations(receivers, len(receivers) - 1):
            yield attrs.evolve(first, receivers=fewer), *rest
    elif receivers and isinstance(first, acts.Elect):
        yield acts.Elect(first.sender), *rest
