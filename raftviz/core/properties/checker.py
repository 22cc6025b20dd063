"""Check the properties of Raft after each new event, and collect the violations.

Each event is checked once. Only the changed parts of the cluster are checked, so most events need
only a few comparisons.
"""

import copy
from bisect import bisect_left
from collections.abc import Collection, Sequence
from functools import partial

from raftviz.core.properties.assumptions import Blame
from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.check_context import CheckContext, CheckFailure, note_initial_facts
from raftviz.core.properties.check_table import CLIENT_CHECKS, checks_for
from raftviz.core.properties.client_operations import GAVE_UP, note_if_checkable
from raftviz.core.properties.clients import note_request
from raftviz.core.properties.event_changes import note_changes
from raftviz.core.properties.properties import (
    BY_NAME,
    FIGURE_3,
    LINEARIZABILITY,
    RESTATED_RULES,
    Property,
    Violation,
)
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered, UnexplainedChange
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import Host, servers_with_lost_data
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.proven_rules import proof_at


class Checker:
    """Check each new event of a simulation, and collect the ``violations``.

    Events that happened before the checker was created are not checked. In a history from logs, the state can
    change between two events. So it proves nothing, and only the violations that the events name count.
    Without ``names_causes``, the violations do not say what caused them, which can save simulations.
    """

    def __init__(self, history: History, *, names_causes: bool = True) -> None:
        self.history = history
        self._blame = _new_blame(history) if names_causes else None
        self._is_from_logs = history.is_from_logs
        self.violations: list[Violation] = []
        self._by_branch: dict[int, list[Violation]] = {}
        self._events: dict[tuple[int, str], list[int]] = {}
        """The numbers of the events that violate a property, by the branch and the name of the property."""
        self._sorted = 0
        root = history.root
        hosts = history.hosts_at(root, len(root))
        self._facts = BranchFacts(history, root, None, hosts, history.network_at(root, len(root)))
        self._facts_by_branch = {root.number: self._facts}
        note_initial_facts(self._facts, list(hosts.values()), len(root) - 1)
        # If clients took part in earlier events, their operations are unknown and cannot be checked.
        if not any(part < 0 for part in root.parts(len(root))):
            note_if_checkable(self._facts, len(root) - 1)

    def __call__(self, branch: Branch, first: int, records: Sequence[Record]) -> None:
        """Check the newest events of ``branch``. The first of the ``records`` has the number ``first``."""
        if self._is_from_logs:
            self._collect_named(branch, first, records)
        else:
            self._check(branch, first, records)

    def _check(self, branch: Branch, first: int, records: Sequence[Record]) -> None:
        facts = self._facts
        if facts.branch is not branch:
            facts = self._facts = self._facts_of(branch, first)
        for number, record in enumerate(records, first):
            before, after = record.before, record.after
            if after is before and type(record.event) is Delivered and not record.flights:
                continue  # most responses to heartbeats change nothing
            if isinstance(after, Host):
                assert isinstance(before, Host)
                facts.hosts[record.part] = after
                old, new, unknown = before.server, after.server, after.unknown
                context = CheckContext(facts, number, record, before, after, old, new, unknown)
                if changes := note_changes(context):
                    for raft_property, check in checks_for(changes, unknown):
                        if (failure := check(context)) is not None:
                            self._report(raft_property, facts, number, record, failure)
            elif isinstance(after, Client):
                self._check_client(facts, number, record, after)
            elif after is not before and isinstance(after, Network):
                facts.note_network(after, number)

    def _collect_named(self, branch: Branch, first: int, records: Sequence[Record]) -> None:
        for number, record in enumerate(records, first):
            event, earlier = record.event, record.cause
            if isinstance(event, UnexplainedChange) and event.violates and record.part > 0:
                other = branch[earlier].part if earlier >= 0 else 0
                servers = frozenset(part for part in (record.part, other) if part > 0)
                place = branch.number, number, record.time_us
                self.violations.append(
                    Violation(BY_NAME[event.violates], *place, event.text, servers, earlier)
                )

    def on_detached_branch(self, branch: Branch, *, names_causes: bool = True) -> "Checker":
        """Return a checker for a new, temporary branch. This checker does not change.

        The result knows all facts about the events before the branch, but lists only later violations.
        """
        other = copy.copy(self)
        other._detach(branch, names_causes=names_causes)  # noqa: SLF001 - an object of this class
        return other

    def without_violations(self, but: Collection[str] = ()) -> "Checker":
        """Return a checker with the same facts, which only lists the violations of the properties ``but``."""
        other = copy.copy(self)
        other._forget_violations()  # noqa: SLF001 - an object of this class
        other.violations += (found for found in self.violations if found.property.name in but)
        return other

    def _forget_violations(self) -> None:
        self.violations, self._by_branch, self._events, self._sorted = [], {}, {}, 0

    def _detach(self, branch: Branch, *, names_causes: bool) -> None:
        self._forget_violations()
        self._blame = _new_blame(self.history) if names_causes else None
        self._facts_by_branch = dict(self._facts_by_branch)
        self._facts = self._facts_of(branch, branch.fork)

    def _check_client(self, facts: BranchFacts, number: int, record: Record, after: Client) -> None:
        before = record.before if isinstance(record.before, Client) else None
        if after.operation is (before.operation if before is not None else None):
            return
        if before is None or after.serial != before.serial:
            note_request(facts, after, number)
        for raft_property, check in CLIENT_CHECKS:
            failure = check(facts, number, record)
            if failure is not None:
                self._report(raft_property, facts, number, record, failure)

    def _report(
        self,
        raft_property: Property,
        facts: BranchFacts,
        number: int,
        record: Record,
        failure: CheckFailure,
    ) -> None:
        """Store a violation. If the same violation of the same server was stored earlier, do nothing.

        While students search for a bug, only the properties in Figure 3 and wrong responses are reported.
        The other properties would reveal the cause.
        """
        if self.history.is_bug_hunt and raft_property not in (*FIGURE_3, LINEARIZABILITY):
            return
        violator = failure.violator or record.part
        key = ("broken", raft_property.name, violator, failure.servers, failure.index, failure.key)
        if facts.first(key, None, 0, number) is None:
            violation = Violation(
                raft_property,
                facts.branch.number,
                number,
                record.time_us,
                failure.explanation,
                failure.servers,
                failure.earlier if failure.earlier < number else -1,
                failure.index,
                failure.assumption,
                lost=failure.lost,
                is_difference=raft_property in RESTATED_RULES and _is_proven_safe(facts, number),
            )
            if self._blame is not None:
                violation = self._blame.explained(violation, facts.branch)
            self.violations.append(violation)

    def violations_at(self, branch: Branch, count: int) -> list[Violation]:
        """Return the violations among the first ``count`` events of ``branch``."""
        self._sort_violations()
        found: list[Violation] = []
        for line, end in branch.with_ancestors(count):
            own = self._by_branch.get(line.number, [])
            found = own[: bisect_left(own, end, key=lambda violation: violation.event)] + found
        return found

    def has_given_up(self, branch: Branch) -> bool:
        """Return whether a response on ``branch`` couldn't be checked, so that no violation is no proof."""
        return self._facts_of(branch, len(branch)).find(GAVE_UP) is not None

    def is_violated(self, name: str, branch: Branch, first: int, count: int) -> bool:
        """Return whether an event of ``branch`` from ``first`` to ``count - 1`` violates a property."""
        self._sort_violations()
        for line, end in branch.with_ancestors(count):
            events = self._events.get((line.number, name), [])
            if bisect_left(events, first) < bisect_left(events, end):
                return True
        return False

    def _sort_violations(self) -> None:
        for violation in self.violations[self._sorted :]:
            self._by_branch.setdefault(violation.branch, []).append(violation)
            for name in violation.property.all_names:
                self._events.setdefault((violation.branch, name), []).append(violation.event)
        self._sorted = len(self.violations)

    def _facts_of(self, branch: Branch, number: int) -> BranchFacts:
        """Return the facts about a branch.

        If the branch has no facts yet, start with the state of the servers before event ``number``.
        """
        facts = self._facts_by_branch.get(branch.number)
        if facts is None:
            older = branch.parent
            parent = None if older is None else self._facts_of(older, branch.fork)
            hosts = self.history.hosts_at(branch, number)
            network = self.history.network_at(branch, number)
            facts = BranchFacts(self.history, branch, parent, hosts, network)
            self._facts_by_branch[branch.number] = facts
        return facts


def _is_proven_safe(facts: BranchFacts, number: int) -> bool:
    proof = proof_at(facts.history, facts.branch, number + 1)
    return proof is not None and not servers_with_lost_data(facts.hosts.values())


def _new_blame(history: History) -> Blame:
    return Blame(history, partial(Checker, names_causes=False))
