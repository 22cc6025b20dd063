"""Helpers and samples that `test_true_statements.py` shares with other tests."""

from tests.core.explain.story_helpers import lines
from tests.core.session.stories import played


def story(script):
    return [line.text for line in lines(played(script))]
