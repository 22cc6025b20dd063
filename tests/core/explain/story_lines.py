"""Reads the lines of the story of a session or a script."""

from raftviz.core.explain.story import Story
from tests.core.session.stories import played


def lines(session):
    return Story(session.milestones, session.branch).lines(session.moment)


def story(script):
    return [line.text for line in lines(played(script))]
