"""Parse the directive ``{point}``, in which the student clicks servers, log entries or messages.

```{point} Click every server that could win the next election.
servers: all
where: can_win(it)
```
"""

import re
from collections.abc import Iterator, Mapping

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.tokens import TokenStream, tokenize
from raftviz.core.scenario.typed_text import comma_separated, keyword
from raftviz.raft.addresses import name
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.model import pointing
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.pointing import MOST_TARGETS, PointQuestion, Target
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.question_parser import QuestionParser, within_us

_FORMS = {
    "servers": "“servers: all” or “servers: S1, S2”",
    "entries": "“entries: S2 1-5” or “entries: S1 3, S2 3-4”",
    "messages": "“messages: RequestVote S5 -> S3, Heartbeat S1 -> S3”",
}
"""The lines that list the targets, and examples for error messages."""

_SETTINGS = {
    *_FORMS,
    "where",
    "choose",
    "until",
    "within",
    "stop_at",
    "because",
    "cause",
    "believes",
    "id",
    "lesson",
    "you",
    "guess",
}
_SERVER = re.compile(r"s(\d{1,3})")
_ENTRIES = re.compile(r"s(\d{1,3}) +(\d{1,6})(?: *- *(\d{1,6}))?")


def parse_point(
    directive: Directive,
    servers: int,
    links: dict[tuple[str, str], int],
    ideas: Mapping[str, WrongIdea],
) -> PointQuestion:
    """Parse a question that students answer on the stage, and add its link to ``links``. Raises ScriptError."""
    directive.check_colon(*_FORMS)
    directive.check_colon("where")
    parser = QuestionParser(directive, servers, links, _SETTINGS)
    settings = parser.settings
    if parser.options:
        raise directive.error(
            "“{point}” doesn't take a list of answers; delete the list", parser.options[0][0]
        )
    keys = [key for key in _FORMS if key in settings]
    if len(keys) != 1:
        raise directive.error(
            "“{point}” needs exactly one of these lines: “servers: …”, “entries: …” or “messages: …”"
        )
    targets = _targets(directive, keys[0], *settings[keys[0]], servers)
    text, at = settings.get("where", ("", -1))
    it = targets[0].variable(None)
    where = parse_condition(text, servers, directive.line_at(at), 1, it=it) if text else None
    if where is None or not re.search(r"\bit\b", text, re.IGNORECASE):
        message = "“{point}” needs a condition that uses “it”, such as “where: it.term == 2”"
        raise directive.error(message, at)
    choose, at = settings.get("choose", ("all", 0))
    if keyword(choose) not in ("one", "all"):
        raise directive.error("“choose” must be “one” or “all”", at)
    text, at = settings.get("believes", ("", 0))
    if text and keyword(choose) != "one":
        raise directive.error("“believes” only works with “choose: one”", at)
    refuted: dict[Target, WrongIdea] = {}
    for item in comma_separated(text) if text else ():
        words, _, idea = item.strip().rpartition(" ")
        if idea not in ideas:
            raise directive.unknown("idea", idea, ideas, at)
        named = {*_read(keys[0], words, directive.line_at(at), servers)}
        if not (named and named <= {*targets}):
            raise directive.error(f"put one of the listed {keys[0]} before “{idea}”", at)
        refuted |= dict.fromkeys(named, ideas[idea])
    is_simulated = "until" in settings or "within" in settings
    return PointQuestion(
        directive.line,
        directive.sentence,
        parser.question_id(),
        pointing.options_of(targets, directive.line, refuted),
        settings.get("because", ("", 0))[0],
        until=parser.condition_in("until"),
        within_us=within_us(directive, settings) if is_simulated else 0,
        is_shuffled=False,
        lesson=parser.lesson(),
        stop_at=parser.stop_at(),
        own_server=parser.own_server(),
        is_guess=directive.is_yes(settings, "guess", "no"),
        cause=unescaped(settings.get("cause", ("", 0))[0]),
        targets=targets,
        where=where,
        asks_for_all=keyword(choose) == "all",
    )


def _targets(
    directive: Directive, key: str, text: str, at: int, servers: int
) -> tuple[Target, ...]:
    """Return the objects in a line such as ``entries: S1 3, S2 3-4``."""
    if key == "servers" and keyword(text) == "all":
        text = ", ".join(map(name, range(1, servers + 1)))
    targets: list[Target] = []
    for item in comma_separated(text):
        found = [*_read(key, item, directive.line_at(at), servers)]
        if not found:
            raise directive.error(f"can't read “{item}”; write something like {_FORMS[key]}", at)
        for target in found:
            if target in targets:
                raise directive.error(f"“{target.text()}” is listed twice", at)
            targets.append(target)
        if len(targets) > MOST_TARGETS:
            break
    if not 2 <= len(targets) <= MOST_TARGETS:
        raise directive.error(f"list between 2 and {MOST_TARGETS} {key}", at)
    return tuple(targets)


def _read(key: str, item: str, number: int, servers: int) -> Iterator[Target]:
    """Yield the objects that an item of the list names, or nothing if it has a wrong form."""

    def stream(text: str) -> TokenStream:
        return TokenStream(tokenize(text, number), number, len(text) + 1, servers, "")

    if key == "messages" and item:
        line = stream(item)
        message = line.choice()
        line.end()
        source, target = message.source, message.target
        if isinstance(source, int) and isinstance(target, int):
            yield pointing.MessageTarget(message.kind, source, target, message.nth - 1)
    elif found := (_SERVER if key == "servers" else _ENTRIES).fullmatch(keyword(item)):
        server = int(found[1])
        stream(name(server)).server()  # Raises an error if the cluster does not have this server.
        if key == "servers":
            yield pointing.ServerTarget(server)
        else:
            indexes = range(int(found[2]), int(found[3] or found[2]) + 1)
            yield from (
                pointing.EntryTarget(server, index) for index in indexes[: MOST_TARGETS + 1]
            )
