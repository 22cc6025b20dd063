"""Decide what is red: the harm and a decision that Raft forbids, but never a legal commit, deletion or crash."""

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.explain.rule_checks.decision_replay import compare_with_raft
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.reason_words.table import is_forbidden
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.quorum_counts import DECIDING_RULES, Counted
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.diagram.events.model import EventMark, LaneNote, LaneSign
from raftviz.ui.stage.diagram.events.scope import DiagramScope


def rivalry_at(scope: DiagramScope, server: int, term: int) -> int:
    """Return the event that has made a server one of two leaders of a term, or NEVER."""
    for harm in scope.harms:
        if harm.property is ELECTION_SAFETY and server in harm.servers:
            winner = scope.end.branch[harm.event].after
            if isinstance(winner, Host) and term in (0, winner.server.current_term):
                return harm.event
    return NEVER


def with_harm(mark: EventMark, scope: DiagramScope) -> EventMark:
    """Return the mark with its harmful signs in red.

    If no sign and no title shows one of the scope's ``first_harms``, add a note about it.
    """
    if not scope.harms:
        return mark
    own = [harm for harm in scope.harms if harm.event == mark.number]
    after = moment_after(scope.end, mark.number + 1)
    before, host = scope.end.branch[mark.number].before, after.state.hosts[mark.lane]
    applied = before.server.last_applied if isinstance(before, Host) and host.is_up else 0

    def harmed_at(sign: LaneSign) -> int:
        if sign.kind is Kind.WIN:
            return rivalry_at(scope, mark.lane, sign.term)
        if sign.form == "struck" and sign.indexes[0] <= applied:
            return next(
                (harm.event for harm in scope.harms if harm.event >= mark.number), mark.number
            )
        is_lost = sign.form == "struck" and any(
            entry.index in sign.indexes for harm in own for entry in harm.lost
        )
        return (
            mark.number
            if is_lost or (own and sign.kind is Kind.COMMIT and _is_faulty(after))
            else NEVER
        )

    signs = tuple(sign._replace(harmed_at=harmed_at(sign)) for sign in mark.signs)
    notes = mark.notes
    is_told = (
        scope.end.secrecy.shows_commits and scope.end.secrecy.shows_terms and not scope.heading.text
    )
    has_red_crown = rivalry_at(scope, mark.lane, 0) < NEVER
    is_first = any(harm.event == mark.number for harm in scope.first_harms)
    if is_first and not has_red_crown and signs == mark.signs and is_told:
        lines = harm_at(after, own).notes_of(mark.lane)
        has_ticket = any(
            note.form == "ticket" for note in notes
        )  # It says what the first of two lines does.
        if text := ", ".join(lines[-1:] if has_ticket else lines):
            notes += (LaneNote("harm", text, harmed_at=mark.number),)
    return attrs.evolve(mark, signs=signs, notes=notes)


def with_forbidden(mark: EventMark, scope: DiagramScope) -> EventMark:
    """If Raft forbids a mark's decision, color its words red, or its signs if it has no words."""
    end, number = scope.end, mark.number
    if not any(map(is_forbidden, end.branch[number].because)):
        return mark
    if end.secrecy.hides_harm or end.secrecy.hides_explanations or hides_rules(end):
        return mark
    if mark.words:
        notes = (it._replace(harmed_at=number) if it.form == "words" else it for it in mark.notes)
        return attrs.evolve(mark, notes=tuple(notes))
    return attrs.evolve(mark, signs=tuple(it._replace(harmed_at=number) for it in mark.signs))


def _is_faulty(after: Moment) -> bool:
    """Return whether Raft would not have committed in the last event."""
    if after.history.is_recording or after.history.own_rules or hides_rules(after):
        return False
    raft = compare_with_raft(after)
    return raft is not None and not raft.wrong_functions.isdisjoint(DECIDING_RULES[Counted.COPIES])
