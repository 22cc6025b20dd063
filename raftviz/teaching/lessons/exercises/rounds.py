"""Write a prepared round as a lesson, or as a step of a final test."""

import re
from itertools import count
from textwrap import indent

from raftviz.core.sim.actions.possible_moves import booking
from raftviz.core.sim.units import duration_text
from raftviz.raft.addresses import names
from raftviz.teaching.lessons.parsing.directive import directive_text
from raftviz.teaching.rounds.situation import CLUSTER, Round, message_text
from raftviz.teaching.rounds.wrong_rules import WrongRule

FLIGHT = f"machine=seats {CLUSTER}"
"""The settings of *Practice*."""

_REQUEST = re.compile(r"^( *)request \S+ to (S\d+).*$", re.MULTILINE)
_OF_CLIENT = re.compile(r"request (append|get) x(?: [A-Z])? (to S\d+ from C(\d+))")


def with_passengers(lesson: str) -> str:
    """Return a lesson in which each statement ``request`` books a seat for the next passenger.

    Rounds and puzzles are drawn with assignments, because stored tests and exams must keep their commands.
    In the rounds about clients and reads, each client remains one passenger.
    """
    numbers = count()

    def book(request: re.Match[str]) -> str:
        number = next(numbers)
        return f'{request[1]}request "{booking(number)}" to {request[2]} from C{number + 1}'

    def book_or_read(request: re.Match[str]) -> str:
        command = "get" if request[1] == "get" else booking(int(request[3]) - 1)
        return f'request "{command}" {request[2]}'

    return _OF_CLIENT.sub(book_or_read, _REQUEST.sub(book, lesson))


def round_lesson(drawn: Round, title: str = "Practice", text: str = "") -> str:
    """Return the text of a lesson whose only step asks for the decision of a round."""
    start = indent("\n".join(drawn.statements), "  ")
    return with_passengers(
        f"---\ntitle: {title}\nservers: {drawn.servers}\nseed: {drawn.seed}\ncluster: {FLIGHT}\n"
        f"start: |\n{start}\n---\n\n# Your decision\n\n{text}\n\n{_question(drawn)}"
    )


def case_lesson(drawn: Round, rule: WrongRule) -> str:
    """Return a lesson with a round in which a wrong rule and Raft give different answers."""
    deed = drawn.decision.deed(rule.answer(drawn.decision, drawn.servers))
    text = (
        f"Here's a bad rule: “{rule.text}” If you followed it, you would {deed}. Choose that answer to see how "
        "it compares with Raft's."
    )
    return round_lesson(drawn, "A bad rule", text)


def round_step(
    drawn: Round,
    title: str = "Your decision",
    start: str = "start",
    branch: str = "round",
    **settings: str,
) -> str:
    """Return a step that prepares a round on a new branch, and asks for its decision.

    The lesson needs the round's number of servers, ``no_op=off`` and ``client_timeout=60s``. Its bookmark
    ``start`` must mark a new cluster. ``settings`` are further lines of ``{decide}``, such as ``id``.
    """
    statements = f'branch "{branch}" from "{start}"', *drawn.statements
    text = "Decide the way Raft would."
    if (members := drawn.decision.server.log.configuration) and not members.outgoing:
        text = (
            f"The cluster has shrunk to just {names(sorted(members.voters))}. "
            f"The entries marked “joint” and “−” record that change. {text}"
        )
    return (
        f"# {title}\n\n{text}\n\n{directive_text('do', statements)}\n{_question(drawn, **settings)}"
    )


def _question(drawn: Round, **settings: str) -> str:
    release = "".join(directive_text("do", [statement]) + "\n" for statement in drawn.release)
    lines = {
        "message": message_text(drawn.decision.flight),
        "decision": drawn.decision.name,
        "within": duration_text(drawn.within_us),
        **settings,
    }
    return release + directive_text("decide", (f"{key}: {value}" for key, value in lines.items()))
