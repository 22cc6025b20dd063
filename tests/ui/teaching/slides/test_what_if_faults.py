"""A what-if differs from its slide only in what the teacher has chosen, and shows only what the class knows."""

from pathlib import Path
from textwrap import indent

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.going_on import QUIET
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.actions.types import Crash, Deliver, Drop
from raftviz.ui.teaching.lessons.polls.answer_rows import AnswerRow
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.what_if.detours import SEVERAL_LOST
from tests.ui.teaching.slides.class_window import next_stop, one_screen, person, resize
from tests.ui.teaching.slides.what_if_bar import bar_of, choose, click, offered, present
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

ELECTION = """cluster 5 seed=1 no_op=off latency=10ms disk=0ms
timeout S1
until leader == S1
until messages == 0
until in_flight(Heartbeat) >= 4
until messages == 0
timeout S4
run 5ms
bookmark "first"
drop RequestVote S4 -> S5
until leader == S4
bookmark "second"
"""
BOOKING = """cluster 3 seed=1 machine=seats no_op=off
whiteboard on
elect S1 with S2 S3
request "book Ann" to S1 from C1
bookmark "first"
copy S1 -> S2 S3
bookmark "second"
"""
BEFORE_RAFT = "hide: terms, votes, commits, roles, timers, heartbeats"
QUESTION = """```{predict} How many followers must acknowledge the booking?
- [ ] Both `believes: commit_needs_all`
- [x] One
- [ ] None `believes: ack_before_commit`
shuffle: no
```
"""


def begin(
    person: Person, folder: Path, run: str, setting: str = "", question: str = ""
) -> SlideShow:
    blocks = (
        "```{stops} bookmarks on-request\nfirst: First.\nsecond: Second.\n```\n"
        f"```{{moment}}\nat: 0 ms\n{setting}\n```\n{question}```{{session}}\nraft 1\n{run}```\n"
    )
    text = f"---\ntitle: A\n---\n\n- 3 min: A slide\n\n{indent(blocks, '  ')}"
    (folder / "faults.plan.md").write_text(text, encoding="utf-8")
    return present(person, "faults", 0, 0, folder)


def ask(person: Person, *titles: str) -> None:
    click(person, "what-if")
    choose(person.window, *titles)


def request_to(person: Person, server: int):
    return selector_of(next(it for it in person.state.flights.values() if it.target == server))


def test_a_server_crashes_from_the_choices(person: Person, tmp_path: Path) -> None:
    begin(person, tmp_path, ELECTION)
    ask(person, "Crash a server…", "Crash S2")
    assert [host.id for host in person.state.hosts.values() if not host.is_up] == [2]


@pytest.mark.parametrize("in_copy", [False, True])
def test_messages_before_the_slide_are_not_offered(
    person: Person, tmp_path: Path, in_copy: bool
) -> None:
    show = begin(person, tmp_path, ELECTION)
    if in_copy:
        show.detours.perform(Crash(1))
    ask(person, "Lost message…")
    titles = [button.text() for button in offered(person.window)]
    choose(person.window, "Other messages…")
    titles += [button.text() for button in offered(person.window)]
    assert all("RequestVote S4" in title for title in titles if "→" in title)


def test_a_long_list_of_choices_stays_on_the_screen(person: Person, tmp_path: Path, qtbot) -> None:
    poll = "```{predict} Who wins?\n- [x] S4\n- [ ] S5\n```\n"
    begin(person, tmp_path, ELECTION.replace("cluster 5", "cluster 9"), "ask: second", poll)
    resize(person, 1024, 600)
    click(person, "what-if")
    card = bar_of(person).choices
    QTest.keyClicks(card, "lost")
    qtbot.waitUntil(lambda: len(card.buttons) > 1)
    QApplication.processEvents()
    assert len(card.buttons) > 5
    assert person.window.rect().contains(card.geometry())


class TestThreeDrops:
    @pytest.fixture
    def show(self, person: Person, tmp_path: Path, request: pytest.FixtureRequest) -> SlideShow:
        request.getfixturevalue("one_screen")
        show = begin(person, tmp_path, ELECTION)
        ask(person, "Lost message…", "RequestVote S4 → S1")
        for server in (2, 3):
            show.detours.perform(Drop(request_to(person, server)))
        QApplication.processEvents()
        return show

    @pytest.mark.usefixtures("show")
    def test_each_has_a_cross(self, person: Person) -> None:
        assert len(person.window.canvas.picture.losses) == 3

    def test_the_title_counts_them(self, show: SlideShow) -> None:
        assert show.detours.title == SEVERAL_LOST.format(3)


@pytest.mark.parametrize(
    "titles", [("Crash a server…", "Crash S2"), ("Lost message…", "RequestVote S4 → S1")]
)
def test_a_request_that_the_slide_drops_does_not_arrive(
    person: Person, tmp_path: Path, titles: tuple[str, ...]
) -> None:
    show = begin(person, tmp_path, ELECTION)
    ask(person, *titles)
    while person.state.hosts[3].server.voted_for != 4:
        show.forward()
    assert person.state.hosts[5].server.voted_for == 1


def test_the_running_clock_also_drops_it(person: Person, tmp_path: Path) -> None:
    show = begin(person, tmp_path, ELECTION)
    show.detours.toggle_clock()
    assert all(flight.target != 5 for flight in person.state.flights.values())


def test_the_teacher_can_deliver_that_request(person: Person, tmp_path: Path) -> None:
    show = begin(person, tmp_path, ELECTION)
    show.detours.perform(Deliver(request_to(person, 5)))
    show.forward()
    assert person.state.hosts[5].server.voted_for == 4


@pytest.mark.parametrize(
    "titles", [("Crash a server…", "Crash S1"), ("A story…", "All the servers crash and restart")]
)
def test_a_slide_before_raft_shows_no_votes_or_commits(
    person: Person, tmp_path: Path, titles: tuple[str, ...]
) -> None:
    show = begin(person, tmp_path, BOOKING, BEFORE_RAFT)
    ask(person, *titles)
    show.forward()
    secrecy = person.session.moment.secrecy
    assert (secrecy.shows("votes"), secrecy.shows_known_commits) == (False, False)


def test_a_hidden_election_takes_no_steps(person: Person, tmp_path: Path) -> None:
    show = begin(person, tmp_path, BOOKING, BEFORE_RAFT)
    show.open(0, -1)
    ask(person, "Crash a server…", "Crash S1")
    show.forward()
    assert QUIET in show.detours.last_words


def test_a_click_on_a_wrong_answer_shows_what_follows(
    person: Person, tmp_path: Path, qtbot
) -> None:
    show = begin(person, tmp_path, BOOKING, "ask: first", QUESTION)
    while not show.detours.is_voting():
        next_stop(person)
    next_stop(person)
    QApplication.processEvents()
    rows = [row for row in person.window.findChildren(AnswerRow) if row.isVisible()]
    QTest.mouseClick(rows[2], Qt.MouseButton.LeftButton)
    qtbot.waitUntil(lambda: "None" in show.detours.title, timeout=60_000)
