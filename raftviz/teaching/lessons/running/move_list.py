"""The words for the moves of a challenge, and for their count."""

from collections.abc import Iterator, Sequence

from raftviz.core.explain.moves.titles import move_title, played_title
from raftviz.core.session.moves import PlayedMove, moves_until, rests
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import READ
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import START_ELECTION, WIN_ELECTION
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.challenge import ActionCount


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
        return f"The solution has {moves}", "Now find your own solution."
    if has_seen_solution:
        return f"Solved in {moves}", "This result is not saved, because you have used “Show me”."
    star = "★ " if result.acts <= known else ""
    counts = [f"Best known: {known}"] if known else []
    if 0 < own_best < result.acts:
        counts.append(f"Your best: {own_best}")
    return f"{star}Solved in {moves}", " · ".join(counts)


def move_sentences(count: ActionCount, moment: Moment) -> list[str]:
    """Return a text for each counted move. It tells only what has happened up to the moment."""
    played = {move.first: move for move in moves_until(moment)}
    texts = []
    for numbers in count.moves:
        if numbers[0] in played:
            sentences = [*_sentences([played[number] for number in numbers])]
        else:  # The clock has run since this move.
            sentences = [_title(number, moment) for number in numbers]
        texts.append(" ".join(f"{sentence}." for sentence in dict.fromkeys(sentences)))
    return texts


def _title(number: int, moment: Moment) -> str:
    return str(played_title(moment.history, moment.branch, number, moment.count))


def _action_sentence(part: PlayedMove) -> str:
    act, naming = part.act, part.end.naming
    if isinstance(act, acts.ChangeMembers):
        leader = naming.name(part.end.branch[part.first].part)
        voters = naming.names(resolve(part.before, voter) for voter in act.voters)
        return f"{leader} begins to change the members to {voters}"
    if isinstance(act, acts.Request) and READ in act.needed_permissions:
        return (
            f"A client sends a read to {naming.name(resolve(part.before, act.target or 'leader'))}"
        )
    return _title(part.first, part.end)


def _sentences(parts: Sequence[PlayedMove]) -> Iterator[str]:
    """Tell the actions of one move, and the election that it wins."""
    first, end = parts[0], parts[-1].end
    wins = [
        f"{end.naming.name(record.part)} wins term {record.after.server.current_term}"
        for part in parts
        for _, record in part.records
        if record.has(WIN_ELECTION) and isinstance(record.after, Host)
    ]
    exchanges = [part.act for part in parts if isinstance(part.act, acts.ExchangeMove)]
    receivers = tuple(sorted({server for act in exchanges for server in act.reach.receivers}))
    has_mishap = any(act.reach.mishap for act in exchanges)
    is_partial = any(isinstance(act, acts.Copy) and act.up_to is not None for act in exchanges)
    if has_mishap or is_partial or not exchanges or isinstance(first.act, acts.ReachVoters):
        yield from map(_action_sentence, parts)
    elif not (wins and end.branch[first.first].has(START_ELECTION)):
        kind = acts.Copy if isinstance(first.act, acts.Copy) else acts.Elect
        whole = kind(exchanges[0].sender, receivers)
        result = PlayedMove(first.first, whole, end) if rests(end) else None
        yield str(move_title(whole, first.before, end.naming, result))
    yield from wins
