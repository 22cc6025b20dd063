"""Helpers and samples that `test_story.py` shares with other tests."""

from raftviz.core.explain.visible_harm import VisibleHarm, visible_harm
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment


def harm_at_end(session: Session) -> VisibleHarm | None:
    branch = session.branch
    end = Moment(session.history, branch, len(branch), branch.time_at(len(branch)))
    return visible_harm(end, session.checker.violations)
