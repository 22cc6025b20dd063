"""Prepares the story that refutes a wrong answer to a question that is no decision."""

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.core.sim.staging import WATCHED_STORY
from raftviz.core.sim.world import World
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.parsing.editions import UNSTORED
from raftviz.teaching.lessons.parsing.idea_parser import ON_OTHER_CLUSTER
from raftviz.teaching.lessons.running.answers import belief_text, implied_beliefs
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.misjudged_election import misjudged_election
from raftviz.teaching.lessons.running.open_questions import secrecy_after
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.lessons.running.wrong_ideas import idea_error, play_idea, start_of
from raftviz.ui.stage.model.cards.figures import still_table
from raftviz.ui.stories.ending_diagrams import (
    WITH_RAFTS_RULE,
    beside_raft,
    scope_of,
)
from raftviz.ui.stories.ending_tables import harm_tables
from raftviz.ui.stories.session import ContinuationSession, side_checker
from raftviz.ui.stories.story import RunEnding, SideStory
from raftviz.ui.teaching.student_decisions.decision_stories import story_home, told_as_mistake
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule

_OTHER_RESULT = "The same actions lead to a different result."


def of_idea(
    home: Session, asked: Cursor, idea: WrongIdea, secrecy: Secrecy, own_server: int = 0
) -> SideStory:
    """Prepare an idea that has no ``idea_error``."""
    session, start = start_of(idea, home, asked)
    checker = side_checker(session, start, "this answer")
    world = World.at(
        checker.history,
        start.branch,
        count=start.count,
        time_us=int(start.time_us),
        new_branch="this answer",
        watcher=checker,
    )
    stops = play_idea(idea, world, session.server_aliases)
    run = ContinuationSession(checker, stops, [scene.text for scene in idea.scenes], secrecy)
    run.harms += tuple(violation.property for violation in checker.violations[-1:])
    labels = session.spoilers.staging.labels
    staging = attrs.evolve(WATCHED_STORY, own_server=own_server, labels=labels)
    run.spoilers.staged = lambda: staging
    run.title = home.title
    run.finish(-1)
    # Raft's run must not help to find a hidden bug.
    secrets = home.history.hidden_variants if home.history.is_bug_hunt else frozenset()
    changes = run.moment.variants
    is_open = secrets.isdisjoint(changes)
    breaks_rule = bool(changes) or run.moment.network.is_overruled
    endings = _endings(run, idea, start, may_compare=is_open and breaks_rule)
    run.rewind()
    return SideStory(run, idea.opening, idea.ending, endings, is_by_author=True)


def _endings(
    run: ContinuationSession, idea: WrongIdea, start: Cursor, *, may_compare: bool
) -> tuple[RunEnding, ...]:
    """Return the ending of an idea. Add Raft's if its rules lead to the same start, but to another result."""
    tone = "broken" if run.violations else "strong"
    if may_compare:
        raft, (own, correct) = beside_raft(run, corrects_answers=True)
        has_same_start = own.focus is not None and own.focus >= start.count
        ends_alike = idea.check.holds(StateCursor(raft.history, raft.branch, raft.count))
        if own.first < run.stops[0].count:  # The runs part in the preparation, which stays unseen.
            own, correct = scope_of(run), scope_of(raft)
        if has_same_start and not ends_alike and not raft.violations:
            tables = harm_tables(run, raft)
            return (
                RunEnding("With this idea", tables[0], idea.ending, tone, own),
                RunEnding(WITH_RAFTS_RULE, tables[1], _OTHER_RESULT, "good", correct),
            )
    return (RunEnding("In this run", still_table(run), idea.ending, tone, scope_of(run)),)


def refutation(answer: Answer, run: LessonRun) -> WrongIdea | str | None:
    """Return the idea or the bug whose story refutes a student's wrong answer, if there is one."""
    if answer.is_right or answer.departure or answer.correct.value is None:
        return None
    if not answer.is_own or run.is_slide or run.lesson.is_test:
        return None
    idea = answer.question.idea(answer.value)
    if idea is None and run.lesson.name != UNSTORED:  # A puzzle plays its own elections.
        idea = misjudged_election(answer, run.session)
    if idea and idea_error(idea, run.session, answer.asked_at) is None:
        return idea
    secrets = hidden_variants(run.lesson, run.steps)
    return next((variant for variant in implied_beliefs(answer) if variant not in secrets), None)


def refuting_story(answer: Answer, run: LessonRun) -> SideStory | None:
    """Return the story of an answer's ``refutation``, or None."""
    if (found := refutation(answer, run)) is None:
        return None
    home, question = story_home(run, answer), answer.question
    known = secrecy_after(answer, run.current, run.lesson.servers, home.spoilers.details)
    if isinstance(found, WrongIdea):
        is_by_author = found is question.idea(answer.value)
        causes = (found.cause, question.cause) if is_by_author else (question.cause, found.cause)
        story = attrs.evolve(
            of_idea(home, answer.asked_at, found, of_story(known), question.own_server),
            is_by_author=is_by_author,
            has_premise=found.settings is not None,
            cause=next(filter(None, causes), found.scenes[-1].text),
        )
    else:
        story = of_changed_rule(found, of_story(known))
        assert story.endings is not None
        story = attrs.evolve(
            story,
            opening=ON_OTHER_CLUSTER,
            has_premise=True,
            outcome=story.endings[0].text,
            cause=f"In this cluster, {belief_text(found)}.",
        )
    return told_as_mistake(story, home)
