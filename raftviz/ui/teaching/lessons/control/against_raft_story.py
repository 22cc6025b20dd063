"""Prepares the story in which a student's winning moves meet Raft's rules. This module needs no Qt."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.core.explain.harms.visible_harm import ticket_words, visible_harm
from raftviz.core.properties import properties
from raftviz.core.properties.lost_tickets import holder_and_loser, lost_bookings, witness_and_actor
from raftviz.core.properties.properties import harmful
from raftviz.core.reference.rulebook.rule import rule_label
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.raft.sentences import Text, capitalized, say
from raftviz.raft.variants import variant_named
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.against_raft import (
    RaftRepetition,
    RepeatedMove,
    repeat_with_raft,
    rule_behind,
)
from raftviz.teaching.lessons.running.against_raft_offer import ChangedRuleWin
from raftviz.teaching.lessons.running.ending_contrast import ending_contrast, has_wrong_value
from raftviz.tools.consequences.delay import still_waiting
from raftviz.ui.stories.ending_diagrams import (
    WITH_RAFTS_RULE,
    beside_raft,
)
from raftviz.ui.stories.ending_tables import harm_tables
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import RunEnding, SideStory

_FURTHER_HARMS = (
    properties.LEADER_COMPLETENESS,
    properties.EXACTLY_ONCE_EXECUTION,
    properties.LINEARIZABILITY,
)
"""The endings also mark these violations, because tasks ask for them."""


def story_against_raft(home: Session, win: ChangedRuleWin) -> SideStory:
    """Prepare Raft's run of the moves that have won in the session ``home``, which does not change."""
    repetition = repeat_with_raft(win.end, win.prepared)
    moves, turning_move = repetition.moves, repetition.turning_move
    secrecy = of_story(home.spoilers.secrecy).with_results
    stops = [_cursor(moves[0].before.raft), *(_cursor(move.after.raft) for move in moves)]
    raft = ContinuationSession(
        repetition.checker, stops, [_text(move, win) for move in moves], secrecy
    )
    raft.title = home.title
    is_strict = home.staging.permissions.is_strict
    permissions = attrs.evolve(raft.staging.permissions, is_strict=is_strict)
    staging = attrs.evolve(raft.staging, permissions=permissions)
    raft.spoilers.staged = lambda: staging
    raft.turning_stop = moves.index(turning_move) + 1 if turning_move else 0
    made = [moves[0].before.changed, *(move.after.changed for move in moves)]
    # The card lists no sentences, so the columns of the diagram have no numbers.
    changed = ContinuationSession(home.checker, [*map(_cursor, made)], [""] * len(moves), secrecy)
    opening = "Here are the same moves, but now the servers follow Raft's rules."
    if win.illegal_move:
        opening += " We'll start with the illegal move."
    elif moves[0].before.changed.count < win.prepared:
        opening += (
            " The changed rule already had an effect before your task, so we'll start earlier."
        )
    return SideStory(
        raft,
        opening,
        endings=_endings(changed, raft, repetition),
        turning_texts=(*_turning_texts(turning_move, win),) if turning_move else (),
    )


def _cursor(moment: Moment) -> Cursor:
    return Cursor(moment.branch, moment.count, moment.time_us)


def _number_in_case(move: RepeatedMove, win: ChangedRuleWin) -> int:
    """Return the number that a move has in the list of a case, or 0."""
    count = move.before.changed.count
    if not win.illegal_move or count < win.prepared:
        return 0
    return win.illegal_move + len([*win.end.branch.act_numbers(win.prepared, count)])


def _text(move: RepeatedMove, win: ChangedRuleWin) -> Text:
    number = _number_in_case(move, win)
    return say("Move {number}: {text}", number=number, text=move.text) if number else move.text


def _turning_texts(move: RepeatedMove, win: ChangedRuleWin) -> Iterator[str]:
    yield move.difference
    if _number_in_case(move, win) > win.illegal_move:
        yield f"The cause goes back to move {win.illegal_move}."
    if win.hides_rule:
        return
    if win.hunted_bug:  # Repeat the words of the rule that the student has chosen.
        bug = variant_named(win.hunted_bug)
        yield f"{rule_label(bug.section)}: {bug.paragraph('Correct')}"
    elif rule := rule_behind(move):
        yield f"{rule.label}: {rule.plain}"


def _endings(
    changed: ContinuationSession, raft: ContinuationSession, repetition: RaftRepetition
) -> tuple[RunEnding, RunEnding]:
    """Return how the student's moves end with the changed rule, and how they end with Raft's rule."""
    raft.finish(-1)
    for run in (changed, raft):
        run.harms += _FURTHER_HARMS
    _, scopes = beside_raft(changed)
    left, right = harm_tables(changed, raft)
    harm, harm_in_raft = _harm(changed), _harm(raft)
    contrast = None if _loss(changed) else ending_contrast(changed.moment, raft.moment)
    if contrast and has_wrong_value(changed.moment, raft.moment):
        left, right = (
            attrs.evolve(table, is_machine_topic=bool(table.machine_title))
            for table in (left, right)
        )
    result, result_in_raft = contrast or ("", "")
    text = f"{result} {harm}".strip() or "These moves reach the goal."
    tickets = () if harm_in_raft else _tickets(changed, raft.moment)
    outcome = " ".join([result_in_raft or _possible_moves(repetition), *tickets]).strip()
    sentences = [outcome or _other_result(changed.moment, raft.moment)]
    if harm or harm_in_raft:
        sentences.append(harm_in_raft or "None of Raft's guarantees are violated.")
    tone = "broken" if harm else "strong"
    tone_in_raft = "broken" if harm_in_raft else "good"
    return (
        RunEnding("With the changed rule", left, text, tone, scopes[0]),
        RunEnding(WITH_RAFTS_RULE, right, " ".join(sentences), tone_in_raft, scopes[1]),
    )


def _possible_moves(repetition: RaftRepetition) -> str:
    if repetition.turning_move is None:
        return "The two runs look the same."
    impossible = sum(bool(move.obstacle) for move in repetition.moves)
    return f"Raft's rules make {counted(impossible, 'move')} impossible." if impossible else ""


def _other_result(changed: Moment, raft: Moment) -> str:
    """Say how Raft's run ends, if it has the same moves and the same tickets."""
    for operation in still_waiting(raft, changed):
        return f"{raft.naming.name(operation.command.client)} is still waiting for a response."
    contrast = ending_contrast(changed, raft)
    return contrast[1] if contrast else "Every move is still possible, but the result is different."


def _harm(run: ContinuationSession) -> str:
    """Return what has gone wrong at the end of a run, or an empty text."""
    violations = harmful(run.checker.violations_at(run.branch, run.count))
    if (loss := _loss(run)) or not violations:
        return loss
    violation = (run.violations or violations)[-1]
    excuse = " These moves break one of Raft's assumptions." if violation.assumption else ""
    return f"{violation.property.title} is violated.{excuse}"


def _loss(run: ContinuationSession) -> str:
    """Return a sentence about a harm that needs no name of a property, or an empty text."""
    end, violations = run.moment, harmful(run.checker.violations_at(run.branch, run.count))
    if harm := visible_harm(end, violations):
        return f"{capitalized(harm.clause)}."
    for violation in reversed(violations):
        witness, actor = witness_and_actor(end, violation)
        if violation.lost and witness and actor and not violation.assumption:
            _, loser = holder_and_loser(violation, witness, actor)
            was_leader = violation.property == properties.LEADER_COMPLETENESS
            verb = f"won term {loser.current_term} without" if was_leader else "lost"
            entries = distinct_entries_words(violation.lost)
            return f"{end.naming.name(loser.id)} {verb} {entries}, which had been committed."
    return ""


def _tickets(changed: ContinuationSession, raft: Moment) -> Iterator[str]:
    """Yield a sentence for each passenger whose ticket has another fate in Raft's run."""
    results = {receipt.passenger: receipt.result for receipt in receipts_at(raft)}
    end = changed.moment
    lost = lost_bookings(end, changed.checker.violations_at(end.branch, end.count))
    tickets = {receipt.passenger: receipt for receipt in receipts_at(end) if receipt.passenger}
    for passenger, ticket in tickets.items():
        if passenger not in results:
            yield f"{passenger} never gets a ticket."
        elif ticket.command in lost and results[passenger] != ticket.result:
            yield f"{passenger} gets {results[passenger]} instead."
        elif ticket.command in lost:
            yield f"{passenger} keeps {ticket_words(passenger, 'seat')}."
