"""Why a safe entry can never be lost. The solver decides this, and not the number of copies (Figure 8)."""

from raftviz.core.analysis.answers import guard_at
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.majorities.argument import (
    POSSIBLE_MAJORITY,
    MajorityArgument,
    ServerGroup,
    log_end,
    may_argue,
    newer_log_clause,
    premises_of,
)
from raftviz.core.explain.majorities.elections import holders_group
from raftviz.core.session.selection import PickedCommit, PickedEntry, server_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.raft.quorum import majority
from raftviz.raft.sentences import say


def safety_argument(moment: Moment, picked: PickedEntry | PickedCommit) -> MajorityArgument | None:
    """Return why no server without an entry can ever win, or None if two majorities do not prove this."""
    if not may_argue(moment) or (found := guard_at(moment, picked.index, picked.term)) is None:
        return None
    (index, keepers), name = found, moment.naming.mention
    logs = {server: shown_log(host) for server, host in moment.state.hosts.items()}
    holder = server_of(picked) or 0
    witness = holder if holder in keepers else min(keepers)
    entries = [logs[witness].slice_with_compacted(at, at) for at in (picked.index, index)]
    if not all(entries):
        return None
    (entry,), (guard,) = entries
    holders = holders_group(moment, guard)
    lacking = logs.keys() - holders.servers
    rival = max(sorted(lacking), key=lambda server: log_end(logs[server]), default=witness)
    order = sorted(
        logs, key=lambda server: (server not in lacking, server != witness, server not in keepers)
    )
    template = "Every <majority> includes a server that has "
    template += "{entry}, so that entry" if entry == guard else "a later entry, {guard}, so {entry}"
    template += " is safe"
    if lacking:
        template += (
            ". {witness} wouldn't vote for {rival} because {reason}. No log without {guard} ends in a <term> "
            "above {term}, and none ever will, since every future <leader> needs a vote from a server like "
            "{witness}."
        )
    else:
        template += ". {witness} and all the other servers have {guard}, so every future <leader> will have it too."
    phrase = say(
        template,
        entry=entries_words((entry,)),
        guard=entries_words((guard,)),
        term=guard.term,
        witness=name(witness),
        rival=name(rival),
        reason=newer_log_clause(moment, logs[witness], logs[rival], name(rival)),
    )
    voters = ServerGroup(frozenset(order[: majority(len(logs))]), POSSIBLE_MAJORITY)
    return MajorityArgument((holders, voters), witness, phrase, "§5.4.3", premises_of(moment.state))
