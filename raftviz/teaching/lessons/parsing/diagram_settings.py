"""Read the settings with which ``{watch}`` and ``{moment}`` show a diagram in place of the stage."""

import re
from collections.abc import Collection, Mapping

from raftviz.core.scenario.typed_text import comma_separated, keyword
from raftviz.system.input_errors import did_you_mean
from raftviz.teaching.lessons.model.blocks import DiagramRequest
from raftviz.teaching.lessons.parsing.directive import Directive

DIAGRAM_SETTINGS = ("diagram", "lanes", "follow", "messages")

_START, _OFF = "start", "off"
_ARROWS, _COMBS = "arrows", "combs"


def read_diagram(
    directive: Directive,
    settings: Mapping[str, tuple[str, int]],
    bookmarks: Collection[str],
    servers: int,
) -> DiagramRequest | None:
    """Return the diagram that the settings of a directive describe, if any. Raises ScriptError."""
    if "diagram" not in settings:
        for key in sorted(settings.keys() & {*DIAGRAM_SETTINGS, "diagram_at"}):
            raise directive.error(
                f"“{key}” only works with a diagram; add a line such as “diagram: {_START}”",
                settings[key][1],
            )
        return None

    def server(name: str, at: int) -> int:
        match = re.fullmatch("s([1-9][0-9]?)", keyword(name))
        if match is None or int(match[1]) > servers:
            raise directive.error(f"unknown server “{name}”; choose from S1 to S{servers}", at)
        return int(match[1])

    text, at = settings.get("lanes", ("", 0))
    lanes = frozenset(server(name, at) for part in comma_separated(text) for name in part.split())
    followed = None
    if "follow" in settings:
        text, at = settings["follow"]
        match = re.fullmatch(r"(\S+)\s+([1-9][0-9]{0,8})", keyword(text))
        if match is None:
            raise directive.error("“follow” needs a server and an index, such as “S1 2”", at)
        followed = server(match[1].upper(), at), int(match[2])
    form, at = settings.get("messages", (_ARROWS, 0))
    if keyword(form) not in (_ARROWS, _COMBS):
        raise directive.error(f"“messages” must be “{_ARROWS}” or “{_COMBS}”", at)
    has_combs = keyword(form) == _COMBS
    text, at = settings["diagram"]
    bookmark = (
        text
        if text in bookmarks
        else {_bare(name): name for name in sorted(bookmarks)}.get(_bare(text))
    )
    if bookmark is None and _bare(text) not in (_START, _OFF):
        hint = (
            did_you_mean(text, [*bookmarks, _START])
            or f"; use a bookmark you set earlier, or write “{_START}”"
        )
        raise directive.error(f"unknown bookmark “{text}”{hint}", at)
    is_off = bookmark is None and _bare(text) == _OFF
    return DiagramRequest(
        directive.line_at(at), bookmark, lanes, followed, is_off, has_combs=has_combs
    )


def _bare(name: str) -> str:
    """Return the name of a bookmark without differences in case, spaces and quotation marks."""
    return " ".join(keyword(name).strip('"“”„').split())
