"""Commands that explain the selected item and show its causes."""

from PySide6.QtGui import QGuiApplication

from raftviz.core.explain.findings.committed_entries import commits_at, is_shown
from raftviz.core.explain.findings.vote_states import vote_title, votes_for
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import PickedCommit, PickedEntry, PickedVote, is_unsent
from raftviz.core.sim.history import State
from raftviz.core.sim.host import Host, Status
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import Can, WindowCommand, requires
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.panels.why.subjects import caption_subject, last_violation


def explain_caption(context: AppContext) -> None:
    """Open *Why?* for the sentence below the stage."""
    context.show_in_panel(PanelId.WHY, caption_subject(context.controller))


def _ask(context: AppContext) -> None:
    """Explain the selected item, or else the sentence below the stage."""
    selected = context.controller.selected
    if selected is None or is_unsent(selected, context.controller.session.moment):
        explain_caption(context)
    else:
        context.show_in_panel(PanelId.WHY, selected)


def _ask_about_cause(context: AppContext) -> None:
    if not context.is_panel_shown(PanelId.WHY):
        _ask(context)
    context.panels[PanelId.WHY].view.ask_about_cause()


@requires("The Why? page isn't open.")
def _is_open(context: AppContext) -> bool:
    return context.is_panel_shown(PanelId.WHY)


@requires("A lesson or question is hiding part of this run.")
def _hides_nothing(context: AppContext) -> bool:
    return not context.controller.session.moment.hides_anything


def _copy_for_tutor(context: AppContext) -> None:
    from raftviz.core.explain.tutor.text import tutor_text  # noqa: PLC0415 - slow to import

    QGuiApplication.clipboard().setText(tutor_text(context.controller.session))
    context.controller.show_status("Copied the run. Paste it into a message and add your question.")


def _can_go(step: int) -> Can:
    @requires(f"There's no {'previous' if step < 0 else 'next'} question.")
    def can_turn(context: AppContext) -> bool:
        page = context.panels[PanelId.WHY].view
        return page is not None and context.is_panel_shown(PanelId.WHY) and page.can_turn(step)

    return can_turn


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "why", "Why?", "Why", ("Q",),
        "Explain what happened to the selected server, client, message, log entry or vote. If nothing is "
        "selected, explain the caption.",
        _ask,
    ),
    WindowCommand(
        "contradiction", "Explain the violation", "Why", ("Shift+Q",),
        "Show the two events that together violate one of Raft's properties.",
        lambda c: c.show_in_panel(PanelId.WHY, last_violation(c.controller)),
        requires("None of Raft's properties have been violated.")(lambda c: bool(c.controller.session.violations)),
    ),
    WindowCommand(
        "entry-before", "Select the previous entry", "Why", ("L",),
        "Select the previous log entry. If no entry is selected, start with the newest one on the selected "
        "server (or on the leader, if no server is selected).",
        lambda c: choose_entry(c.controller, -1),
    ),
    WindowCommand(
        "entry-behind", "Select the next entry", "Why", ("Shift+L",),
        "Select the next entry in the same log.",
        lambda c: choose_entry(c.controller, 1),
    ),
    WindowCommand(
        "next-vote", "Select the next vote", "Why", ("O",),
        "Select the next vote in the current election, or the first vote if none is selected yet.",
        lambda c: choose_vote(c.controller, 1),
    ),
    WindowCommand(
        "last-vote", "Select the previous vote", "Why", ("Shift+O",),
        "Select the previous vote in the current election, or the last vote if none is selected yet.",
        lambda c: choose_vote(c.controller, -1),
    ),
    WindowCommand(
        "why-up", "Explain a cause", "Why", ("Alt+Up",),
        "On the Why? page, ask about the sentence that has keyboard focus, or the first sentence if none does.",
        _ask_about_cause,
    ),
    WindowCommand(
        "why-back", "Back", "Why", ("Alt+Left",),
        "Go back to the previous question on the Why? page.",
        lambda c: c.panels[PanelId.WHY].view.turn(-1), _can_go(-1),
    ),
    WindowCommand(
        "why-forward", "Forward", "Why", ("Alt+Right",),
        "Go forward to the next question on the Why? page.",
        lambda c: c.panels[PanelId.WHY].view.turn(1), _can_go(1),
    ),
    WindowCommand(
        "why-go", "Go to this event", "Why", ("Ctrl+Return",),
        "Jump to the event that the Why? page is explaining.",
        lambda c: c.panels[PanelId.WHY].view.go_to_event(), _is_open,
    ),
    WindowCommand(
        "copy-for-tutor", "Copy run for a tutor", "Why", (),
        "Copy a plain English description of the run so far. You can use it to ask a person, a forum or an "
        "AI assistant for help. raftviz doesn't send anything anywhere.",
        _copy_for_tutor, _hides_nothing,
    ),
)  # fmt: skip


def choose_entry(controller: SessionController, step: int) -> None:
    """Select an entry in the log of the selected server. If no server is selected, use the leader.

    If no entry is selected yet, select the newest one. Otherwise, add ``step`` to the index of the
    selected entry.
    """
    picked = controller.selected
    if isinstance(picked, PickedCommit) and is_shown(controller.session.moment, picked):
        _choose_commit(controller, picked, step)
        return
    host = _whose_log(controller.session.moment.state, controller.selected_server)
    log = host.disk.durable.log if host.status is Status.CRASHED else host.server.log
    first, last = log.snapshot_index + 1, log.last_index
    if first > last:
        controller.show_status(f"{controller.naming.name(host.id)} has no log entries.")
        return
    at = picked.index + step if isinstance(picked, PickedEntry) else last
    entry = log[min(max(at, first), last)]
    controller.select(PickedEntry(host.id, entry.index, entry.term))
    if entry.configuration is not None:
        what = entry.text
    else:
        what = "a no-op" if entry.command is None else command_words(entry.command.text)
    controller.show_status(
        f"Entry {entry.index} in {controller.naming.name(host.id)}'s log: {what}. Press Q for an explanation."
    )


def _choose_commit(controller: SessionController, picked: PickedCommit, step: int) -> None:
    committed, indexes = (
        controller.session.moment.committed.log,
        range(picked.index - 1, picked.index + 2),
    )
    near = [commit for index in indexes for commit in commits_at(committed, index)]
    chosen = near[min(max(near.index(picked) + step, 0), len(near) - 1)]
    controller.select(chosen)
    controller.show_status(
        f"Entry {chosen.index} in the committed log. Press Q to see why it's committed."
    )


def _whose_log(state: State, selected: int | None) -> Host:
    if selected is not None and selected in state.hosts:
        return state.hosts[selected]
    leaders = [h for h in state.hosts.values() if h.is_up and isinstance(h.server.role, Leader)]
    every = list(state.hosts.values())
    return max(leaders or every[:1], key=lambda host: host.server.current_term)


def choose_vote(controller: SessionController, step: int) -> None:
    """Select the next vote in the current elections.

    If ``step`` is -1, select the previous vote.
    """
    moment = controller.session.moment
    cluster = moment.history.settings.cluster
    votes = [
        vote
        for host in moment.state.hosts.values()
        if host.is_up
        for vote in votes_for(host.server, cluster)
    ]
    if not votes:
        controller.show_status("There are no candidates, so there are no votes to select.")
        return
    picked = controller.selected
    at = 0 if step > 0 else -1
    if isinstance(picked, PickedVote) and picked in votes:
        at = votes.index(picked) + step
    vote = votes[at % len(votes)]
    controller.select(vote)
    controller.show_status(f"{vote_title(vote, controller.naming)}. Press Q for an explanation.")
