"""Tries to refute each “can't win”: python -m tests.core.explain.defeat_campaign [HISTORIES [FIRST_SEED]].

This module reads the sentences as a student does. Then it plays random moves that favor the alleged loser.

- “cannot win term 3” must hold after all moves, also copies, crashes and changes of the members.
- “can't win” says this about a candidate's term. Until the next winner, it also holds for later terms, after
  all messages in flight, restarts and repairs of links. Only a new copy of a leader ends it.
- “cannot win now” and the answers to “Who can win?” assume that servers stay down and links stay cut.
"""

import random
import re
import sys
from collections import Counter

import attrs

from raftviz.core.analysis.answers import possible_answers_at
from raftviz.core.analysis.clusters import NoPositionError
from raftviz.core.explain.event_words.answer_text import winners_text
from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.core.explain.majorities.elections import defeat_argument
from raftviz.core.session.due_timeouts import campaigners
from raftviz.core.session.going_on import ELECTIONS_REPEAT, go_on, standstill
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import next_request, reachable
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from raftviz.raft.server import Candidate, Leader
from raftviz.raft.variants import ALTERNATIVES, VARIANTS
from raftviz.system.generators import result_of
from raftviz.ui.stage.model.cards.candidacies import with_candidacies
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state

# ruff: noqa: T201

WRITTEN_RULES = (
    "wins: votes >= 2", "wins: votes == 2", "wins: votes == servers", "wins: votes > servers",
    "up_to_date: lastLogIndex >= myLastIndex", "up_to_date: lastLogIndex >= commitIndex",
    "up_to_date: lastLogIndex == myLastIndex", "up_to_date: lastLogTerm >= myLastTerm",
    "follows: term >= currentTerm - 2", "matches: prevLogIndex <= myLastIndex", "commits: copies >= 2",
)  # fmt: skip
DELAYS = (Mishap.HOLD_REQUEST, Mishap.HOLD_RESPONSE, Mishap.HOLD_WRITE, Mishap.LOSE_RESPONSE)

NOW = (acts.Elect, acts.ReachVoters, acts.Release, acts.FinishWrite)
AFTER_RESTARTS = (*NOW, acts.Restart, acts.Resume)
AFTER_REPAIRS = (*AFTER_RESTARTS, acts.Heal)

DEFEAT = re.compile(
    r"S(\d+) can't (?:[^.]*, so it can't )?win(?: term (\d+))?((?: right)? now)?(?: without (.*?) because)?"
)


@attrs.frozen
class Prediction:
    """No ``moves`` make a server win a ``term`` while the ``absent`` get no request. The term 0 means the next win."""

    source: str
    sentence: str = attrs.field(eq=False)
    server: int
    moves: tuple[type, ...] = (acts.Action,)
    term: int = 0
    absent: frozenset[int] = frozenset()


def named_servers(text):
    return frozenset(map(int, re.findall(r"S(\d+)", text)))


def predictions_in(source, sentence, moment):
    for number, term, now, absent in DEFEAT.findall(sentence):
        server = moment.state.hosts[int(number)].server
        if term:
            absent_servers = named_servers(absent)
            yield Prediction(source, sentence, server.id, term=int(term), absent=absent_servers)
            continue
        yield Prediction(source, sentence, server.id, NOW if now else AFTER_REPAIRS)
        if not now and isinstance(server.role, Candidate):
            yield Prediction(source, sentence, server.id, term=server.current_term)


def notes_of(table):
    return [(row.server, str(line)) for row in table.rows if row.note for line in row.note.lines]


def shown_predictions(moment):
    """Yield what the caption and the cards predict."""
    yield from predictions_in("caption", str(moment_headline(moment, ()).sentence), moment)
    for _, line in notes_of(logs_table(stage_state(moment), NO_SUBJECT)):
        yield from predictions_in("card", line, moment)


def asked_predictions(moment):
    """Yield what raftviz predicts if a user asks who can win, and why not."""
    try:
        answers = result_of(possible_answers_at(moment))
    except NoPositionError:
        return
    winners, state = str(winners_text(answers)), stage_state(moment)
    for server in {found.server for found in answers.candidacies} - named_servers(winners):
        yield Prediction("winners", f"Who can win? {winners}", server, NOW)
    for server in moment.state.hosts:
        if argument := defeat_argument(moment, server):
            yield from predictions_in("why not", str(argument.phrase), moment)
    for sentence in map(str, answers.restarts.sentences()):
        if found := DEFEAT.match(sentence):
            yield Prediction("restart", sentence, int(found[1]), AFTER_RESTARTS)
    for server, line in notes_of(
        with_candidacies(state, logs_table(state, NO_SUBJECT), answers, 0)
    ):
        if line.startswith("can't win"):
            yield Prediction("chance", line, server, AFTER_RESTARTS if "even if" in line else NOW)


def final_predictions(session):
    """Let Raft go on by itself, and yield what the last sentence predicts."""
    for _ in range(12):
        if not go_on(session):
            break
    sentence = standstill(session)
    if sentence == ELECTIONS_REPEAT:
        for server in campaigners(session.moment):
            yield Prediction("what-if", sentence, server, NOW)
    elif "can win" in sentence:
        for server in session.moment.state.hosts:
            yield Prediction("what-if", sentence, server, NOW)


def some(rng, servers):
    return tuple(sorted(rng.sample(servers, rng.randint(1, len(servers))))) if servers else ()


def weighted_moves(rng, world):
    """Yield a weight and a move, for moves of all kinds."""
    servers = [*world.hosts]
    for flight in held_flights(world):
        yield 1, acts.Release(selector_of(flight))
    if world.network.cuts:
        yield 1, acts.Heal()
    for me, host in world.hosts.items():
        role, log = host.server.role, host.server.log
        if not host.is_up:
            yield from ((1, acts.Restart(me)), (1, acts.Resume(me)))
            continue
        others = [other for other in servers if other != me and world.hosts[other].is_up]
        near = some(rng, [other for other in others if not world.network.is_cut(me, other)])
        yield from ((0.5, acts.Crash(me)), (0.05, acts.Pause(me)), (0.1, acts.Compact(me)))
        if host.disk.writes:
            yield 1, acts.FinishWrite(me)
        if not isinstance(role, Leader):
            yield 1.5, acts.Elect(me, near or None)
        if near:
            yield 0.3, acts.Cut(me, rng.choice(near))
        if near and isinstance(role, Candidate):
            yield 4, acts.ReachVoters(me, near)
        if near and isinstance(role, Leader):
            up_to = rng.randint(0, log.last_index) if rng.random() < 0.3 else 0
            yield 7, acts.Copy(me, near, up_to or None)
            yield 4, next_request(world, me)
            yield 0.7, acts.ChangeMembers(some(rng, servers), me)


def chosen_move(rng, world, options):
    possible = [(weight, move) for weight, move in options if not move.why_not(world)]
    if not possible:
        return None
    weights, moves = zip(*possible, strict=True)
    return rng.choices(moves, weights)[0]


def helpful_moves(rng, world, prediction):
    """Yield the weighted moves that a prediction allows. Those that can help its server weigh more."""
    me = prediction.server
    for weight, move in weighted_moves(rng, world):
        if not isinstance(move, prediction.moves) or isinstance(move, acts.Cut | acts.Pause):
            continue
        if isinstance(move, acts.Elect | acts.ReachVoters):
            if move.sender != me and prediction.source != "what-if":
                yield weight / 5, move
        elif isinstance(move, acts.Release | acts.Restart | acts.Resume | acts.Heal):
            yield weight * 6, move
        elif move != acts.Crash(me):
            yield weight, move
    if not prediction.term:
        yield 3, acts.Elect(me)
    if voters := sorted({*reachable(world, acts.ReachVoters, me)} - prediction.absent):
        yield 8, acts.ReachVoters(me, some(rng, voters))


def reigns(world):
    servers = (host.server for host in world.hosts.values())
    return {it.id: it.current_term for it in servers if isinstance(it.role, Leader)}


def refutation(rng, moment, prediction, attempts):
    """Return moves with which the server wins after all, or None."""
    me, term = prediction.server, prediction.term
    for _ in range(attempts):
        world, played = World.aside(moment), []
        while len(played) < 9 and not 0 < term < world.hosts[me].disk.durable.current_term:
            move = chosen_move(rng, world, helpful_moves(rng, world, prediction))
            if move is None:
                break
            before = reigns(world)
            play_move(world, move)
            played.append(move)
            winners = {server: won for server, won in reigns(world).items() if server not in before}
            if me in winners and term in (0, winners[me]):
                return played
            if winners and not term:
                break
    return None


def predictions_of_history(seed):
    """Play a random history. Yield each prediction with its moment."""
    rng = random.Random(seed)
    changes = rng.choice(((), (), [*VARIANTS], [*ALTERNATIVES], WRITTEN_RULES))
    variants = (rng.choice(changes),) if changes else ()
    options = Options(no_op=rng.random() < 0.6)
    settings = Settings(rng.choice((3, 3, 4, 5)), seed=seed, options=options, variants=variants)
    session = Session.of_settings(settings)
    session.dispatch(acts.Whiteboard(is_on=True))
    for _ in range(24):
        world = World.aside(session.moment)
        move = chosen_move(rng, world, weighted_moves(rng, world))
        if isinstance(move, acts.ExchangeMove) and move.receivers and rng.random() < 0.35:
            move = attrs.evolve(move, mishap=rng.choice(DELAYS))
        session.dispatch(move)
        moment, found = session.moment, []
        if any(isinstance(host.server.role, Candidate) for host in moment.state.hosts.values()):
            found += shown_predictions(moment)
        if rng.random() < 0.06:
            found += asked_predictions(moment)
        yield from ((moment, prediction) for prediction in found)
    if rng.random() < 0.15:
        yield from ((session.moment, prediction) for prediction in final_predictions(session))


def judged_predictions(seed):
    """Yield each prediction of a history, and a text about its refutation or an empty text."""
    rng = random.Random(seed)
    for moment, prediction in predictions_of_history(seed):
        moves = refutation(rng, moment, prediction, attempts=2)
        place = f"seed {seed}, event {moment.count}, {' '.join(moment.variants) or 'Raft'}"
        claim = f"{prediction.source} “{prediction.sentence}”, but S{prediction.server} wins"
        yield prediction, f"{place}: {claim} after {moves}" if moves else ""


def main(histories=2_000, first_seed=0):
    tried, refuted = Counter(), Counter()
    for seed in range(first_seed, first_seed + histories):
        for prediction, fault in judged_predictions(seed):
            tried[prediction.source] += 1
            if fault:
                refuted[prediction.source] += 1
                print(fault, flush=True)
    print(f"{refuted.total()} of {tried.total()} predictions in {histories} histories are refuted.")
    for source, count in tried.items():
        print(f"{source}: {refuted[source]} of {count}")
    return refuted.total()


if __name__ == "__main__":
    sys.exit(bool(main(*map(int, sys.argv[1:]))))
