"""All actions.

Most modules import this module as ``acts``, and write ``acts.Crash(1)``.
"""

from raftviz.core.sim.actions import (
    action,
    chance,
    clients,
    cluster,
    decisions,
    disks,
    messages,
    moves,
    network,
    servers,
    settings,
    sites,
    variants,
)

Action = action.Action
MessageSelector = action.MessageSelector
Target = action.Target
ROLES = action.ROLES
Request = clients.Request
Wake = clients.Wake
SetRequests = clients.SetRequests
SetLoad = clients.SetLoad
ServerAction = servers.ServerAction
Crash = servers.Crash
Restart = servers.Restart
Timeout = servers.Timeout
Pause = servers.Pause
Resume = servers.Resume
SendBatch = servers.SendBatch
FinishApply = servers.FinishApply
Compact = disks.Compact
Tear = disks.Tear
Damage = disks.Damage
Backup = disks.Backup
Wipe = disks.Wipe
RestoreBackup = disks.RestoreBackup
FillDisk = disks.FillDisk
FreeDisk = disks.FreeDisk
FailWrite = disks.FailWrite
FinishWrite = disks.FinishWrite
FailApply = disks.FailApply
SplitAction = network.SplitAction
Partition = network.Partition
Isolate = network.Isolate
Heal = network.Heal
Cut = network.Cut
Restore = network.Restore
SetLoss = network.SetLoss
SetDuplication = network.SetDuplication
SetReorder = network.SetReorder
SetLatency = network.SetLatency
SiteAction = sites.SiteAction
EachServerAction = sites.EachServerAction
CrashSite = sites.CrashSite
RestartSite = sites.RestartSite
IsolateSite = sites.IsolateSite
PlaceServer = sites.PlaceServer
MessageAction = messages.MessageAction
Drop = messages.Drop
Duplicate = messages.Duplicate
Delay = messages.Delay
Deliver = messages.Deliver
Hold = messages.Hold
Release = messages.Release
Decide = decisions.Decide
CreateServer = cluster.CreateServer
ChangeMembers = cluster.ChangeMembers
SetLearners = cluster.SetLearners
TransferLeadership = cluster.TransferLeadership
SetOption = cluster.SetOption
CHANGEABLE = cluster.CHANGEABLE
TimingAction = settings.TimingAction
SetElectionTimeout = settings.SetElectionTimeout
SetHeartbeat = settings.SetHeartbeat
SetDisk = settings.SetDisk
SetApply = settings.SetApply
SetClock = settings.SetClock
VariantAction = variants.VariantAction
EnableVariant = variants.EnableVariant
DisableVariant = variants.DisableVariant
Reseed = chance.Reseed
RedrawTimer = chance.RedrawTimer
Whiteboard = moves.Whiteboard
Appoint = moves.Appoint
ExchangeMove = moves.ExchangeMove
Elect = moves.Elect
ReachVoters = moves.ReachVoters
Copy = moves.Copy

ACTIONS: tuple[type[Action], ...] = tuple(
    kind
    for module in (
        clients, servers, disks, network, sites, messages, decisions, cluster, settings, variants,
        chance, moves,
    )
    for kind in vars(module).values()
    if isinstance(kind, type) and kind.__module__ == module.__name__ and hasattr(kind, "word")
)  # fmt: skip
"""All actions. To add an action, write its class in one of these modules."""

BY_WORD = {kind.word: kind for kind in ACTIONS if not issubclass(kind, SiteAction)}
"""All actions, by the first word in scenarios, such as ``crash``."""

ON_SITE_BY_WORD = {kind.word: kind for kind in ACTIONS if issubclass(kind, SiteAction)}
"""The actions that these words stand for if a site follows them, as in ``crash Oslo``."""
