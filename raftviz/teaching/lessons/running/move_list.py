"""The words for the moves of a challenge, and for their count."""

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

import attrs

from raftviz.core.explain.moves.titles import move_title, played_title
from raftviz.core.session.moves import PlayedMove, moves_until, rests
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import READ
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.reasons import START_ELECTION, WIN_ELECTION
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.challenge import ActionCount
from raftviz.teaching.puzzles.move_count import in_played_order


def score_words(
    result: ActionCount,
    known: int,
    own_best: int,
    *,
    has_seen_solution: bool = False,
    unit: str = "move",
) -> tuple[str, str]:
    """Return a headline for a reached goal, and the counts to compare it with. A missing count is 0."""
    moves = counted(result.acts, unit)
    if result.by_lesson:
        details = f"Your best: {own_best}" if own_best else "Now find your own solution."
        return f"This solution takes {moves}", details
    if has_seen_solution:
        return f"Solved in {moves}", "You used “Show me”, so this result won't be saved."
    star = "★ " if result.acts <= known else ""
    counts = [f"Best known: {known}"] if known else []
    if 0 < own_best < result.acts:
        counts.append(f"Your best: {own_best}")
    return f"{star}Solved in {moves}", " · ".join(counts)


class MoveLine(NamedTuple):
    """A line in the list of moves. A line that continues an interrupted move has no number."""

    number: str
    text: str


def move_lines(count: ActionCount, moment: Moment) -> Iterator[MoveLine]:
    """Tell what has happened up to the moment, in its order."""
    played = {move.first: move for move in moves_until(moment)}
    numbers = {event: number for number, move in enumerate(count.moves, 1) for event in move}
    for events in in_played_order(count.moves):
        if events[0] in played:
            groups = _told_together([played[event] for event in events])
            sentences = [sentence for group in groups for sentence in _sentences(group)]
        else:  # The clock has run since this move.
            sentences = [_title(event, moment) for event in events]
        number, text = numbers[events[0]], " ".join(f"{sentence}." for sentence in sentences)
        if events[0] == count.moves[number - 1][0]:
            yield MoveLine(str(number), text)
        else:
            yield MoveLine("", f"{text} This is part of move {number}.")


def _told_together(parts: Sequence[PlayedMove]) -> list[list[PlayedMove]]:
    """Group the actions of a line so that each group can be told like one action."""
    groups = [[parts[0]]]
    for earlier, later in pairwise(parts):
        if _continues(earlier.act, later.act):
            groups[-1].append(later)
        else:
            groups.append([later])
    return groups


def _continues(earlier: acts.Action, later: acts.Action) -> bool:
    """Return whether an action only adds receivers, in the order in which a sentence names them."""
    if not (isinstance(earlier, acts.ExchangeMove) and isinstance(later, acts.ExchangeMove)):
        return False
    old, new = earlier.reach, later.reach
    if old.mishap or new.mishap or old.up_to != new.up_to:
        return False
    return max(old.receivers, default=0) < min(new.receivers, default=0)


def _title(number: int, moment: Moment) -> str:
    return str(played_title(moment.history, moment.branch, number, moment.count))


def _action_sentence(part: PlayedMove) -> str:
    act, naming = part.act, part.end.naming
    if isinstance(act, acts.ChangeMembers):
        leader = naming.name(part.end.branch[part.first].part)
        voters = naming.names(resolve(part.before, voter) for voter in act.voters)
        return f"{leader} starts changing the membership to {voters}"
    if isinstance(act, acts.Request) and READ in act.needed_permissions:
        client = naming.clients.get(part.end.branch[part.first].part, "A client")
        server = naming.name(resolve(part.before, act.target or "leader"))
        return f"{client} sends a read to {server}"
    return _title(part.first, part.end)


def _sentences(parts: Sequence[PlayedMove]) -> Iterator[str]:
    """Tell a group of actions, with the votes and the win that it causes."""
    first, end = parts[0], parts[-1].end
    act, naming = first.act, end.naming
    exchanges = [part.act for part in parts if isinstance(part.act, acts.ExchangeMove)]
    receivers = tuple(server for exchange in exchanges for server in exchange.reach.receivers)
    records = [record for part in parts for _, record in part.records]
    votes = {
        record.part: flight.message.vote_granted
        for record in records
        for flight in record.flights
        if isinstance(record.after, Host) and isinstance(flight.message, RequestVoteResponse)
    }
    wins = [
        f"{naming.name(record.part)} wins term {record.after.server.current_term}"
        for record in records
        if record.has(WIN_ELECTION) and isinstance(record.after, Host)
    ]
    if not isinstance(act, acts.ExchangeMove) or act.reach.mishap:
        yield _action_sentence(first)
    elif isinstance(act, acts.Copy):
        whole = attrs.evolve(act, receivers=receivers)
        result = PlayedMove(first.first, whole, end) if rests(end) else None
        yield str(move_title(whole, first.before, naming, result))
    elif isinstance(act, acts.ReachVoters):
        yield f"{naming.name(resolve(first.before, act.sender))} asks {naming.names(receivers)} to vote"
    elif not (receivers and records[0].has(START_ELECTION)):
        yield from map(_action_sentence, parts)
    elif wins and votes and all(votes.values()):
        noun = "a vote" if len(votes) == 1 else "votes"
        yield f"{wins[0]} with {noun} from {naming.names(votes)}"
        return
    else:
        timeout = move_title(acts.Elect(act.sender), first.before, naming)
        yield f"{timeout} and asks {naming.names(receivers)} to vote"
    for is_granted, group in groupby(votes, votes.get):
        voters, answer = [*group], "yes" if is_granted else "no"
        yield f"{naming.names(voters)} {'votes' if len(voters) == 1 else 'vote'} {answer}"
    yield from wins
