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

_NEEDS_SITES = "The cluster needs sites with running servers."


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
            return context.controller.actions.offer(id_)
        return offer_of(context.controller.actions.acting_moment, (id_, title, title), unselected)

    def run(context: AppContext) -> None:
        if offer := find(context):
            take_or_choose(offer, context.controller.actions.take, context.window)

    @requires(hint or f"Select a {'message' if group == _MESSAGE else 'server'} first.")
    def can(context: AppContext) -> bool:
        offer = find(context)
        return offer is not None and not offer.obstacle

    def says(context: AppContext) -> str:
        offer = context.controller.actions.offer(id_)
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
        context.controller.actions.dispatch(acts.DisableVariant(variant))


def _has_regular_requests(context: AppContext) -> bool:
    return any(client.every_us for client in _moment(context).state.clients.values())


def _toggle_requests(context: AppContext) -> None:
    """Start or stop the regular requests of a client."""
    context.controller.actions.dispatch(
        acts.SetRequests(0 if _has_regular_requests(context) else REQUESTS_US)
    )


@requires("Reads aren't allowed in this challenge.")
def _may_read(context: AppContext) -> bool:
    return READ not in context.controller.actions.acting_moment.permissions.forbidden


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "type-request", "Write…", "Cluster", ("Shift+N",),
        "Type a command, like “book Ann” or x=5, and choose which server to send it to.",
        lambda c: c.get(RequestController).toggle_field(), acts=(acts.Request,),
        short="Write…",
    ),
    WindowCommand(
        "request", "Write a value", "Cluster", ("C",),
        "Send a write request to the leader. If there's more than one leader, you choose which one gets it.",
        lambda c: c.get(RequestController).write(),
        short="Write", acts=(acts.Request,),
    ),
    action_command(
        acts.Request, ("request-to", "Write to the selected server", "Cluster"), "Shift+C",
        "Send a client write to the selected server, even if it isn't the leader.",
    ),
    WindowCommand(
        "read-from", "Read from a server", "Cluster", (),
        "Send a client read, for example to see how many seats are sold. If no server is selected, you choose one.",
        lambda c: c.get(RequestController).choose_read(), _may_read,
        says=naming_server("Read from {}", "Read from a server"),
        short="Read", acts=(acts.Request,),
    ),
    action_command(
        acts.Crash, ("crash", "Crash", "Cluster"), "K",
        "Crash the selected server, or the leader if none is selected. It loses everything that isn't on disk.",
        acts.Crash("leader"), "Select a running server first.", says=naming_server("Crash {}", "Crash leader"),
    ),
    action_command(
        acts.Crash, ("crash-leader", "Crash the leader", "Cluster"), "!",
        "Crash the leader. It loses everything that isn't on disk.",
        short="Crash leader", says=None,
    ),
    action_command(
        acts.CrashSite, ("crash-a-site", "Crash a site…", "Cluster"), "",
        "Crash all servers in a site at once. You choose the site.",
        hint=_NEEDS_SITES, short="Crash a site",
    ),
    action_command(
        acts.PlaceServer, ("move-a-server", "Move a server to another site…", "Cluster"), "",
        "Choose a server and its new site. It keeps running, with everything it has stored.",
        hint=_NEEDS_SITES, short="Move a server",
    ),
    action_command(
        acts.Restart, ("restart", "Restart", "Cluster"), "R",
        "Restart this server with only what's on its disk.",
        hint="Select a crashed server first.",
    ),
    action_command(
        acts.Timeout, ("timeout", "Time out now", "Cluster"), "T",
        "Make this server's timer run out now. A follower or candidate starts an election, and a leader sends "
        "heartbeats. On the whiteboard, a leader copies its log to all servers unless it's transferring "
        "leadership.",
        hint="Select a running server first.",
    ),
    action_command(
        acts.Pause, ("pause-server", "Pause server", "Cluster"), "P",
        "Pause this server. It doesn't lose any data, and its incoming messages wait until you resume it.",
    ),
    action_command(
        acts.Resume, ("resume-server", "Resume server", "Cluster"), "Shift+P",
        "Resume this server. It then handles the messages that arrived while it was paused.",
        hint="Select a paused server first.",
    ),
    WindowCommand(
        "partition", "Partition…", "Cluster", ("X",),
        "Split the servers in the picture into two groups and cut the network between them.",
        lambda c: c.get(ClusterController).partition(), _has_links,
        says=lambda c: "Cut network" if c.get(ClusterController).is_planning else "Partition…",
        short="Partition", acts=(acts.Partition,),
    ),
    WindowCommand(
        "partition-one-way", "One-way partition…", "Cluster", ("Alt+X",),
        native_keys("Block messages from one group of servers to another, but not the other way around. Press "
        "Alt+X to switch the direction while you're choosing the groups."),
        lambda c: c.get(ClusterController).partition_one_way(), _has_links,
        acts=(acts.Partition,),
    ),
    action_command(
        acts.Partition, ("isolate", "Isolate the selected server", "Cluster"), "Shift+X",
        "Cut this server off from all the others.",
    ),
    action_command(
        acts.Partition, ("rejoin", "Rejoin the largest side", "Cluster"), "<",
        "Move this server out of its group and into the largest other group in the partition.",
    ),
    action_command(
        acts.Partition, ("move-server", "Move to another side…", "Cluster"), ">",
        "Move this server to another side of the partition. You choose the side.",
    ),
    action_command(
        acts.Heal, ("heal", "Heal the network", "Cluster"), "H",
        "End the partition and restore all cut links.",
        short="Heal", says=None,
    ),
    WindowCommand(
        "requests", "Periodic writes", "Cluster", ("Ctrl+R",),
        "Start or stop a client that writes every 100 ms. If the state machine is a map and reads bypass the "
        "log, every third command is a read.",
        _toggle_requests, checked=_has_regular_requests,
        acts=(acts.SetRequests,),
    ),
    action_command(
        acts.Wake, ("ask-again", "Retry…", _MESSAGE), "",
        "Have this client ask the leader again. In a lesson, you pick the server.",
        hint="Select a client first.",
    ),
    action_command(
        acts.Wake, ("wake", "Send the client's command now", _MESSAGE), "J",
        "Send this client's next command now. If the client is still waiting for a response, it retries its "
        "last command instead.",
        hint="Select a client first.",
    ),
    WindowCommand(
        "mend-rules", "Disable all bugs", "Cluster", ("Shift+H",),
        "Turn off every bug so that all servers follow Raft's rules again.",
        _disable_variants,
        requires("No bugs are active, or this lesson needs the one that is.")(
            lambda c: bool(_enabled_variants(c))
        ),
        acts=(acts.DisableVariant,),
    ),
    WindowCommand(
        "act", "Type an action…", "Cluster", (":", "Ctrl+K"),
        "Type an action to perform, like “crash S1” or “partition S1 S2 | S3 S4 S5”.",
        lambda c: c.get(ClusterController).ask_action(),
        acts=(acts.Action,),
    ),
    action_command(
        acts.ChangeMembers, ("add-server", "Add a server", "Cluster"), "",
        "Add a server to the cluster. The new server first copies the leader's log and only then becomes a voter.",
        says=None,
    ),
    WindowCommand(
        "change-members", "Change membership…", "Cluster", (),
        "Add or remove several servers at once, using joint consensus.",
        ask_members, acts=(acts.ChangeMembers,),
    ),
    action_command(
        acts.ChangeMembers, ("add-member", "Add to the cluster", "Cluster"), "Shift+J",
        "Add this server to the cluster. It first copies the leader's log and only then becomes a voter.",
    ),
    action_command(
        acts.ChangeMembers, ("remove-member", "Remove from the cluster", "Cluster"), "Shift+U",
        "Remove this server from the cluster. It keeps running, but it can't vote anymore.",
    ),
    action_command(
        acts.SetLearners, ("learner", "Add as a learner", "Cluster"), "Alt+Shift+L",
        "Let this server receive the log without voting. It stays a learner until you add it to the cluster.",
    ),
    action_command(
        acts.TransferLeadership, ("transfer", "Make leader", "Cluster"), "Shift+T",
        "Transfer leadership to this server.",
    ),
)  # fmt: skip


def _snapshot_text(context: AppContext) -> str:
    leader = leader_of(_moment(context).state.hosts)
    server = context.controller.selected_server or (leader and leader.id)
    return "Take a snapshot" + (f" on {context.controller.naming.name(server)}" if server else "")


DISK_COMMANDS: tuple[WindowCommand, ...] = (
    action_command(
        acts.Compact, ("compact", "Take a snapshot", "Disk"), "",
        "Replace the applied entries in this server's log with a snapshot. If no server is selected, the "
        "leader takes the snapshot.",
        acts.Compact("leader"), says=_snapshot_text,
    ),
    action_command(
        acts.Tear, ("tear", "Crash during a write", "Disk"), "Shift+K",
        "Crash this server in the middle of a disk write, losing that write. If writes are instant, add a "
        "disk delay under Network first.",
    ),
    action_command(
        acts.FinishWrite, ("finish-write", "Finish the write", "Disk"), "Shift+Y",
        "Finish this server's oldest pending disk write now.",
    ),
    action_command(
        acts.FinishApply, ("finish-apply", "Apply now", "Disk"), "",
        "Apply the next committed entries to this server's slow state machine now.",
    ),
    action_command(
        acts.FillDisk, ("fill-disk", "Fill or free the disk", "Disk"), "",
        "Fill this server's disk so that nothing more can be saved. If the disk is already full, free up space.",
    ),
    action_command(
        acts.FailWrite, ("fail-write", "Make the next write fail", "Disk"), "",
        "Make this server's next disk write fail. The server then retries the write.",
    ),
    action_command(
        acts.FailApply, ("fail-apply", "Make the next command fail", "Disk"), "Shift+W",
        "Make the next command fail when this server applies it. The server then tries again.",
    ),
    action_command(
        acts.Damage, ("damage", "Damage the disk", "Disk"), "Shift+D",
        "Flip one bit on this server's disk. The server will detect the corruption the next time it starts.",
    ),
    action_command(
        acts.Backup, ("backup", "Back up the disk", "Disk"), "Alt+Shift+Y",
        "Make a copy of this server's disk that you can restore later.",
    ),
    action_command(
        acts.RestoreBackup, ("restore-backup", "Restore the backup", "Disk"), "Alt+Shift+Z",
        "Restore this server's disk from its backup. Anything newer is lost.",
    ),
    action_command(
        acts.Wipe, ("wipe", "Wipe the disk", "Disk"), "Alt+Shift+J",
        "Erase everything on this server's disk, as if the disk had failed.",
    ),
)  # fmt: skip


MESSAGE_COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "next-message", "Select the next message", _MESSAGE, ("M",),
        "Select the next message in flight. Messages are ordered by when they were sent.",
        lambda c: c.controller.select_next_message(),
    ),
    WindowCommand(
        "last-message", "Select the previous message", _MESSAGE, ("Shift+M",),
        "Select the previous message in flight. Messages are ordered by when they were sent.",
        lambda c: c.controller.select_next_message(-1),
    ),
    action_command(
        acts.Drop, ("drop", "Drop", _MESSAGE), "D Delete",
        "Drop this message so it never arrives.",
    ),
    action_command(
        acts.Cut, ("cut-link", "Cut this link", _MESSAGE), "",
        "Cut the selected link, or the one the selected message is on. All messages between those two servers "
        "will be lost.",
        hint="First select a link or a message between two servers.",
    ),
    action_command(
        acts.Restore, ("restore-link", "Restore this link", _MESSAGE), "",
        "Let messages cross this link again in both directions.",
        hint="Select a cut link first.",
    ),
    action_command(
        acts.Duplicate, ("duplicate", "Duplicate", _MESSAGE), "",
        "Make this message arrive twice.",
    ),
    action_command(
        acts.Hold, ("hold", "Hold or release", _MESSAGE), "",
        "Hold this message in flight, or release it if it's already held.",
    ),
    action_command(
        acts.Delay, ("delay", "Delay", _MESSAGE), "",
        "Delay this message by 30 ms.",
    ),
    action_command(
        acts.Deliver, ("deliver", "Deliver now", _MESSAGE), "V",
        "Make this message arrive right now.",
    ),
    action_command(
        acts.SendBatch, ("send-batch", "Send the batch", _MESSAGE), "Shift+G",
        "Send this leader's current batch of commands to the followers now, without waiting for more.",
        hint="Select a leader first.",
    ),
)  # fmt: skip
