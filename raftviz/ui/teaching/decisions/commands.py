"""The command with which users make the decisions of a server."""

from raftviz.core.sim.actions import types as acts
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, has_server


def _take_over(context: AppContext) -> None:
    server = context.session.selected_server
    assert server is not None
    from raftviz.ui.teaching.decisions.takeover import obstacle  # noqa: PLC0415 - rarely needed

    if sentence := obstacle(context.session.session):
        context.session.show_status(sentence)
    else:
        context.open_panel("decisions").takeover.begin(server)


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "take-over", "Take over this server", "Cluster", (),
        "Make the decisions of the selected server yourself, with only the knowledge of this server.",
        _take_over, has_server, acts=(acts.Decide,),
    ),
)  # fmt: skip
