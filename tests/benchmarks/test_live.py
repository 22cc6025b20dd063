"""The comparison of real clusters with PySyncObj."""

import importlib.util

import pytest

from raftviz.benchmarks import MissingLibraryError
from raftviz.benchmarks.live import lines, measure


def test_without_pysyncobj_the_error_says_how_to_install_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(importlib.util, "find_spec", lambda name: None)
    with pytest.raises(MissingLibraryError, match=r"raftviz\[benchmark\]"):
        measure()


def test_the_table_contains_both_speeds_and_their_ratio() -> None:
    figures = {
        "raftviz_memory": 100_000.0,
        "pysyncobj_memory": 40_000.0,
        "ratio_memory": 2.5,
        "raftviz_disk": 50_000.0,
        "pysyncobj_disk": 25_000.0,
        "ratio_disk": 2.0,
        "latency_ms": 3.0,
        "latency_ratio": 1.5,
        "processor_ms": 0.8,
    }
    rows = [line.split()[-3:] for line in lines(figures)]
    assert ["100,000", "40,000", "2.5"] in rows
    assert ["50,000", "25,000", "2.0"] in rows
