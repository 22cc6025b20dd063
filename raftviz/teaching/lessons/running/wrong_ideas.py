"""Simulate a wrong idea beside the run of a lesson, which does not change."""

from collections.abc import Mapping

from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import NumberedStatement, Scenario
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.ideas import WrongIdea

_MOST_EVENTS = 2_000
"""The most events in one scene. The window waits while they are simulated."""


def start_of(idea: WrongIdea, home: Session, asked: Cursor) -> tuple[Session, Cursor]:
    """Return the session and the position at which an idea begins. Raises ScriptError."""
    if idea.settings:
        session = Session.of_settings(idea.settings)
        return session, session.cursor
    if not idea.bookmark:
        return home, asked
    if (marked := home.named_positions.get(idea.bookmark)) is None:
        message = f"the question comes before the lesson reaches the bookmark “{idea.bookmark}”"
        raise ScriptError(message, idea.line, 1)
    return home, Cursor(marked.branch, marked.count, marked.time_us)


def play_idea(idea: WrongIdea, world: World, names: Mapping[str, int]) -> list[Cursor]:
    """Return the positions before the scenes and after each. Raises ScriptError if the idea does not fail."""
    own_names = dict(names)

    def play(statements: tuple[NumberedStatement, ...]) -> Cursor:
        scenario = Scenario(world.history.settings, statements)
        runner = ScenarioRunner(scenario, world, own_names, most=_MOST_EVENTS)
        runner.play()
        if runner.failures:
            raise ScriptError(runner.failures[0].sentence, runner.failures[0].line, 1)
        if runner.notes:
            message = f"this action has no effect: {runner.notes[0].sentence}"
            raise ScriptError(message, runner.notes[0].line, 1)
        return Cursor(world.branch, len(world.branch), world.time_us)

    stops = [play(idea.preparation)]
    if idea.check.holds(world):
        message = f"“{idea.check.text}” is already true before the first sentence; check for the thing that goes wrong"
        raise ScriptError(message, idea.line, 1)
    for scene in idea.scenes:
        stops.append(play(scene.statements))
        if stops[-1].count == stops[-2].count:
            raise ScriptError("nothing happens here; add actions below the sentence", scene.line, 1)
    if not idea.check.holds(world):
        message = f"this idea doesn't fail: “{idea.check.text}” is false at the end"
        raise ScriptError(message, idea.line, 1)
    return stops


def idea_error(idea: WrongIdea, home: Session, asked: Cursor) -> ScriptError | None:
    """Return why an idea does not reach its ending, or None if it does."""
    try:
        session, start = start_of(idea, home, asked)
        moment = Moment(session.history, start.branch, start.count, int(start.time_us))
        play_idea(idea, World.aside(moment), session.server_aliases)
    except ScriptError as error:
        return error
    return None
