"""Two groups of servers, the server in both, and the sentences that draw the conclusion."""

import attrs

from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.host import shown_log
from raftviz.raft.log import Log
from raftviz.raft.sentences import Phrase, say

_MOST_SERVERS = 15
"""In a larger cluster, the ring has no room for the groups."""

POSSIBLE_MAJORITY = "possible majority"
"""The name of a group that is only an example. It has no term's color, because it has elected no one."""


@attrs.frozen
class ServerGroup:
    """Some servers with a name such as “have x=1”. They have the color of a ``term``, or none for 0."""

    servers: frozenset[int]
    name: str
    term: int = 0
    entry_index: int = 0
    """The index of the entry after which the group is named, or 0."""


@attrs.frozen
class MajorityArgument:
    """One or two groups and their sentences. The ``witness`` is a server in both groups, or 0 without one."""

    groups: tuple[ServerGroup, ...]
    witness: int
    phrase: Phrase
    section: str = ""
    premises: object = None
    """The ``premises_of`` the state that the argument is about, or None if it holds in each state."""

    def holds_in(self, state: State) -> bool:
        """Return whether the groups are still right in a later state."""
        return self.premises is None or self.premises == premises_of(state)


def argument_lasts(argument: MajorityArgument, then: Moment, now: Moment) -> bool:
    """Return whether an argument that the user has asked for still describes the displayed moment."""
    if now.branch is not then.branch or now.secrecy != then.secrecy or now.count < then.count:
        return False
    is_quiet = not now.network.is_whiteboard and now.network == then.network
    return now.count == then.count or (is_quiet and argument.holds_in(now.state))


def premises_of(state: State) -> object:
    """Return what an argument builds on: the highest term, and the end of each log."""
    hosts = state.hosts.values()
    highest = max(host.server.current_term for host in hosts)
    return highest, *(log_end(shown_log(host)) for host in hosts)


def log_end(log: Log) -> tuple[int, int]:
    """Return what voters compare: first the last term, and then the length (§5.4.1)."""
    return log.last_term, log.last_index


def may_argue(moment: Moment) -> bool:
    """Return whether the stage can show an argument. It would answer an open question, or betray a hidden bug."""
    secrecy, history = moment.secrecy, moment.history
    return (
        secrecy.shows_arguments
        and not (history.is_bug_hunt or history.is_recording)
        and len(moment.servers) <= _MOST_SERVERS
    )


def newer_log_clause(moment: Moment, own: Log, other: Log, whose: Phrase) -> Phrase:
    """Say why a voter's ``own`` log is more up-to-date than an ``other`` one. Lengths count only after terms."""
    if "log_checks" in moment.secrecy.untaught:
        template = "it has a newer entry than {whose} does"
    elif not other.last_index:
        template = "its log ends in <term> {term} and {whose}'s log is empty"
    elif own.last_term > other.last_term:
        template = "its log ends in a later <term> than {whose}'s ({term} vs. {other_term})"
    else:
        template = "its log is longer than {whose}'s ({length} vs. {other_length}) and ends in the same <term> ({term})"
    return say(
        template,
        whose=whose,
        term=own.last_term,
        other_term=other.last_term,
        length=own.last_index,
        other_length=other.last_index,
    )
