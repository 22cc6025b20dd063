"""Tests that the tables of fields contain each attribute of servers, clients and the network."""

from typing import get_args

import pytest

from raftviz.core.recordings.server_changes import KEYS
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.host import Disk, Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.server_fields import CLIENT_FIELDS, NETWORK_FIELDS, SERVER_FIELDS
from raftviz.raft.extensions.leader_tasks import LeaderTasks
from raftviz.raft.server import Persistent, Role, Server
from raftviz.system.class_fields import fields_of

PATHS = {field.path for field in SERVER_FIELDS.values()}
WITHOUT_FIELD = {
    "id",
    "server",
    "disk",
    "timer_from_us",
    "timer_cause",
    "heard_us",
    "round",
    "open_requests",
    "padding",
}
"""The attributes that belong to another field, or that no user sees."""


def names(kind: type) -> set[str]:
    return {*fields_of(kind)} - WITHOUT_FIELD


@pytest.mark.parametrize(
    ("owner", "kind"),
    [
        ("", Host),
        ("disk.", Disk),
        ("disk.durable.", Persistent),
        ("server.", Server),
        ("server.role.tasks.", LeaderTasks),
        *(("server.role.", role) for role in get_args(Role)),
    ],
)
def test_each_attribute_of_a_server_is_a_field(owner: str, kind: type) -> None:
    missing = {name for name in names(kind) if not any(p.startswith(owner + name) for p in PATHS)}
    assert missing == set()


def test_each_attribute_of_clients_and_the_network_is_a_field() -> None:
    assert names(Client) == set(CLIENT_FIELDS)
    assert names(Network) == set(NETWORK_FIELDS)


def test_recordings_contain_each_field_of_a_server() -> None:
    parts = ("server.log.", "server.role.tasks.", "disk.durable.")
    stored = {name for name, field in SERVER_FIELDS.items() if not field.path.startswith(parts)}
    assert stored <= KEYS
