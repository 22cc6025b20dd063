"""Finds the events after which a shared page must arrange the ring again.

Most events change only messages, timers, a client, or the mark of a server that is writing to its disk.
This is also true while the minority of a partition starts one election after another.
"""

from collections.abc import Mapping

from raftviz.core.explain.vote_states import Votes, VoteState, votes_of
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import Moment, Record, State
from raftviz.core.sim.host import Host
from raftviz.core.sim.members import cluster_at, has_lease
from raftviz.core.sim.secrecy import Secrecy
from raftviz.raft import messages
from raftviz.raft.cluster import Options
from raftviz.raft.server import Leader
from raftviz.ui.stage.ring.server_labels import read_words

_ABOUT_VOTES = frozenset(
    {
        messages.RequestVoteRequest,
        messages.RequestVoteResponse,
        messages.PreVoteRequest,
        messages.PreVoteResponse,
    }
)


class RingChanges:
    """Follows the moments of a run, in order."""

    def __init__(self) -> None:
        self.writers: frozenset[int] = frozenset()
        """The servers that are writing to their disks."""
        self.lacks_leader = True
        """Whether no running server is a leader."""
        self._shown: tuple[Secrecy, Mapping[int, str]] | None = None
        self._votes: dict[int, list[VoteState]] = {}
        self._options: dict[int, Options] = {}
        self._depends_on_logs = True

    def follow(self, moment: Moment, record: Record | None, broken: Mapping[int, str]) -> bool:
        """Read the next moment, whose last event is ``record``.

        Return whether more has changed than messages, timers, clients and writers.
        """
        if (
            record is None
            or self._shown != (moment.secrecy, broken)
            or self._changes_server(record)
            or (
                self._votes
                and self._can_change_votes(record)
                and self._votes != _votes(moment.state)
            )
        ):
            self._read(moment, broken)
            return True
        host = record.after
        if isinstance(host, Host) and bool(host.disk.writes) != (record.part in self.writers):
            self.writers ^= {record.part}
        return False

    def _changes_server(self, record: Record) -> bool:
        before, after = record.before, record.after
        if before is after or (record.part < 0 and before is not None):
            return False
        if not isinstance(before, Host) or not isinstance(after, Host):
            return True
        was, now, options = before.server, after.server, self._options[after.id]
        return not (
            before.is_up
            and after.is_up
            and type(was.role) is type(now.role)
            and was.current_term == now.current_term
            and (
                was.log is now.log
                or (was.log.configurations == now.log.configurations and not self._depends_on_logs)
            )
            and before.disk.bad_bits == after.disk.bad_bits
            and before.unknown == after.unknown
            and read_words(was) == read_words(now)
            and (
                options.reads != "lease" or has_lease(before, options) == has_lease(after, options)
            )
        )

    def _can_change_votes(self, record: Record) -> bool:
        event, flights = record.event, record.flights
        if type(event) is Acted or record.part in self._votes:
            return True
        if type(event) is Delivered or type(event) is Lost:
            flights = (*flights, event.flight)
        return not _ABOUT_VOTES.isdisjoint([type(flight.message) for flight in flights])

    def _read(self, moment: Moment, broken: Mapping[int, str]) -> None:
        state = moment.state
        hosts, network = state.hosts.values(), state.network
        self._shown = moment.secrecy, {**broken}
        self.writers = frozenset(host.id for host in hosts if host.disk.writes)
        self.lacks_leader = not any(h.is_up and type(h.server.role) is Leader for h in hosts)
        self._votes, usual = _votes(state), cluster_at(moment).options
        self._options = {
            one: network.current_options(usual, one) if one in network.overrides else usual
            for one in state.hosts
        }
        # Servers without a common leader show the members of their most up-to-date log.
        self._depends_on_logs = bool(self.lacks_leader or network.cuts or network.groups) and any(
            host.server.log.configurations for host in hosts
        )


def _votes(state: State) -> dict[int, list[VoteState]]:
    """Return for each candidate the state of each server's vote."""
    candidates = [host for host in state.hosts.values() if host.is_up and votes_of(host.server)]
    if not candidates:
        return {}
    votes = Votes.of(state)
    return {host.id: [votes.of_voter(host, voter) for voter in state.hosts] for host in candidates}
