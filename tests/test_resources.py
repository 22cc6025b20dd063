from pathlib import Path

import pytest

from raftviz import resources as data


def test_scenarios_are_found() -> None:
    assert list(data.asset_path("scenarios").glob("*.raft"))


def test_lessons_are_found() -> None:
    assert list(data.lesson_path("course").glob("*.md"))


def test_installed_files_take_precedence_over_files_of_a_checkout(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    installed, checkout = tmp_path / "_data", tmp_path / "checkout"
    for root in (installed, checkout):
        (root / "assets").mkdir(parents=True)
    (checkout / "assets" / "only-here.svg").touch()
    monkeypatch.setattr(data, "_ROOTS", (installed, checkout))

    assert data.asset_path() == installed / "assets"
    assert data.asset_path("only-here.svg") == checkout / "assets" / "only-here.svg"


def test_the_error_for_a_missing_file_names_the_searched_folders() -> None:
    with pytest.raises(
        data.MissingDataError, match=r"assets/icons/no-such\.svg is missing in .+ or "
    ):
        data.asset_path("icons", "no-such.svg")
