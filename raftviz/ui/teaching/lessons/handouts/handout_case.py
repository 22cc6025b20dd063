"""Writes a case for paper: a table of its moves, the form for the accusation, and the solution."""

from collections.abc import Iterator
from html import escape

from raftviz.core.session.detour import checked_past
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import Naming
from raftviz.raft.server import Persistent, role_name
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.cases import CaseQuestion, brief_rule
from raftviz.teaching.lessons.running.case_words import entries_text
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.teaching.lessons.handouts.handout_picture import picture_html

_CELL = 'valign="top" align="left" style="font-size: 12px; border-bottom: 1px solid #b0b6c0"'
_HEAD = (
    '<table width="100%" cellspacing="0" cellpadding="3" style="border-collapse: collapse"><thead><tr>'
    f'<th width="62%" {_CELL}>Moves and their messages</th><th {_CELL}>What the move changes</th>'
    "</tr></thead>"
)


def harm_html(end: Moment) -> str:
    """Return the picture of the last position. Without the violations, it could tear another ticket."""
    checker = checked_past(end)
    violations = checker.violations_at(checker.history.root, end.count)
    return f"<p>{picture_html(end, violations=violations)}</p>"


def moves_html(case: CaseQuestion, end: Moment) -> str:
    """Return a table with the messages of each move, and with what the move changes on each server."""
    if not case.moves:
        return ""
    rows = [_row("At the start", [], _changes(end, None, case.moves[0].first))]
    for title, move in zip(case.numbered_moves.values(), case.moves, strict=True):
        messages = [f"{line.head}: {line.fields}" for line in move.messages]
        rows.append(_row(title, messages, _changes(end, move.first, move.end)))
    return f"{_HEAD}{''.join(rows)}</table>"


def _row(title: str, messages: list[str], changes: list[str]) -> str:
    left = "<br>".join([f"<b>{escape(title)}</b>", *(escape(unbroken(text)) for text in messages)])
    right = "<br>".join(escape(unbroken(text)) for text in changes) or "nothing"
    return f"<tr><td {_CELL}>{left}</td><td {_CELL}>{right}</td></tr>"


def _changes(end: Moment, first: int | None, last: int) -> list[str]:
    """Return how the servers change between two positions. Without ``first``, return all their facts."""
    history, branch, naming = end.history, end.branch, end.naming
    earlier = () if first is None else history.servers_at(branch, first)
    servers_of: dict[str, list[str]] = {}
    for server in history.servers_at(branch, last):
        old: list[str] = []
        if first is not None and server in earlier:
            old += _facts(history.host_at(branch, server, first), end)
        facts = _facts(history.host_at(branch, server, last), end)
        if new := ", ".join(fact for fact in facts if fact not in old):
            servers_of.setdefault(new, []).append(naming.name(server))
    return [f"{', '.join(names)}: {facts}" for facts, names in servers_of.items()]


def _facts(host: Host, end: Moment) -> Iterator[str]:
    server, naming = host.server, end.naming
    yield role_name(server) if host.is_up else host.status_word
    in_memory = [*_persistent_facts(server.persistent, naming)]
    yield from in_memory
    yield f"commitIndex {server.commit_index}"
    if end.secrecy.shows("memory") or end.secrecy.features("disks"):
        older = [
            fact for fact in _persistent_facts(host.disk.durable, naming) if fact not in in_memory
        ]
        yield f"disk still has {' and '.join(older)}" if older else "all on disk"


def _persistent_facts(state: Persistent, naming: Naming) -> Iterator[str]:
    vote = f"voted for {naming.name(state.voted_for)}" if state.voted_for else "no vote"
    yield f"term {state.current_term} ({vote})"  # The same vote can be new in another term.
    if state.snapshot:
        yield f"snapshot up to #{state.snapshot.last_included_index}"
    yield f"log {entries_text(state.log, naming)}"


def accusation_form(case: CaseQuestion) -> str:
    """Return a line for the number of the move, and the offered rules."""
    rules = (f'<p class="option">☐ &nbsp;{escape(brief_rule(rule))}</p>' for rule in case.rules)
    return f'<p class="line">Move ______ breaks this rule:</p>{"".join(rules)}'


def legal_moves_html(case: CaseQuestion) -> str:
    """Return the author's words on the moves that look wrong, but are legal."""
    return "".join(
        f"<p><i>Move {at + 1} is legal.</i> {escape(without_markup(reason))}</p>"
        for at, reason in enumerate(case.own_reasons)
        if reason and at not in case.illegal_moves
    )
