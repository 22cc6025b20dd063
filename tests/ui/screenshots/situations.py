"""Situations that the window must show well. Look at them before a release; tests check them.

``python -m tests.ui.screenshots.situations FOLDER`` saves each of them in several sizes; with ``--reference``
instead of a folder, it saves the texts and the small pictures that the tests compare with.
"""

import argparse
from collections.abc import Callable, Iterable
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication

from raftviz.benchmarks.frame import busy_world
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import open_session
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import InstallSnapshotRequest
from raftviz.raft.server import Leader, Persistent, PreCandidate
from raftviz.ui.base.layout_names import PRESENTER
from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme
from raftviz.ui.qapplication import application
from raftviz.ui.screenshot import still_window
from raftviz.ui.shell.main_window import MainWindow
from tests.course import use_sample_course
from tests.ui.screenshots.window_contents import contents_of

SIZE = (1600, 1000)
SIZES = (SIZE, (1366, 768), (1280, 720), (1024, 768))
TEXT_SCALES = (1.0, 1.5)

TWO_LEADERS = """raft 1
title "A vote that was forgotten"
cluster 3 seed=1
variant vote_not_persisted
timeout S1
drop RequestVote S1 -> S3
until leader == S1 within 500ms
partition S1 | S2 S3
crash S2
restart S2
timeout S3
until leaders == 2 within 500ms
run 5ms
"""


def quiet() -> Session:
    return at("quiet-cluster", 1_500)


def split_vote() -> Session:
    session = at("split-vote", None)
    session.seek(session.bookmarks[0].time_us + ms(17))
    return session


def crashed_leader() -> Session:
    session = quiet()
    state = session.moment.state
    leader = next(h.id for h in state.hosts.values() if isinstance(h.server.role, Leader))
    session.dispatch(acts.Crash(leader))
    return played(session, 1_600)


def two_branches() -> Session:
    session = crashed_leader()
    session.seek(session.history.root.time_at(len(session.history.root)))
    return session


def partition() -> Session:
    session = at("partition", None)
    session.seek(session.bookmarks[0].time_us + ms(215))
    return session


def repair() -> Session:
    session = at("figure-7", None)
    session.seek(ms(56))
    return session


def snapshot() -> Session:
    """The leader sends a snapshot to a follower that was isolated."""
    options = Options(snapshot_every=8, chunk=60)
    session = Session.of_settings(Settings(seed=4, requests_us=ms(40), options=options))
    played(session, 600)
    session.dispatch(acts.Crash(2))
    played(session, 1_900)
    session.dispatch(acts.Restart(2))
    restarted_us = session.time_us
    while True:
        session.step()
        for flight in session.moment.state.flights.values():
            is_snapshot = isinstance(flight.message, InstallSnapshotRequest)
            if is_snapshot and flight.sent_us > restarted_us:
                played(session, session.time_us / 1000 + 5)
                return session


def members_change() -> Session:
    """Joint consensus: two servers join, and the leader leaves."""
    session = played(Session.of_settings(Settings(seed=4, members=3)), 600)
    session.dispatch(acts.ChangeMembers((2, 3, 4, 5)))
    while not any(
        known is not None and known.outgoing
        for host in session.moment.state.hosts.values()
        for known in (host.server.log.configuration,)
    ):
        session.step()
    return played(session, session.time_us / 1000 + 5)


def pre_vote() -> Session:
    """A server asks whether it could win an election, because the leader has crashed."""
    session = played(Session.of_settings(Settings(seed=4, options=Options(pre_vote=True))), 600)
    session.dispatch(acts.Crash("leader"))
    while not any(
        isinstance(host.server.role, PreCandidate) for host in session.moment.state.hosts.values()
    ):
        session.step()
    session.advance_to(session.time_us + ms(17))
    return session


def violation() -> Session:
    session = Session.of_scenario(parse_scenario(TWO_LEADERS))
    fell = next(v for v in session.checker.violations if v.property is ELECTION_SAFETY)
    session.seek_event(fell.event)
    return session


def long_logs() -> Session:
    """Logs with 100,000 entries. Some servers lack the last entries."""
    # Use a snapshot for most of the entries, because reading and checking all of them would take seconds.
    first = 100_000 - 1_000
    entries = (Entry(i, 1 + i // 30_000, Command(f"x={i % 97}")) for i in range(first + 1, 100_001))
    log = Log(entries, first, 1 + first // 30_000)
    start = {server: Persistent(4, 0, log) for server in range(1, 6)}
    session = Session.of_settings(Settings(seed=3, requests_us=ms(25), start=start))
    return played(session, 700)


def crowd() -> Session:
    world = busy_world(9, 200)
    session = Session(world.history, Checker(world.history), "Nine servers, 200 messages")
    session.seek(world.time_us)
    return session


def at(name: str, at_ms: float | None) -> Session:
    session = open_session(name)
    if at_ms is not None:
        session.seek(ms(at_ms))
    return session


def played(session: Session, until_ms: float) -> Session:
    while session.time_us < ms(until_ms):
        session.step()
    return session


def as_it_is(window: MainWindow) -> None:
    """Leave the window as it is."""


def with_leader_chosen(window: MainWindow) -> None:
    state = window.controller.session.moment.state
    leads = max(state.hosts.values(), key=lambda host: host.server.current_term)
    window.controller.select(PickedServer(leads.id))


def compared(window: MainWindow) -> None:
    session = window.controller.session
    window.compare.compare_with(next(b for b in session.history.visible if b is not session.branch))


def asked_why(window: MainWindow) -> None:
    with_leader_chosen(window)
    window.command_actions["why"].trigger()


def asked_how_likely(window: MainWindow) -> None:
    """The futures of the first election, with fewer runs than users get."""
    view = window.context.open_panel("futures")
    view.form.runs.setItemData(1, 20)
    window.command_actions["how-likely"].trigger()
    while view.job.runs:
        view.job.look()


def taught(window: MainWindow) -> None:
    """A lesson with an open question."""
    window.lessons.open("a-leader-falls")
    steps = window.lessons.run.lesson.steps
    window.lessons.steps.go(next(at for at, step in enumerate(steps) if at and step.predictions))


def presented(window: MainWindow) -> None:
    theme = window.theme
    window.layouts.choose(PRESENTER)
    window.showNormal()
    window.resize(*SIZE)
    if theme.dark:
        window.looks.wear(theme)


def welcomed(window: MainWindow) -> None:
    window.home.show()
    window.home.page.cluster.controller.pause()


SITUATIONS: dict[str, tuple[Callable[[], Session], Callable[[MainWindow], None]]] = {
    "first-start": (quiet, welcomed),
    "election": (split_vote, as_it_is),
    "partition": (partition, as_it_is),
    "crashed-leader": (crashed_leader, with_leader_chosen),
    "violation": (violation, as_it_is),
    "comparison": (two_branches, compared),
    "lesson-question": (quiet, taught),
    "why": (quiet, asked_why),
    "futures": (quiet, asked_how_likely),
    "nine-servers-200-messages": (crowd, as_it_is),
    "presenter": (quiet, presented),
    "repair-of-a-follower": (repair, with_leader_chosen),
    "snapshot": (snapshot, as_it_is),
    "100000-entries": (long_logs, as_it_is),
    "members-change": (members_change, as_it_is),
    "pre-vote": (pre_vote, as_it_is),
}
"""The session and the actions in the window, by the name of the situation."""


def window_of(name: str, theme: Theme) -> MainWindow:
    """The window in a situation."""
    begin, do = SITUATIONS[name]
    session = begin()
    window = still_window(session, theme, SIZE)
    session.seek(session.time_us)
    do(window)
    window.mode_hint.hide()  # it would disappear by itself
    window.controller.refresh()
    settle()
    return window


def settle() -> None:
    """Process the size changes of nested layouts."""
    for _ in range(5):
        QApplication.processEvents()


def enlarge_text(window: MainWindow, scale: float) -> None:
    if window.looks.preferences.text_scale != scale:
        window.looks.preferences.text_scale = scale
        window.looks.wear(window.theme)
    settle()


PICTURES = {
    "first-start": LIGHT,
    "partition": LIGHT,
    "presenter": LIGHT,
    "lesson-question": LIGHT,
    "comparison": DARK,
}
"""The themes of the reference images, one for each layout. Git keeps each version of an image, so keep them few."""


def file_name(name: str, theme: Theme) -> str:
    return f"{name}-{theme.name}.png"


def save_all(folder: Path, names: Iterable[str]) -> None:
    """Save every situation at all sizes, in both themes, and with larger text."""
    application(screen=False)
    folder.mkdir(parents=True, exist_ok=True)
    for name in names:
        window = window_of(name, LIGHT)
        for wide, high in SIZES:
            for scale in TEXT_SCALES:
                window.resize(wide, high)
                enlarge_text(window, scale)
                text = "" if scale == 1 else f"-{scale:.0%}"
                window.grab().save(str(folder / f"{name}-{wide}x{high}{text}.png"))
        window.resize(*SIZE)
        enlarge_text(window, 1.0)
        window.looks.wear(DARK)
        settle()
        window.grab().save(str(folder / file_name(name, DARK)))
        window.filing.let_go()
        window.close()


def save_references(names: Iterable[str]) -> None:
    """Save the reference texts and images."""
    application(screen=False)
    for name in names:
        window = window_of(name, LIGHT)
        (REFERENCE / f"{name}.txt").write_text(contents_of(window), encoding="utf-8", newline="\n")
        if theme := PICTURES.get(name):
            small_picture(window, theme).save(str(REFERENCE / file_name(name, theme)))
        window.filing.let_go()
        window.close()


def small_picture(window: MainWindow, theme: Theme) -> QImage:
    """Return an image of the window in a theme, with the width of the reference images."""
    window.looks.wear(theme)
    settle()
    smoothly = Qt.TransformationMode.SmoothTransformation
    return window.grab().toImage().scaledToWidth(REFERENCE_WIDTH, smoothly)


REFERENCE = Path(__file__).parent / "reference"
REFERENCE_WIDTH = 320


def main() -> None:
    parser = argparse.ArgumentParser(description="Save screenshots of all situations.")
    parser.add_argument("folder", type=Path, nargs="?", help="the folder to save them in")
    parser.add_argument("--only", nargs="+", choices=SITUATIONS, default=list(SITUATIONS))
    parser.add_argument("--reference", action="store_true", help="update the files of the tests")
    given = parser.parse_args()
    if given.reference:
        use_sample_course()
        save_references(given.only)
    elif given.folder is not None:
        save_all(given.folder, given.only)
    else:
        parser.error("name a folder, or use --reference")


if __name__ == "__main__":
    main()
