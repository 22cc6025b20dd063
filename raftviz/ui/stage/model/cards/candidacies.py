"""The notes that say which servers can win an election, and who would vote for the selected one."""

from collections.abc import Iterator

import attrs
from msgspec.structs import replace

from raftviz.core.analysis.answers import Candidacy, PositionAnswers, RestartChances
from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.raft.addresses import standard_name
from raftviz.ui.stage.model.cards.notes import Lines, RowNote
from raftviz.ui.stage.model.cards.table import LogsTable, election_of
from raftviz.ui.stage.model.cards.vote_notes import compared_by_rule, compared_logs
from raftviz.ui.stage.model.cards.waits import NotePart, vote_count
from raftviz.ui.stage.model.state import StageState


def with_candidacies(
    state: StageState, table: LogsTable, answers: PositionAnswers, selected: int
) -> LogsTable:
    """Say beside each server whether it can win, or how it would answer the selected one.

    An election that is still open keeps these places for its votes. A candidate always keeps its count.
    """
    if (election := election_of(state, NO_SUBJECT)) and election.is_going_on:
        return table
    candidacies = {candidacy.server: candidacy for candidacy in answers.candidacies}
    notes = {
        server: _chance(candidacy)
        for server, candidacy in candidacies.items()
        if not candidacy.is_uncertain
    }
    notes.update(_restart_chances(answers.restarts))
    if asking := candidacies.get(selected):
        logs = {row.server: row.body.log for row in table.rows}
        last = logs[selected].last_index, logs[selected].last_term
        name = state.moment.naming.name(selected)
        for voter in {*asking.voters, *asking.refusing} - {selected}:
            verdict = "✓ would vote yes" if voter in asking.voters else "✗ would vote no"
            reason = compared_logs(name, *last, logs[voter])
            if asking.by_changed_rule:
                asked = state.cluster.hosts[voter].server.with_log(logs[voter])
                reason = compared_by_rule(name, *last, asked, ElectionRules.at(state.moment))
            notes[voter] = verdict, *reason
    for server, host in state.cluster.hosts.items():
        for count in vote_count(state, host):
            notes[server] = count, *notes.get(server, ())
    rows = (
        replace(row, note=RowNote(notes[row.server]) if row.server in notes else None)
        for row in table.rows
    )
    return attrs.evolve(table, rows=tuple(rows))


def _restart_chances(restarts: RestartChances) -> Iterator[tuple[int, Lines]]:
    for server in restarts.alone:
        yield server, (f"can win once it {restarts.verb(server)}",)
    for server in restarts.with_others:
        yield server, ("can win if it and others come back",)
    for server in restarts.never:
        yield server, (NotePart(f"can't win even if it {restarts.verb(server)}", "can't win"),)


def _chance(candidacy: Candidacy) -> Lines:
    def names(servers: list[int] | tuple[int, ...]) -> str:
        return (
            " ".join(map(standard_name, servers))
            if len(servers) <= 4
            else f"{len(servers)} servers"
        )

    if candidacy.can_win and candidacy.later_term:
        return (f"can win in term {candidacy.later_term} or later",)
    if candidacy.can_win:
        others = [voter for voter in candidacy.voters if voter != candidacy.server]
        return (f"can win with {names(others)}" if others else "can win alone",)
    if not candidacy.may_run:
        return "can't win", "isn't a voter"
    if not candidacy.refusing:
        return "can't win", "can't reach enough voters"
    cause = "rejected by" if candidacy.by_changed_rule else "log is behind"
    return "can't win", f"{cause} {names(candidacy.refusing)}"
