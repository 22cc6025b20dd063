"""A trace as a table: each line's place in Figure 2, and then its title and this run's values."""

from collections.abc import Container, Iterable, Iterator, Sequence
from html import escape

from PySide6.QtWidgets import QWidget

from raftviz.core.explain.trace.line import Mark, TracedMessage, TraceLine
from raftviz.core.explain.trace.step_trace import StepTrace
from raftviz.core.reference.rulebook import RULES, FigureBox, place_in_figure
from raftviz.core.reference.rulebook.differences import EXTRA_MARK
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import Naming
from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.panels.rules.rich_buttons import with_identifiers

NO_LINE = "No line is known to explain this"
DIFFERENCES = "differences"
"""The link to the box *Beyond Figure 2*."""
DECIDED = "decided"
"""The word, and the name of the anchor, that mark the deciding line."""

_BOX_LINES: dict[str, str] = {FigureBox.BEYOND: "Beyond<br>Figure 2"}
_MARK_CLASSES = {Mark.PASSED: "good", Mark.FAILED: "broken"}


def style_sheet(theme: Theme) -> str:
    """Return the styles for ``trace_html``."""
    return (
        f"td {{ color: {theme.text}; padding: 3px 5px 4px 5px }} a {{ text-decoration: none }}"
        f".title {{ color: {theme.text}; font-weight: 600 }} .muted {{ color: {theme.muted} }}"
        f".set {{ color: {theme.accent} }} .good {{ color: {theme.good} }}"
        f".broken {{ color: {theme.broken} }} .decided {{ background-color: {theme.accent_soft} }}"
        f"p {{ color: {theme.muted}; margin: 4px 5px }} code {{ font-family: inherit }}"
    )


def place_width(view: QWidget) -> int:
    """Return the width in pixels of the column with the places."""
    return view.fontMetrics().horizontalAdvance(FigureBox.APPEND_ENTRIES.short_title) + 12


def trace_html(trace: StepTrace, moment: Moment, place_px: int, opened: Container[int] = ()) -> str:
    """Return the lines of a trace. Each title is a link with the id of its rule.

    Of several groups, only the main one and the ``opened`` ones have their lines. Each other group is a link
    with its position.
    """
    naming = moment.naming
    shown: list[TraceLine] = []
    parts = [f"… {counted(trace.omitted, 'earlier event')}"] if trace.omitted else []
    for at, group in enumerate(trace.groups):
        if at == trace.main_group or at in opened:
            parts.append(lines_html(group, trace.deciding, moment, place_px))
            shown += group
        else:
            parts.append(f'<p><a href="{at}" class="set">▸ {escape(_brief(group, naming))}</a></p>')
    if trace.state:
        parts.append(
            f"<p>{escape(naming.name(trace.server))} now has {unbroken_html(trace.state)}.</p>"
        )
    has_extra = any(field.is_extra for line in shown for it in line.messages for field in it.fields)
    link = f'<a href="{DIFFERENCES}" class="set">How this cluster differs from Figure 2</a>'
    parts.append(f"<p>{f'* {EXTRA_MARK}. ' if has_extra else ''}{link}</p>")
    return "".join(parts)


def _brief(lines: Sequence[TraceLine], naming: Naming) -> str:
    """Return what a group begins with, and the first variable that it sets or the check that fails."""
    first, rule = lines[0], RULES.get(lines[0].rule)
    received = (message.heading(naming) for message in first.messages if message.is_received)
    start = next(received, rule.title if rule else NO_LINE)
    failed = (line.check for line in lines if line.mark is Mark.FAILED)
    sets = (text for line in lines for text in line.assignments(naming))
    return f"{start}: {next(sets, '') or next(failed, 'no change')}"


def lines_html(
    lines: Iterable[TraceLine], deciding: TraceLine | None, moment: Moment, place_px: int
) -> str:
    """Return a row for each line. A row doesn't repeat the box of the row above it."""
    rows, above = [], ""
    for line in lines:
        rule, decides = RULES.get(line.rule), line is deciding
        box, _, step = place_in_figure(rule).partition(", ") if rule else ("", "", "")
        place = [_BOX_LINES.get(box, box) if box != above or decides else "", step]
        place += ["<i>implied</i>"] if rule and rule.is_added else []
        place += [f"<i>{RAFTVIZ_RULE}</i>"] if rule and rule.section == RAFTVIZ_RULE else []
        if decides:
            place.append(f'<a name="{DECIDED}"></a><b class="set">▶ {DECIDED}</b>')
        tint, above = ' class="decided"' if decides else "", "" if rule and rule.is_added else box
        rows.append(
            f'<tr><td width="{place_px}"{tint}><span class="muted">{"<br>".join(filter(None, place))}</span></td>'
            f"<td{tint}>{_text(line, moment, decides=decides)}</td></tr>"
        )
    return f'<table width="100%" cellspacing="0">{"".join(rows)}</table>'


def _text(line: TraceLine, moment: Moment, *, decides: bool) -> str:
    """Return a line's title and values. Only the deciding line has room for the rule's exact words."""
    naming = moment.naming
    rule, is_idle = RULES.get(line.rule), line.mark is Mark.IDLE and not line.change
    title = f"Changed: {line.change}" if line.change else rule.title if rule else NO_LINE
    if received := next((message for message in line.messages if message.is_received), None):
        title += f" from {naming.names(received.peers)}"
    tone = "muted" if is_idle or not rule else "title"
    link = f'href="{rule.id}" ' if rule else ""
    parts = [f'<a {link}class="{tone}">{with_identifiers(title)}</a>', *_values(line, naming)]
    if decides and rule and rule.detail and not (line.change or moment.secrecy.untaught):
        parts.append(f'<i class="muted">{with_identifiers(rule.detail)}</i>')
    return f'<span class="muted">{"<br>".join(parts)}</span>' if is_idle else "<br>".join(parts)


def _values(line: TraceLine, naming: Naming) -> Iterator[str]:
    if line.check:
        tone = _MARK_CLASSES.get(line.mark)
        mark = f'<b class="{tone}">{line.mark.value}</b> ' if tone else ""
        yield mark + escape(line.check)
    sets = (f'<span class="set">{unbroken_html(text)}</span>' for text in line.assignments(naming))
    if effects := [*filter(None, [escape(line.deed), ", ".join(sets)])]:
        yield (" " if line.deed.endswith(".") else "; ").join(effects)
    named, others = line.named_messages
    yield from (_message(message, naming) for message in named)
    if others:
        yield f"and {others:,} more"
    if line.in_raft:
        yield f'<span class="broken">{escape(line.in_raft)}</span>'


def _message(message: TracedMessage, naming: Naming) -> str:
    fields = (unbroken_html(field.text) for field in message.fields)
    heading = "" if message.is_received else escape(message.heading(naming))
    return ": ".join(filter(None, (heading, ", ".join(fields))))


def unbroken_html(assignment: str) -> str:
    """Return a text as HTML that doesn't wrap at an equals sign."""
    return escape(assignment).replace(" = ", "&nbsp;=&nbsp;")
