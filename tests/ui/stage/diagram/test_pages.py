"""The pages of a run have each event once, and a reader who sees only them finds all evidence."""

import re
from collections import Counter
from itertools import pairwise
from random import Random

import attrs
import pytest

from raftviz.core.changes.change import INTERRUPTIONS
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.session.branch_index import Indexes
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Secrecy, Viewpoint
from raftviz.ui.stage.diagram.events import drawn_events
from raftviz.ui.stage.diagram.events.page_nouns import page_nouns
from raftviz.ui.stage.diagram.layout import pages as cutting
from raftviz.ui.stage.diagram.layout.pages import DiagramPage, PageIndex
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from tests.random_runs import runs
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.picture import picture_of
from tests.ui.stage.diagram.reader import DiagramReader, MissingEvidenceError
from tests.ui.stage.diagram.sheets import (
    after_script,
    labels_of,
    moment_at,
    of_correct_raft,
    sheet_of,
)

SIZES, HEIGHT = DiagramSizes(FixedTypeface()), 450

ALWAYS_DRAWN = {
    *INTERRUPTIONS, Kind.WIN, Kind.STEP_DOWN, Kind.COMMIT, Kind.APPEND, Kind.COPY, Kind.DELETION,
    Kind.INSTALL,
}  # fmt: skip
DRAWN_OR_COUNTED = {Kind.ELECTION, Kind.PRE_ELECTION, Kind.VOTE, Kind.GIVE_UP}

WRITES = "; ".join(f"request x={number} to leader; run 120ms" for number in range(12))
DEPOSED = "partition S1; request x=A to S1; run 500ms; request x=B to S2; heal; run 300ms"
LEADERLESS = "crash S1; crash S2; run 5s"


def end_of(script, cluster="3"):
    start = f"raft 1; cluster {cluster} latency=10ms..10ms seed=1; timeout S1; run 125ms"
    return after_script(f"{start}; {script}".replace("; ", "\n")).moment


def index_of(end):
    return Indexes(PageIndex).of(end.branch)


def pages_of(end, width=1300, *, is_roomy=False, index=None):
    return (index or index_of(end)).fitted_pages(end, (), width, HEIGHT, SIZES, is_roomy=is_roomy)


def sheets_of(end, width=1300, pages=None):
    scopes = (index_of(end).scope_of(page, end) for page in pages or pages_of(end, width))
    return [sheet_of(scope, width=width, height=HEIGHT) for scope in scopes]


def diagram_on(sheet):
    return sheet.panels[0].places.diagram


def read_pages(end, sheets):
    """Check that each event is on one page, and that each page has its evidence. Count the checked results."""
    drawn, gaps, checked = Counter(), set(), Counter()
    for sheet in sheets:
        places, reader = sheet.panels[0].places, DiagramReader(picture_of(sheet))
        oracle.check_covering(places)
        oracle.check_earlier_responses(sheet, places)
        oracle.check_partitions(sheet, places)
        checked += reader.checked
        drawn.update({it.mark.number for it in places.marks if it.signs})
        for placed in places.marks:
            if "failed" in placed.mark.words:
                gaps.update(placed.mark.covered)
        for lane, server in reader.servers.items():
            log = shown_log(places.diagram.scope.end.state.hosts[lane])
            assert (server.compacted, len(server.log)) == (log.snapshot_index, log.last_index)
    assert max(drawn.values()) == 1, "an event is on two pages"
    for number, record in enumerate(end.branch.records(0, end.count)):
        needed = ALWAYS_DRAWN if number in gaps else ALWAYS_DRAWN | DRAWN_OR_COUNTED
        assert drawn[number] or not kinds_of(record) & needed, "an event is on no page"
    return checked


@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(seed, marks=pytest.mark.slow if seed in (1, 90, 142) else pytest.mark.long)
        for seed in range(runs(200, 2000))
    ],
)
def test_the_pages_of_a_random_run_have_each_event_and_its_evidence(seed):
    end = of_correct_raft(seed).end
    read_pages(end, sheets_of(end, (850, 1300, 1900)[seed % 3]))


class TestTheReader:
    def test_finds_the_message_of_a_step_down(self):
        end = end_of(DEPOSED)
        assert read_pages(end, sheets_of(end, 600))["step down"] == 1

    def test_misses_the_message_of_a_step_down(self):
        pictures = map(picture_of, sheets_of(end_of(DEPOSED), 600))
        ((picture, mark),) = (
            (it, mark) for it in pictures for mark in it.marks if mark.has(Kind.STEP_DOWN)
        )
        lines = [line for line in picture.lines if line not in picture.lines_into(mark)]
        with pytest.raises(MissingEvidenceError, match="nothing causes a step down"):
            DiagramReader(attrs.evolve(picture, lines=lines))

    def test_misses_a_page(self):
        end = end_of(DEPOSED)
        with pytest.raises(AssertionError, match="on no page"):
            read_pages(end, sheets_of(end, 600)[1:])

    def test_notices_pages_that_overlap(self):
        end = end_of(DEPOSED)
        pages = [pages_of(end, 600)[0], DiagramPage(range(end.count))]
        with pytest.raises(AssertionError, match="on two pages"):
            read_pages(end, sheets_of(end, pages=pages))


@pytest.mark.parametrize("is_roomy", [False, True])
def test_a_quiet_run_has_one_page(is_roomy):
    assert len(pages_of(end_of("request x=1 to S1; run 20s"), is_roomy=is_roomy)) == 1


@pytest.mark.parametrize("width", [900, 1300])
def test_a_roomy_page_shortens_no_label(width):
    end = end_of(f"timeout S2; timeout S3; run 400ms; {WRITES}", "5")
    sheets = sheets_of(end, width, pages_of(end, width, is_roomy=True))
    read_pages(end, sheets)
    for sheet in sheets:
        whole = {note.text for mark in diagram_on(sheet).marks for note in mark.notes}
        assert not diagram_on(sheet).is_crowded
        assert {note.text for it in sheet.panels[0].places.marks for note in it.mark.notes} <= whole


@pytest.mark.parametrize("is_roomy", [False, True])
def test_a_finished_page_never_changes_while_the_run_plays(is_roomy):
    end = end_of(f"{WRITES}; {DEPOSED}; {LEADERLESS}; restart S2; run 1s")
    index, finished = index_of(end), []
    for count in range(1, end.count, 9):
        *pages, last = index.fitted_pages(
            moment_at(end, count), (), 700, HEIGHT, SIZES, is_roomy=is_roomy
        )
        assert pages[: len(finished)] == finished
        assert last.events.stop == count
        finished = pages
    assert finished[4:]


def test_the_pages_of_a_moment_do_not_depend_on_later_events():
    end = end_of(f"{WRITES}; {LEADERLESS}; restart S2; run 1s")
    informed = index_of(end)
    pages_of(end, 700, index=informed)
    for now in (moment_at(end, count) for count in range(1, end.count, 40)):
        assert pages_of(now, 700, index=informed) == pages_of(now, 700)


@pytest.mark.parametrize(
    "seed",
    [
        pytest.param(seed, marks=pytest.mark.long if seed else pytest.mark.slow)
        for seed in range(runs(10, 200))
    ],
)
def test_the_pages_of_a_random_run_do_not_depend_on_what_was_shown_before(seed):
    end, random = of_correct_raft(seed).end, Random(seed)
    index = index_of(end)
    index.fitted_pages(end, (), 600, 2 * HEIGHT, SIZES)
    pages_of(attrs.evolve(end, secrecy=Secrecy(hides_cards=True)), 600, index=index)
    for count in (*random.sample(range(end.count), 4), end.count):
        now = moment_at(end, count)
        assert pages_of(now, 600, index=index) == pages_of(now, 600)


@pytest.mark.slow
def test_the_last_page_fits_at_each_moment():
    end = end_of(f"{DEPOSED}; crash S2; timeout S1; timeout S3; run 300ms")
    index = index_of(end)
    for now in (moment_at(end, event.number + 1) for event in index.drawn_events):
        scope = index.scope_of(pages_of(now, 600, index=index)[-1], now)
        assert sheet_of(scope, width=600, height=HEIGHT).width == 600


@pytest.mark.slow
def test_the_logs_of_the_last_page_do_not_give_way_to_labels_in_flight():
    end = end_of("; ".join(f"request x={number} to leader; run 120ms" for number in range(4)))
    index = index_of(end)
    for now in (moment_at(end, event.number + 1) for event in index.drawn_events[-10:]):
        scope = index.scope_of(pages_of(now, 700, index=index)[-1], now)
        assert sheet_of(scope, width=700, height=HEIGHT).log_columns


def test_a_page_ends_where_no_drawn_message_is_in_flight():
    _, *later = map(diagram_on, sheets_of(end_of(WRITES), 700))
    assert later
    assert all(arrow.origin >= it.since for it in later for arrow in it.arrows)


@pytest.mark.parametrize("width", range(500, 900, 50))
def test_a_page_does_not_end_with_an_action(width):
    end = end_of(
        "; ".join(["crash S3; run 5ms; request x=1 to S1; run 60ms; restart S3; run 90ms"] * 4)
    )
    index = index_of(end)
    *finished, _ = pages_of(end, width, index=index)
    assert finished
    assert not any(index.drawn_events[index.place(it.events.stop) - 1].is_action for it in finished)


def test_a_copy_in_flight_continues_on_the_next_page():
    end = end_of("; ".join(f"request x={number} to S1; run 8ms" for number in range(25)))
    continued = [
        ({it.flight.id for it in page.arrows if it.fate == "flying"}, following)
        for page, following in pairwise(map(diagram_on, sheets_of(end, 700)))
    ]
    assert any(flying for flying, _ in continued)
    assert all(flying <= {it.flight.id for it in page.arrows} for flying, page in continued)


def test_a_copy_that_is_in_flight_throughout_a_page_is_drawn():
    end = end_of("request x=1 to S1; run 15ms; crash S3")
    (sheet,) = sheets_of(end, pages=[DiagramPage(range(end.count - 1, end.count))])
    assert (1, 2) in {placed.arrow.lanes for placed in sheet.panels[0].places.arrows}


class TestAnEstimateThatIsTooLow:
    @pytest.fixture(autouse=True)
    def _underestimate(self, monkeypatch):
        monkeypatch.setattr(drawn_events, "_WIDTHS", {})

    def test_is_corrected(self):
        assert {sheet.width for sheet in sheets_of(end_of(WRITES), 700)} == {700}

    def test_is_corrected_on_pages_that_are_not_measured(self, monkeypatch):
        monkeypatch.setattr(cutting, "_MEASURED", 2)
        sheets = sheets_of(end_of(f"{WRITES}; {WRITES}"), 700)
        assert {sheet.width for sheet in sheets[2:]} == {700}

    def test_loses_no_event(self, monkeypatch):
        monkeypatch.setattr(cutting, "_MEASURED", 0)
        end = end_of(WRITES)
        sheets = sheets_of(end, 700)
        assert sheets[0].width > 700
        read_pages(end, sheets)


def test_the_estimates_leave_room_for_the_label_of_a_delayed_message():
    def copy_width(action):
        end = end_of(f"crash S3; request x=1 to S1; run 15ms; {action}; run 40ms")
        return [event.width for event in index_of(end).drawn_events if event.kind is Kind.COPY][-1]

    assert copy_width("delay AppendEntries S1 -> S2 by 20ms") > copy_width("run 1ms")


def test_only_the_first_pages_are_measured(monkeypatch):
    end, measured = end_of("; ".join([WRITES] * 5)), set()

    def filled_part(diagram, *_, **__):
        measured.add(diagram.since)
        return len(diagram.marks) / 20

    monkeypatch.setattr(cutting, "filled_part", filled_part)
    starts = [it.events.start for it in pages_of(end, 700)]
    assert starts[cutting._MEASURED :]
    assert measured == {*starts[: cutting._MEASURED]}


@pytest.mark.slow
def test_a_roomy_page_like_an_earlier_one_needs_few_measurements(monkeypatch):
    measured, filled_part = [], cutting.filled_part
    monkeypatch.setattr(
        cutting, "filled_part", lambda *it, **more: measured.append(it) or filled_part(*it, **more)
    )
    finished = len(pages_of(end_of(f"{WRITES}; {WRITES}"), 900, is_roomy=True)) - 1
    assert 3 < finished <= cutting._MEASURED
    assert len(measured) <= 4 * finished


def test_a_finished_page_stays_when_the_run_becomes_long(monkeypatch):
    monkeypatch.setattr(cutting, "_MEASURED", 2)
    end = end_of("; ".join([WRITES] * 2))
    *finished, _ = pages_of(moment_at(end, end.count // 2), 700)
    assert finished
    assert pages_of(end, 700)[: len(finished)] == finished


def test_no_page_is_measured_again_at_an_earlier_width(monkeypatch):
    end = end_of(WRITES)
    index = index_of(end)
    narrow = index.fitted_pages(end, (), 700, HEIGHT, SIZES)
    index.fitted_pages(end, (), 1300, HEIGHT, SIZES)
    monkeypatch.setattr(cutting, "filled_part", lambda *_: pytest.fail("measured again"))
    assert index.fitted_pages(end, (), 700, HEIGHT, SIZES) == narrow


def forked_at(share):
    """Return the end of a run of writes, and that of a branch in which S2 crashes after this share of it."""
    session = after_script(f"raft 1; cluster 3 seed=1; run 400ms; {WRITES}".replace("; ", "\n"))
    first = session.moment
    session.seek(int(share * session.time_us))
    session.dispatch(Crash(2))
    session.advance_to(first.time_us)
    return first, session.moment


@pytest.mark.slow
def test_a_branch_measures_no_page_that_its_parent_has_measured(monkeypatch):
    indexes, (first, second) = Indexes(PageIndex), forked_at(0.8)
    pages_of(first, 700, index=indexes.of(first.branch))
    monkeypatch.setattr(cutting, "filled_part", lambda *_, **__: pytest.fail("measured again"))
    at_fork = moment_at(second, second.branch.fork)
    assert pages_of(at_fork, 700, index=indexes.of(second.branch))[2:]


@pytest.mark.long
@pytest.mark.parametrize("share", [0.3, 0.5, 0.7])
@pytest.mark.parametrize("order", [1, -1])
def test_the_pages_of_a_branch_do_not_depend_on_which_branch_was_shown_before(share, order):
    indexes = Indexes(PageIndex)
    for end in forked_at(share)[::order]:
        assert pages_of(end, 700, index=indexes.of(end.branch)) == pages_of(end, 700)


class TestManyFailedTerms:
    def timeouts(self, script, cluster="3"):
        """Return the terms of the drawn timeouts, and the words of the gap."""
        end = end_of(script, cluster)
        sheets = sheets_of(end)
        read_pages(end, sheets)
        marks = [mark for sheet in sheets for mark in diagram_on(sheet).marks]
        (words,) = (mark.words for mark in marks if "failed" in mark.words)
        return end, [it.signs[0].term for it in marks if it.kind is Kind.ELECTION], words

    def test_have_the_first_the_last_and_a_gap_that_counts_the_others(self):
        end, terms, words = self.timeouts(LEADERLESS)
        last = end.state.hosts[3].server.current_term
        assert terms == [1, 2, last]
        assert words.startswith(f"{last - 3} more failed elections in ")

    def test_keep_the_last_one_before_a_win(self):
        _, terms, _ = self.timeouts(f"{LEADERLESS}; restart S2; run 1s")
        assert terms[-1] - 1 in terms

    def test_can_be_pre_votes(self):
        assert "more failed pre-votes" in self.timeouts(LEADERLESS, "3 pre_vote=on")[2]


def test_a_page_begins_with_the_faults_that_still_act():
    end = end_of(f"partition S5; cut S2 -> S3; crash S4; loss 1%; fill-disk S5; {WRITES}", "5")
    words = " ".join(it.text for it in labels_of(sheets_of(end, 900)[1]))
    for fault in "partition: S5", "cut S2 → S3", "crashed", "loss 1%", "disk full":
        assert fault in words


def nouns_with(secrecy):
    end = end_of("crash S3; request book Bob to S1; run 99ms; timeout S2; run 99ms; partition S1")
    end = attrs.evolve(end, secrecy=secrecy)
    return " · ".join(page_nouns(index_of(end).scope_of(DiagramPage(range(end.count)), end)))


def test_a_tab_has_the_nouns_of_its_page():
    assert nouns_with(NO_SECRETS) == "term 1 · crash S3 · Bob · term 2 · partition"


@pytest.mark.parametrize(
    ("secrecy", "hidden"),
    [
        (Secrecy(untaught=frozenset({"terms"})), "term"),
        (Secrecy(hides_cards=True), "Bob"),
        (NO_SECRETS.without({"other_servers"}), "S3|partition"),
        (NO_SECRETS.seen_from(Viewpoint(1, 0)), "."),
    ],
)
def test_a_tab_keeps_a_secret(secrecy, hidden):
    assert not re.search(hidden, nouns_with(secrecy))
