"""The schedule of practice, and the stored answers from which it follows."""

import sqlite3
from contextlib import closing
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import attrs
import pytest

from raftviz.core.sim.decisions import decision as d
from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.practice import schedule
from raftviz.teaching.practice.schedule import (
    DAY_S,
    Mastery,
    is_round_taught,
    puzzles_to_practice,
    standings,
    topics_to_practice,
)
from raftviz.teaching.practice.sitting import Sitting
from raftviz.teaching.rounds.round import recipe_of
from raftviz.teaching.rounds.topics import TOPICS
from raftviz.teaching.write_raft.exercises import EXERCISES
from tests.teaching.lessons.sample_lessons import complete_steps, shipped_ids

START_S = 1_800_000_000
LESSON = "terms-and-heartbeats"


@pytest.fixture
def store() -> ProgressStore:
    store = ProgressStore()
    complete_steps(store, LESSON, 99)
    return store


def answer(store: ProgressStore, *days: float, right: bool = True, topic: str = "terms") -> None:
    for day in days:
        store.reviews.add(Review(topic, right, int(START_S + day * DAY_S)))


def on_day(store: ProgressStore, day: float, topic: str = "terms"):
    return standings(store, START_S + day * DAY_S)[topic]


def sitting_topics(store: ProgressStore) -> list[str]:
    return topics_to_practice([*standings(store, START_S).values()])


def test_the_map_has_only_existing_exercises() -> None:
    assert {topic.place.exercise for topic in TOPICS.values()} <= {"", *EXERCISES}


def test_a_sitting_has_the_rules_of_finished_lessons(store: ProgressStore) -> None:
    complete_steps(store, "who-may-lead", 2)
    answer(store, 0, topic="saving")
    assert sitting_topics(store) == ["terms", "step-down"]


def test_without_a_finished_lesson_a_sitting_has_all_rules() -> None:
    assert sitting_topics(ProgressStore()) == [*TOPICS]


def test_a_mistake_in_a_lesson_comes_first(store: ProgressStore) -> None:
    store.reviews.add(Review("", False, START_S, "who-may-lead"))
    assert sitting_topics(store)[0] == "up-to-date"


@pytest.mark.parametrize("topic", [*TOPICS][1:])
def test_a_mistake_in_a_lesson_makes_no_rule_of_a_later_lesson_due(store, topic: str) -> None:
    store.reviews.add(Review(topic, False, START_S, LESSON))
    assert {*sitting_topics(store)} == {"terms", "step-down"}


def test_a_mistake_about_a_later_rule_counts_for_the_rules_of_its_lesson(store) -> None:
    store.reviews.add(Review("up-to-date", False, START_S, "a-leader-falls"))
    assert sitting_topics(store)[:2] == ["one-vote", "majority"]


def test_a_mistake_about_an_earlier_rule_counts_for_this_rule(store: ProgressStore) -> None:
    store.reviews.add(Review("one-vote", False, START_S, "who-may-lead"))
    assert sitting_topics(store)[0] == "one-vote"


def decisions_about_terms(store: ProgressStore) -> set[str]:
    is_taught = partial(is_round_taught, [*standings(store, START_S).values()])
    sitting = Sitting(["terms"], {}, lambda: 0, is_taught)
    return {recipe_of(*sitting.plan_round()).decision for _ in range(20)}


def test_rounds_about_terms_have_no_election_before_its_lesson(store: ProgressStore) -> None:
    assert decisions_about_terms(store) == {d.ACCEPT}


def test_rounds_about_terms_have_elections_after_their_lesson(store: ProgressStore) -> None:
    complete_steps(store, "a-leader-falls", 99)
    assert decisions_about_terms(store) == {d.ACCEPT, d.VOTE, d.LEAD}


def test_a_rule_is_mastered_only_on_a_later_day(store: ProgressStore) -> None:
    seen = [on_day(ProgressStore(), 0).mastery, on_day(store, 0).mastery]
    answer(store, *[0] * 20)
    seen += [on_day(store, 0).mastery, on_day(store, 3).mastery]
    answer(store, 3)
    seen.append(on_day(store, 3).mastery)
    assert [mastery.name for mastery in seen] == [
        "NOT_LEARNED",
        "DUE",
        "LEARNING",
        "DUE",
        "MASTERED",
    ]


def test_a_rule_that_went_wrong_is_due_sooner(store: ProgressStore) -> None:
    answer(store, 0, right=False)
    answer(store, 0)
    answer(store, 0, 0, topic="step-down")
    assert 0 < on_day(store, 0).wait_s < on_day(store, 0, "step-down").wait_s


@pytest.mark.parametrize("wrong_day", [-30_000, 30_000, 10**12])
def test_an_answer_with_a_wrong_clock_changes_no_schedule(
    store: ProgressStore, wrong_day: int
) -> None:
    answer(store, 0, 0, 3, wrong_day)
    assert on_day(store, 3).mastery is Mastery.DUE
    answer(store, 3)
    answer(store, 0, 0, 3, 3, 3, topic="step-down")
    assert on_day(store, 3).wait_s == on_day(store, 3, "step-down").wait_s


def test_daily_practice_at_the_same_hour_masters_a_rule(store: ProgressStore) -> None:
    for day in range(10):
        answer(store, day, day + 0.002)
    assert on_day(store, 9.1).mastery is Mastery.MASTERED


@pytest.mark.parametrize(("zone_hours", "hour"), [(0, 8), (-10, 22), (9, 17)])
def test_a_rule_becomes_due_at_local_midnight(store, monkeypatch, zone_hours, hour) -> None:
    zone = SimpleNamespace(tm_gmtoff=zone_hours * 3600)
    monkeypatch.setattr(schedule, "localtime", lambda _: zone, raising=False)
    answer(store, 0)
    assert on_day(store, 0).wait_s % DAY_S == (24 - hour) * 3600


@pytest.mark.parametrize("wrong_day", [-200, -2, 200])
def test_a_clock_that_jumps_and_returns_adds_no_days(store: ProgressStore, wrong_day: int) -> None:
    answer(store, 0, wrong_day, 0, 1)
    answer(store, 0, 0, 0, 1, topic="step-down")
    assert on_day(store, 1).wait_s == on_day(store, 1, "step-down").wait_s


def test_days_count_again_after_the_clock_was_set_back(store: ProgressStore) -> None:
    answer(store, 200, 0, 3, 9)
    assert on_day(store, 9).mastery is Mastery.MASTERED


def test_a_practiced_rule_becomes_due_without_its_lesson(store: ProgressStore) -> None:
    answer(store, -60, topic="saving")
    assert on_day(store, 0, "saving").mastery is Mastery.DUE
    assert "saving" in sitting_topics(store)


def test_version_7_keeps_its_progress_and_its_mistakes_return(tmp_path: Path) -> None:
    path = tmp_path / "progress.sqlite"
    ProgressStore(path).answered("who-may-lead", "first", right=False, chosen="No")
    with closing(sqlite3.connect(path)) as base, base:
        base.execute("DROP TABLE review")
        base.execute("PRAGMA user_version = 7")
    answer(ProgressStore(path), 0)
    store = ProgressStore(path)
    assert store.answers(shipped_ids("who-may-lead")) == {"first": False}
    assert (on_day(store, 0, "up-to-date").mastery, store.problem) == (Mastery.DUE, "")


def test_reviews_follow_a_student_who_enters_a_name(store: ProgressStore) -> None:
    answer(store, 0)
    store.identify("Ada", "1", claimed="")
    assert "Ada,practice,0,1,1," in store.as_csv([]).splitlines()
    store.student = ""
    assert not store.reviews.all()


@pytest.mark.parametrize("delete", [ProgressStore.forget, lambda s: s.remove_student("Ada")])
def test_reset_and_removal_delete_the_reviews(delete) -> None:
    store = ProgressStore(student="Ada")
    answer(store, 0)
    delete(store)
    assert not store.reviews.all()


def test_resetting_a_lesson_keeps_the_rounds(store: ProgressStore) -> None:
    answer(store, 0)
    store.reviews.add(Review("", False, START_S, LESSON))
    store.forget(shipped_ids(LESSON))
    assert store.reviews.all() == [Review("terms", True, START_S)]


def test_the_rounds_of_version_10_stay(tmp_path: Path) -> None:
    path = tmp_path / "progress.sqlite"
    answer(ProgressStore(path), 0)
    with closing(sqlite3.connect(path)) as base:
        base.execute("ALTER TABLE review DROP COLUMN number")
        base.execute("ALTER TABLE review DROP COLUMN wrong_rules")
        base.execute("PRAGMA user_version = 10")
    added = Review("terms", False, START_S, "", 2, ("terms-ignored", "old-votes-count"))
    ProgressStore(path).reviews.add(added)
    assert ProgressStore(path).reviews.all() == [Review("terms", True, START_S), added]


def test_a_puzzle_joins_a_sitting_after_its_lesson() -> None:
    rules = standings(ProgressStore(), 0)
    rules["up-to-date"] = attrs.evolve(rules["up-to-date"], has_finished_lesson=True)
    assert puzzles_to_practice([*rules.values()]) == ["who-can-win"]
