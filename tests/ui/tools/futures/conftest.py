"""Keeps the runs of *Outcomes* in the process of the test."""

import pytest


@pytest.fixture
def without_workers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        "raftviz.tools.futures.computation.RowRuns._are_workers_useful", lambda _: False
    )
