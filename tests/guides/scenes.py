"""What the pictures of the guides show. Each scene operates a new window, and returns the widget to show.

Scenes write their files to the current folder.
"""

import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from random import Random
from unittest.mock import patch

import attrs
from click.testing import CliRunner
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QWidget

from raftviz.benchmarks.simulated_class import simulated_work
from raftviz.cli import commands
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Copy, Crash, Elect, ReachVoters, Request
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.extras.check.check import check_program
from raftviz.extras.check.window.target import CheckTarget
from raftviz.raft.cluster import Options
from raftviz.raft.variants import variant_rules
from raftviz.resources import asset_path
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.ui.base.session.arrangement import Place
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.screenshot import image_of
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from raftviz.ui.stories.endings import EndingsView
from raftviz.ui.teaching.homework.grading_job import GradingJob
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule
from tests.extras.check.simulated_program import SimulatedProgram
from tests.extras.report.sample_logs import write_etcd_logs
from tests.guides import animation
from tests.guides.code_blocks import blocks
from tests.guides.rule_pictures import RULE_LINKS, rule_picture
from tests.guides.tables import GUIDES
from tests.teaching.homework import graded_class
from tests.ui.screenshots import situations

SIZE = (1024, 640)

ASSIGNMENT = f"""{graded_class.HEAD}\
- 6 points: [Leader election](lesson:a-leader-falls)
- 4 points: [Split votes](lesson:split-votes)
"""

FIRST_MOVES = """raft 1
cluster 5 seed=1 machine=seats no_op=off
whiteboard on
elect S1 with S2 S3 S4 S5
request book Ann to S1
copy S1 -> S2 S3
"""

FIGURE_8 = """raft 1
cluster 5 seed=1 machine=seats no_op=off answer_only_asked=on
whiteboard on
elect S1 with S2 S3 S4 S5
request book Ann to S1
copy S1 -> S2 S3 S4 S5
crash S1
restart S1
elect S1 with S2 S3 S4 S5
bookmark "start"
request book Bob to S1
copy S1 -> S2
crash S1
elect S5 with S2 S3 S4
request book Dan to S5
crash S5
restart S1
elect S1
elect S1 with S2 S3 S4
copy S1 -> S3
copy S1 -> S2
request book Eve to S1
crash S1
restart S5
elect S5
elect S5 with S2 S3 S4
restart S1
copy S5 -> S1 S2 S3 S4
"""
"""The moves for parts (a) to (d) of Figure 8, which *The whiteboard* shows as a diagram."""

FIRST_BOOKING = """raft 1
cluster 3 seed=1 latency=10..15ms machine=seats no_op=off
until leader within 2s
run 40ms
request "book Ann" to leader
run 130ms
"""

ELECTION = """crash leader
until candidates == 1 within 1s
run 9ms
"""

UNCOMMITTED = """raft 1
cluster 5 seed=4 latency=10..15ms machine=seats no_op=off
timeout S1
until following == 4 and messages == 0 within 1s
request "book Ann" to S1 from C1
run 110ms
crash S3
partition S1 S2 S3 | S4 S5
request "book Bob" to S1 from C2
run 60ms
"""

NUMBER_STYLE = "background: #b5179e; color: white; border-radius: 18px; font: bold 20px"

SKILLS = {"Ada Berg": 1, "Ben Okafor": 0.5, "Chen Wei": 0.8, "Dana Ruiz": 0.6, "Emil Novak": 0.9}


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "The window did not reach the scene."
        QApplication.processEvents()
        time.sleep(0.01)


def run_command(*words: str) -> None:
    commands.main(words, standalone_mode=False)


def open_run(window: MainWindow, name: str, bookmark: str = "") -> None:
    before = window.controller.session
    window.opener.open_path(name)
    wait_until(lambda: window.controller.session is not before)
    window.controller.pause()
    session = window.controller.session
    if bookmark:
        session.seek(next(mark.time_us for mark in session.bookmarks if mark.name == bookmark))
    window.controller.refresh()


def open_dialog(window: MainWindow, command: str) -> QDialog:
    window.update_actions()
    window.command_actions[command].trigger()
    (dialog,) = (dialog for dialog in window.findChildren(QDialog) if dialog.isVisible())
    return dialog


def save_example(guide: str, file: str) -> Path:
    """Save the first block of code in a guide."""
    path = Path(file)
    path.write_text(blocks(GUIDES / f"{guide}.md")[0][1], encoding="utf-8")
    return path


def home(window: MainWindow) -> QWidget:
    situations.welcomed(window)
    return window


def numbered_window(window: MainWindow) -> QWidget:
    """Show an election, with the numbers of the parts that *Getting started* explains."""
    window.resize(*animation.SIZE)
    window.controller.open(Session.of_scenario(parse_scenario(f"{animation.START}{ELECTION}")))
    window.controller.end()
    window.controller.select(PickedServer(4))
    image_of(window)
    frames = window.places.frames
    places = (
        (window.toolbar, 0.25, 0.5),
        (window.canvas, 0.12, 0.25),
        (window.stage.logs, 0.55, 0.36),
        (window.caption_widget, 0.86, 0.5),
        (frames[Place.SELECTION], 0.55, 0.12),
        (frames[Place.HISTORY], 0.88, 0.04),
        (window.play_bar, 0.63, 0.5),
    )
    for number, (part, across, down) in enumerate(places, 1):
        label = QLabel(str(number), window, alignment=Qt.AlignmentFlag.AlignCenter)
        label.setStyleSheet(NUMBER_STYLE)
        label.resize(36, 36)
        center = QPoint(round(across * part.width()), round(down * part.height()))
        label.move(part.mapTo(window, center) - label.rect().center())
        label.show()
    return window


def lesson(window: MainWindow) -> QWidget:
    window.resize(*animation.SIZE)
    window.lessons.open("who-may-lead")
    window.lessons.steps.go(2)
    return window


def challenge(window: MainWindow) -> QWidget:
    """Show a challenge after an ordinary booking, which gives no solution away."""
    window.resize(*animation.SIZE)
    window.lessons.open("the-longest-log-wins")
    session = window.controller.session
    for move in (Elect(1), ReachVoters(1, (2, 3)), Request("book Ann", 1), Copy(1, (2, 3))):
        session.dispatch(move)
        session.finish_move()
    return window


def case(window: MainWindow) -> QWidget:
    """Show a case as it opens, which gives no solution away."""
    window.resize(*animation.SIZE)
    window.lessons.open("who-lost-bobs-seat")
    return window


def whiteboard(window: MainWindow) -> QWidget:
    window.resize(*animation.SIZE)
    Path("moves.raft").write_text(FIRST_MOVES, encoding="utf-8")
    open_run(window, "moves.raft")
    window.controller.end()
    return window


def branches(window: MainWindow) -> QWidget:
    window.resize(1120, 760)  # Both diagrams fit without scrolling.
    session = Session.of_scenario(parse_scenario(f"{animation.START}run 300ms"))
    window.controller.open(session)
    window.controller.end()
    end_us = session.time_us
    session.seek(end_us - ms(290))
    session.dispatch(Crash("leader"))
    situations.played(session, end_us // 1_000)
    situations.compared(window)
    window.controller.end()
    return window


def why_not(window: MainWindow) -> QWidget:
    """Ask why a booking is not committed."""
    window.resize(*animation.SIZE)
    window.controller.open(Session.of_scenario(parse_scenario(UNCOMMITTED)))
    window.controller.end()
    window.context.actions["why"].trigger()
    image_of(window)
    links = window.panels["why"].view.list.links
    next(link for link in links if "isn't Bob's booking committed" in link.text()).click()
    return window


def scenario(window: MainWindow) -> QWidget:
    open_run(window, str(save_example("scenario-language", "my-scenario.raft")), "after the crash")
    return window


def counterexample(window: MainWindow) -> QWidget:
    window.resize(*animation.SIZE)
    open_run(window, "quiet-cluster")
    window.context.show_in_panel("rules", "up_to_date: lastLogIndex >= myLastIndex")
    window.panels["rules"].view.card.evidence.story.moves_link.click()
    return window


def own_rule(window: MainWindow) -> QWidget:
    """Show the end of the attack on a leader that commits entries from earlier terms."""
    window.resize(1280, 720)
    lab, rule = window.lab, "leader_commit_index"
    lab.create_file(Path("my_raft.py").resolve())
    lab.open_exercise(rule)
    lab.keeper.edit(rule, "return max(commit_index, replicated)")
    lab.attack()
    wait_until(lambda: lab.attacks.outcome_of(rule) is not None)
    assert lab.results[rule].harm
    lab.attacks.stage.skip()
    return window


def finding(window: MainWindow) -> QWidget:
    """Show the first finding about a program that votes without comparing the logs."""
    window.resize(*animation.SIZE)
    open_dialog(window, "check-implementation").reject()
    checks, before = window.lab.checks, window.controller.session
    report = check_program(SimulatedProgram(Options(), variant_rules("no_log_check")))
    checks.runs.report = report
    checks.runs.follow(CheckTarget(Path.cwd(), "python3 raft.py"))
    checks.changed.emit()
    checks.watch(report.findings[0])
    wait_until(lambda: window.controller.session is not before)
    window.controller.end()
    return window


def recording(window: MainWindow) -> QWidget:
    open_run(window, str(asset_path("traces") / "two-leaders.jsonl"))
    window.controller.end()
    return window


def log_report(window: MainWindow) -> QWidget:
    window.resize(*animation.SIZE)
    write_etcd_logs(Path.cwd())
    open_run(window, ".")
    window.controller.end()
    image_of(window)
    window.panels["what-happened"].view.list.scrollToTop()
    return window


def slide(window: MainWindow) -> QWidget:
    window.class_plans.open(str(classes_folder() / "figure-8.plan.md"))
    wait_until(lambda: window.class_plans.show.is_visible)
    situations.presented(window)
    window.resize(*SIZE)
    for _part in ("(b)", "(c)"):
        window.class_plans.show.forward()
        wait_until(lambda: not window.controller.session.playback.playing)
    return window


def exam(window: MainWindow) -> QWidget:
    with patch("raftviz.teaching.exams.exam.random_seed", lambda: 1):
        dialog = open_dialog(window, "exam")
    while dialog.exam is None:
        QApplication.processEvents()
    return dialog


def grades(window: MainWindow) -> QWidget:
    plan = Path("week-1.plan.md")
    plan.write_text(ASSIGNMENT, encoding="utf-8")
    job = GradingJob(window.preferences, plan)
    for number, (name, skill) in enumerate(SKILLS.items(), 1001):
        work = {
            item.id: simulated_work(item.lesson_for(str(number)), Random(number), skill)
            for item in job.assignment.items
        }
        submission = graded_class.submission(str(number), name, text=ASSIGNMENT)
        submission = attrs.evolve(submission, evidence=work)
        job.files.append(graded_class.hand_in(Path.cwd(), submission))
    grading = window.homework.grading
    grading.grade(job)
    wait_until(lambda: grading.dialog)
    return grading.dialog


def own_lesson(window: MainWindow) -> QWidget:
    window.lessons.open(str(save_example("writing-lessons", "my-lesson.md")))
    return window


def export(window: MainWindow) -> QWidget:
    window.controller.open(situations.partition())
    return open_dialog(window, "export-dialog")


def python_run(window: MainWindow) -> QWidget:
    exec(save_example("python", "example.py").read_text("utf-8"), {})
    open_run(window, "run.raft")
    return window


def real_cluster(window: MainWindow) -> QWidget:
    before = window.controller.session
    window.live.start(Settings(servers=3))
    wait_until(lambda: window.controller.session is not before)
    session = window.controller.session
    wait_until(
        lambda: all(host.server.commit_index for host in session.moment.state.hosts.values())
    )
    return window


def terminal(window: MainWindow) -> QWidget:
    words = ("run", "leader-crashes")
    output = CliRunner().invoke(commands.main, words).output
    label = QLabel(f"$ raftviz {' '.join(words)}\n{output.rstrip()}", margin=16)
    label.setFont(mono_font(11))
    label.adjustSize()
    return label


def two_endings(window: MainWindow) -> QWidget:
    """Show the diagrams with which the story of a wrong rule ends."""
    window.resize(*animation.SIZE)
    story = of_changed_rule("ack_before_commit", NO_SECRETS)
    endings = EndingsView(window.stage, story, is_slide=False)
    image_of(window)
    endings.cover()
    return endings


def whole_diagram(window: MainWindow, text: str, size: tuple[int, int]) -> QWidget:
    """Show a scenario as one diagram, from its first bookmark if it has one."""
    session = Session.of_scenario(parse_scenario(text))
    window.controller.open(session)
    window.controller.end()
    frame, view = QWidget(), DiagramView(window.looks.theme)
    view.setParent(frame)
    view.resize(*size)
    first = session.bookmarks[0].count if session.bookmarks else 0
    view.show_scopes([DiagramScope(session.moment, first=first, past=first)])
    assert view.sheet.is_whole
    frame.resize(view.width(), round(view.sheet.height) + 6)
    return frame


def diagram(window: MainWindow) -> QWidget:
    return whole_diagram(window, FIRST_BOOKING, (1000, 340))


def figure_8(window: MainWindow) -> QWidget:
    return whole_diagram(window, FIGURE_8, (1900, 470))


SCENES: dict[str, Callable[[MainWindow], QWidget]] = {
    scene.__name__.replace("_", "-"): scene
    for scene in (
        home, numbered_window, lesson, whiteboard, branches, why_not, scenario, counterexample, own_rule, slide, exam, grades, own_lesson, export,
        python_run, real_cluster, terminal,
        finding, recording, log_report, challenge, case, two_endings, diagram, figure_8,
    )
}  # fmt: skip
"""The scenes by the name of their picture."""
SCENES |= {name: partial(rule_picture, name) for name in RULE_LINKS}
