"""Find the circumstances of elections: rising terms, no voters, a leaving candidate, or a stale leader."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from raftviz.extras.report.conclusions.evidence import CitedLine
from raftviz.extras.report.conclusions.server_events import EPISODE_US

_LEADER_REQUESTS = ("appendentries", "installsnapshot", "msgapp", "msgheartbeat", "msgsnap")


class TermStep(NamedTuple):
    """The first line of a server in a term."""

    term: int
    line: CitedLine


class CircumstanceCollector:
    """Collects the circumstances. Give it all lines in the order of time."""

    def __init__(self) -> None:
        self.rises: list[list[TermStep]] = []
        """The series of terms through which a server passed without naming a leader."""
        self.without_voters: dict[int, CitedLine] = {}
        """The servers that know no voters, unless a later line shows voters or a leader."""
        self.leaving_candidates: list[tuple[CitedLine, CitedLine]] = []
        """The lines in which a server begins to leave, each with its next line as a candidate."""
        self.stale_requests: dict[tuple[int, int], CitedLine] = {}
        """For each term and its leader, the last line in which a server of a higher term receives its request."""
        self._rising: dict[int, list[TermStep]] = {}
        self._leaving: dict[int, CitedLine] = {}

    def note(self, line: CitedLine, facts: Mapping[str, Any]) -> None:
        """Note what a line says."""
        server, event, role = line.server, facts.get("event"), facts.get("role")
        has_leader = role == "leader" or facts.get("leader") or facts.get("elected")
        if has_leader or event == "start":
            self._rising.pop(server, None)
        elif term := facts.get("term"):
            self._note_term(TermStep(term, line))
        sender, sent_term = facts.get("from"), facts.get("message_term", 0)
        is_stale = sender != server and 0 < sent_term < facts.get("term", 0)
        if sender and is_stale and facts.get("message") in _LEADER_REQUESTS:
            self.stale_requests[sent_term, sender] = line
        if event == "no-voters":
            self.without_voters.setdefault(server, line)
        elif has_leader or role == "candidate" or facts.get("members"):
            self.without_voters.pop(server, None)
        if event == "leave":
            self._leaving.setdefault(server, line)
        elif event == "start":
            self._leaving.pop(server, None)
        elif role == "candidate" and server in self._leaving:
            leave = self._leaving.pop(server)
            if line.time_us - leave.time_us <= EPISODE_US:
                self.leaving_candidates.append((leave, line))

    def _note_term(self, step: TermStep) -> None:
        steps = self._rising.get(step.line.server)
        if (
            not steps
            or step.term < steps[-1].term
            or step.line.time_us - steps[-1].line.time_us > EPISODE_US
        ):
            self._rising[step.line.server] = [step]
        elif step.term > steps[-1].term:
            if len(steps) == 1:
                self.rises.append(steps)
            steps.append(step)
