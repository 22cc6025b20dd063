"""The sentences about what happens to a whole site, such as its crash."""

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import Naming
from raftviz.raft.sentences import Phrase, say


def site_sentence(branch: Branch, number: int, naming: Naming) -> Phrase | None:
    """Return the sentence about an event of an action on a site, or None for other events.

    The sentence about a part also tells the earlier parts, so the last one tells the whole action.
    """
    record = branch[number]
    act = _action_in(record)
    if isinstance(act, acts.IsolateSite):
        return say("{site} is cut off from the other sites.", site=act.site)
    if not record.is_part or record.cause < 0:
        return None
    if isinstance(act, acts.PlaceServer):
        server = naming.mention(branch[record.cause].part)
        return say("{server} started in {site} with an empty disk.", server=server, site=act.site)
    whole = _action_in(branch[record.cause])
    if not isinstance(whole, acts.EachServerAction):
        return None
    parts = branch.records(record.cause + 1, number + 1)
    hosts = [part.after for part in parts if isinstance(part.after, Host)]
    up, down = [it.id for it in hosts if it.is_up], [it.id for it in hosts if not it.is_up]
    if isinstance(whole, acts.CrashSite):
        template = "{down} crashed in {site}."
    elif up and down:
        template = "{up} restarted in {site}, but {down} couldn't."
    else:
        template = "{up} restarted in {site}." if up else "{down} couldn't restart in {site}."
    return say(template, up=naming.mentions(up), down=naming.mentions(down), site=whole.site)


def _action_in(record: Record) -> acts.Action | None:
    event = record.event
    return event.act if isinstance(event, ActionPerformed) and not event.note else None
