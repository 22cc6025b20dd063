"""The signs and notes of single events: refusals, learned commits, unsaved entries and repeated results."""

import attrs
import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.lanes import log_tiles
from raftviz.ui.stage.diagram.events.marks import meanings_of
from raftviz.ui.stage.diagram.events.scope import OtherRun
from tests.core.sim.whiteboards import board, play
from tests.ui.stage.diagram.sheets import after_script, labels_of, scope_of, sheet_of

LED = "timeout S1; run 50ms"
RIVALS = "timeout S1; timeout S2; run 30ms"
SLOW_DISK = f"{LED}; disk 60ms for S1; request x=1 to S1; run 10ms"
UNSAVED = "elect S1 with S2; variant-on log_not_persisted; request x=1 to S1; copy S1 -> S2"
LOST_RESULT = "elect S1 with S2; request x=1 to S1 from C1; copy S1 -> S2 but lose result"


def on_clock(lines):
    head = "raft 1; cluster 3 seed=1 latency=5ms no_op=off; "
    return scope_of(after_script((head + lines).replace("; ", "\n")))


def diagram_of(scope, secrecy=NO_SECRETS):
    return DiagramDraft(scope.until(attrs.evolve(scope.end, secrecy=secrecy))).diagram()


def refusals(diagram):
    return [(mark, sign) for mark in diagram.marks for sign in mark.signs if sign.form == "no"]


def ticks(diagram):
    return [it for it in diagram.marks if any(sign.kind is Kind.KNOWN_COMMIT for sign in it.signs)]


def tickets(diagram):
    return [note.text for mark in diagram.marks for note in mark.notes if note.form == "ticket"]


class TestRefusal:
    def test_one_pill_has_the_reason(self):
        texts = [label.text for label in labels_of(sheet_of(on_clock(RIVALS)))]
        assert sorted(text for text in texts if "voted" in text or text == "no") == [
            "no to S1: voted for itself",
            "no to S2: voted for S1",
            "no to S2: voted for itself",
        ]

    def test_it_has_its_reason_while_the_response_waits_for_the_disk(self):
        ((_, sign), *_) = refusals(diagram_of(on_clock(f"{SLOW_DISK}; timeout S2; run 8ms")))
        assert sign.shown_text == "no: my log is newer"

    def test_a_follower_tells_a_client_that_it_does_not_lead(self):
        ((mark, sign),) = refusals(diagram_of(on_clock(f"{LED}; request x=1 to S2; run 8ms")))
        assert (sign.shown_text, mark.words) == ("no: not the leader", "redirects to S1")

    def test_a_question_hides_only_the_reason(self):
        scope = on_clock(RIVALS)
        asked = attrs.evolve(scope.end, secrecy=OPEN_QUESTION)
        texts = [label.text for label in labels_of(sheet_of(scope), asked)]
        assert sorted(it for it in texts if it.startswith("no")) == ["no to S1", *["no to S2"] * 2]

    def test_a_screen_reader_gets_the_reason(self):
        assert "S3: no to S2: voted for S1" in sheet_description(sheet_of(on_clock(RIVALS)))

    def test_a_lesson_can_quote_the_reason(self):
        scope = on_clock(RIVALS)
        (mark,) = (mark for mark, _ in refusals(diagram_of(scope)) if mark.lane == 3)
        assert {"no: voted for S1", "refuses: voted for S1"} <= {*meanings_of(mark, scope.end)}


class TestLearnedCommit:
    @pytest.fixture
    def scope(self):
        return on_clock(f"{LED}; request x=1 to S1; run 150ms; request x=2 to S1; run 150ms")

    def test_each_follower_has_one_tick_without_tiles(self, scope):
        marks = ticks(diagram_of(scope))
        assert sorted((mark.lane, len(mark.signs)) for mark in marks) == [(2, 1), (3, 1)]

    def test_the_heartbeat_is_drawn_without_its_response(self, scope):
        diagram = diagram_of(scope)
        spots = {mark.spot for mark in ticks(diagram)}
        touching = [it for it in diagram.arrows if spots & {it.start, it.goal}]
        assert [arrow.label for arrow in touching] == ["heartbeat"] * 2

    def test_the_tick_precedes_an_entry_that_is_not_committed(self):
        moves = "elect S1 with S2; request x=1 to S1; copy S1 -> S2; request x=2 to S1"
        (mark,) = ticks(diagram_of(scope_of(board(f"{moves}; copy S1 -> S2", "3"))))
        assert [sign.text for sign in mark.signs] == ["", "x=2"]

    @pytest.mark.parametrize("border", ["focus", "fork"])
    def test_a_shared_past_has_the_ticks_of_the_other_run(self, scope, border):
        other = on_clock(f"{LED}; request x=1 to S1; run 150ms")
        compared = attrs.evolve(scope, other=OtherRun(other.end), **{border: other.end.count})
        spots = {mark.spot for mark in ticks(diagram_of(other))}
        assert spots
        assert spots < {mark.spot for mark in ticks(diagram_of(compared))}

    def test_a_question_hides_the_tick(self, scope):
        assert not ticks(diagram_of(scope, OPEN_QUESTION))


class TestMessageThatWaitedForTheDisk:
    def copies(self, lines, secrecy=NO_SECRETS):
        arrows = diagram_of(on_clock(f"{SLOW_DISK}; {lines}"), secrecy).arrows
        return {arrow.note for arrow in arrows if arrow.label.startswith("copy")}

    def test_it_says_so_if_its_sender_has_stepped_down(self):
        assert self.copies("timeout S2; run 80ms") == {"waited for the disk"}

    def test_it_is_merely_delayed_if_disks_are_secret(self):
        secrecy = attrs.evolve(NO_SECRETS.without({"disks"}), withheld=frozenset({"disks"}))
        assert self.copies("timeout S2; run 80ms", secrecy) == {"delayed"}

    def test_it_needs_no_note_while_its_sender_leads(self):
        assert self.copies("run 80ms") == {""}


class TestEntryThatIsNeverSaved:
    @pytest.fixture
    def scope(self):
        return scope_of(board(UNSAVED, "3"), shows_disks=True)

    def test_it_has_stripes_on_its_lane(self, scope):
        signs = (sign for mark in diagram_of(scope).marks if mark.lane == 2 for sign in mark.signs)
        assert [sign.form for sign in signs if sign.text == "x=1"] == ["unsaved"]

    def test_it_has_stripes_at_the_start(self, scope):
        starts = DiagramDraft(scope).diagram(scope.end.count).starts
        tiles = (sign for lane in (1, 2) for sign in starts[lane].signs if sign.indexes)
        assert [tile.form for tile in tiles] == ["tile", "unsaved"]

    def test_it_has_stripes_at_the_end(self, scope):
        ends = (log_tiles(scope.end, lane, [1], scope.harm, 13)[1] for lane in (1, 2))
        assert [tile.is_in_memory for tile in ends] == [False, True]


class TestRepeatedResult:
    def test_it_says_that_it_is_resent(self):
        session = board(f"{LOST_RESULT}; wake C1 to S1; copy S1 -> S2", "3")
        assert tickets(diagram_of(scope_of(session))) == ["ok: x=1", "ok: x=1 (resent)"]

    def test_it_says_so_if_the_first_one_precedes_the_diagram(self):
        session = board(LOST_RESULT, "3")
        first = session.count
        play(session, "wake C1 to S1; copy S1 -> S2")
        assert tickets(diagram_of(scope_of(session, first=first))) == ["ok: x=1 (resent)"]

    def test_the_equal_result_of_another_request_is_not_resent(self):
        write = "request x=1 to S1 from C1; copy S1 -> S2"
        session = board(f"elect S1 with S2; {write}; {write}", "3")
        assert tickets(diagram_of(scope_of(session))) == ["ok: x=1"] * 2


@pytest.mark.parametrize(("bug", "count"), [("variant-on no_log_check; ", 1), ("", 0)])
def test_a_follower_says_why_it_accepts_an_entry_that_differs_from_its_snapshot(bug, count):
    scope = on_clock(
        f"whiteboard on; {bug}elect S1 with S2 S3; request x=1 to S1; elect S2 with S3; "
        "request x=2 to S2; copy S2 -> S3; copy S2 -> S3; compact S3; crash S2; crash S1; "
        "restart S1; elect S1; elect S1 with S3" + "; request x=3 to S1; copy S1 -> S3" * count
    )
    notes = [note.text for mark in diagram_of(scope).marks for note in mark.notes]
    assert notes.count("starts inside my snapshot, so not checked") == count
