"""Helpers and samples that `test_story.py` shares with other tests."""

from raftviz.core.explain.story import Story


def lines(session):
    return Story(session.milestones, session.branch).lines(session.moment)
