"""Finds the story in which servers follow a wrong answer to the question of a slide."""

import attrs

from raftviz.core.sim.details import Details
from raftviz.teaching.classes.asked_question import ClassQuestion
from raftviz.teaching.lessons.running.answers import answer_words, belief_text
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.stories.player import StorySearch
from raftviz.ui.teaching.decisions.played_consequence import of_belief, of_decision

SEARCHING = "raftviz is searching for the effects …"


def story_details(run: LessonRun) -> Details:
    """Return the details of the step, with those that its open question hides, such as commits."""
    return run.current.step.details.applied_to(run.session.spoilers.details)


def following_answer(
    asked: ClassQuestion, value: float, answer_name: str = "this answer"
) -> StorySearch:
    """Find the story of a wrong answer. If it does no harm, its moves are not worth the time of a class."""
    home, decision, details = asked.slide.session, asked.decision, story_details(asked.run)
    answer = answer_words(asked.question, value)
    if decision is None:
        belief = asked.question.belief(value)
        story = of_belief(home, belief, details)
        opening = f"Suppose that {belief_text(belief)}. {story.opening}"
    else:
        found = yield from find_consequence(home.checker, asked.start, decision, int(value))
        story = of_decision(home, asked.start, decision, found, answer_name, details)
        story = attrs.evolve(story, skips_moves=found.kind != "harm")
        suppose = "Suppose" if asked.is_open else "We go back, and suppose"
        opening = story.opening if found.yours.past else f"{suppose} that the answer is “{answer}”."
    story.run.spoilers.is_slide = True
    return attrs.evolve(story, opening=opening, outcome=f"“{answer}” is wrong. {asked.solution}")
