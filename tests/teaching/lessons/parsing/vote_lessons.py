"""A small lesson in which S1 asks for votes."""

VOTE = "message: RequestVote S1 -> S2"


def lesson_text(directive: str) -> str:
    head = "---\ntitle: Votes\nservers: 3\nstart: timeout S1\n---"
    return f"{head}\n\n# Votes\n\nText.\n\n```{directive}\n```\n"
