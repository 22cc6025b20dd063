"""Finds the story in which servers follow a wrong answer to the question of a slide."""

from itertools import count

import attrs

from raftviz.core.explain.rule_checks.decision_text import verdict_text, verdict_title
from raftviz.core.sim.details import Details
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.raft.sentences import Phrase, Text, as_phrase, paragraph
from raftviz.teaching.lessons.model.fixes import Fix, RuleOption
from raftviz.teaching.lessons.running.against_raft_offer import ChangedRuleWin
from raftviz.teaching.lessons.running.answers import answer_prose, belief_text
from raftviz.teaching.lessons.running.attacks import solution_attack
from raftviz.teaching.lessons.running.rule_trials import try_rule
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_question import ClassQuestion
from raftviz.teaching.slides.class_vote import GOES_ON
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from raftviz.teaching.slides.slide_text import slide_frame
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.stories.player import StorySearch
from raftviz.ui.stories.story import SideStory
from raftviz.ui.teaching.lessons.control.against_raft_story import story_against_raft
from raftviz.ui.teaching.lessons.control.fix_stories import trial_stories, verdict_of
from raftviz.ui.teaching.student_decisions.missing_rule import change_of, missing_rule_text
from raftviz.ui.teaching.student_decisions.played_consequence import (
    of_belief,
    of_belief_here,
    of_decision,
)
from raftviz.ui.teaching.student_decisions.played_idea import of_idea

SEARCHING = "Working out what would happen…"
OTHER_CLUSTER = "This is a different cluster."


def story_details(run: LessonRun) -> Details:
    """Return the details of the step, with those that its open question hides, such as commits."""
    return run.current.step.details.applied_to(run.session.spoilers.details)


def following_answer(
    asked: ClassQuestion, value: float, answer_name: str = "this answer"
) -> StorySearch:
    """Find the story of a wrong answer."""
    home, decision, details = asked.slide.session, asked.decision, story_details(asked.run)
    answer = answer_prose(asked.question, value)
    if idea := asked.question.idea(value):
        secrecy = of_story(home.spoilers.secrecy, details)
        story = of_idea(home, asked.start, idea, secrecy, asked.question.own_server)
        opening = story.opening
    elif decision is None:
        belief = asked.question.belief(value)
        own = yield from of_belief_here(home, asked.start, belief, details)
        story = own or of_belief(home, belief, details, OTHER_CLUSTER)
        opening = f"{story.opening} Suppose {belief_text(belief)}."
    else:
        found = yield from find_consequence(home.checker, asked.start, decision, int(value))
        story = of_decision(home, asked.start, decision, found, answer_name, details)
        story = _judged(story, asked, int(value))
        suppose = "Suppose" if asked.is_open else "Let's go back and suppose"
        opening = story.opening if found.yours.past else f"{suppose} the answer is “{answer}”."
    story.run.spoilers.is_slide = True
    outcome = idea.ending if idea else f"“{answer}” is wrong. {asked.solution}"
    return attrs.evolve(story, opening=opening, outcome=outcome)


def planned_story(
    asked: ClassQuestion, value: float, answer_name: str = "this answer"
) -> StorySearch:
    """Find the story of a wrong answer. If the plan says so, it begins with its endings."""
    find = endings_of_answer if asked.slide.choices.skips_to_ending else following_answer
    return find(asked, value, answer_name)


def endings_of_answer(
    asked: ClassQuestion, value: float, answer_name: str = "this answer"
) -> StorySearch:
    """Find the story of a wrong answer, which begins with its endings."""
    story = yield from following_answer(asked, value, answer_name)
    # Two diagrams need the room of the explanation. But the class must know what the story supposes.
    is_plain = story.verdict and not story.has_premise
    explanation = "" if is_plain else story.opening
    return attrs.evolve(story, skips_moves=True, explanation=explanation)


def comparing_case(slide: PreparedSlide, win: ChangedRuleWin) -> StorySearch:
    """Find both endings of a case. The class has already seen its moves."""
    story = story_against_raft(slide.session, win)
    yield
    story.run.spoilers.is_slide = True
    return attrs.evolve(story, skips_moves=True)


def rule_stories(run: LessonRun, fix: Fix, option: RuleOption) -> list[SideStory]:
    """Return the stories of a rule. Each ends on its last picture, with its outcome. Raises ScriptError."""
    attack, stories = solution_attack(run.lesson, fix), []
    trial = try_rule(fix, option, attack)
    # The teacher can play each wrong rule, so Raft's only meets the lesson's attack.
    for story in trial_stories(attrs.evolve(trial, survived=()), attack, run.session):
        story.run.spoilers.is_slide, story.run.turning_stop = True, 0
        cause = verdict_of(trial.outcome, attack) if option.is_rafts else story.cause
        stories.append(attrs.evolve(story, outcome=f"{story.outcome} {cause}", endings=None))
    return stories


def _numbered(number: int, text: Text) -> Phrase:
    first, *others = as_phrase(text).items
    return paragraph(Phrase((f"{number}. ", first)), *others)


def _is_explained(asked: ClassQuestion) -> bool:
    """Return whether one of the slide's own texts explains the right answer."""
    texts = slide_frame(asked.slide, asked.place[0]).texts
    at = asked.place[1]
    return any(
        it.explains and it.question == at and it.step and at in it.step.answers for it in texts
    )


def _judged(story: SideStory, asked: ClassQuestion, answer: int) -> SideStory:
    """Return the story with numbered moves, a verdict and the rule that the answer lacks.

    Also add the reason for Raft's decision, unless the slide already gives it.
    """
    decision, moment = asked.decision, asked.slide.session.moment
    assert decision is not None
    assert story.endings is not None
    numbers = count(1)
    story.run.phrases = [text and _numbered(next(numbers), text) for text in story.run.phrases]
    sentences = (
        "" if _is_explained(asked) else str(verdict_text(decision)),
        missing_rule_text(change_of(decision, answer), moment),
        GOES_ON if story.has_bad_luck else "",
    )
    return attrs.evolve(
        story,
        verdict=f"{verdict_title(decision, answer)}. {story.endings[0].text}",
        explanation=" ".join(filter(None, sentences)),
    )
