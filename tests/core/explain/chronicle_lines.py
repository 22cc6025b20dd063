"""Reads the lines of the chronicle of a session or a script."""

from raftviz.core.explain.history.chronicle import Chronicle
from tests.core.session.sample_runs import played


def lines(session):
    return Chronicle(session.milestones, session.branch).lines(session.moment)


def chronicle(script):
    return [line.text for line in lines(played(script))]
