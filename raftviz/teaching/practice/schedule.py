"""How well a student knows each rule, and when it is due again.

Only the answers are stored. The library ``fsrs`` calculates the schedule from them each time, so the
stored progress does not depend on its version, and a wrong system clock cannot overwrite anything.
``fsrs`` counts only whole periods of 24 hours, so it gets the local calendar day of each answer.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, datetime, timedelta
from enum import Enum
from itertools import groupby, takewhile
from time import localtime

import attrs
from fsrs import Card, Rating, Scheduler

from raftviz.core.sim.decisions import decision as d
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.practice.diagnosis import possible_rules
from raftviz.teaching.puzzles.kinds import PUZZLES
from raftviz.teaching.rounds.round import recipe_of
from raftviz.teaching.rounds.topics import TOPICS

DAY_S = 24 * 60 * 60

_LONGEST_GAP_DAYS = 365
"""If the time between two answers is longer, assume a wrong clock, and count no time."""

_MASTERED_DAYS, _MASTERED_ANSWERS = 7, 3
"""A mastered rule needs no practice for this many days, and this many of its latest answers are correct."""

_UNPROVEN_INTERVAL = timedelta(days=3)
"""While a student may still follow a wrong rule, the topic returns after this time, so it is not mastered."""

_INTRODUCTIONS = {d.VOTE: "one-vote", d.LEAD: "majority"}
"""The decisions that also occur in the rounds of an earlier rule, each with the rule that introduces it."""


class Mastery(Enum):
    """What the map says about a rule."""

    NOT_LEARNED = "Not learned yet"
    DUE = "Due"
    LEARNING = "Learning"
    MASTERED = "Mastered"


@attrs.frozen
class RuleStanding:
    """A student's standing in a rule. ``wait_s`` is the time until it is due, and negative afterwards."""

    topic: str
    mastery: Mastery
    wait_s: float
    reviews: tuple[Review, ...]
    has_finished_lesson: bool

    @property
    def went_wrong(self) -> bool:
        """Whether the latest answer was wrong."""
        return bool(self.reviews) and not self.reviews[-1].is_right


def standings(store: ProgressStore, now_s: float) -> dict[str, RuleStanding]:
    """Return the current student's standing in each rule, in the order of the course."""
    lessons = {summary.name: summary.ids for summary in shipped_summaries()}
    reviews = [*_without_later_topics(store.reviews.all(), [*lessons.values()])]
    found = {}
    for topic in TOPICS.values():
        own = [lessons[name] for name in topic.place.lessons]
        names = {name for ids in own for name in (ids.name, *ids.former_names)}
        about = [r for r in reviews if (r.topic == topic.id if r.topic else r.lesson in names)]
        is_finished = any(store.progress_in(ids).steps >= {*ids.steps} for ids in own)
        found[topic.id] = _standing(topic.id, about, now_s, has_finished_lesson=is_finished)
    return found


def _without_later_topics(
    reviews: Iterable[Review], course: Sequence[LessonIds]
) -> Iterator[Review]:
    """Yield the reviews. A mistake about a rule of a later lesson counts for the rules of its own lesson.

    For example, each granted vote is about “up-to-date”, also in the lesson that introduces votes.
    """
    order = {name: at for at, ids in enumerate(course) for name in (ids.name, *ids.former_names)}
    for review in reviews:
        topic, at = TOPICS.get(review.topic), order.get(review.lesson)
        is_early = topic and at is not None and at < order[topic.place.lessons[0]]
        yield review._replace(topic="") if is_early else review


def topics_to_practice(rules: Sequence[RuleStanding]) -> list[str]:
    """Return the rules of a sitting: first those that went wrong, then the others as they become due.

    These are the rules of finished lessons and of mistakes in lessons, and all rules that are due.
    Without a finished lesson, return all rules.
    """
    if any(rule.has_finished_lesson for rule in rules):
        rules = [rule for rule in rules if _is_taught(rule) or rule.mastery is Mastery.DUE]
    return [rule.topic for rule in sorted(rules, key=lambda r: (not r.went_wrong, r.wait_s))]


def puzzles_to_practice(rules: Sequence[RuleStanding]) -> list[str]:
    """Return the kinds of puzzles whose lessons the student has finished."""
    taught = {rule.topic for rule in rules if rule.has_finished_lesson}
    return [id_ for id_, kind in PUZZLES.items() if kind.topic in taught]


def is_round_taught(rules: Sequence[RuleStanding], topic: str, number: int) -> bool:
    """Return False if a round asks for a decision that the course introduces only after the round's rule.

    For example, some rounds about terms ask for a vote. They wait for the lesson about elections.
    """
    introduction = (
        _INTRODUCTIONS.get(recipe_of(topic, number).decision) if topic in TOPICS else None
    )
    order = [*TOPICS]
    if introduction is None or order.index(introduction) <= order.index(topic):
        return True
    return introduction in topics_to_practice(rules)


def _is_taught(rule: RuleStanding) -> bool:
    return rule.has_finished_lesson or any(review.lesson for review in rule.reviews)


def _standing(
    topic: str, reviews: Sequence[Review], now_s: float, *, has_finished_lesson: bool
) -> RuleStanding:
    wait_s, interval = 0.0, _interval(reviews)
    if possible_rules(topic, reviews) and not _keeps_earlier_standing(reviews):
        interval = min(interval, _UNPROVEN_INTERVAL)
    # If the latest answer lies in the future, a clock is wrong. Waiting for that day could take years.
    if reviews and reviews[-1].is_right and reviews[-1].time_s < now_s + DAY_S:
        wait_s = (_day_of(reviews[-1]) + interval.days) * DAY_S - _local_s(now_s)
    if (has_finished_lesson or reviews) and wait_s <= 0:
        mastery = Mastery.DUE
    elif _is_mastered(reviews, interval):
        mastery = Mastery.MASTERED
    else:
        mastery = Mastery.LEARNING if reviews else Mastery.NOT_LEARNED
    return RuleStanding(topic, mastery, wait_s, (*reviews,), has_finished_lesson)


def _is_mastered(reviews: Sequence[Review], interval: timedelta) -> bool:
    is_steady = sum(review.is_right for review in reviews[-_MASTERED_ANSWERS:]) == _MASTERED_ANSWERS
    return is_steady and interval.days >= _MASTERED_DAYS


def _keeps_earlier_standing(reviews: Sequence[Review]) -> bool:
    """Return whether answers of earlier releases, which exclude no wrong rule, still determine the standing.

    They do until the next round. If they have mastered the rule, they do until the next mistake.
    """
    earlier = [*takewhile(lambda review: not review.number, reviews)]
    later = reviews[len(earlier) :]
    is_unbroken = all(review.is_right for review in later)
    return not later or (is_unbroken and _is_mastered(earlier, _interval(earlier)))


def _interval(reviews: Sequence[Review]) -> timedelta:
    """Return the time from the day of the latest answer until the rule is due."""
    # A sitting repeats mistakes itself, so the scheduler needs no steps of minutes.
    scheduler = Scheduler(
        learning_steps=(), relearning_steps=(), maximum_interval=180, enable_fuzzing=False
    )
    time = datetime.fromtimestamp(0, UTC)
    card = Card(card_id=0, due=time)
    by_day = [(day, [*answers]) for day, answers in groupby(reviews, _day_of)]
    gaps = _gaps([day for day, _ in by_day])
    for gap_days, (_, answers) in zip(gaps, by_day, strict=True):
        time += timedelta(days=gap_days)
        for review in answers:
            rating = Rating.Good if review.is_right else Rating.Again
            card, _ = scheduler.review_card(card, rating, time)
    return card.due - time


def _gaps(days: Sequence[int]) -> Iterator[int]:
    """Yield the number of days without practice before each of these days, even if the clock has jumped.

    A gap begins at the nearest day with an earlier answer, so a clock that was behind adds no days.
    If a later answer falls into the gap, the clock was ahead, and the gap does not count.
    """
    for position, day in enumerate(days):
        start = max((earlier for earlier in days[:position] if earlier <= day), default=day)
        was_ahead = any(start <= later < day for later in days[position + 1 :])
        yield 0 if was_ahead or day - start > _LONGEST_GAP_DAYS else day - start


def _day_of(review: Review) -> int:
    return int(_local_s(review.time_s) // DAY_S)


def _local_s(time_s: float) -> float:
    """Shift a Unix time, so that each local day begins at a multiple of ``DAY_S``."""
    try:
        return time_s + localtime(time_s).tm_gmtoff
    except (OverflowError, OSError, ValueError):  # The system's calendar does not reach this time.
        return time_s
