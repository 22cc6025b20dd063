"""Runs for the tests of milestones and of the chronicle."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.resources import asset_path

ELECTED = "raft 1\ncluster 5 seed=3\ntimeout S1\nrun 200ms\n"

TRAFFIC = ELECTED + "requests every 20ms\nrun 400ms\n"

OVERWRITTEN = (
    TRAFFIC
    + """partition S1 | S2 S3 S4 S5
request lost=1 to S1
until leaders == 2 within 2s
run 1500ms
heal
run 500ms
"""
)
"""The leader S1 accepts a command that it cannot commit. Another client keeps the new leader busy."""


def played(text):
    """Return a session at the end of a scenario."""
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    return session


def shipped(name):
    """Return a session at the end of a scenario of raftviz."""
    return played(asset_path("scenarios", f"{name}.raft").read_text(encoding="utf-8"))


def told_kinds(session):
    """Return the kinds of all milestones that the sentence has told."""
    return [
        milestone.kind
        for milestone in session.milestones.told_between(session.branch, 0, session.count)
    ]
