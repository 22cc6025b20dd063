"""A scenario, a log line and a pattern as inputs for commands."""

SCENARIO = "raft 1\ncluster 3 seed=5\ntimeout S1\nrun 400ms\n"
LOG = "raft2024/05/01 10:00:00 INFO: {0} became follower at term 1\n"
PATTERN = "[[line]]\nexpression = '(?P<server>\\w+) became (?P<role>\\w+) at term (?P<term>\\d+)'\n"
