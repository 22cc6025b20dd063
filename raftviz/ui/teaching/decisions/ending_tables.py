"""Chooses the moment and the form in which two endings show their difference."""

import attrs

from raftviz.core.explain.receipts import receipts_at
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.sim.decisions.decision import LEAD, SAVE, STEP_DOWN, VOTE, OpenDecision
from raftviz.tools.consequences.consequence import Kind
from raftviz.ui.stage.logs.knowledge import value_lines
from raftviz.ui.stage.logs.model import LogsTable, logs_table
from raftviz.ui.stage.logs.pieces import CapsuleLook
from raftviz.ui.stage.logs.whiteboard.model import RowFacts, WhiteboardTable, figure_table
from raftviz.ui.stage.model.state import StageState, stage_state
from raftviz.ui.teaching.decisions.consequence_playback import ContinuationSession


def ending_tables(
    yours: ContinuationSession, rafts: ContinuationSession, decision: OpenDecision, kind: Kind
) -> tuple[list[str], list[LogsTable]]:
    """Return a title and a picture for each run. If both end alike, show them right after the answer.

    Half a stage has room either for roles and votes, or for commands.
    """
    runs = yours, rafts
    yours.finish(0 if kind == "delay" else -1)  # After a delay, both look the same.
    rafts.finish(-1)
    is_about_roles = decision.name in (VOTE, LEAD, STEP_DOWN)
    if harms := yours.violations:
        is_about_roles = harms[0].property is ELECTION_SAFETY
    form = _roles_table if is_about_roles else _commands_table
    titles = [f"With {run.branch.name}{'' if run.is_over else ', after move 1'}" for run in runs]
    tables = _with_same_values(form(yours), form(rafts), rafts)
    if kind == "harm" or _content(tables[0]) != _content(tables[1]):
        return titles, tables
    for run in runs:
        run.go_to_answer()
    early: list[LogsTable] = [
        _disk_table(run) if decision.name == SAVE else form(run) for run in runs
    ]
    if _content(early[0]) == _content(early[1]):
        return titles, tables
    return [f"Just after {run.branch.name}" for run in runs], early


def harm_tables(harmed: HistoryCursor, correct: HistoryCursor) -> list[LogsTable]:
    """Return the pictures of a run that has violated a property, and of a correct run."""
    is_about_roles = any(harm.property is ELECTION_SAFETY for harm in harmed.violations)
    form = _roles_table if is_about_roles else _commands_table
    return _with_same_values(form(harmed), form(correct), correct)


def _with_same_values(yours: LogsTable, rafts: LogsTable, run: HistoryCursor) -> list[LogsTable]:
    """Return both tables. If the first shows values, the table of Raft's ``run`` shows the same key."""
    if not any(row.values for row in yours.rows):
        return [yours, rafts]
    hosts, key = run.moment.state.hosts, yours.harm.key
    rows = (attrs.evolve(row, values=value_lines(hosts[row.server], key)) for row in rafts.rows)
    return [yours, attrs.evolve(rafts, rows=tuple(rows))]


def _content(table: LogsTable) -> object:
    """Return what a reader compares in two pictures. The times of events do not count."""
    return (
        [(row.head, [*row.body.log], row.band_end, row.values) for row in table.rows],
        [receipt.text for receipt in table.receipts],
        table.facts if isinstance(table, WhiteboardTable) else (),
    )


def _state(run: HistoryCursor, *, is_whiteboard: bool) -> StageState:
    network = attrs.evolve(run.moment.network, is_whiteboard=is_whiteboard)
    return stage_state(run.moment, run.violations, preview=network)


def _roles_table(run: HistoryCursor) -> WhiteboardTable:
    state, me = _state(run, is_whiteboard=True), run.moment.secrecy.own_server
    labels = ["you" if server == me else "" for server in state.cluster.hosts]
    return figure_table(state, labels, has_dashes=True)


def _disk_table(run: HistoryCursor) -> WhiteboardTable:
    """Return the servers, with a note that tells where the response of the deciding server is."""
    table, me = _roles_table(run), run.moment.secrecy.own_server
    if any(write.messages for write in run.moment.state.hosts[me].disk.writes):
        note = CapsuleLook(("your response", "waits for the disk"), "message", is_dashed=True)
    else:
        note = CapsuleLook(("your response", "is sent"), "message")
    facts = [*table.facts]
    facts[table.place_of(me)] = RowFacts(facts[table.place_of(me)].server, note)
    return attrs.evolve(table, facts=tuple(facts), is_figure=False, labels=(), own_server=me)


def _commands_table(run: HistoryCursor) -> LogsTable:
    """Return the logs and all receipts. Only the servers that the ending names have red entries."""
    table = logs_table(_state(run, is_whiteboard=False))
    table = attrs.evolve(table, receipts=tuple(receipts_at(run.moment)))
    if not run.violations:
        return table
    named = run.violations[0].servers
    tiles = frozenset((server, index) for server, index in table.harm.tiles if server in named)
    return attrs.evolve(table, harm=attrs.evolve(table.harm, tiles=tiles))
