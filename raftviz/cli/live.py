"""The commands for real clusters, such as ``raftviz live`` and ``raftviz put``."""

import contextlib
import itertools
import signal
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

import click

from raftviz.cli.option_types import IntRange, json_option
from raftviz.cli.output import exit_on, exit_with_error, print_json
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.live import admin
from raftviz.live.client import BlockingClient, ResultUnknown, Unavailable
from raftviz.live.cluster import ClusterError, LiveCluster
from raftviz.live.database import DatabaseError
from raftviz.live.folder import Folder, FolderError, create_or_open, open_folder
from raftviz.live.replacement import remaining_data, replace_server, replacement_advice
from raftviz.live.restarts import Restarts
from raftviz.live.settings import live_settings, with_options
from raftviz.raft.addresses import name, names
from raftviz.system.input_errors import did_you_mean
from raftviz.system.platforms.open_files import raise_limit
from raftviz.system.platforms.pausing import STOP_SIGNALS
from raftviz.system.plurals import counted
from raftviz.system.terminal_command import terminal_command

NO_VALUE = 1
"""The exit code of ``raftviz get`` if the key has no value."""

ALL_STOPPED = 1
"""The exit code of ``raftviz live`` if all servers have stopped by themselves."""

_START_S = 3.0
"""How long a command such as ``raftviz put`` waits for a cluster that is just starting."""

_CHECK_S = 0.3
"""The time between two checks whether a server has stopped or the leader has changed."""

_folder_option = click.option(
    "--dir",
    "path",
    required=True,
    metavar="PATH",
    type=click.Path(path_type=Path),
    help="The cluster's folder.",
)

_ANY_TEXT = {"ignore_unknown_options": True}
"""Lets a command accept keys and values that begin with one hyphen, such as -5."""


class _ClusterCommand(click.Command):
    """A command that reports each misspelled option, even if it accepts other words with a hyphen."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Raise UsageError for an unknown option. After the word ``--``, there are no options."""
        options = [name for parameter in self.get_params(ctx) for name in parameter.opts]
        for word in itertools.takewhile(lambda word: word != "--", args):
            option = word.partition("=")[0]
            if option.startswith("--") and option not in options:
                # Without the hyphens, only similar names are suggested.
                names = [known.removeprefix("--") for known in options]
                near = did_you_mean(option[2:], names, prefix="--")
                raise click.UsageError(f"No such option: {option}{near}", ctx)
        return super().parse_args(ctx, args)


@click.command(cls=_ClusterCommand)
@_folder_option
@click.option(
    "--servers",
    type=IntRange(1, MAX_SERVERS),
    help="The number of servers in a new cluster.  [default: 3]",
)
@click.option(
    "--options",
    metavar="SETTINGS",
    help="Settings for a new cluster, such as “snapshot_every=1000 pipeline=8”. The names are the same as in "
    "scenario files.",
)
@click.option(
    "--no-restart",
    is_flag=True,
    help="Don't restart a server when its process exits.",
)
@click.option(
    "--copy-from",
    "source",
    metavar="PATH",
    type=click.Path(path_type=Path),
    help="Create a new cluster from a stopped cluster's settings and data. This option works even "
    "if most of the stopped cluster's servers have lost their data.",
)
def live(
    path: Path, servers: int | None, options: str | None, source: Path | None, *, no_restart: bool
) -> None:
    """Each server is a separate process that stores its data in PATH. If PATH doesn't exist, a new cluster is
    created there. If PATH already contains a cluster, that cluster is restarted.

    The cluster runs until you press Ctrl+C, and the exit code is then 0. If all the servers stop on their own,
    the exit code is 1.
    """
    raise_limit()
    # All these signals must stop the servers in the same way as Ctrl+C. If a script runs this command in
    # the background, the shell may have disabled Ctrl+C, so enable it again.
    handlers = [signal.signal(number, signal.default_int_handler) for number in STOP_SIGNALS]
    try:
        with exit_on(FolderError, ClusterError):
            if source is not None:
                _copy(source, path)
            folder = _open_or_create(path, servers, options or "")
            with LiveCluster(folder) as cluster:
                leader = cluster.wait_for_leader()
                _print_welcome(folder, leader)
                _report_changes(cluster, leader, restarts=not no_restart)
    except KeyboardInterrupt:
        click.echo(f"\nThe cluster has stopped. Its data is in {path}.")
    else:
        click.echo("All servers have stopped.")
        sys.exit(ALL_STOPPED)
    finally:
        for number, handler in zip(STOP_SIGNALS, handlers, strict=True):
            signal.signal(number, handler)


def _copy(source: Path, path: Path) -> None:
    """Create a cluster with the data of another cluster. If there is an error, print it and exit."""
    if path.is_dir() and any(path.iterdir()):
        exit_with_error(f"{path} isn't empty. Choose a new folder for the copy.")
    try:
        old = open_folder(source)
        create_or_open(path, old.settings, remaining_data(old))
    except DatabaseError as error:
        exit_with_error(f"can't copy the cluster: {error}")


def _open_or_create(path: Path, servers: int | None, options: str) -> Folder:

    try:
        folder = create_or_open(path, with_options(live_settings(servers or 3), options))
        existing = folder.settings
        if servers not in (None, existing.servers):
            exit_with_error(
                f"the cluster in {path} already has {counted(existing.servers, 'server')}. To start it, leave "
                "out --servers."
            )
        if with_options(existing, options) != existing:
            exit_with_error(
                f"the cluster in {path} has different settings. To start it, leave out --options."
            )
    except ValueError as error:
        exit_with_error(f"invalid --options: {error}")
    return folder


def _print_welcome(folder: Folder, leader: int) -> None:
    where = "--dir", folder.path
    click.echo(
        f"The cluster in {folder.path} is running with {counted(folder.settings.servers, 'server')}, and "
        f"{name(leader)} is the leader.\n"
        "Try these commands in another terminal:\n\n"
        f"  {terminal_command('put', 'city', 'Berlin', *where)}\n"
        f"  {terminal_command('get', 'city', *where)}\n"
        f"  {terminal_command('status', *where)}\n\n"
        "Press Ctrl+C to stop the cluster."
    )


def _report_changes(cluster: LiveCluster, leader: int, *, restarts: bool) -> None:
    """Print when a server stops or the leader changes, and start servers again if ``restarts`` is true.

    Return when all servers have stopped and none of them starts again.
    """
    watched = Restarts(cluster, after_crash=restarts, after_error=restarts)
    while True:
        for message in watched.check():
            click.echo(message)
        if not cluster.is_running and not watched.is_waiting:
            return
        found = admin.find_leader(cluster.folder)
        if found not in (0, leader):
            leader = found
            click.echo(f"{name(leader)} is now the leader.")
        time.sleep(_CHECK_S)


@click.command(cls=_ClusterCommand, context_settings=_ANY_TEXT)
@click.argument("key")
@click.argument("value")
@_folder_option
def put(key: str, value: str, path: Path) -> None:
    """Start the cluster with the “live” command first. If KEY already has a value, VALUE replaces the
    old value.

    If KEY or VALUE starts with two hyphens, add -- before KEY, as in “put --dir PATH -- KEY VALUE”.
    """
    with _client(path) as client:
        client.put(key, value)


@click.command(cls=_ClusterCommand, context_settings=_ANY_TEXT)
@click.argument("key")
@_folder_option
def get(key: str, path: Path) -> None:
    """The exit code is 1 if KEY has no value."""
    with _client(path) as client:
        value = client.get(key)
    if value is None:
        click.echo(f"raftviz: “{key}” has no value", err=True)
        sys.exit(NO_VALUE)
    click.echo(value)


@click.command(cls=_ClusterCommand, context_settings=_ANY_TEXT)
@click.argument("key")
@_folder_option
def delete(key: str, path: Path) -> None:
    """It isn't an error if KEY has no value."""
    with _client(path) as client:
        client.delete(key)


@contextlib.contextmanager
def _running_cluster(path: Path) -> Iterator[Folder]:
    """Yield the folder of a running cluster. If there is an error, print it and exit."""
    try:
        folder = open_folder(path)
        end = time.monotonic() + _START_S
        while not admin.is_running(folder):
            if time.monotonic() > end:
                if any(server.role != "stopped" for server in admin.read_status(folder)):
                    break  # the servers are still starting
                exit_with_error(
                    f"the cluster in {path} isn't running. Start it with: "
                    + terminal_command("live", "--dir", path)
                )
            time.sleep(0.1)
        yield folder
    except (admin.Unreachable, Unavailable) as error:
        exit_with_error(
            f"{error}. To see which servers are running, use: {terminal_command('status', '--dir', path)}"
        )
    except (FolderError, ResultUnknown, ValueError) as error:
        exit_with_error(str(error))


@contextlib.contextmanager
def _client(path: Path) -> Iterator[BlockingClient]:
    """Yield a client of the cluster in a folder. If there is an error, print it and exit."""
    with _running_cluster(path) as folder, BlockingClient(folder) as client:
        yield client


@click.command(cls=_ClusterCommand)
@click.argument("servers", nargs=-1)
@_folder_option
def members(servers: tuple[str, ...], path: Path) -> None:
    """For example, “members S1 S2 S4” makes those three servers the only voters. Without SERVERS,
    raftviz prints the current voters.
    """
    with _running_cluster(path) as folder:
        if servers:
            admin.change_members(folder, _numbers_of(folder, servers))
        click.echo(" ".join(map(name, admin.read_voters(folder))))
        change = admin.read_members_change(folder)
        if change:
            click.echo(
                f"A membership change is in progress. Right now, the members are {change}.",
                err=True,
            )


@click.command(cls=_ClusterCommand)
@click.argument("server")
@_folder_option
def replace(server: str, path: Path) -> None:
    """The cluster must be running. raftviz removes SERVER from the cluster. Then an empty server with
    the same name joins the cluster and gets all the data from the leader.
    """
    with _running_cluster(path) as folder:
        (number,) = _numbers_of(folder, [server])
        replace_server(folder, number)
        click.echo(f"{name(number)} has joined the cluster as a new member and has all the data.")


def _numbers_of(folder: Folder, servers: Sequence[str]) -> list[int]:
    """Return the numbers of servers that the user has named. If a name is unknown, print an error and exit."""
    numbers = {name(server).lower(): server for server in folder.servers}
    for server in servers:
        if keyword(server) not in numbers:
            exit_with_error(f"unknown server “{server}”. Choose from {names(folder.servers)}.")
    return [numbers[keyword(server)] for server in servers]


@click.command(cls=_ClusterCommand)
@_folder_option
@json_option
def status(path: Path, *, json_wanted: bool) -> None:
    """The table lists each server's process ID, role, term, and commit index. The “votes” column shows
    which servers are voting members. A dash means the value is unknown. For example, the commit
    index can be unknown because a server doesn't store it on disk.
    """
    with exit_on(FolderError):
        folder = open_folder(path)
    servers = admin.read_status(folder)
    if json_wanted:
        fields = ("id", "pid", "role", "current_term", "commit_index", "is_voter", "problem")
        print_json(
            {"servers": [{key: getattr(server, key) for key in fields} for server in servers]}
        )
        return
    click.echo("server  votes   process  role           term  commit index")
    votes = {None: "–", True: "yes", False: "no"}
    for server in servers:
        term, index = (
            "–" if number is None else number
            for number in (server.current_term, server.commit_index)
        )
        click.echo(
            f"{name(server.id):6}  {votes[server.is_voter]:5}  {server.pid or '–':>8}  {server.role:13}  "
            f"{term:>4}  {index:>12}"
        )
    for server in servers:
        if server.rejected:
            click.echo(
                f"{name(server.id)} closed {counted(server.rejected, 'connection')} after receiving invalid "
                f"data. Most recent error: {server.last_rejection}."
            )
        if server.problem:
            click.echo(f"{name(server.id)} can't run: {server.problem}.")
    if lost := [server.id for server in servers if server.is_lost]:
        click.echo(replacement_advice(path, admin.last_known_voters(folder), lost))
    elif all(server.role == "stopped" for server in servers):
        click.echo(
            f"The cluster isn't running. Start it with: {terminal_command('live', '--dir', path)}"
        )
