"""Helpers and samples that `test_majorities.py` shares with other tests."""

SECOND = "elect S1 with S2 S3; request x=A to S1; copy S1 -> S2 S3 S4 S5"
NEWER = f"{SECOND}; elect S2 with S1 S3; request x=B to S2; copy S2 -> S1 S3; crash S2"
REFUSED = f"{NEWER}; elect S5; elect S5 with S3 S4"
