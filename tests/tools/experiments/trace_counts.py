"""Count the measures of a study in the JSON lines of a trace, without the code that studies use."""

import json
from collections.abc import Iterable
from itertools import pairwise
from typing import Any


def count_trace(lines: Iterable[str], start_us: int, end_us: int) -> dict[str, int | None]:
    """Return the measures of a run in which each client sends one write, and leaders do not overlap."""
    every = [event for event in map(json.loads, lines) if "number" in event]
    roles: dict[str, str] = {}
    for event in every:
        state = event.setdefault("state", {})
        event["old_role"] = roles.get(event["part"])
        roles[event["part"]] = state["role"] if state.get("status") == "up" else ""
        event["has_leader"] = "leader" in roles.values()
    events = [event for event in every if start_us <= event["time_us"] <= end_us]

    def having(reason: str) -> list[dict[str, Any]]:
        return [e for e in events if any(r["id"] == reason for r in e.get("reasons", ()))]

    # A message without a type is an update of a message that was sent earlier.
    sent = {m["id"]: m for event in events for m in event.get("sends", ()) if "type" in m}
    asked = {event["part"]: event["time_us"] for event in having("request_sent")}
    done = {event["part"]: event["time_us"] for event in having("request_completed")}
    started = {
        (e["part"], e["state"]["current_term"]): e["time_us"] for e in having("election_started")
    }
    won = {
        event["state"]["current_term"]: event["time_us"] - start_us
        for event in events
        if event["state"].get("role") == "leader" != event["old_role"]
    }
    votes = [message for message in sent.values() if message["type"] == "RequestVoteResponse"]
    trips = [v["arrives_us"] - started[v["to"], v["term"]] for v in votes if v["vote_granted"]]
    terms = [term for _, term in started]
    # The last term is decided if all running servers are its candidates.
    running = sum(map(bool, roles.values()))
    decided = {t for t in terms if t < max(terms) or terms.count(t) == running}
    is_done = done.keys() == asked.keys()
    return {
        "tickets": max(done.values()) - start_us if is_done else None,
        "wait": max(done[client] - asked[client] for client in done) if is_done else None,
        "leader": max(won.values(), default=0) if events[-1]["has_leader"] else None,
        "leaderless": sum(
            max(0, after["time_us"] - max(start_us, event["time_us"]))
            for event, after in pairwise([*every, {"time_us": end_us}])
            if not event["has_leader"]
        ),
        "round_trip": min(trips, default=None),
        "requests": sum(bool(message.get("entries")) for message in sent.values()),
        "messages": len(sent),
        "elections": len(started),
        "timeouts": sum(event["old_role"] == "candidate" for event in having("election_started")),
        "split_votes": len({t for t in decided if terms.count(t) > 1} - won.keys()),
        "stale_reads": 0,
        "current_reads": 0,
    }
