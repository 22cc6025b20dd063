"""Helpers and samples that `test_open_questions.py` shares with other tests."""

WHO = "\n```{predict} S2 crashes. Who leads?\nanswer: leader\nwithin: 100 ms\n```\n"
