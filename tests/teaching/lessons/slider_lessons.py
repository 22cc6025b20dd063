"""A lesson and a class plan with sliders."""

from textwrap import indent

STUDY = """cluster 3 seed=1 machine=seats latency=20ms disk=0ms heartbeat=600ms election_timeout=2s..3s
slider pipeline 1..3 "requests on the way"
slider max_entries 1..3 "entries in a request"
show 100..300ms
timeout S1
at 100ms request book Ann to S1 from C1
at 104ms request book Bob to S1 from C2
at 108ms request book Cy to S1 from C3
"""
GOAL = "goal tickets <= 130ms and requests <= 4\n"
LINE = 10
"""The line of the directive in ``lesson_text``."""


def lesson_text(lines: str = STUDY + GOAL, sentence: str = "Be fast.", after: str = "") -> str:
    return (
        "---\ntitle: Rush\nseed: 1\n---\n\n# The sale opens\n\nAll book at once.\n\n"
        f"```{{sliders}} {sentence}\n{lines}```\n\n{after}\nBatching saves requests.\n\n"
        "```{hint}\nTry the second slider.\n```\n\n# Summary\n\nThat is all.\n"
    )


def plan_text(lines: str = STUDY) -> str:
    sliders = indent(f"```{{sliders}} Be fast.\n{lines}```\n", "  ")
    return f"---\ntitle: Class\n---\n\n- 3 min: **The rush**\n\n{sliders}\n- 1 min: The end\n"
