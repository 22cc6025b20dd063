"""How to start and to ask etcd, Vault and Nomad. They listen and connect only on the loopback interface."""

import json
import signal
import subprocess
import uuid
from typing import Any

from tests.extras.report.real_clusters.cluster import FIRST_MEMBERS, HOST, Cluster, patiently


class Etcd(Cluster):
    """etcd 3.5 or later."""

    programs = ("etcd", "etcdctl")
    logged = (*Cluster.logged, "slow_disk", "lost_data")

    def _url(self, name: str, port: int) -> str:
        return f"http://{HOST}:{self.ports[name][port]}"

    def _control(self, name: str, *words: str) -> Any:
        command = ["etcdctl", f"--endpoints={self._url(name, 0)}", "-w", "json", *words]
        told = subprocess.run(command, env=self.environment, capture_output=True, check=True).stdout
        return json.loads(told) if told.startswith((b"{", b"[")) else told

    def _status(self, name: str) -> Any:
        return self._control(name, "endpoint", "status")[0]["Status"]

    def _id(self, name: str) -> str:
        return f"{self._status(name)['header']['member_id']:x}"

    def command(self, name: str) -> list[str]:
        members = dict.fromkeys((*FIRST_MEMBERS, name))
        options = {
            "name": name,
            "data-dir": self.data / name,
            "listen-client-urls": self._url(name, 0),
            "advertise-client-urls": self._url(name, 0),
            "listen-peer-urls": self._url(name, 1),
            "initial-advertise-peer-urls": self._url(name, 1),
            "initial-cluster": ",".join(f"{member}={self._url(member, 1)}" for member in members),
            "initial-cluster-state": "existing" if self.leaders else "new",
        }
        return ["etcd", *(f"--{option}={value}" for option, value in options.items())]

    def led_term(self, name: str) -> int | None:
        told = self._status(name)
        return told["raftTerm"] if told.get("leader") == told["header"]["member_id"] else None

    def write(self, leader: str) -> None:
        self._control(leader, "put", "key", "value")

    def transfer(self, leader: str, successor: str) -> None:
        self._control(leader, "move-leader", self._id(successor))

    def add(self, leader: str, name: str) -> None:
        url = f"--peer-urls={self._url(name, 1)}"
        patiently(lambda: self._control(leader, "member", "add", name, url))
        self.start(name)

    def remove(self, leader: str, name: str) -> None:
        member = self._id(name)
        patiently(lambda: self._control(self.others(name)[0], "member", "remove", member))
        self.note("stopped", name)
        self.running[name].wait(30)
        del self.running[name]


class Vault(Cluster):
    """Vault with its integrated storage."""

    programs = ("vault",)
    _key = _token = ""

    def _call(self, name: str, path: str, body: object = None) -> Any:
        return self.ask(name, f"/v1/sys/{path}", body, Authorization=f"Bearer {self._token}")

    def command(self, name: str) -> list[str]:
        api, raft, _ = (f"{HOST}:{port}" for port in self.ports[name])
        storage = {
            "path": str(self.data / name),
            "node_id": name,
            "performance_multiplier": "1",
            "autopilot_reconcile_interval": "3s",
        }
        settings = {
            "storage": {"raft": storage},
            "listener": {"tcp": {"address": api, "cluster_address": raft, "tls_disable": True}},
            "api_addr": f"http://{api}",
            "cluster_addr": f"https://{raft}",
            "disable_mlock": True,
            "log_format": "json" if self.is_json else "standard",
        }
        file = self.data / f"{name}.json"
        file.write_text(json.dumps(settings))
        return ["vault", "server", f"-config={file}"]

    def begin(self) -> None:
        first, *others = FIRST_MEMBERS
        super().start(first)
        shares = {"secret_shares": 1, "secret_threshold": 1}
        told = patiently(lambda: self.ask(first, "/v1/sys/init", shares))
        self._key, self._token = told["keys"][0], told["root_token"]
        self._call(first, "unseal", {"key": self._key})
        for name in others:
            self.add(self.leader(), name)

    def start(self, *names: str) -> None:
        super().start(*names)
        for name in names:
            if not patiently(lambda name=name: self._call(name, "seal-status"))["initialized"]:
                address = f"http://{HOST}:{self.ports[self.leader(name)][0]}"
                self._call(name, "storage/raft/join", {"leader_api_addr": address})
            self._call(name, "unseal", {"key": self._key})

    def _servers(self, name: str) -> Any:
        return self._call(name, "storage/raft/autopilot/state")["data"]["servers"]

    def led_term(self, name: str) -> int | None:
        if not self._call(name, "leader")["is_self"]:
            return None
        own = self._servers(name)[name]
        return own["last_term"] if own["status"] == "leader" else None

    def transfer(self, leader: str, successor: str) -> None:
        self._call(leader, "step-down", {})

    def add(self, leader: str, name: str) -> None:
        self.note("added", name)
        self.start(name)
        patiently(lambda: self._servers(self.leader())[name]["status"] != "non-voter" or None)

    def remove(self, leader: str, name: str) -> None:
        self._call(leader, "storage/raft/remove-peer", {"server_id": name})
        self.stop(name)


class Nomad(Cluster):
    """Servers of Nomad without clients, because a client asks cloud providers about its computer."""

    programs = ("nomad",)

    def command(self, name: str) -> list[str]:
        others = [f"{HOST}:{self.ports[member][2]}" for member in FIRST_MEMBERS if member != name]
        # The id is the same after the loss of all data.
        (self.data / name / "server").mkdir(exist_ok=True)
        (self.data / name / "server" / "node-id").write_text(self._id(name))
        settings = {
            "name": name,
            "data_dir": str(self.data / name),
            "bind_addr": HOST,
            "advertise": dict.fromkeys(("http", "rpc", "serf"), HOST),
            "ports": dict(zip(("http", "rpc", "serf"), self.ports[name], strict=True)),
            "server": {
                "enabled": True,
                "bootstrap_expect": len(FIRST_MEMBERS),
                "server_join": {"retry_join": others, "retry_interval": "1s"},
            },
            "autopilot": {"cleanup_dead_servers": False, "server_stabilization_time": "1s"},
            "consul": {
                "address": f"unix://{self.data}/no-consul",
                **dict.fromkeys(("auto_advertise", "server_auto_join", "client_auto_join"), False),
            },
            "disable_update_check": True,
            "leave_on_interrupt": True,
            "log_json": self.is_json,
            "log_level": "debug" if self.is_json else "info",
        }
        file = self.data / f"{name}.json"
        file.write_text(json.dumps(settings))
        return ["nomad", "agent", f"-config={file}"]

    @staticmethod
    def _id(name: str) -> str:
        return str(uuid.uuid5(uuid.NAMESPACE_OID, name))

    def led_term(self, name: str) -> int | None:
        told = self.ask(name, "/v1/agent/self")["stats"]["raft"]
        return int(told["term"]) if told["state"] == "Leader" else None

    def write(self, leader: str) -> None:
        self.ask(leader, "/v1/namespace/test", {"Name": "test"})

    def transfer(self, leader: str, successor: str) -> None:
        self.ask(leader, f"/v1/operator/raft/transfer-leadership?id={self._id(successor)}", {})

    def add(self, leader: str, name: str) -> None:
        self.start(name)
        path = "/v1/operator/raft/configuration"
        patiently(lambda: len(self.ask(leader, path)["Servers"]) > len(FIRST_MEMBERS) or None)

    def remove(self, leader: str, name: str) -> None:
        self.stop(name, signal.SIGINT)


PROGRAMS = {"etcd": Etcd, "vault": Vault, "nomad": Nomad}
