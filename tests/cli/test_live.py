"""Test the commands for real clusters. Only these tests start the processes of ``raftviz live``."""

import json
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from raftviz.cli import commands as cli
from raftviz.cli import live
from raftviz.live.folder import create_or_open, open_folder
from raftviz.live.settings import live_settings, with_options
from raftviz.system.platforms import IS_WINDOWS
from raftviz.system.terminal_command import terminal_command

SERVER_KEYS = ["id", "pid", "role", "current_term", "commit_index", "is_voter", "problem"]
"""The keys of a server in JSON. Other programs read them, so their names must not change."""

OPTIONS = "election_timeout=300..600ms heartbeat=50ms"
"""Short timeouts, so that a cluster soon has a leader."""

PROGRAM = """
import os, signal, sys, threading, time
from raftviz.cli.entry_point import main

def interrupt(file):
    while not os.path.exists(file):
        time.sleep(0.1)
    signal.raise_signal(signal.SIGINT)

threading.Thread(target=interrupt, args=[os.path.join(sys.argv[3], "interrupt")], daemon=True).start()
main()
"""
"""Runs raftviz, and acts like Ctrl+C when a file appears. Windows can send this key only through a console."""


def run(*arguments: str) -> Result:
    return CliRunner().invoke(cli.main, arguments)


def status(path: str) -> list[dict[str, object]]:
    found = json.loads(run("status", "--dir", path, "--json").stdout)
    assert list(found) == ["servers"]
    servers: list[dict[str, object]] = found["servers"]
    return servers


@contextmanager
def running_cluster(clone: Path, path: str) -> Iterator["subprocess.Popen[str]"]:
    """Run ``raftviz live`` until the end of the test. The cluster has a leader."""
    command = [sys.executable, "-c", PROGRAM, "live", "--dir", path, "--options"]
    with subprocess.Popen(
        [*command, OPTIONS],
        cwd=clone,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as process:
        try:
            assert process.stdout is not None
            for line in process.stdout:
                if "Ctrl+C" in line:
                    break
            yield process
        finally:
            process.kill()


@pytest.fixture
def path(tmp_path: Path) -> str:
    return str(tmp_path / "cluster")


@pytest.mark.long
def test_a_cluster_is_used_from_the_command_line(clone: Path, path: str) -> None:
    with running_cluster(clone, path) as process:
        assert run("put", "home town", "a = 1", "--dir", path).exit_code == 0
        assert run("get", "home town", "--dir", path).stdout == "a = 1\n"
        assert run("put", "number", "-5", "--dir", path).exit_code == 0
        assert run("get", "number", "--dir", path).stdout == "-5\n"
        assert run("delete", "number", "--dir", path).exit_code == 0
        missing = run("get", "number", "--dir", path)
        assert (missing.exit_code, missing.stdout) == (1, "")

        servers = status(path)
        assert [list(server) for server in servers] == [SERVER_KEYS] * 3
        assert [server["role"] for server in servers].count("leader") == 1

        second = run("live", "--dir", path)
        assert second.exit_code == 2
        assert path in second.output

        if IS_WINDOWS:
            Path(path, "interrupt").touch()
        else:
            process.send_signal(signal.SIGTERM)
        assert process.wait(30) == 0
    stopped = status(path)
    assert {server["pid"] for server in stopped} == {None}
    assert {server["role"] for server in stopped} == {"stopped"}
    assert stopped[0]["current_term"] == servers[0]["current_term"]
    assert stopped[0]["commit_index"] is None


@pytest.mark.long
def test_a_server_without_data_is_replaced_while_the_others_work(clone: Path, path: str) -> None:
    quick = with_options(live_settings(3), OPTIONS)
    create_or_open(Path(path), quick).database_path(3).unlink()

    with running_cluster(clone, path):
        assert run("put", "city", "Berlin", "--dir", path).exit_code == 0
        listed = run("status", "--dir", path).stdout
        assert "raftviz replace S3" in listed
        assert run("replace", "S3", "--dir", path).exit_code == 0
        replaced = status(path)[2]
        assert (replaced["is_voter"], replaced["problem"]) == (True, "")


@pytest.mark.long
def test_a_cluster_without_a_majority_names_the_damage_and_its_data_can_be_copied(
    path: str,
) -> None:
    folder = create_or_open(Path(path), live_settings(3))
    for server in (1, 2):
        folder.database_path(server).unlink()

    refused = run("live", "--dir", path)

    assert refused.exit_code == 2
    copy = terminal_command("live", "--dir", f"{path}-copy", "--copy-from", path)
    assert copy in refused.output
    assert str(folder.database_path(1)) in refused.output
    assert copy in run("status", "--dir", path).output


@pytest.mark.slow
def test_the_servers_stop_if_the_program_that_started_them_is_killed(
    clone: Path, path: str
) -> None:
    with running_cluster(clone, path) as process:
        pids = [server["pid"] for server in status(path)]
        process.kill()
        process.wait()
    while any(server["pid"] for server in status(path)):
        pass

    assert None not in pids
    open_folder(Path(path)).lock().close()  # another program can use the folder now


@pytest.mark.slow
def test_a_client_says_that_the_cluster_is_not_running(
    path: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live, "_START_S", 0)
    create_or_open(Path(path), live_settings(3))

    for command in (["get", "x"], ["members"], ["members", "S1"]):
        refused = run(*command, "--dir", path)
        assert refused.exit_code == 2
        assert "raftviz live" in refused.output


@pytest.mark.parametrize(
    ("command", "option", "suggestion"),
    [
        (["put", "city", "Berlin", "--dirr", "cluster"], "--dirr", "--dir"),
        (["get", "city", "--dir", "cluster", "--json"], "--json", ""),
        (["members", "--add", "S3", "--dir", "cluster"], "--add", ""),
    ],
)
def test_an_unknown_option_is_named(command: list[str], option: str, suggestion: str) -> None:
    refused = run(*command)

    assert refused.exit_code == 2
    message = refused.output.splitlines()[-1]
    assert option in message
    assert ("“--" in message) is bool(suggestion)
    assert suggestion in message


def test_a_key_after_two_hyphens_can_look_like_an_option(path: str) -> None:
    refused = run("get", "--dir", path, "--", "--json")

    assert path in refused.output


def test_without_a_cluster_the_commands_name_the_folder(path: str) -> None:
    for command in (["put", "x", "1"], ["get", "x"], ["delete", "x"], ["status"]):
        refused = run(*command, "--dir", path)
        assert refused.exit_code == 2
        assert path in refused.output


@pytest.mark.parametrize("options", ["loss=5%", "snapshots=5", "members=9"])
def test_invalid_options_create_no_cluster(path: str, options: str) -> None:
    assert run("live", "--dir", path, "--options", options).exit_code == 2
    assert not Path(path).exists()
