"""Explanation pages: the subject, its causes and its effects."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.explain.pages.navigation import (
    LONGEST,
    NavigationHistory,
    subject_at,
)
from raftviz.core.explain.pages.page import ExplanationPage, PageLink
from raftviz.core.explain.pages.page_builder import build_page
from raftviz.core.explain.wordings.event_text import event_sentence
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
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.cluster import Cluster
from raftviz.raft.variants import variant_rules
from raftviz.resources import asset_path
from tests.as_text import as_text
from tests.core.explain.event_ids import linked_events
from tests.core.recordings.recording_builder import read_bytes, write_recording
from tests.core.sim.worlds import a_world, do, led_by, run, wait
from tests.tools.search.random_run import run_random


def at(world: World, count: int | None = None) -> Moment:
    """Return the moment after ``count`` events, or after the last event."""
    count = len(world.branch) if count is None else count
    return Moment(world.history, world.branch, count, world.branch.time_at(count))


def page_of(world: World, subject: Subject, count: int | None = None) -> ExplanationPage:
    threads = CausalityIndex(world.history, world.branch)
    page = as_text(build_page(threads, at(world, count), subject))
    assert page is not None
    return page


def event_that(world: World, reason: why.Reason, part: int = 0) -> int:
    """Return the last event with a reason, for one server if that is given."""
    return max(
        number
        for number, record in enumerate(world.branch.records())
        if part in (0, record.part) and any(b.reason is reason for b in record.because)
    )


def led(world: World, page: ExplanationPage) -> list[str]:
    return linked_events(world.branch, page.causes)


def is_later(link: PageLink) -> bool:
    return str(link.about).startswith("Later: ") or str(link.words).endswith("not been sent yet")


def caused(world: World, page: ExplanationPage) -> list[str]:
    return linked_events(world.branch, page.effects)


@pytest.fixture(scope="module")
def answered() -> World:
    """Run until a client has received the response and all logs agree."""
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, "answered == 1 and logs_agree")
    return world


class TestEvents:
    def test_the_title_is_the_result_and_the_subtitle_describes_the_event(
        self, answered: World
    ) -> None:
        number = event_that(answered, why.LEADER_COMMITS)
        page = page_of(answered, PickedEvent(number))
        assert page.title == str(outcome(answered.branch[number], STANDARD_NAMING))
        assert page.about.startswith(f"Event {number + 1} at ")
        assert (
            str(event_sentence(answered.branch[number], STANDARD_NAMING)).rstrip(".") in page.about
        )

    def test_each_reason_has_its_sections_and_its_rule(self, answered: World) -> None:
        number = event_that(answered, why.LEADER_COMMITS)
        told = page_of(answered, PickedEvent(number)).reasons[-1]
        assert told.sentence == answered.branch[number].because[-1].sentence
        assert told.sections == ("§5.3", "§5.4.2")
        assert told.rule == "commit"

    def test_a_page_lists_the_effects_of_its_event(self, answered: World) -> None:
        page = page_of(answered, PickedEvent(event_that(answered, why.LEADER_COMMITS)))
        assert "C1 request_completed" in caused(answered, page)
        assert "S2 leader_commit_received" in caused(answered, page)

    def test_effects_after_the_shown_moment_are_marked_as_later(self, answered: World) -> None:
        number = event_that(answered, why.LEADER_COMMITS)
        page = page_of(answered, PickedEvent(number), number + 1)
        assert not any(is_later(step) for step in page.causes)
        assert all(is_later(step) for step in page.effects)

    def test_a_message_in_flight_is_an_effect(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "messages == 2")
        page = page_of(world, PickedEvent(len(world.branch) - 1))
        assert len(page.effects) == 2
        assert all(step.words.endswith("is in flight") for step in page.effects)

    def test_before_a_message_is_sent_it_is_not_in_flight(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "messages == 2")
        page = page_of(world, PickedEvent(len(world.branch) - 1), 0)
        assert [is_later(link) for link in page.effects] == [True, True]

    def test_an_action_on_a_message_is_not_an_effect_of_sending_the_message(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "messages == 2")
        sent = len(world.branch) - 1
        do(world, "hold RequestVote S1 -> S2")
        page = page_of(world, PickedEvent(sent))
        assert all(step.words.endswith("is in flight") for step in page.effects)

    def test_the_first_event_has_no_cause(self) -> None:
        world = a_world(3)
        wait(world, "candidates == 1")
        (step,) = page_of(world, PickedEvent(0)).causes
        assert step.target is None

    def test_every_link_opens_a_page(self, answered: World) -> None:
        seen: set[Subject] = set()
        todo: list[Subject] = [PickedEvent(len(answered.branch) - 1)]
        while todo:
            subject = todo.pop()
            if subject in seen:
                continue
            seen.add(subject)
            page = page_of(answered, subject)
            todo += [s.target for s in (*page.causes, *page.effects) if s.target is not None]
        assert len(seen) > len(answered.branch) * 0.8

    def test_an_event_that_is_not_recorded_has_no_page(self, answered: World) -> None:
        threads = CausalityIndex(answered.history, answered.branch)
        assert as_text(build_page(threads, at(answered), PickedEvent(len(answered.branch)))) is None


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
        page = as_text(build_page(threads, at(world), PickedViolation(place), checker.violations))
        assert page is not None
        assert violation.property.title in page.title
        assert [step.target for step in page.causes] == [
            PickedEvent(violation.earlier),
            PickedEvent(violation.event),
        ]
        assert all("election_won" in cause for cause in led(world, page))
        event = as_text(
            build_page(threads, at(world), PickedEvent(violation.event), checker.violations)
        )
        assert event is not None
        assert event.effects[0].target == PickedViolation(place)
        assert violation.property.title in event.effects[0].words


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
                page = as_text(build_page(threads, moment, subject, violations))
                assert page is not None
                todo += [s.target for s in (*page.causes, *page.effects) if s.target is not None]
        return len(seen)

    def test_every_event_of_the_included_recording_has_a_page(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        assert self.every_page(session) == len(session.branch) + 2

    def test_the_page_of_a_violation_links_to_both_contradicting_events(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        threads = CausalityIndex(session.history, session.branch)
        session.go_to_end()
        page = as_text(
            build_page(threads, session.moment, PickedViolation(0), session.checker.violations)
        )
        assert page is not None
        violation = session.checker.violations[0]
        assert [step.target for step in page.causes] == [
            PickedEvent(violation.earlier),
            PickedEvent(violation.event),
        ]

    def test_unknown_values_are_called_unknown(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        threads = CausalityIndex(session.history, session.branch)
        page = as_text(build_page(threads, session.moment, PickedEvent(3)))
        assert page is not None
        assert [link.target for link in page.causes] == [None]

    @pytest.mark.long
    @pytest.mark.parametrize("seed", range(4))
    def test_a_recorded_session_has_the_same_pages(self, seed: int) -> None:
        history = run_random(seed, 30).history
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
                    as_text(build_page(threads, moment, PickedEvent(n)))
                    for n in range(len(either_history.root))
                ]
            )
        assert pages[0] == pages[1]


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
        for picked in (PickedServer(2), PickedClient(-1)):
            subject = subject_at(at(answered), picked)
            assert isinstance(subject, PickedEvent)
            assert answered.branch[subject.number].part == picked.id

    def test_before_the_first_event_nothing_is_explained(self) -> None:
        assert subject_at(at(a_world(3)), None) is None


class TestNavigation:
    def test_navigation_goes_back_and_forward(self) -> None:
        walk = NavigationHistory().visit(PickedEvent(1)).visit(PickedEvent(2))
        assert walk.subject == PickedEvent(2)
        back = walk.go_to(walk.place - 1)
        assert back.subject == PickedEvent(1)
        assert back.go_to(back.place + 1) == walk

    def test_navigation_from_an_earlier_page_drops_the_later_ones(self) -> None:
        walk = (
            NavigationHistory()
            .visit(PickedEvent(1))
            .visit(PickedEvent(2))
            .go_to(1)
            .visit(PickedEvent(3))
        )
        assert walk.steps == (PickedEvent(1), PickedEvent(3))

    def test_visiting_the_current_page_changes_nothing(self) -> None:
        walk = NavigationHistory().visit(PickedEvent(1))
        assert walk.visit(PickedEvent(1)) is walk

    def test_the_navigation_history_drops_its_oldest_pages(self) -> None:
        walk = NavigationHistory()
        for number in range(LONGEST + 50):
            walk = walk.visit(PickedEvent(number))
        assert len(walk.steps) == LONGEST
        assert walk.subject == PickedEvent(LONGEST + 49)

    def test_in_another_branch_missing_pages_are_removed(self) -> None:
        walk = NavigationHistory().visit(PickedEvent(1)).visit(PickedEvent(9)).visit(PickedEvent(2))
        kept = walk.without_missing(lambda subject: subject != PickedEvent(9))
        assert kept.steps == (PickedEvent(1), PickedEvent(2))
        assert kept.subject == PickedEvent(2)
        assert (
            walk.go_to(2).without_missing(lambda subject: subject != PickedEvent(9)).subject is None
        )
