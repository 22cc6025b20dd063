"""The lines that Nomad or Vault would write in a simulated run. Both use hashicorp/raft."""

import json
from collections import defaultdict

import attrs

from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extension
from raftviz.raft.server import Leader
from tests.extras.report.simulated_logs.cluster_view import SECOND
from tests.extras.report.simulated_logs.program_log import ProgramLog, duration_text

_COMMANDS = {"AddVoter": 0, "AddNonvoter": 1, "RemoveServer": 3}

_NOISE = (
    ("info", "http", "request complete", {"method": "GET", "path": "/v1/status/leader"}),
    ("warn", "http", "TLS handshake error from 198.51.100.7:40112: EOF", {}),
    ("error", "telemetry", "failed to flush", {"error": "dial tcp 198.51.100.9:8125: connect: connection refused"}),
)  # fmt: skip


@attrs.frozen
class _GoValue:
    """A value that looks different in text and in JSON."""

    text: str
    data: object


def _text_of(value):
    text = value.text if isinstance(value, _GoValue) else str(value)
    return json.dumps(text) if " " in text else text


class HashicorpLog(ProgramLog):
    """Writes the logs of a cluster. Without pre-votes, the lines are those of an older version."""

    program = "hashicorp"
    forms = ("text", "json")

    def __init__(self, view, truth, chance):
        super().__init__(view, truth, chance)
        self._is_nomad = chance.random() < 0.6
        self.unit = "nomad" if self._is_nomad else "vault"
        self._module = "nomad.raft" if self._is_nomad else "storage.raft"
        self._is_old = not view.world.settings.options.pre_vote
        self._refusals = defaultdict(set)
        """For each candidate, the servers that refused its pre-vote or could not be asked."""
        self._contact = {}
        """For each leader and follower, the time of the last response."""
        self._pipelines = set()
        self._complained = {}
        self._warned = set()

    def format(self, line, time, form):
        """Return the text of a line."""
        if not line.level:
            return line.message
        if form == "json":
            head = {
                "@level": line.level,
                "@message": line.message,
                "@module": line.source,
                "@timestamp": time,
            }
            fields = {
                key: getattr(value, "data", value) for key, value in sorted(line.fields.items())
            }
            return json.dumps(head | fields, separators=(",", ":"))
        fields = "".join(f" {key}={_text_of(value)}" for key, value in line.fields.items())
        level = f"[{line.level.upper()}]"
        text = f"{time} {level:7} {line.source}: {line.message}{':' if fields else ''}{fields}"
        return f"    {text}" if self._is_nomad else text

    def _id(self, server):
        if not server:
            return ""
        return self.identities[server].uuid if self._is_nomad else self.identities[server].name

    def _address(self, server):
        return self.identities[server].address if server else ""

    def _node(self, me, role):
        return _GoValue(f"Node at {self._address(me)} [{role}]", {})

    def _peer(self, me, other):
        is_voter = other not in self.view.configuration(me).learners
        data = {
            "Suffrage": int(not is_voter),
            "ID": self._id(other),
            "Address": self._address(other),
        }
        return _GoValue(
            f"{{{'Voter' if is_voter else 'Nonvoter'} {data['ID']} {data['Address']}}}", data
        )

    def _servers(self, configuration):
        servers = (
            f"{{Suffrage:{'Voter' if configuration.has_vote(member) else 'Nonvoter'} ID:{self._id(member)} "
            f"Address:{self._address(member)}}}"
            for member in configuration.members
        )
        return f"[{' '.join(servers)}]"

    def _raft(self, me, level, message, fields=None):
        self.write(me, level, self._module, message, fields)

    def _error(self, other, obstacle):
        self.note_unreachable(other)
        dial = f"dial tcp {self._address(other)}"
        return {"refused": f"{dial}: connect: connection refused", "closed": "EOF"}.get(
            obstacle, f"{dial}: i/o timeout"
        )

    # Processes

    def start(self, me, lead_us):
        """Write the start of a process, which began ``lead_us`` ago."""
        name, address = self.identities[me].name, self._address(me)
        if self._is_nomad:
            banner = (
                "==> Starting Nomad agent...", "==> Nomad agent configuration:", "",
                f"       Advertise Addrs: HTTP: 198.51.100.{me}:4646; RPC: {address}; Serf: 198.51.100.{me}:4648",
                "", "==> Nomad agent started! Log data will stream in below:", "",
            )  # fmt: skip
        else:
            banner = (
                "==> Vault server configuration:", "", f"         Cluster Address: https://{address}",
                "", "==> Vault server started! Log data will stream in below:", "",
            )  # fmt: skip
        for text in banner:
            self.write(me, "", "", text, ago_us=lead_us)
        if self._is_nomad:
            self.write(
                me, "info", "nomad", "setting up raft bolt store", {"no_freelist_sync": "false"}
            )
        else:
            config = (
                f'&raft.Config{{ProtocolVersion:3, HeartbeatTimeout:1000000000, LocalID:"{name}"}}'
            )
            self._raft(me, "info", "creating Raft", {"config": config})
        has_data = self.view.server(me).current_term > 0
        servers = self._servers(self.view.configuration(me)) if has_data else "[]"
        self._raft(
            me, "info", "initial configuration", {"index": int(has_data), "servers": servers}
        )
        self._enter_follower(me, 0)
        self._warned.discard(me)
        for other in self.view.running() if self._is_nomad else ():
            for writer, about in {(me, other), (other, me)} if self.view.now else {(me, other)}:
                if not self.view.obstacle(writer, about):
                    fields = {
                        "name": f"{self.identities[about].name}.global",
                        "addr": self._address(about),
                        "dc": "dc1",
                    }
                    self.write(writer, "info", "nomad", "adding server", fields)

    def wipe(self, me):
        pass

    def begin_stop(self, me, successor):
        if self._is_nomad:
            self.write(me, "", "", "==> Caught signal: interrupt")
            self.write(me, "info", "agent", "requesting shutdown")
            self.write(me, "info", "nomad", "shutting down server")
        else:
            self.write(me, "", "", "==> Vault shutdown triggered")
            self.write(me, "info", "core", "marked as sealed")

    def end_stop(self, me):
        self._abort_pipelines(me)
        self.write(
            me,
            "info",
            *(("agent", "shutdown complete") if self._is_nomad else ("core", "vault is sealed")),
        )

    def resume(self, me, paused_us):
        pass

    def slow_write(self, me, took_us):
        pass

    # Raft

    def step(self, step):
        """Write the lines about a message or a timeout."""
        me, message = step.me, step.message
        if isinstance(message, messages.RequestVoteRequest | messages.PreVoteRequest):
            self._answer(step)
        if step.has(extension.LOSE_QUORUM):
            self._raft(me, "warn", "failed to contact quorum of nodes, stepping down")
        if step.has(extension.LEAVE_CLUSTER):
            self.truth.add_event("removed", me, self.view.now)
            self._raft(me, "info", "removed ourself, transitioning to follower")
        if step.role == "follower" != step.old_role:
            self._step_down(step)
        if step.has(extension.HAS_NO_VOTE) and me not in self._warned:
            self._warned.add(me)
            self._raft(me, "warn", "not part of stable configuration, aborting election")
        if isinstance(message, messages.AppendEntriesRequest) and message.term == step.term:
            last = step.before.log.last_index
            if message.prev_log_index > last:
                fields = {
                    "previous-index": message.prev_log_index,
                    "last-index": last,
                    "error": "log not found",
                }
                self._raft(me, "warn", "failed to get previous log", fields)
        self._campaign(step)
        if step.role == "leader":
            self._lead(step)

    def _enter_follower(self, me, leader):
        known = {"leader-address": self._address(leader), "leader-id": self._id(leader)}
        known = {"leader": self._address(leader)} if self._is_old else known
        self._raft(
            me, "info", "entering follower state", {"follower": self._node(me, "Follower")} | known
        )

    def _step_down(self, step):
        me = step.me
        is_response = isinstance(step.message, messages.AppendEntriesResponse)
        if step.old_role == "leader" and is_response and step.term > step.before.current_term:
            fields = {"peer": self._peer(me, step.sender)}
            self._raft(me, "error", "peer has newer term, stopping replication", fields)
        # A heartbeat is handled in another thread, which may set the leader only after this line.
        self._enter_follower(me, self.chance.choice((0, step.after.leader_id)))
        if step.old_role == "leader":
            self._abort_pipelines(me)
            if self._is_nomad:
                self.write(me, "info", "nomad", "cluster leadership lost")

    def _abort_pipelines(self, me):
        for other in self.identities:
            if (me, other) in self._pipelines:
                self._pipelines.remove((me, other))
                self._raft(
                    me, "info", "aborting pipeline replication", {"peer": self._peer(me, other)}
                )

    def _answer(self, step):
        me, request, log = step.me, step.message, step.after.log
        rejecting = f"rejecting {'pre-vote' if isinstance(request, messages.PreVoteRequest) else 'vote'} request since"
        candidate, leader = self._address(step.sender), step.after.leader_id
        if step.has(extension.IGNORE_VOTE_REQUEST, extension.REFUSE_PRE_VOTE_LEADER):
            if step.sender not in self.view.configuration(me).members and not self._is_old:
                self._raft(
                    me, "warn", f"{rejecting} node is not in configuration", {"from": candidate}
                )
            elif leader not in (0, step.sender):
                fields = {"from": candidate, "leader": self._address(leader)}
                fields |= {} if self._is_old else {"leader-id": self._id(leader)}
                self._raft(me, "warn", f"{rejecting} we have a leader", fields)
        elif step.has(why.REFUSE_VOTE_ALREADY_VOTED):
            self._raft(me, "info", "duplicate requestVote for same term", {"term": step.term})
        elif step.has(why.REFUSE_VOTE_LOG_BEHIND, extension.REFUSE_PRE_VOTE_LOG):
            word, mine, theirs = "index", log.last_index, request.last_log_index
            if log.last_term > request.last_log_term:
                word, mine, theirs = "term", log.last_term, request.last_log_term
            fields = {
                "candidate": candidate,
                f"last-{word}": mine,
                f"last-candidate-{word}": theirs,
            }
            self._raft(me, "warn", f"{rejecting} our last {word} is greater", fields)

    def _campaign(self, step):
        me, term = step.me, step.before.current_term + 1
        needed = len(self.view.configuration(me).voters) // 2 + 1
        if step.has(extension.ASK_PRE_VOTES, why.START_ELECTION):
            self._time_out(step)
        if step.has(extension.ASK_PRE_VOTES, why.START_ELECTION, extension.TAKE_OVER):
            term = step.term + (step.role == "pre-candidate")
            self._raft(
                me,
                "info",
                "entering candidate state",
                {"node": self._node(me, "Candidate"), "term": term},
            )
            self._refusals[me].clear()
            self._ask(step, term, needed)
        if step.has(extension.NOTE_PRE_REFUSAL):
            self._note_refusal(step, step.sender, step.message.term, needed)
        if step.has(extension.START_AFTER_PRE_VOTES):
            fields = {
                "term": term,
                "tally": needed,
                "refused": len(self._refusals[me]),
                "votesNeeded": needed,
            }
            self._raft(me, "info", "pre-vote successful, starting election", fields)
            self._ask(step, term, needed)
        if step.role == "leader" != step.old_role:
            self._raft(
                me,
                "info",
                "election won",
                ({} if self._is_old else {"term": step.term}) | {"tally": needed},
            )
            self._raft(me, "info", "entering leader state", {"leader": self._node(me, "Leader")})
            if self._is_nomad:
                self.write(me, "info", "nomad", "cluster leadership acquired")

    def _time_out(self, step):
        if step.old_role != "follower":
            self._raft(step.me, "warn", "Election timeout reached, restarting election")
            return
        leader = step.before.leader_id
        last = {"last-leader-addr": self._address(leader), "last-leader-id": self._id(leader)}
        last = {"last-leader": self._address(leader)} if self._is_old else last
        self._raft(step.me, "warn", "heartbeat timeout reached, starting election", last)

    def _ask(self, step, term, needed):
        me = step.me
        for other in self.view.configuration(me).voters:
            obstacle = self.view.obstacle(me, other) if other != me else ""
            if obstacle in ("refused", "closed"):
                fields = {"target": self._peer(me, other), "error": self._error(other, obstacle)}
                self._raft(
                    me,
                    "error",
                    "failed to make requestVote RPC",
                    fields | ({} if self._is_old else {"term": term}),
                )
                if step.role == "pre-candidate":
                    self._note_refusal(step, other, term, needed)

    def _note_refusal(self, step, other, term, needed):
        refusals = self._refusals[step.me]
        refusals.add(other)
        if len(refusals) >= needed:
            fields = {
                "term": term,
                "tally": len(step.after.role.granted),
                "refused": len(refusals),
                "votesNeeded": needed,
            }
            self._raft(
                step.me, "info", "pre-vote campaign failed, waiting for election timeout", fields
            )

    def _lead(self, step):
        me, now = step.me, self.view.now
        is_new = step.old_role != "leader"
        old, new = (
            self.view.world.cluster.configuration_of(step.before),
            self.view.configuration(me),
        )
        if is_new:
            self._pipelines -= {(me, other) for other in self.identities}
        if new != old:
            self._change_members(me, old, new)
        # A new leader logs each follower as an added peer, although the members do not change.
        for other in sorted({*new.members} - {me, *(() if is_new else old.members)}):
            self._contact[me, other] = now
            self._raft(me, "info", "added peer, starting replication", {"peer": self._id(other)})
        if isinstance(step.message, messages.AppendEntriesResponse) and step.sender in new.members:
            pair, peer = (me, step.sender), {"peer": self._peer(me, step.sender)}
            self._contact[pair] = now
            if not step.message.success:
                self._raft(
                    me, "warn", "appendEntries rejected, sending older logs", peer | {"next": 1}
                )
            elif pair not in self._pipelines:
                self._pipelines.add(pair)
                self._raft(me, "info", "pipelining replication", peer)

    def _change_members(self, me, old, new):
        changes = [
            ("AddNonvoter", learner) for learner in new.learners if learner not in old.members
        ]
        changes += [("AddVoter", voter) for voter in new.voters if voter not in old.voters]
        changes += [("RemoveServer", member) for member in old.members if member not in new.members]
        for command, other in changes:
            is_removed = command == "RemoveServer"
            self.truth.add_event("removed" if is_removed else "added", other, self.view.now)
            fields = {
                "command": _GoValue(command, _COMMANDS[command]), "server-id": self._id(other),
                "server-addr": "" if is_removed else self._address(other), "servers": self._servers(new),
            }  # fmt: skip
            self._raft(me, "info", "updating configuration", fields)
            if is_removed and other != me:
                last = {"peer": self._id(other), "last-index": self.view.server(me).log.last_index}
                self._raft(me, "info", "removed peer, stopping replication", last)

    def poll(self, me):
        """Write what a running server notices about its connections, and lines that are not about Raft."""
        if isinstance(self.view.server(me).role, Leader):
            for other in self.view.configuration(me).members:
                if other != me:
                    self._check_contact(me, other)
        if self.chance.random() < 0.06:
            self.write(me, *self.chance.choice(_NOISE))

    def _check_contact(self, me, other):
        pair, now, obstacle = (me, other), self.view.now, self.view.obstacle(me, other)
        if now - self._complained.get(pair, -SECOND) < SECOND:
            return
        silence_us = now - self._contact[pair]
        if obstacle in ("refused", "closed") or (obstacle and silence_us > 4 * SECOND):
            self._complained[pair] = now
            if pair in self._pipelines:
                self._pipelines.remove(pair)
                self._raft(
                    me, "info", "aborting pipeline replication", {"peer": self._peer(me, other)}
                )
            error = {"error": self._error(other, obstacle)}
            wait = {} if self._is_old else {"backoff time": _GoValue("10ms", 10_000_000)}
            self._raft(
                me, "error", "failed to heartbeat to", {"peer": self._address(other)} | wait | error
            )
            self._raft(
                me, "error", "failed to appendEntries to", {"peer": self._peer(me, other)} | error
            )
        if SECOND // 2 < silence_us < 2 * SECOND:
            self._complained[pair] = now
            self.note_unreachable(other)
            time = _GoValue(duration_text(silence_us), silence_us * 1_000)
            self._raft(
                me, "warn", "failed to contact", {"server-id": self._id(other), "time": time}
            )
