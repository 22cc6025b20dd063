"""Short cases for tests."""

from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.sample_lessons import start_lesson

RULES = "vote-once, count-copies, up-to-date, replace-entries"

LATE_RESPONSE = (
    "elect S1 with S2",
    'request "book Ann" to S1 from C1',
    "copy S1 -> S2 but hold response",
    'request "book Bob" to S1 from C2',
    "release AppendEntriesResponse S2 -> S1",
    "elect S2 with S3",
    'request "book Dan" to S2 from C3',
    "copy S2 -> S3 `because: S3 has no entry that conflicts.`",
)
"""In move 5, S1 counts a response for more entries than it confirms."""

ILLEGAL_MOVE, BROKEN_RULE = 4, 1


def case_head(bug: str = "match_is_current_len", *preparation: str, servers: int = 3) -> str:
    lines = "".join(
        f"  {line}\n" for line in (*[f"variant {bug}"] * bool(bug), "whiteboard on", *preparation)
    )
    return (
        f"---\ntitle: A case\nservers: {servers}\nseed: 1\n"
        f"cluster: no_op=off machine=seats answer_only_asked=on\nstart: |\n{lines}---\n"
    )


def case_step(moves=LATE_RESPONSE, rules: str = RULES) -> str:
    lines = "".join(f"- {move}\n" for move in moves)
    return (
        "\n# Bob has lost his seat\n\nOne move is illegal.\n\n"
        f"```{{case}} Which move breaks which rule?\nrules: {rules}\n{lines}"
        "because: S2 confirmed only the first entry.\n```\n\n"
        "```{bugfix}\nmatch = len(log)\n---\nmatch = response.match_index\n```\n"
    )


def start_case(moves=LATE_RESPONSE, rules: str = RULES, head: str = "") -> LessonRun:
    return start_lesson(case_step(moves, rules), head or case_head())
