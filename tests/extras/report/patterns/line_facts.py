"""Prefixes of log lines, and the facts that a pattern finds in a line."""

KAFKA = "[2026-01-06 10:00:01,000] INFO [RaftManager id=1] "
META = "[DBG] RAFT [aaaa - _meta_] "


def facts_of(pattern, line: str) -> list:
    return [facts for _, told in pattern.facts_in([line.encode() + b"\n"]) for facts in told]
