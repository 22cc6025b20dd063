"""The lines that etcd 3.5 would write in a simulated run."""

import json

from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extension
from tests.extras.report.simulated_logs.etcd_connections import EtcdConnections
from tests.extras.report.simulated_logs.program_log import duration_text

_RAFT = "etcdserver/zap_raft.go:77"
_SERVER = "etcdserver/server.go:873"
_MEMBERS = "membership/cluster.go:421"
_EMBED = "embed/etcd.go:311"

_TYPES = {
    messages.RequestVoteRequest: "MsgVote",
    messages.RequestVoteResponse: "MsgVoteResp",
    messages.PreVoteRequest: "MsgPreVote",
    messages.PreVoteResponse: "MsgPreVoteResp",
    messages.AppendEntriesRequest: "MsgApp",
    messages.AppendEntriesResponse: "MsgAppResp",
    messages.TimeoutNowRequest: "MsgTimeoutNow",
}

_REMOVED = "the member has been permanently removed from the cluster"


class EtcdLog(EtcdConnections):
    """Writes the logs of an etcd cluster."""

    program = unit = "etcd"
    forms = ("json", "console")

    def __init__(self, view, truth, chance):
        super().__init__(view, truth, chance)
        self._cluster = f"{chance.getrandbits(64):x}"
        self._has_data = set()
        self._commits = {}
        """The highest commit index of each server. Unlike the simulator, etcd stores it."""
        self._published = set()

    def format(self, line, time, form):
        """Return the text of a line."""
        logger = {"logger": "raft"} if line.source == _RAFT else {}
        if form == "json":
            head = {"level": line.level, "ts": time, **logger, "caller": line.source}
            return json.dumps(head | {"msg": line.message} | line.fields, separators=(",", ":"))
        fields = [json.dumps(line.fields)] if line.fields else []
        return "\t".join([time, line.level, *logger.values(), line.source, line.message, *fields])

    def _raft(self, me, text, level="info"):
        self.write(me, level, _RAFT, f"{self._id(me)} {text}")

    # Processes

    def start(self, me, lead_us):
        """Write the start of a process, which began ``lead_us`` ago."""
        name, state = self.identities[me].name, self.view.server(me)
        is_new, is_founder = me not in self._has_data, self.view.now == 0
        peers = ",".join(
            f"{self.identities[server].name}={self._url(server)}"
            for server in sorted({*self._first.voters, me})
        )
        single_port = (
            "Running http and grpc server on single port. This is not recommended for production."
        )
        self.write(me, "warn", "embed/config.go:689", single_port, ago_us=lead_us)
        arguments = ["etcd", "--name", name, "--initial-cluster", peers]
        self.write(
            me, "info", "etcdmain/etcd.go:73", "Running: ", {"args": arguments}, ago_us=lead_us
        )
        urls = [self._url(me)]
        self.write(
            me,
            "info",
            _EMBED,
            "configuring peer listeners",
            {"listen-peer-urls": urls},
            ago_us=lead_us,
        )
        settings = {
            "etcd-version": "3.5.16", "member-initialized": not is_new, "name": name,
            "heartbeat-interval": "200ms", "election-timeout": "1s", "initial-advertise-peer-urls": urls,
            "initial-cluster": peers if is_new else "", "pre-vote": self.view.world.settings.options.pre_vote,
        }  # fmt: skip
        self.write(me, "info", _EMBED, "starting an etcd server", settings, ago_us=lead_us // 2)
        cluster = {"cluster-id": self._cluster}
        if is_new:
            self.write(me, "info", _SERVER, "starting local member", self._local(me) | cluster)
            self._applied[me].clear()
            self._commits[me] = 0
        else:
            self._commits[me] = min(self._commits[me], state.log.last_index)
            fields = cluster | self._local(me) | {"commit-index": self._commits[me]}
            self.write(me, "info", _SERVER, "restarting local member", fields)
        term, last = (0, 0) if is_new else (state.current_term, state.log.last_index)
        self._raft(me, "switched to configuration voters=()")
        self._raft(me, f"became follower at term {term}")
        log = f"commit: {self._commits[me]}, applied: 0, lastindex: {last}, lastterm: {state.log.last_term}"
        self.write(me, "info", _RAFT, f"newRaft {self._id(me)} [peers: [], term: {term}, {log}]")
        if is_founder:
            self._raft(me, "became follower at term 1")
        self.write(me, "warn", "auth/store.go:1241", "simple token is not cryptographically signed")
        serving = self._local(me) | {"initial-advertise-peer-urls": urls}
        self.write(me, "info", _EMBED, "now serving peer/client/metrics", serving)
        # Without a snapshot, etcd applies all changes of the members again, and logs them as if they were new.
        history, self._applied[me] = self._applied[me], []
        for configuration in [self._first] if is_founder else history:
            self._apply(me, configuration)
        self._has_data.add(me)
        self._published.discard(me)
        self._active -= {(me, other) for other in self.identities}

    def wipe(self, me):
        self._has_data.discard(me)

    def begin_stop(self, me, successor):
        self.write(
            me,
            "info",
            "osutil/interrupt_unix.go:64",
            "received signal; shutting down",
            {"signal": "terminated"},
        )
        self.write(me, "info", _EMBED, "closing etcd server", {"name": self.identities[me].name})
        if not successor:
            fields = self._local(me) | {
                "current-leader-member-id": self._id(self.view.server(me).leader_id)
            }
            self.write(
                me,
                "info",
                _SERVER,
                "skipped leadership transfer; local server is not leader",
                fields,
            )

    def end_stop(self, me):
        for other in self._peers(me):
            self._close_streams(me, other)
        self.write(me, "info", _EMBED, "closed etcd server", {"name": self.identities[me].name})

    def leave(self, me):
        """Write the end of a server that has learned of its removal."""
        self.write(me, "warn", _SERVER, "server error", {"error": _REMOVED})
        self.write(me, "warn", _SERVER, "data-dir used by this member must be removed")
        for other in self._peers(me):
            self._close_streams(me, other)

    def panic(self, step, commit):
        """Write how a wiped server ends at the first heartbeat."""
        me = step.me
        if step.term > step.before.current_term:
            self._follow(step, "MsgHeartbeat")
        text = f"tocommit({commit}) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?"
        self.write(me, "panic", _RAFT, text)

    def resume(self, me, paused_us):
        if self.view.server(me).leader_id == me:
            late = {"heartbeat-interval": "200ms", "expected-duration": "400ms"}
            text = "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk"
            for other in self._peers(me):
                fields = (
                    {"to": self._id(other)} | late | {"exceeded-duration": duration_text(paused_us)}
                )
                self.write(me, "warn", "etcdserver/raft.go:416", text, fields)

    def slow_write(self, me, took_us):
        fields = {"took": duration_text(took_us), "expected-duration": "1s"}
        self.write(me, "warn", "wal/wal.go:805", "slow fdatasync", fields)

    # Raft

    def step(self, step):
        """Write the lines about a message or a timeout."""
        me, before, message = step.me, step.before, step.message
        kind = _TYPES.get(type(message))
        is_starting = step.role == "candidate" and step.term > before.current_term
        if (
            step.term > before.current_term
            and message
            and not (is_starting and kind == "MsgPreVoteResp")
        ):
            if kind == "MsgApp" and not message.entries:
                kind = "MsgHeartbeat"
            if message.term > before.current_term:
                self._follow(step, kind)
        elif step.has(extension.LOSE_QUORUM):
            self._raft(me, "stepped down to follower since quorum is not active", "warn")
            self._raft(me, f"became follower at term {step.term}")
        elif step.role == "follower" != step.old_role and not step.has(extension.LEAVE_CLUSTER):
            self._raft(me, f"became follower at term {step.term}")
        if kind in ("MsgVote", "MsgPreVote"):
            self._answer(step, kind)
        if step.has(why.COUNT_VOTE, why.WIN_ELECTION, why.NOTE_REFUSAL):
            self._count(step, "MsgVoteResp", step.term)
        if step.has(extension.COUNT_PRE_VOTE, extension.NOTE_PRE_REFUSAL):
            self._count(step, "MsgPreVoteResp", before.current_term)
        self._campaign(step, is_starting=is_starting)
        self._transfer(step)
        self._leader_change(step)
        self._apply_committed(step)

    def _follow(self, step, kind):
        term = step.message.term
        higher = f"received a {kind} message with higher term from {self._id(step.sender)} [term: {term}]"
        self._raft(step.me, f"[term: {step.before.current_term}] {higher}")
        self._raft(step.me, f"became follower at term {term}")

    def _answer(self, step, kind):
        request, log = step.message, step.after.log
        granted = step.has(why.GRANT_VOTE, extension.GRANT_PRE_VOTE)
        vote = step.before.voted_for if step.term == step.before.current_term else 0
        mine = f"[logterm: {log.last_term}, index: {log.last_index}, vote: {self._id(vote)}]"
        theirs = f"{self._id(step.sender)} [logterm: {request.last_log_term}, index: {request.last_log_index}]"
        if step.has(extension.IGNORE_VOTE_REQUEST, extension.REFUSE_PRE_VOTE_LEADER):
            lease = "lease is not expired (remaining ticks: 4)"
            self._raft(step.me, f"{mine} ignored {kind} from {theirs} at term {step.term}: {lease}")
        elif step.has(why.REFUSE_VOTE_STALE_TERM):
            lower = f"ignored a {kind} message with lower term from {self._id(step.sender)} [term: {request.term}]"
            self._raft(step.me, f"[term: {step.term}] {lower}")
        else:
            answer = f"cast {kind} for" if granted else f"rejected {kind} from"
            self._raft(step.me, f"{mine} {answer} {theirs} at term {step.term}")

    def _count(self, step, kind, term):
        role, granted = step.before.role, step.message.vote_granted
        rejection = "" if granted else " rejection"
        self._raft(
            step.me, f"received {kind}{rejection} from {self._id(step.sender)} at term {term}"
        )
        yes = role.granted | ({step.sender} if granted else set())
        no = role.refused | (set() if granted else {step.sender})
        self._raft(step.me, f"has received {len(yes)} {kind} votes and {len(no)} vote rejections")

    def _campaign(self, step, *, is_starting):
        me, old_term = step.me, step.before.current_term
        if step.has(extension.TAKE_OVER):
            told = f"received MsgTimeoutNow from {self._id(step.sender)} and starts an election to get leadership."
            self._raft(me, f"[term {step.term - 1}] {told}")
        if step.has(extension.TAKE_OVER, extension.ASK_PRE_VOTES, why.START_ELECTION):
            self._raft(me, f"is starting a new election at term {old_term}")
        if is_starting or step.has(extension.ASK_PRE_VOTES):
            kind, log = "MsgVote" if is_starting else "MsgPreVote", step.after.log
            self._raft(me, f"became {step.role} at term {step.term}")
            self._raft(me, f"received {kind}Resp from {self._id(me)} at term {step.term}")
            for other in self.view.configuration(me).voters:
                if other != me:
                    request = f"sent {kind} request to {self._id(other)} at term {step.term}"
                    self._raft(me, f"[logterm: {log.last_term}, index: {log.last_index}] {request}")
        if step.role == "leader" != step.old_role:
            self._raft(me, f"became leader at term {step.term}")

    def _transfer(self, step):
        me = step.me
        if step.has(extension.START_TRANSFER):
            target = self._id(step.after.role.tasks.transfer.target)
            fields = {"current-leader-member-id": self._id(me), "transferee-member-id": target}
            self.write(
                me, "info", _SERVER, "leadership transfer starting", self._local(me) | fields
            )
            self._raft(me, f"[term {step.term}] starts to transfer leadership to {target}")
            if step.has(extension.ASK_SUCCESSOR):
                self._raft(
                    me,
                    f"sends MsgTimeoutNow to {target} immediately as {target} already has up-to-date log",
                )

    def _leader_change(self, step):
        me, old, new = step.me, step.before.leader_id, step.after.leader_id
        if old == new or step.has(extension.LEAVE_CLUSTER):
            return
        if old and new:
            change = f"changed leader from {self._id(old)} to {self._id(new)}"
        else:
            change = f"elected leader {self._id(new)}" if new else f"lost leader {self._id(old)}"
        self.write(me, "info", _RAFT, f"raft.node: {self._id(me)} {change} at term {step.term}")

    # Members

    def _apply_committed(self, step):
        me, state = step.me, step.after
        if state.commit_index <= step.before.commit_index:
            return
        self._commits[me] = max(self._commits[me], state.commit_index)
        committed = [
            configuration
            for index, configuration in state.log.configurations
            if index <= state.commit_index
        ]
        for number, configuration in enumerate([self._first, *committed]):
            if number >= len(self._applied[me]):
                self._apply(me, configuration, is_news=number > 0)
        if me not in self._published:
            self._published.add(me)
            attributes = (
                f"{{Name:{self.identities[me].name} ClientURLs:[http://198.51.100.{me}:2379]}}"
            )
            fields = self._local(me) | {
                "local-member-attributes": attributes,
                "cluster-id": self._cluster,
            }
            self.write(
                me, "info", _SERVER, "published local member to cluster through raft", fields
            )

    def _apply(self, me, configuration, *, is_news=False):
        old = set(self._applied[me][-1].members if self._applied[me] else ())
        self._applied[me].append(configuration)
        local = {"cluster-id": self._cluster} | self._local(me)
        if old:
            self._switch(me, configuration.voters, configuration.learners)
        for count, added in enumerate(sorted({*configuration.members} - old), 1):
            if not old:
                self._switch(me, configuration.voters[:count], ())
            fields = {"added-peer-id": self._id(added), "added-peer-peer-urls": [self._url(added)]}
            self.write(me, "info", _MEMBERS, "added member", local | fields)
            if is_news:
                self._confirm(me, "ConfChangeAddLearnerNode", "added", added)
        for removed in sorted(old - {*configuration.members}):
            fields = {
                "removed-remote-peer-id": self._id(removed),
                "removed-remote-peer-urls": [self._url(removed)],
            }
            self.write(me, "info", _MEMBERS, "removed member", local | fields)
            if removed != me:
                self._close_streams(me, removed)
                self.view.expelled.add((me, removed))
            if is_news:
                self._confirm(me, "ConfChangeRemoveNode", "removed", removed)

    def _switch(self, me, voters, learners):
        def numbers(servers):
            return " ".join(map(str, sorted(self.identities[server].number for server in servers)))

        more = f" learners=({numbers(learners)})" if learners else ""
        self._raft(me, f"switched to configuration voters=({numbers(voters)}){more}")

    def _confirm(self, me, change, kind, other):
        self.truth.add_event(kind, other, self.view.now)
        if self.view.server(me).leader_id == me:
            fields = {"raft-conf-change": change, "raft-conf-change-node-id": self._id(other)}
            self.write(
                me,
                "info",
                _SERVER,
                "applied a configuration change through raft",
                self._local(me) | fields,
            )
