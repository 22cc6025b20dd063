"""Adapt a stored story to a run that uses both the no-op and ReadIndex (§8).

Stored stories are as short as possible, so most of them use neither.
"""

import attrs

from raftviz.raft.cluster import Options
from raftviz.tools.search.verdict.model import Safety, Verdict
from raftviz.tools.search.verdict.story import StoryScript, harm_story, stuck_story

WITHOUT_NO_OP = "Its leaders begin without a no-op."


def adapted_verdict(verdict: Verdict, options: Options) -> tuple[Verdict, str]:
    """Return the verdict with a story for these options, and a sentence about what still differs, if anything.

    If the no-op changes how the story ends, the story goes without it.
    """
    answer = verdict.main_answer
    if answer.story is None or not options.no_op or options.reads != "index":
        return verdict, ""
    script = StoryScript.of(answer.story)
    own = script.settings.options
    reads = options.reads if own.reads == "log" else own.reads
    tell = harm_story if answer.safety is Safety.UNSAFE else stuck_story
    for no_op in (True, own.no_op):
        settings = attrs.evolve(
            script.settings, options=attrs.evolve(own, no_op=no_op, reads=reads)
        )
        told = tell(verdict.changes, attrs.evolve(script, settings=settings))
        if told and told.ending in answer.ending:
            adapted = attrs.evolve(answer, story=told.story, reason=told.reason)
            basic, *others = (adapted if old is answer else old for old in verdict.answers)
            verdict = attrs.evolve(verdict, basic=basic, extensions=tuple(others))
            break
    return verdict, "" if no_op else WITHOUT_NO_OP
