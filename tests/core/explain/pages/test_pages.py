"""The subjects of *Why?*: events, violations, fields and recordings."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.pages.navigation import (
    subject_at,
)
from raftviz.core.properties.checker import Checker
from raftviz.core.session.selection import (
    PickedClient,
    PickedEvent,
    PickedField,
    PickedLink,
    PickedServer,
    PickedViolation,
    Subject,
)
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World, new_history
from raftviz.files.trace_files import open_recording
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.variants import variant_rules
from raftviz.resources import asset_path
from tests.as_text import as_text
from tests.core.explain.answer_texts import ask_why, cited_events
from tests.core.explain.event_ids import event_id
from tests.core.recordings.recording_builder import read_bytes, write_recording
from tests.core.sim.worlds import a_world, do, led_by, run, wait
from tests.tools.search.random_run import run_random


def at(world: World, count: int | None = None) -> Moment:
    """Return the moment after ``count`` events, or after the last event."""
    count = len(world.branch) if count is None else count
    return Moment(world.history, world.branch, count, world.branch.time_at(count))


def recordable(page):
    """Return all of a page that a recording tells too.

    It tells neither the length of a timeout, nor that a loss was random, nor all that a fault has
    stopped. The cited events differ, because it does not tell in which event a message that waits for the disk was made.
    """

    def plain(text):
        return text.replace(" at random", "")

    if page.question.startswith("What did "):
        return plain(page.question), page.event
    texts = [plain(part.text) for part in (*page.sentences, *page.steps)]
    told = [text for text in texts if "its full election timeout" not in text]
    lines = page.roll_call.lines if page.roll_call else ()
    fates = [(line.server, line.fate, plain(line.text), line.decides) for line in lines]
    return plain(page.question), page.event, page.rule, page.compared, page.blamed, told, fates


def event_that(world: World, reason: why.Reason, part: int = 0) -> int:
    """Return the last event with a reason, for one server if that is given."""
    return max(
        number
        for number, record in enumerate(world.branch.records())
        if part in (0, record.part) and any(b.reason is reason for b in record.because)
    )


@pytest.fixture(scope="module")
def answered() -> World:
    """Run until a client has received the response and all logs agree."""
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, "answered == 1 and logs_agree")
    return world


class TestEvents:
    def test_an_answer_has_the_rule_of_its_event(self, answered: World) -> None:
        threads = CausalityIndex(answered.history, answered.branch)
        commit = PickedEvent(event_that(answered, why.LEADER_COMMITS))
        assert ask_why(threads, at(answered), commit).rule == "commit"

    def test_an_event_that_is_not_recorded_has_no_page(self, answered: World) -> None:
        threads = CausalityIndex(answered.history, answered.branch)
        assert as_text(ask_why(threads, at(answered), PickedEvent(len(answered.branch)))) is None


class TestViolations:
    def test_a_violation_lists_the_two_contradicting_events(self) -> None:
        history = new_history(a_world(3).settings)
        checker = Checker(history)
        rules = variant_rules("vote_not_persisted")
        cluster = Cluster.of_size(3, history.settings.options, rules)
        world = World.at(history, cluster=cluster, watcher=checker)
        do(world, "cut S1 <-> S2", "timeout S1")
        wait(world, "leader == S1")
        do(world, "crash S3", "restart S3", "timeout S2")
        run(world, 100)
        place = next(
            at
            for at, violation in enumerate(checker.violations)
            if violation.property.name == "election_safety"
        )
        violation = checker.violations[place]
        threads = CausalityIndex(history, world.branch)
        page = as_text(ask_why(threads, at(world), PickedViolation(place), checker.violations))
        assert page is not None
        assert violation.property.title in page.question
        assert page.sentences[0].events == (violation.earlier, violation.event)
        (mistake,) = (step for step in page.steps if step.decides)
        assert event_id(world.branch[mistake.events[0]]) in ("crash S3", "restart S3")
        assert ask_why(
            threads, at(world), PickedEvent(violation.event), checker.violations
        ).violations


class TestRecordings:
    """Explain recordings, which can lack some data."""

    def every_page(self, session: Session) -> int:
        """Build the pages of all subjects and return their number."""
        threads = CausalityIndex(session.history, session.branch)
        session.go_to_end()
        moment, violations = session.moment, session.checker.violations
        todo: list[Subject] = [PickedEvent(n) for n in range(len(session.branch))]
        todo += [PickedViolation(place) for place in range(len(violations))]
        seen: set[Subject] = set()
        while todo:
            subject = todo.pop()
            if subject not in seen:
                seen.add(subject)
                page = as_text(ask_why(threads, moment, subject, violations))
                assert page is not None
                todo += map(PickedEvent, cited_events(page))
        return len(seen)

    def test_every_event_of_the_included_recording_has_a_page(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        assert self.every_page(session) == len(session.branch) + 2

    def test_the_page_of_a_violation_links_to_both_contradicting_events(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        threads = CausalityIndex(session.history, session.branch)
        session.go_to_end()
        page = as_text(
            ask_why(threads, session.moment, PickedViolation(0), session.checker.violations)
        )
        assert page is not None
        violation = session.checker.violations[0]
        assert {violation.earlier, violation.event} <= {*cited_events(page)}

    def test_a_timer_that_began_before_the_recording_cites_no_earlier_event(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        threads = CausalityIndex(session.history, session.branch)
        assert {*cited_events(ask_why(threads, session.moment, PickedEvent(3)))} == {3}

    @pytest.mark.long
    @pytest.mark.parametrize("seed", range(4))
    def test_a_recorded_session_has_the_same_pages(self, seed: int) -> None:
        history = run_random(seed, 30).history
        history.root.scripted_count = len(history.root)  # A recording doesn't tell who acted.
        read = read_bytes(write_recording(history)).history
        pages = []
        for either_history in (history, read):
            threads = CausalityIndex(either_history, either_history.root)
            moment = Moment(
                either_history,
                either_history.root,
                len(either_history.root),
                either_history.root.time_at(len(either_history.root)),
            )
            pages.append(
                [
                    as_text(ask_why(threads, moment, PickedEvent(n)))
                    for n in range(len(either_history.root))
                ]
            )
        for simulated, recorded in zip(*pages, strict=True):
            assert recordable(simulated) == recordable(recorded)


class TestFields:
    @pytest.mark.parametrize(
        ("owner", "field", "reason"),
        [
            (2, "current_term", why.STEP_DOWN),
            (2, "voted_for", why.GRANT_VOTE),
            (2, "log", why.STORE_ENTRIES),
            (2, "commit_index", why.FOLLOWER_COMMITS),
            (2, "last_applied", why.FOLLOWER_COMMITS),
            (2, "leader", why.FOLLOW_LEADER),
            (2, "durable", why.ALREADY_DURABLE),
            (1, "match_index", why.COUNT_COPY),
            (1, "timer", why.SEND_HEARTBEAT),
        ],
    )
    def test_a_field_links_to_the_event_that_set_its_value(
        self, answered: World, owner: int, field: str, reason: why.Reason
    ) -> None:
        threads = CausalityIndex(answered.history, answered.branch)
        threads.extend()
        number = event_of(threads, at(answered), PickedField(owner, field, of=2))
        assert number is not None
        record = answered.branch[number]
        assert record.part == owner
        assert reason in [because.reason for because in record.because]

    def test_an_initial_value_has_no_event(self) -> None:
        world = a_world(3)
        run(world, 1)
        threads = CausalityIndex(world.history, world.branch)
        threads.extend()
        assert event_of(threads, at(world), PickedField(1, "timer")) is None

    def test_a_value_that_a_crash_reset_links_to_the_crash(self, answered: World) -> None:
        world = World.at(answered.history, answered.branch, new_branch="crashed")
        do(world, "crash S2")
        threads = CausalityIndex(world.history, world.branch)
        threads.extend()
        number = event_of(threads, at(world), PickedField(2, "commit_index"))
        assert number == len(world.branch) - 1


class TestSubjects:
    def test_without_a_selection_the_last_event_is_explained(self, answered: World) -> None:
        count = len(answered.branch)
        assert subject_at(at(answered), None) == PickedEvent(count - 1)
        assert subject_at(at(answered), PickedLink(1, 2)) == PickedEvent(count - 1)

    def test_the_last_change_of_a_selected_server_is_explained(self, answered: World) -> None:
        assert answered.branch[subject_at(at(answered), PickedServer(2)).number].part == 2

    def test_a_selected_client_is_its_own_subject(self, answered: World) -> None:
        assert subject_at(at(answered), PickedClient(-1)) == PickedClient(-1)

    def test_before_the_first_event_nothing_is_explained(self) -> None:
        assert subject_at(at(a_world(3)), None) is None
