"""Commands for servers, clients, members and the network."""

from typing import Any

from raftviz.core.offers.offer import Offer, offer_of
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import READ
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import REQUESTS_US, Says, WindowCommand, requires
from raftviz.ui.stage.offer_menu import take_or_choose
from raftviz.ui.stage.ring.controller import ClusterController
from raftviz.ui.stage.ring.members_dialog import ask_members
from raftviz.ui.stage.ring.requests import RequestController


def _moment(context: AppContext) -> Moment:
    return context.controller.session.moment


_MESSAGE = "Message"
"""The group of the commands for a selected message."""


def action_command(
    kind: type[acts.Action],
    names: tuple[str, str, str],
    keys: str,
    about: str,
    unselected: acts.Action | None = None,
    hint: str = "",
    **fields: Any,
) -> WindowCommand:
    """Return the command that takes the offer with the same id.

    ``names`` are the id, the title and the group. Spaces separate the ``keys``.
    If no server is selected, it performs ``unselected``.
    An offer says itself why it is not possible. Without an offer, the user sees ``hint``.
    """
    id_, title, group = names

    def find(context: AppContext) -> Offer | None:
        if unselected is None or context.controller.selected_server is not None:
            return context.controller.offer(id_)
        return offer_of(context.controller.acting_moment, (id_, title, title), unselected)

    def run(context: AppContext) -> None:
        if offer := find(context):
            take_or_choose(offer, context.controller.take, context.window)

    @requires(hint or f"Select a {'message' if group == _MESSAGE else 'server'} first.")
    def can(context: AppContext) -> bool:
        offer = find(context)
        return offer is not None and not offer.obstacle

    def says(context: AppContext) -> str:
        offer = context.controller.offer(id_)
        return offer.title if offer and not offer.is_group else title

    shortcuts, fields = tuple(keys.split()), {"says": says, **fields}
    return WindowCommand(id_, title, group, shortcuts, about, run, can, acts=(kind,), **fields)


def naming_server(text: str, otherwise: str) -> Says:
    """Return a function that inserts the selected server's name into a menu text.

    For example, "Crash {}" becomes "Crash S4". If no server is selected, the text is ``otherwise``.
    """

    def says(context: AppContext) -> str:
        server = context.controller.selected_server
        return otherwise if server is None else text.format(context.controller.naming.name(server))

    return says


@requires("The cluster has only one server.")
def _has_links(context: AppContext) -> bool:
    return len(context.controller.session.moment.servers) > 1


def _enabled_variants(context: AppContext) -> tuple[str, ...]:
    return _moment(context).named_variants


def _disable_variants(context: AppContext) -> None:
    for variant in _enabled_variants(context):
        context.controller.dispatch(acts.DisableVariant(variant))


def _has_regular_requests(context: AppContext) -> bool:
    return any(client.every_us for client in _moment(context).state.clients.values())


def _toggle_requests(context: AppContext) -> None:
    """Start or stop the regular requests of a client."""
    context.controller.dispatch(
        acts.SetRequests(0 if _has_regular_requests(context) else REQUESTS_US)
    )


@requires("This challenge does not allow reads.")
def _may_read(context: AppContext) -> bool:
    return READ not in context.controller.acting_moment.permissions.forbidden


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "type-request", "Write…", "Cluster", ("Shift+N",),
        "Type a command, such as “book Ann” or x=5, and choose the server that receives it.",
        lambda c: c.get(RequestController).toggle_field(), acts=(acts.Request,),
        short="Write…",
    ),
    WindowCommand(
        "request", "Write a value", "Cluster", ("C",),
        "Let a client send a write request to the leader. If several servers lead, choose one.",
        lambda c: c.get(RequestController).write(),
        short="Write", acts=(acts.Request,),
    ),
    action_command(
        acts.Request, ("request-to", "Write to the selected server", "Cluster"), "Shift+C",
        "Let a client send a write request to the selected server, even if another server is the leader.",
    ),
    WindowCommand(
        "read-from", "Read from a server", "Cluster", (),
        "Let a client read the state machine, for example the number of sold seats. If no server is selected, choose one.",
        lambda c: c.get(RequestController).choose_read(), _may_read,
        says=naming_server("Read from {}", "Read from a server"),
        short="Read", acts=(acts.Request,),
    ),
    action_command(
        acts.Crash, ("crash", "Crash", "Cluster"), "K",
        "Crash the selected server, or the leader if no server is selected. The server "
        "keeps only the data on its disk.",
        acts.Crash("leader"), "Select a running server first.", says=naming_server("Crash {}", "Crash leader"),
    ),
    action_command(
        acts.Crash, ("crash-leader", "Crash the leader", "Cluster"), "!",
        "Crash the leader. It keeps only the data on its disk.",
        short="Crash leader", says=None,
    ),
    action_command(
        acts.Restart, ("restart", "Restart", "Cluster"), "R",
        "Restart the selected server with the data on its disk.",
        hint="Select a crashed server first.",
    ),
    action_command(
        acts.Timeout, ("timeout", "Time out now", "Cluster"), "T",
        "Make the selected server's timer expire now. A follower or candidate then starts an "
        "election. A leader sends heartbeats instead. On the whiteboard, a leader copies its log to all "
        "servers, unless it is transferring its leadership.",
        hint="Select a running server first.",
    ),
    action_command(
        acts.Pause, ("pause-server", "Pause server", "Cluster"), "P",
        "Pause the selected server. The server loses no data. Messages to this server wait until "
        "you resume the server.",
    ),
    action_command(
        acts.Resume, ("resume-server", "Resume server", "Cluster"), "Shift+P",
        "Resume the selected server. The server then processes the messages that have arrived.",
        hint="Select a paused server first.",
    ),
    WindowCommand(
        "partition", "Partition…", "Cluster", ("X",),
        "Choose two groups of servers in the picture, and cut the network between them.",
        lambda c: c.get(ClusterController).partition(), _has_links,
        says=lambda c: "Cut network" if c.get(ClusterController).is_planning else "Partition…",
        short="Partition", acts=(acts.Partition,),
    ),
    WindowCommand(
        "partition-one-way", "One-way partition…", "Cluster", ("Alt+X",),
        native_keys("Block all messages from one group of servers to another group. Messages in the opposite "
        "direction still arrive. While you choose the groups in the picture, press Alt+X to change the "
        "direction."),
        lambda c: c.get(ClusterController).partition_one_way(), _has_links,
        acts=(acts.Partition,),
    ),
    action_command(
        acts.Partition, ("isolate", "Isolate the selected server", "Cluster"), "Shift+X",
        "Cut all links between the selected server and the other servers.",
    ),
    action_command(
        acts.Partition, ("rejoin", "Rejoin the largest side", "Cluster"), "<",
        "Move the selected server to the largest other side of the partition.",
    ),
    action_command(
        acts.Partition, ("move-server", "Move to another side…", "Cluster"), ">",
        "Choose the side of the partition that the selected server joins.",
    ),
    action_command(
        acts.Heal, ("heal", "Heal the network", "Cluster"), "H",
        "End the partition and restore all cut links.",
        short="Heal", says=None,
    ),
    WindowCommand(
        "requests", "Regular writes", "Cluster", ("Ctrl+R",),
        "Start or stop the regular writes of a client. The client writes every 100 ms. "
        "If reads of a map bypass the log, every third command is a read.",
        _toggle_requests, checked=_has_regular_requests,
        acts=(acts.SetRequests,),
    ),
    action_command(
        acts.Wake, ("ask-again", "Ask again…", _MESSAGE), "",
        "Let the selected client repeat its request to the leader. In a lesson, you choose the server.",
        hint="Select a client first.",
    ),
    action_command(
        acts.Wake, ("wake", "Send the client's command now", _MESSAGE), "J",
        "Let the selected client send its next command now. If the client is waiting for a "
        "response, it repeats its last command instead.",
        hint="Select a client first.",
    ),
    WindowCommand(
        "mend-rules", "Disable all bugs", "Cluster", ("Shift+H",),
        "Disable all bugs, so that all servers follow Raft again.",
        _disable_variants,
        requires("No bug is enabled, or the open lesson needs the bug.")(
            lambda c: bool(_enabled_variants(c))
        ),
        acts=(acts.DisableVariant,),
    ),
    WindowCommand(
        "act", "Type an action…", "Cluster", (":", "Ctrl+K"),
        "Perform an action that you type, such as “crash S1” or “partition S1 S2 | S3 S4 S5”.",
        lambda c: c.get(ClusterController).ask_action(),
        acts=(acts.Action,),
    ),
    action_command(
        acts.ChangeMembers, ("add-server", "Add a server", "Cluster"), "",
        "Let the leader add one more server to this cluster. The server first receives the log. After "
        "that, it can vote.",
        says=None,
    ),
    WindowCommand(
        "change-members", "Change members…", "Cluster", (),
        "Add or remove several servers in one change. The cluster then goes through joint consensus.",
        ask_members, acts=(acts.ChangeMembers,),
    ),
    action_command(
        acts.ChangeMembers, ("add-member", "Add to the cluster", "Cluster"), "Shift+J",
        "Add the selected server to the cluster. The server first receives the log. After that, it can "
        "vote.",
    ),
    action_command(
        acts.ChangeMembers, ("remove-member", "Remove from the cluster", "Cluster"), "Shift+U",
        "Remove the selected server from the cluster. The server continues to run, but it can no "
        "longer vote.",
    ),
    action_command(
        acts.SetLearners, ("learner", "Add as a learner", "Cluster"), "Alt+Shift+L",
        "Let the selected server receive the log without a vote. It stays a learner until you add it to "
        "the cluster.",
    ),
    action_command(
        acts.TransferLeadership, ("transfer", "Make leader", "Cluster"), "Shift+T",
        "Transfer the leadership from the current leader to the selected server.",
    ),
)  # fmt: skip


def _snapshot_text(context: AppContext) -> str:
    leader = leader_of(_moment(context).state.hosts)
    server = context.controller.selected_server or (leader and leader.id)
    return "Take a snapshot" + (f" on {context.controller.naming.name(server)}" if server else "")


DISK_COMMANDS: tuple[WindowCommand, ...] = (
    action_command(
        acts.Compact, ("compact", "Take a snapshot", "Disk"), "Z",
        "Replace the applied entries in the selected server's log with a snapshot. If no server is "
        "selected, the leader takes the snapshot.",
        acts.Compact("leader"), says=_snapshot_text,
    ),
    action_command(
        acts.Tear, ("tear", "Crash during a write", "Disk"), "Shift+K",
        "Crash the selected server while it writes to its disk. The data of this write is lost. "
        "If the disk saves at once, first give it a delay in “Network”.",
    ),
    action_command(
        acts.FinishWrite, ("finish-write", "Finish the write", "Disk"), "Shift+Y",
        "Finish the oldest unfinished disk write of the selected server now.",
    ),
    action_command(
        acts.FinishApply, ("finish-apply", "Apply now", "Disk"), "",
        "Let the slow state machine of the selected server apply its next committed entries now.",
    ),
    action_command(
        acts.FillDisk, ("fill-disk", "Fill or free the disk", "Disk"), "Y",
        "Fill the selected server's disk, so that the server cannot write. If the disk is already "
        "full, free space on it.",
    ),
    action_command(
        acts.FailWrite, ("fail-write", "Make the next write fail", "Disk"), "W",
        "Make the selected server's next disk write fail. The server then repeats the write.",
    ),
    action_command(
        acts.FailApply, ("fail-apply", "Make the next command fail", "Disk"), "Shift+W",
        "Make the next command fail when the selected server executes it. The server then tries "
        "again.",
    ),
    action_command(
        acts.Damage, ("damage", "Damage the disk", "Disk"), "Shift+D",
        "Change one bit on the selected server's disk. The server detects the damage at "
        "its next start.",
    ),
    action_command(
        acts.Backup, ("backup", "Back up the disk", "Disk"), "Alt+Shift+Y",
        "Copy the data on the selected server's disk, so that you can restore this state later.",
    ),
    action_command(
        acts.RestoreBackup, ("restore-backup", "Restore the backup", "Disk"), "Alt+Shift+Z",
        "Replace the data on the selected server's disk with its backup. All newer data is lost.",
    ),
    action_command(
        acts.Wipe, ("wipe", "Wipe the disk", "Disk"), "Alt+Shift+J",
        "Delete all data on the selected server's disk, as if the disk had failed.",
    ),
)  # fmt: skip


MESSAGE_COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "next-message", "Select the next message", _MESSAGE, ("M",),
        "Select the next message in flight, in the order in which the messages were sent.",
        lambda c: c.controller.select_next_message(),
    ),
    WindowCommand(
        "last-message", "Select the previous message", _MESSAGE, ("Shift+M",),
        "Select the previous message in flight, in the order in which the messages were sent.",
        lambda c: c.controller.select_next_message(-1),
    ),
    action_command(
        acts.Drop, ("drop", "Drop", _MESSAGE), "D Delete",
        "Remove the selected message, so that it never arrives.",
    ),
    action_command(
        acts.Cut, ("cut-link", "Cut this link", _MESSAGE), "",
        "Cut the selected link, or the link of the selected message. All messages between its two "
        "servers are then lost.",
        hint="Select a link, or a message between two servers, first.",
    ),
    action_command(
        acts.Restore, ("restore-link", "Restore this link", _MESSAGE), "",
        "Let messages pass the selected link again, in both directions.",
        hint="Select a cut link first.",
    ),
    action_command(
        acts.Duplicate, ("duplicate", "Duplicate", _MESSAGE), "U",
        "Make the selected message arrive twice.",
    ),
    action_command(
        acts.Hold, ("hold", "Hold or release", _MESSAGE), "G",
        "Stop the selected message on its way to the receiver. If the message is already stopped, "
        "let it continue.",
    ),
    action_command(
        acts.Delay, ("delay", "Delay", _MESSAGE), "B",
        "Delay the selected message by 30 ms.",
    ),
    action_command(
        acts.Deliver, ("deliver", "Deliver now", _MESSAGE), "V",
        "Make the selected message arrive immediately.",
    ),
    action_command(
        acts.SendBatch, ("send-batch", "Send the batch", _MESSAGE), "Shift+G",
        "Make the selected leader send the collected commands to its followers now, instead of "
        "waiting for more commands.",
        hint="Select a leader first.",
    ),
)  # fmt: skip
