"""Repeat a run with Raft's rules, and tell where it first differs.

The repetition has a history of its own, from the first event on. So it does not matter when a rule was changed,
and the student's session gets no branch.
"""

from collections.abc import Iterator, Sequence
from itertools import chain, pairwise

import attrs

from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.explain.moves.titles import played_title
from raftviz.core.properties.checker import Checker
from raftviz.core.reference.rulebook import RULES, Rule, broken_rule, fired
from raftviz.core.session.moves import run_as_far_as
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Decide, EnableVariant, VariantAction, Wake
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.history import NETWORK, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import ms_text
from raftviz.core.sim.world import World, new_history
from raftviz.raft.sentences import Text, paragraph
from raftviz.raft.variants import variant_named
from raftviz.tools.search.verdict.raft_difference import raft_difference


@attrs.frozen
class MomentPair:
    """The same position in the run with the changed rule, and in Raft's run."""

    changed: Moment
    raft: Moment


@attrs.frozen
class RepeatedMove:
    """An action and its effects in both runs. With the clock, it can also be a mere span of time."""

    before: MomentPair
    after: MomentPair

    @property
    def records(self) -> tuple[list[Record], list[Record]]:
        """The events with the changed rule, and those with Raft's rules."""
        before, after = self.before, self.after
        return (
            [*after.changed.branch.records(before.changed.count, after.changed.count)],
            [*after.raft.branch.records(before.raft.count, after.raft.count)],
        )

    @property
    def _action(self) -> ActionPerformed | None:
        events = (record.event for record in self.records[1])
        return next((event for event in events if isinstance(event, ActionPerformed)), None)

    @property
    def obstacle(self) -> str:
        """Why the move is impossible with Raft's rules, or an empty text."""
        return action.note_words(self.after.raft.naming) if (action := self._action) else ""

    @property
    def difference(self) -> str:
        """A sentence about what looks different in Raft's run after the move, or an empty text."""
        if self.obstacle:
            return f"With Raft's rule, the move “{self._title}” is impossible."
        after = self.after
        found = raft_difference(self.before.changed.state, after.changed.state, after.raft)
        # With the clock, Raft can do the same a little later.
        time = ms_text(after.raft.time_us)
        opening = "With" if after.raft.network.is_whiteboard else f"At {time} ms, with"
        return f"{opening} Raft's rule, {found.in_raft}." if found else ""

    @property
    def _title(self) -> str:
        end = self.after.changed
        return str(played_title(end.history, end.branch, self.before.changed.count, end.count))

    @property
    def text(self) -> Text:
        """What happens in Raft's run."""
        if obstacle := self.obstacle:
            return f"We skip the move “{self._title}” because {obstacle}."
        action, before, after = self._action, self.before.raft, self.after.raft
        title = self._title if action and isinstance(action.act, Wake) else ""
        if action is None or after.network.is_whiteboard or after.time_us == before.time_us:
            return move_text(before, after, is_decisive=False, opening=title)
        acted = attrs.evolve(before, count=before.count + 1)
        text = move_text(before, acted, is_decisive=False, opening=title)
        return paragraph(text, move_text(acted, after, is_decisive=False))


@attrs.frozen
class RaftRepetition:
    """The moves that are worth watching, and the ``checker`` of Raft's run."""

    checker: Checker
    moves: tuple[RepeatedMove, ...]
    turning_move: RepeatedMove | None
    """The move that ends with the first visible difference, or None if both runs look the same."""


def repeat_with_raft(end: Moment, prepared: int, changes: tuple[str, ...] = ()) -> RaftRepetition:
    """Repeat all actions up to ``end``. Omit the moves in the first ``prepared`` events, as far as both runs agree.

    With ``changes``, Raft's run gets these rules where the original run got its first bug.
    """
    checker, world = _start_with_raft(end, changes if end.history.settings.variants else ())
    moves, turning_move = list[RepeatedMove](), None
    for before, after in pairwise(_moment_pairs(world, end, changes)):
        move = RepeatedMove(before, after)
        is_routine = not moves and before.changed.count < prepared and after.changed is not end
        if is_routine and _is_unaffected(move):
            continue
        if turning_move is None and (turning_move := _up_to_difference(move)):
            rest = RepeatedMove(turning_move.after, after)
            moves += [turning_move, rest] if any(rest.records) else [turning_move]
        elif move.records[1] or after.changed is end:
            moves.append(move)
    return RaftRepetition(checker, tuple(moves), turning_move)


def same_stops_with_raft(
    stops: Sequence[Moment], *, corrects_answers: bool
) -> tuple[Checker, list[Cursor]]:
    """Repeat all actions up to the last of the stops. Return the checker of Raft's run, and its stops.

    An omitted action leaves an event without an effect, so events have the same numbers until the runs differ.
    """
    end, branch = stops[-1], stops[-1].branch
    checker, world = _start_with_raft(end)
    actions = [
        (attrs.evolve(end, count=number, time_us=branch[number].time_us), branch[number].event)
        for number in branch.act_numbers(0, end.count)
    ]
    places = sorted([*((stop, None) for stop in stops), *actions], key=lambda it: it[0].count)
    repeated, delay_us = [], 0
    for moment, event in places:
        run_as_far_as(world, moment, delay_us)
        delay_us = world.time_us - moment.time_us
        if not isinstance(event, ActionPerformed):
            repeated.append(Cursor(world.branch, len(world.branch), world.time_us))
        elif event.note or isinstance(event.act, VariantAction):
            omitted = ActionPerformed(event.act, event.note or "the servers follow Raft's rules")
            world.record(omitted, -1, NETWORK, world.network, ())
        elif corrects_answers and isinstance(event.act, Decide):
            perform(world, without_message_id(_with_rafts_answer(event.act, moment)))
        else:
            perform(world, without_message_id(event.act))
    return checker, repeated


def _with_rafts_answer(act: Decide, before: Moment) -> Decide:
    delivery = before.branch[before.count + 1].event
    assert isinstance(delivery, Delivered)
    decision = open_decisions(World.aside(before), delivery.flight)[act.decision]
    return attrs.evolve(act, answer=decision.right)


def _start_with_raft(end: Moment, changes: tuple[str, ...] = ()) -> tuple[Checker, World]:
    history = new_history(attrs.evolve(end.history.settings, variants=changes))
    history.client_plan = end.history.client_plan
    history.planned_servers = end.history.planned_servers
    checker = Checker(history)
    return checker, World.at(history, watcher=checker)


def _moment_pairs(world: World, end: Moment, changes: tuple[str, ...]) -> Iterator[MomentPair]:
    """Repeat the actions that change no rule. Yield the start, the position before each one, and the end."""
    yield MomentPair(attrs.evolve(end, count=0, time_us=0), world.moment)
    branch, delay_us = end.branch, 0
    for number in reversed([*branch.act_numbers(0, end.count)]):
        event = branch[number].event
        assert isinstance(event, ActionPerformed)
        before = attrs.evolve(end, count=number, time_us=branch[number].time_us)
        if changes and isinstance(event.act, EnableVariant) and not world.network.all_variants:
            run_as_far_as(world, before, delay_us)
            for change in changes:
                perform(world, EnableVariant(change, is_named=False))
        if event.note or isinstance(event.act, VariantAction):
            continue
        run_as_far_as(world, before, delay_us)
        delay_us = world.time_us - before.time_us
        yield MomentPair(before, world.moment)
        perform(world, without_message_id(event.act))
    run_as_far_as(world, end, delay_us)
    yield MomentPair(end, world.moment)


def _is_unaffected(move: RepeatedMove) -> bool:
    """Return whether the servers do the same in both runs, even in what the stage does not show."""
    changed, raft = (
        [
            (host.server, host.disk.durable, host.timer_us, [it.message for it in record.flights])
            for record in records
            if isinstance(host := record.after, Host)
        ]
        for records in move.records
    )
    return changed == raft


def _up_to_difference(move: RepeatedMove) -> RepeatedMove | None:
    """Return the part of a move that ends with a visible difference, or None."""
    if move.obstacle:
        return move
    parts = (RepeatedMove(move.before, end) for end in chain(_instants(move), [move.after]))
    return next((part for part in parts if part.difference), None)


def _instants(move: RepeatedMove) -> Iterator[MomentPair]:
    """If the clock runs, yield the positions within a move at which either run has changed."""
    if move.after.raft.network.is_whiteboard:
        return
    ends = move.after.changed, move.after.raft
    remaining_us = {
        end.time_us - record.time_us
        for end, records in zip(ends, move.records, strict=True)
        for record in records
        if record.time_us < end.time_us and not record.keeps_server
    }
    for left_us in sorted(remaining_us, reverse=True):
        yield MomentPair(*(_moment_at(end, end.time_us - left_us) for end in ends))


def _moment_at(end: Moment, time_us: int) -> Moment:
    return attrs.evolve(end, count=end.branch.count_at(time_us), time_us=time_us)


def rule_behind(move: RepeatedMove) -> Rule | None:
    """Return the rule of Raft that causes the first difference, from the recorded reasons.

    A reason that only one run has comes first. The rule can also act in another move, such as a restart.
    """
    (changed, raft), end = move.records, move.after.raft
    changes = {variant_named(change).rule: change for change in move.after.changed.variants}
    differing = [*_with_other_reasons(raft, changed), *_with_other_reasons(changed, raft)]
    records = chain(differing, end.branch.records_before(end.count), end.branch.records(end.count))
    # If several rules of an event share a function, the last one is the most specific.
    followed = (rule for record in records for rule in reversed(fired(record)))
    # A rule that only makes a server wait leaves no event, so the rest of the rule book comes last.
    for rule in chain(followed, RULES):
        for function in RULES[rule].code:
            if change := changes.get(function.__name__):
                return broken_rule(change) or RULES[rule]
    return None


def _with_other_reasons(records: Sequence[Record], others: Sequence[Record]) -> Iterator[Record]:
    known = {(record.part, because.reason) for record in others for because in record.because}
    for record in records:
        if any((record.part, because.reason) not in known for because in record.because):
            yield record
