"""Helpers and samples that `test_details.py` shares with other tests."""


def result(steps):
    try:
        while True:
            next(steps)
    except StopIteration as end:
        return end.value
