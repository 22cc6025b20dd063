"""The parts in which a student builds Raft."""

from enum import StrEnum


class LabPart(StrEnum):
    """A part of the lab, in the order of the course."""

    ELECTIONS = "elections"
    LOG = "log"
    PERSISTENCE = "persistence"
    SNAPSHOTS = "snapshots"
