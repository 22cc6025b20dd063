"""After a deliberate change of words, run ``python -m tests.golden.regenerate`` and read the diff."""

import pytest

from tests.core.reason_words.reason_forms import reason_forms
from tests.core.reason_words.told_runs import told_runs
from tests.golden.regenerate import golden_path


def test_the_words_of_all_reasons_match_the_golden_file():
    assert reason_forms().splitlines() == golden_path("reasons").read_text("utf-8").splitlines()


@pytest.mark.slow
def test_the_texts_about_the_runs_match_the_golden_file():
    assert told_runs().splitlines() == golden_path("told-runs").read_text("utf-8").splitlines()
