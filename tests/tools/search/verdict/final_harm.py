"""Finds the harm that is visible at the end of a run."""

from raftviz.core.explain.harms.visible_harm import VisibleHarm, concluding_harm
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment


def harm_at_end(session: Session) -> VisibleHarm | None:
    branch = session.branch
    end = Moment(session.history, branch, len(branch), branch.time_at(len(branch)))
    return concluding_harm(end, session.checker.violations)
