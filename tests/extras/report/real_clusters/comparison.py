"""Compare the report about the logs of a real cluster with the record of what happened to it."""

import json
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from tests.extras.report.real_clusters.cluster import FIRST_MEMBERS
from tests.extras.report.sample_logs import report

TRUTH = "truth.json"

_SLACK = timedelta(seconds=1)

_CAUSES = {
    "crashed": {"crashed", "lost_data"},  # etcd panics without its data
    "stopped": {"stopped"},
    "started": {"started"},
    "added": {"added"},
    "removed": {"removed"},
    "slow_disk": {"slow_disk", "paused"},  # a pause can interrupt a write
    "lost_data": {"lost_data"},
}
"""For the kinds of events in a report, the actions that can cause them."""

_KINDS = {"transfer": {"transfer", "stopped", "removed"}, "removal": {"removed"}}
"""The same for the kinds of elections."""


def _time(text: str) -> datetime:
    moment = datetime.fromisoformat(text)
    return moment if moment.tzinfo else moment.replace(tzinfo=UTC)


def _is_other(name: str | None, true_name: str | None) -> bool:
    """Return whether a report names another server. One log alone can call a server only by its id."""
    return name in (*FIRST_MEMBERS, "n4") and name != true_name


def false_statements(told: Any, truth: Any) -> Iterator[str]:
    """Yield what a report says although it did not happen."""
    done = {action["kind"] for action in truth["actions"]}
    if told["violations"]:
        yield "Raft was violated"
    for election in told["elections"]:
        leader = truth["leaders"].get(str(election["term"]))
        if leader and (_is_other(election["leader"], leader) or election["outcome"] == "failed"):
            yield f"term {election['term']}: {election['outcome']} by {election['leader']}, but {leader} led it"
        if done.isdisjoint(_KINDS.get(election["kind"], done)):
            yield f"term {election['term']} began with a {election['kind']}"
    for election in told["events"]:
        if election["kind"] in _CAUSES and not any(
            action["kind"] in _CAUSES[election["kind"]]
            and not _is_other(election["server"], action["server"])
            # The last line before a crash is earlier than the crash.
            and (
                election["kind"] == "crashed"
                or not election["time"]
                or _time(action["time"]) - _SLACK < _time(election["time"])
            )
            for action in truth["actions"]
        ):
            yield f"{election['server']}: {election['kind']} at {election['time']}"
    for election in told["outages"]:
        if not _is_possible(election, truth):
            yield f"no leader from {election['from']} to {election['to']}, for {election['min_ms']} to {election['max_ms']} ms"


def _is_possible(outage: Any, truth: Any) -> bool:
    """Return whether the bounds of an outage fit the times at which the servers were disturbed."""
    least_ms, most_ms = outage["min_ms"] or 0, outage["max_ms"]
    if least_ms < 0 or (most_ms is not None and most_ms < least_ms):
        return False
    if outage["to"] is None:
        return outage["scope"] == "server" or truth["last_leader"] is None
    end = _time(outage["to"])
    earlier = [
        action
        for action in truth["actions"]
        if action["kind"] not in ("started", "added") and _time(action["time"]) < end
    ]
    if not earlier or outage["scope"] == "server":
        return True
    longest = end - _time(earlier[0]["time"])
    if timedelta(milliseconds=least_ms) > longest:
        return False
    is_exact = earlier[0]["kind"] == "crashed" and most_ms is not None
    return not is_exact or timedelta(milliseconds=most_ms) >= longest - _SLACK / 10


def omissions(told: Any, truth: Any, logged: Sequence[str]) -> Iterator[str]:
    """Yield what the report about all logs must say, but does not."""
    leaders = {str(election["term"]): election["leader"] for election in told["elections"]}
    for term, leader in truth["leaders"].items():
        if leaders.get(term) != leader:
            yield f"{leader} led term {term}"
    if told["state"]["leader"] != truth["last_leader"]:
        yield f"the last leader is {truth['last_leader']}, not {told['state']['leader']}"
    if any(outage["to"] is None for outage in told["outages"]) != (truth["last_leader"] is None):
        yield "there is a leader at the end" if truth["last_leader"] else "the outage lasts"
    events = {(event["kind"], event["server"]) for event in told["events"]}
    for action in truth["actions"]:
        kind, server = action["kind"], action["server"]
        if kind in logged and events.isdisjoint({(kind, server), ("removed", server)}):
            yield f"{server}: {kind}"
        if kind == "transfer" and all(election["kind"] != kind for election in told["elections"]):
            yield f"{server} handed over its role"


def differences(folder: Path, logged: Sequence[str]) -> Sequence[str]:
    """Return the differences for all logs in a folder together, and for each log alone."""
    truth, logs = json.loads((folder / TRUTH).read_text()), sorted(folder.glob("*.log"))
    told = report(*logs).as_json()
    found = [f"false: {statement}" for statement in false_statements(told, truth)]
    found += [f"missing: {omission}" for omission in omissions(told, truth, logged)]
    for log in logs:
        alone = report(log).as_json()
        found += [
            f"false, {log.name} alone: {statement}" for statement in false_statements(alone, truth)
        ]
    return found
