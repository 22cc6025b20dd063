"""``raftviz.verdict``: whether changed rules of Raft are safe."""

from collections.abc import Iterable
from typing import Any

from raftviz.api.arguments import number_of
from raftviz.api.errors import Error, as_error
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.system.generators import result_of
from raftviz.tools.search.verdict.judge import judge, typed_changes


def verdict(
    variants: str | Iterable[str] = (), rules: str | Iterable[str] = (), servers: int | None = None
) -> dict[str, Any]:
    """Return what ``raftviz verdict --json`` prints: whether Raft with these changes is safe, and why.

    ``variants`` are names such as "commit_any_term". ``rules`` are conditions such as "wins: votes >= 3".
    With ``servers``, the verdict is only about a cluster of this size.
    """
    with as_error(ValueError):
        changes = typed_changes(_texts(variants), _texts(rules))
        size = None if servers is None else number_of("servers", servers, 1, MAX_SERVERS)
    return result_of(judge(changes, size)).as_json()


def _texts(given: object) -> list[str]:
    texts = (
        [*given] if isinstance(given, Iterable) and not isinstance(given, str | dict) else [given]
    )
    if not all(isinstance(text, str) for text in texts):
        raise Error(
            f'expected strings such as "no_log_check" or "wins: votes >= 3", but found {given!r}'
        )
    return [*map(str, texts)]
