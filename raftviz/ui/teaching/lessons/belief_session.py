"""A short run that shows the harm of a bug, and ends with one sentence."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.playback import nearest_speed
from raftviz.core.session.session import Session
from raftviz.core.sim.details import Details
from raftviz.core.sim.secrecy import Secrecy
from raftviz.core.sim.units import US_PER_S
from raftviz.tools.search.results import SearchFinding

_DURATION_S = 8
"""The real time that playback should take. The nearest available speed changes it a little."""

_HARMS = {
    "election_safety": "two servers lead the same term",
    "leader_completeness": "a server can become the leader without a committed entry",
    "state_machine_safety": "two servers execute different commands at the same index",
    "durable_commits": "a committed entry is not safe on a majority of the disks",
    "correct_responses": "a client receives a response that it cannot rely on",
    "exactly_once_execution": "the servers execute one command twice",
    "current_reads": "a client reads an outdated value",
    "vote_once": "a server votes twice in one term",
    "write_before_sending": "a server confirms something that a crash can still erase",
    "timely_replication": "a follower never catches up with its leader",
    "liveness": "the cluster is stuck, although nothing has failed",
}
"""What a violation means in plain words, by the name of the property."""


class BeliefSession(Session):
    """Plays a counterexample from its start to its harm."""

    variant = ""
    ending = ""
    end_us = 0.0
    without_bug: HistoryCursor
    """The same actions with the correct rule, at the time of the harm."""

    @classmethod
    def of_finding(
        cls, finding: SearchFinding, home: Session, details: Details | None = None
    ) -> "BeliefSession":
        """Return the run of a search, by default with the details that the session ``home`` shows."""
        run = cls.of_scenario(parse_scenario(finding.session))
        assert isinstance(run, BeliefSession)
        assert run.compared is not None
        run.without_bug = run.compared
        run.compared, run.variant = None, finding.variant
        known = home.spoilers.secrecy
        shown = known.details if details is None else details
        secrecy = Secrecy(hides_terms=known.hides_terms, details=shown)
        run.spoilers.of_lesson = lambda: secrecy
        found = run.checker.violations_at(run.branch, len(run.branch))
        # Earlier violations are only steps towards the harm that the search looked for.
        first = min(
            found, key=lambda violation: violation.property.name != finding.property, default=None
        )
        harm = _HARMS.get(first.property.name if first else finding.property)
        run.ending = f"With this bug, {harm}." if harm else ""
        run.end_us = first.time_us if first else run.bookmarks[0].time_us
        run.without_bug.advance_to(run.end_us)
        run.playback.speed = nearest_speed(run.end_us / US_PER_S / _DURATION_S)
        return run

    @property
    def caption(self) -> str:
        """The sentence about the harm, as soon as the run has reached it."""
        return self.ending if self._time_us >= self.end_us else ""

    def play_to(self, time_us: float) -> None:
        """Play up to a time, but stop at the harm."""
        super().play_to(min(time_us, max(self.end_us, self._time_us)))
        if time_us >= self.end_us:
            self.playback.playing = False
            self.come_to_rest()
