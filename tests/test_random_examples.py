"""Tests that Hypothesis draws the same examples each time and reports failures."""

import sys
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st


def examples() -> list[list[int]]:
    """Return what a random test draws with the default profile."""
    drawn: list[list[int]] = []

    @settings(settings.get_profile("dev"))
    @given(st.lists(st.integers(), min_size=20))
    def draw(numbers: list[int]) -> None:
        drawn.append(numbers)

    draw()
    return drawn


def test_examples_do_not_depend_on_imported_modules(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = examples()
    file = tmp_path / "many_numbers.py"
    file.write_text(f"NUMBERS = {[*range(1_000, 2_000)]}\n")
    spec = spec_from_file_location("many_numbers", file)
    assert spec is not None
    monkeypatch.setitem(sys.modules, spec.name, module_from_spec(spec))

    assert examples() == before


@pytest.mark.slow
def test_a_failure_with_large_arguments_is_reported() -> None:
    @settings(settings.get_profile("dev"))
    @given(st.just("x" * 100_000), st.data())
    def fail(text: str, data: st.DataObject) -> None:
        assert len(text) < data.draw(st.integers(0, 9))

    with pytest.raises(AssertionError):
        fail()
