"""Check the properties of Raft after each new event, and collect the violations.

Each event is checked once. Only the changed parts of the cluster are checked, so most events need
only a few comparisons.
"""

from bisect import bisect_left

from raftviz.checks.branch_facts import BranchFacts
from raftviz.checks.check_context import (
    STATE_FIELDS,
    Breach,
    ChangeKind,
    CheckContext,
    note_commits,
    note_initial_facts,
    note_replay,
)
from raftviz.checks.check_table import CHECKS, CLIENT_CHECKS
from raftviz.checks.client_operations import note_if_checkable
from raftviz.checks.clients import note_request
from raftviz.checks.durability import messages_covered_by_disk
from raftviz.checks.properties import FIGURE_3, Property, Violation
from raftviz.raft.extensions.leader_tasks import NO_TASKS
from raftviz.raft.server import Leader
from raftviz.sim.client import Client
from raftviz.sim.events import TimedOut
from raftviz.sim.history import Branch, History, Record
from raftviz.sim.host import CRASHED, Host
from raftviz.sim.network import Network


class Checker:
    """Check each new event of a simulation, and collect the ``violations``.

    Events that happened before the checker was created are not checked.
    """

    def __init__(self, history: History) -> None:
        self.history = history
        self.violations: list[Violation] = []
        self._by_branch: dict[int, list[Violation]] = {}
        self._events: dict[tuple[int, str], list[int]] = {}
        """The numbers of the events that violate a property, by the branch and the name of the property."""
        self._sorted = 0
        root = history.root
        hosts = {server: history.host_at(root, server, len(root)) for server in history.start.hosts}
        self._facts = BranchFacts(history, root, None, hosts, history.network_at(root, len(root)))
        self._facts_by_branch = {root.number: self._facts}
        note_initial_facts(self._facts, list(hosts.values()), len(root) - 1)
        # If clients took part in earlier events, their operations are unknown and cannot be checked.
        if not any(part < 0 for part in root.parts(len(root))):
            note_if_checkable(self._facts, len(root) - 1)

    def __call__(self, branch: Branch, number: int, record: Record) -> None:
        """Check event number ``number``, which is the newest event of ``branch``."""
        after, before = record.after, record.before
        facts = self._facts
        if facts.branch is not branch:
            facts = self._facts = self._facts_of(branch, number)
        if isinstance(after, Host):
            assert isinstance(before, Host)
            facts.hosts[record.part] = after
            has_changed = after.server is not before.server or (
                after.disk is not before.disk and after.disk.durable is not before.disk.durable
            )
            if has_changed:
                self._check_changes(CheckContext(facts, number, record, before, after))
            if after.status is CRASHED and before.status is not CRASHED:
                self._run_checks(
                    ChangeKind.STOPPED, CheckContext(facts, number, record, before, after)
                )
            if type(record.event) is TimedOut and isinstance(after.server.role, Leader):
                self._run_checks(
                    ChangeKind.HEARTBEAT, CheckContext(facts, number, record, before, after)
                )
            if record.flights and not messages_covered_by_disk(after.disk.durable, record.flights):
                self._run_checks(
                    ChangeKind.SENT, CheckContext(facts, number, record, before, after)
                )
        elif isinstance(after, Client):
            self._check_client(facts, number, record, after)
        elif isinstance(before, Network) and after.options != before.options:
            facts.note_options(after, number)

    def _check_client(self, facts: BranchFacts, number: int, record: Record, after: Client) -> None:
        before = record.before if isinstance(record.before, Client) else None
        if after.operation is (before.operation if before is not None else None):
            return
        if before is None or after.serial != before.serial:
            note_request(facts, after, number)
        for one, check in CLIENT_CHECKS:
            broken = check(facts, number, record)
            if broken is not None:
                self._report(one, facts, number, record, broken)

    def _check_changes(self, context: CheckContext) -> None:
        """Run the checks for all changes to a server's memory and disk."""
        lost, voted = (
            (False, False) if context.new is context.old else self._check_server_changes(context)
        )
        was, durable = context.before.disk.durable, context.after.disk.durable
        if durable is not was:
            lost = lost or was.log.last_common_index(durable.log) < was.log.last_index
            voted = voted or (
                durable.current_term != was.current_term or durable.voted_for != was.voted_for
            )
        if lost:
            self._run_checks(ChangeKind.LOST, context)
        if voted:
            self._run_checks(ChangeKind.VOTE, context)

    def _check_server_changes(self, context: CheckContext) -> tuple[bool, bool]:
        """Run the checks for the changes to a server's memory.

        Return whether log entries were lost, and whether the term or the vote changed.
        """
        old, new = context.old, context.new
        lost = False
        voted = new.current_term != old.current_term or new.voted_for != old.voted_for
        moved = voted or new.last_applied != old.last_applied
        if new.log is not old.log:
            context.last_common_index = old.log.last_common_index(new.log)
            lost, moved = context.last_common_index < old.log.last_index, True
            self._run_checks(ChangeKind.LOG, context)
            if new.log.configurations is not old.log.configurations:
                self._run_checks(ChangeKind.MEMBERS, context)
        if new.commit_index != old.commit_index:
            moved = True
            self._check_commit(context)
        if new.role is not old.role and isinstance(new.role, Leader):
            self._check_leader(context, new.role)
        if new.replica is not old.replica or new.last_applied != old.last_applied:
            self._check_applied(context)
        if new.snapshot is not old.snapshot:
            self._run_checks(ChangeKind.SNAPSHOT, context)
        if moved:
            self._run_checks(ChangeKind.MARKS, context)
        return lost, voted

    def _check_commit(self, context: CheckContext) -> None:
        new = context.new
        if new.commit_index < context.old.commit_index:
            self._run_checks(ChangeKind.UNCOMMITTED, context)
            return
        if new.commit_index > context.facts.committed():
            note_commits(context)
            self._run_checks(ChangeKind.FIRST_COMMIT, context)
        if isinstance(new.role, Leader):
            self._run_checks(ChangeKind.COMMITTED, context)

    def _check_leader(self, context: CheckContext, role: Leader) -> None:
        if not isinstance(context.old.role, Leader):
            self._run_checks(ChangeKind.ELECTED, context)
        self._run_checks(ChangeKind.PROGRESS, context)
        if role.tasks is not NO_TASKS:
            self._run_checks(ChangeKind.TASKS, context)

    def _check_applied(self, context: CheckContext) -> None:
        if not context.unknown & STATE_FIELDS:
            note_replay(context)
        self._run_checks(ChangeKind.APPLIED, context)
        back = context.new.last_applied < context.old.last_applied
        if back or context.deviates or context.conflict is not None:
            self._run_checks(ChangeKind.MISAPPLIED, context)

    def _run_checks(self, on: ChangeKind, context: CheckContext) -> None:
        unknown = context.unknown
        for one, check, _, needs in CHECKS[on]:
            if unknown and unknown & needs:
                continue
            broken = check(context)
            if broken is not None:
                self._report(one, context.facts, context.number, context.record, broken)

    def _report(
        self, one: Property, facts: BranchFacts, number: int, record: Record, broken: Breach
    ) -> None:
        """Store a violation. If the same violation was stored earlier, do nothing.

        While students search for a bug, only the properties in Figure 3 are reported. The other properties
        would reveal the cause.
        """
        if self.history.is_bug_hunt and one not in FIGURE_3:
            return
        key = ("broken", one.name, broken.servers, broken.index, broken.key)
        if facts.first(key, None, 0, number) is None:
            self.violations.append(
                Violation(
                    one,
                    facts.branch.number,
                    number,
                    record.time_us,
                    broken.explanation,
                    broken.servers,
                    broken.earlier,
                    broken.index,
                )
            )

    def violations_at(self, branch: Branch, count: int) -> list[Violation]:
        """Return the violations among the first ``count`` events of ``branch``."""
        self._sort_violations()
        found: list[Violation] = []
        for line, end in branch.with_ancestors(count):
            own = self._by_branch.get(line.number, [])
            found = own[: bisect_left(own, end, key=lambda one: one.event)] + found
        return found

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
            servers = self.history.start.hosts
            hosts = {server: self.history.host_at(branch, server, number) for server in servers}
            network = self.history.network_at(branch, number)
            facts = BranchFacts(self.history, branch, parent, hosts, network)
            self._facts_by_branch[branch.number] = facts
        return facts
