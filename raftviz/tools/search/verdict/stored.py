"""The verdicts on the single changes in the table of rules, which are calculated in advance."""

from collections.abc import Mapping, Sequence
from functools import cache

import msgspec

from raftviz.resources import asset_path
from raftviz.tools.search.verdict.model import Verdict

FILE_NAME = "verdicts.json"
"""The generated file in ``assets``. It contains a list of verdicts."""


def stored_verdict(changes: Sequence[str]) -> Verdict | None:
    """Return the verdict on one listed change. Return None for all other changes."""
    return stored_verdicts().get(tuple(changes))


@cache
def stored_verdicts() -> Mapping[tuple[str, ...], Verdict]:
    """Return all stored verdicts by their changes."""
    verdicts = msgspec.json.decode(asset_path(FILE_NAME).read_bytes(), type=list[Verdict])
    return {verdict.changes: verdict for verdict in verdicts}
