"""The lines in which etcd 3.5 reports on its connections, and lines that are not about Raft."""

from collections import defaultdict

from tests.extras.report.simulated_logs.cluster_view import SECOND
from tests.extras.report.simulated_logs.program_log import ProgramLog

_STREAM = "rafthttp/stream.go:421"
_STATUS = "rafthttp/peer_status.go:66"

_NOISE = (
    ("info", "mvcc/index.go:214", "compact tree index", {"revision": 812}),
    ("warn", "v3rpc/interceptor.go:197", "request stats",
     {"time spent": "402.1ms", "remote": "198.51.100.7:53936", "request content": 'key:"/locks/leader" '}),
    ("warn", "etcdserver/util.go:170", "apply request took too long",
     {"took": "131.4ms", "expected-duration": "100ms", "prefix": "read-only range ",
      "request": 'key:"/registry/leases/kube-system/election" '}),
    ("warn", "embed/config_logging.go:170", "rejected connection on client endpoint",
     {"remote-addr": "198.51.100.7:40112", "server-name": "", "error": "EOF"}),
)  # fmt: skip


class EtcdConnections(ProgramLog):
    """The part of the logs of etcd that does not come from its Raft library."""

    def __init__(self, view, truth, chance):
        super().__init__(view, truth, chance)
        self._first = view.world.cluster.configuration
        self._applied = defaultdict(list)
        """For each server, the changes of the members that it has applied."""
        self._active = set()
        """The pairs of servers with a connection, according to the first one."""
        self._failing_since = {}
        self._probed = {}

    def _id(self, server):
        return self.identities[server].hex if server else "0"

    def _url(self, server):
        return f"http://{self.identities[server].address}"

    def _local(self, me):
        return {"local-member-id": self._id(me)}

    def _peers(self, me):
        members = (self._applied[me] or [self._first])[-1].members
        return [other for other in members if other != me]

    def _close_streams(self, me, other):
        peer = {"remote-peer-id": self._id(other)}
        self.write(me, "info", "rafthttp/peer.go:330", "stopping remote peer", peer)
        if (me, other) in self._active:
            fields = {"stream-writer-type": "stream Message"} | peer
            self.write(
                me, "warn", _STREAM, "closed TCP streaming connection with remote peer", fields
            )
            self._lose(me, other, "context canceled")
        self.write(me, "info", "rafthttp/peer.go:335", "stopped remote peer", peer)

    def _lose(self, me, other, error):
        self._active.discard((me, other))
        peer = self._id(other)
        fields = (
            {"stream-reader-type": "stream Message"}
            | self._local(me)
            | {"remote-peer-id": peer, "error": error}
        )
        self.write(me, "warn", _STREAM, "lost TCP streaming connection with remote peer", fields)
        fields = {"peer-id": peer, "error": f"failed to read {peer} on stream Message ({error})"}
        self.write(
            me, "warn", _STATUS, "peer became inactive (message send to peer failed)", fields
        )

    def poll(self, me):
        """Write what a running server notices about its connections, and lines that are not about Raft."""
        for other in self._peers(me):
            pair, obstacle = (me, other), self.view.obstacle(me, other)
            if obstacle:
                self._notice_failure(pair, obstacle)
                continue
            self._failing_since.pop(pair, None)
            if pair not in self._active:
                self._active.add(pair)
                self.write(me, "info", _STATUS, "peer became active", {"peer-id": self._id(other)})
                fields = (
                    {"stream-reader-type": "stream Message"}
                    | self._local(me)
                    | {"remote-peer-id": self._id(other)}
                )
                self.write(
                    me,
                    "info",
                    _STREAM,
                    "established TCP streaming connection with remote peer",
                    fields,
                )
        if self.chance.random() < 0.06:
            self.write(me, *self.chance.choice(_NOISE))

    def _notice_failure(self, pair, obstacle):
        (me, other), now = pair, self.view.now
        since = self._failing_since.setdefault(pair, now)
        address = self.identities[other].address
        if pair in self._active and obstacle != "timeout":
            self._lose(me, other, "EOF" if obstacle == "removed" else "unexpected EOF")
        elif pair in self._active and now - since > 3 * SECOND:
            self._lose(me, other, f"read tcp 198.51.100.{me}:41522->{address}: i/o timeout")
        elif now - max(since, self._probed.get(pair, 0)) > 4 * SECOND and obstacle != "removed":
            self._probed[pair] = now
            error = "connect: connection refused" if obstacle == "refused" else "i/o timeout"
            fields = {
                "round-tripper-name": "ROUND_TRIPPER_RAFT_MESSAGE", "remote-peer-id": self._id(other),
                "rtt": "0s", "error": f"dial tcp {address}: {error}",
            }  # fmt: skip
            self.write(
                me,
                "warn",
                "rafthttp/probing_status.go:68",
                "prober detected unhealthy status",
                fields,
            )
