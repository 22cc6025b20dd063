"""Verdicts with fixed stories, so that tests of the game do not depend on the search."""

import msgspec

from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.resources import asset_path
from raftviz.tools.search.verdict.model import Liveness, Safety, Verdict, VerdictAnswer
from raftviz.tools.search.verdict.stored import FILE_NAME
from raftviz.tools.search.verdict.story import StoryScript, harm_story

LOST_TICKET = (
    'elect S1 with S2; request "book Ann" to S1; copy S1 -> S2; elect S3; elect S3 with S1 S2; '
    'request "book Bob" to S3; copy S3 -> S1 S2'
)
"""Moves in which Ann loses her seat, if voters do not compare logs."""


def unsafe(change="no_log_check", moves=LOST_TICKET, servers=3):
    settings = Settings(servers, options=Options(no_op=False, machine="seats"))
    told = harm_story([change], StoryScript(settings, tuple(moves.split("; "))))
    answer = VerdictAnswer(Safety.UNSAFE, told.ending, told.reason, told.story)
    return Verdict((change,), answer, Liveness.UNKNOWN)


def stored_stories():
    """Return the stored verdicts that have a story."""
    verdicts = msgspec.json.decode(asset_path(FILE_NAME).read_bytes(), type=list[Verdict])
    return [verdict for verdict in verdicts if verdict.story]
