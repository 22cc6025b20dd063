"""Say why a server that is not the leader does not answer a read from its own state (§8)."""

import attrs

from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.messages import ClientRequest
from raftviz.raft.sentences import Text, say

LACKS_WRITE = "If {me} answered from its own state, it could miss {entries}."
MAY_BE_OUTDATED = "If {me} answered from its own state, the answer could be stale."


def local_read_risk(moment: Moment, number: int) -> Text:
    """If a server receives a read in this event, say what its own answer would risk."""
    record, is_read = moment.branch[number], moment.history.settings.options.blank.is_read
    request = record.event.flight.message if isinstance(record.event, Delivered) else None
    if not (isinstance(request, ClientRequest) and is_read(request.command.text)):
        return ""
    if moment.secrecy.hides_conclusions or not isinstance(host := record.after, Host):
        return ""
    me = moment.naming.mention(host.id)
    committed = attrs.evolve(moment, count=number, time_us=record.time_us).committed.log
    unapplied = range(committed.last_index, host.server.last_applied, -1)
    for index in () if host.unknown else unapplied:
        for entry in committed.entries_at(index):
            if entry.command and not is_read(entry.text):
                return say(LACKS_WRITE, me=me, entries=entries_words([entry]))
    return say(MAY_BE_OUTDATED, me=me)
