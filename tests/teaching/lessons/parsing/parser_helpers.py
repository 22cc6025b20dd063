"""Helpers and samples that `test_parser.py` shares with other tests."""

from tests.teaching.lessons.sample_lessons import lesson

__all__ = ["lesson"]
