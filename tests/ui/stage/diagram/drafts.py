"""Drafts of diagrams of runs that begin with S1 as the leader."""

import re

from raftviz.ui.stage.diagram.events.silences import TimedDraft
from tests.ui.stage.diagram.sheets import after_script, scope_of


def draft_after(script, settings="3"):
    start = f"raft 1\ncluster {settings} latency=10ms..10ms seed=1\ntimeout S1\nrun 125ms\n"
    return TimedDraft(scope_of(after_script(start + script)))


def words_of(draft):
    return [re.sub(r"[\d.]+\sm?s", "T", note.text) for it in draft.marks for note in it.notes]
