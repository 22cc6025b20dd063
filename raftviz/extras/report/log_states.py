"""Decide what the window shows about a server after each line, and what becomes unknown.

Programs log each change of the role and the term, so these values stay until a line casts doubt on them. They do not
log each entry, so the log and the commit index stay only until the next line. A quiet server has not crashed.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Any, NamedTuple

import attrs

from raftviz.core.recordings.schema import MAX_NUMBER, NOBODY, ROLES
from raftviz.core.sim.host import SHUT_DOWN
from raftviz.core.sim.units import NEVER, US_PER_S
from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.observations import Sight

JsonObject = dict[str, Any]

_SHUTDOWN_US = 2 * US_PER_S
"""If logs do not show starts, a server that was told to end has ended when it writes no line for this time."""

_UNKNOWN = {"status": None, "current_term": None, "log": None, "commit_index": None}

_DOUBTS = ("gone", "unreachable", "last_leader")
"""The facts about a server that no longer responds."""

_NO_LEADER = ("lost-leader", "no-leader", "timeout")


class StateChange(NamedTuple):
    """A change of a server that no line of this server states."""

    server: int
    text: str
    state: JsonObject
    why: str


@attrs.define
class _Shown:
    """What the window shows about a server."""

    status: str = ""
    role: str = ""
    term: int = 0
    proposed_term: int = 0
    granted: set[int] = attrs.Factory(set)
    passing: tuple[str, ...] = ()
    """The fields that the next line makes unknown."""
    is_stopping: bool = False
    lines: int = 0
    """The number of its lines so far."""


class LogStates:
    """The states of the servers. Ask for each line in the order of time."""

    def __init__(self, account: ClusterAccount) -> None:
        self._account = account
        self._shutdown_us = NEVER if account.log.files[0].pattern.knows("start") else _SHUTDOWN_US
        self._shown: dict[int, _Shown] = defaultdict(_Shown)
        self._lines: dict[int, list[tuple[int, bool]]] = defaultdict(list)
        """For each server, the times of its lines, and whether each one belongs to a start."""
        for sight in account.log.sights():
            self._lines[sight.server].append((sight.time_us, sight.facts.get("event") == "start"))
        self._step_downs = {
            leadership.end for leadership in account.leaderships if leadership.why == "follower"
        }
        self._crashes = [
            event for event in account.events if event.kind == "crashed" and event.basis != "guess"
        ]

    def state_in(self, sight: Sight) -> JsonObject:
        """Return the values that a line contains, and None for the values that it outdates."""
        facts, shown = sight.facts, self._shown[sight.server]
        shown.lines += 1
        state: JsonObject = dict.fromkeys(shown.passing)
        if shown.status != "up":
            state |= {"status": "up"} | ({"refuses": ""} if shown.status == "stopped" else {})
            shown.status = "up"
        if facts.get("event") == "start":
            shown.is_stopping, shown.term, shown.role = False, 0, ""
            state["current_term"] = None
        shown.is_stopping |= facts.get("event") == "stop"
        state |= self._role_and_term(sight, shown)
        if "voted_for" in facts:
            state["voted_for"] = self._name(facts["voted_for"])
        if shown.role == "candidate" and ("role" in facts or "voter" in facts):
            shown.granted.add(facts.get("voter") or sight.server)
            state["granted"] = sorted(map(self._name, shown.granted))
        if shown.role == "follower" and facts.get("leader") not in (None, sight.server):
            state["leader"] = self._name(facts["leader"])
        elif shown.role == "follower" and (
            facts.get("event") in _NO_LEADER or state.get("current_term")
        ):
            state["leader"] = None
        shown.passing = ()
        if facts.get("commit", MAX_NUMBER) < MAX_NUMBER:
            state["commit_index"], shown.passing = facts["commit"], ("commit_index",)
        if (
            facts.get("index", MAX_NUMBER) < MAX_NUMBER and "log_term" in facts
        ):  # Raft compares both
            state |= {"last_log_index": facts["index"], "last_log_term": facts["log_term"]}
            shown.passing += ("log",)
        return state

    def _role_and_term(self, sight: Sight, shown: _Shown) -> JsonObject:
        facts = sight.facts
        role, term = self._role_in(sight), facts.get("term")
        if (
            not role
            and shown.role == "leader"
            and self._account.evidence(sight) in self._step_downs
        ):
            role = "follower"
        state: JsonObject = {}
        if (
            role == "candidate"
            and self._account.log.files[sight.file].pattern.candidate_may_pre_vote
        ):
            shown.proposed_term, term = term or 0, None
        elif role == "leader" and shown.role == "candidate" and term is None:
            term = shown.proposed_term or shown.term or None
        if term is None and role and role != shown.role:
            state["current_term"], shown.term = None, 0
        elif term is not None:
            if not role and shown.role and term not in (shown.term or term, shown.proposed_term):
                role = "follower" if facts.keys() & {"from", "alive", "voted_for"} else ""
                state["role"], shown.role = None, ""
            state["current_term"] = shown.term = term
        if role:
            if role != shown.role or "term" in facts:
                shown.granted = {sight.server}
            state["role"] = shown.role = role
        return state

    def changes_after(self, sight: Sight) -> Iterator[StateChange]:
        """Yield what a line changes besides the values that it contains."""
        facts, server, shown = sight.facts, sight.server, self._shown[sight.server]
        name, following = self._account.name(server), self._next_line(server)
        is_last = following is None or (following[1] and facts.get("event") != "start")
        pause_us = following[0] - sight.time_us if following else 0
        if facts.get("event") == "panic":
            yield self._down(server, "crashed", f"{name} exited with this error.")
        elif shown.is_stopping and (is_last or pause_us > self._shutdown_us):
            yield self._down(server, "stopped", f"{name} was shut down.")
        elif following and is_last and shown.role:
            yield self._unknown(
                server, f"{name} stopped sometime between this line and its next start."
            )
        for key in _DOUBTS:
            if facts.get(key) not in (None, 0, server):
                yield from self._doubt(
                    facts[key], sight, is_closed=key == "gone" or facts.get("how") == "refused"
                )
        if shown.role == "leader" or "leader" in facts:
            yield from self._replace_leaders(shown.term)

    def _doubt(self, server: int, sight: Sight, *, is_closed: bool) -> Iterator[StateChange]:
        """A server does not respond. Yield its end if it writes no further line before it starts again."""
        shown, following, name = (
            self._shown[server],
            self._next_line(server),
            self._account.name(server),
        )
        has_crashed = any(
            event.server == server and event.first.time_us <= sight.time_us < event.last.time_us
            for event in self._crashes
        )
        if is_closed and has_crashed and shown.status == "":
            why = f"{name} later starts again without having shut down, so raftviz concludes that it crashed."
            yield self._down(server, "crashed", why)
        elif following is None and shown.status == "up":
            why = (
                f"{name} logs nothing more about Raft, and {self._account.name(sight.server)} has lost contact "
                "with it."
            )
            yield self._unknown(server, why)

    def _replace_leaders(self, term: int) -> Iterator[StateChange]:
        """Yield the leaders of earlier terms. The logs do not say whether they still regard themselves as leaders."""
        for server, shown in self._shown.items():
            if shown.role == "leader" and 0 < shown.term < term:
                why = (
                    f"Term {term} has a leader, but {self._account.name(server)} hasn't logged anything about "
                    "that yet."
                )
                yield self._unknown(server, why)

    def _next_line(self, server: int) -> tuple[int, bool] | None:
        lines, count = self._lines[server], self._shown[server].lines
        return lines[count] if count < len(lines) else None

    def _unknown(self, server: int, why: str) -> StateChange:
        self._shown[server] = _Shown(
            lines=self._shown[server].lines, is_stopping=self._shown[server].is_stopping
        )
        return StateChange(server, "its state is unknown from here on", dict(_UNKNOWN), why)

    def _down(self, server: int, status: str, why: str) -> StateChange:
        self._shown[server] = _Shown(status, lines=self._shown[server].lines)
        state = (
            _UNKNOWN
            | {"status": "crashed"}
            | ({"refuses": SHUT_DOWN} if status == "stopped" else {})
        )
        return StateChange(server, status, state, why)

    def _name(self, server: int) -> str:
        return self._account.log.servers[server - 1] if server else NOBODY

    def _role_in(self, sight: Sight) -> str:
        """Return the role that a line names or implies, or ""."""
        facts = sight.facts
        if facts.get("role") in ROLES:
            return str(facts["role"])
        leader = facts.get("leader")
        follows = leader and self._account.log.shows_follower(sight.server, leader, facts)
        return "follower" if follows or facts.get("event") in ("start", "no-majority") else ""
