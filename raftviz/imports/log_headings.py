"""Find the headings with which people name the servers of pasted logs, such as “**node1**” or “Log of b:”.

Headings also name other things, such as “Before” or “Second attempt”. So a word names a server only if it has
the form of such a name, if the lines use it as a name, or if the logs below the headings cover the same time.
Any other heading, and any sentence, ends the lines of the previous server.
"""

import re
from itertools import pairwise

import attrs

_LONGEST = 200

_CLOCK = re.compile(r"(?<![\d:])\d\d:\d\d:\d\d")
_LOG_LINE = re.compile(
    rf"{_CLOCK.pattern}|\[(?:INFO|WARN|ERR|ERROR|DEBUG|INF|WRN|DBG)\]|^\{{\"|^==> |^panic: "
)

_PROMPT = re.compile(r"(?:\[?[\w.-]+@(?P<host>[\w.-]+)[^$#%]{0,80}[$#%] ?|[$%] )(?P<command>.*)")
_CONTAINER_LOGS = re.compile(
    r"\b(?:kubectl|oc|k|docker|docker-compose|podman|crictl)\b.*? logs (?P<rest>[^|>]*)"
)
_OPTION = re.compile(
    r"(?<!\S)(?:(?:-[nc]|--(?:namespace|container|context|tail|since))[ =]\S+|-\S+)"
)
_FILE_READER = re.compile(
    r"(?:sudo )?(?:cat|tail|head|less|grep) [^|>]*?(?P<stem>[\w-]+)\.(?:log|txt|out)\s*(?:\||$)"
)

_MARKED = re.compile(r"[#*_=~`\[<(/+-]|\d\d?[.)] |.*:\W*$")
_DECORATION = re.compile(
    r"</?\w+>|^\d\d?[.)] |(?<=\S) ?\([^()]*\)| [-–—] .*\w.*|\.(?:log|txt|out)\b"
)
_WORD = re.compile(r"[^\W_](?:[\w.-]*[^\W_])?(?::\d+)?")
_SENTENCE = re.compile(r"(?:[^\W\d_][\w'’.-]*,? +){2}\S")

_NOUN = re.compile(
    "(?i)node|server|host|member|peer|pod|machine|vm|instance|broker|controller|replica|container|master"
)
_FILLER = re.compile(
    f"{_NOUN.pattern}|logs?|logfile|output|of|from|on|for|in|at|the|here|this|these|is|are|and|then|i|see|get"
    "|shows|says|etcd|vault|consul|nomad|nats|kafka|k3s|rke2|leader|follower|active|standby|old|new"
)
"""Words that can stand beside a name. They do not say which server is meant."""

_NO_NAME = re.compile(
    r"""(?ix) (?: before|after|later|earlier|first|second|third|last|next|other|another|both|all|same|again|now
    |today|yesterday|expected|actual|results?|errors?|warnings?|info|debug|trace|notes?|edit|update|example
    |details|summary|description|problem|issue|question|config|configuration|environment|version|start|startup
    |restart|shutdown|stop|crash|panic|failure|recovery|upgrade|workaround|context|part|step|run|test|try
    |attempt|case|day|round|phase|term|epoch|clients?|stderr|stdout|k8s|v(?=\d+\.) ) [\d._-]*"""
)

_OMISSION = re.compile(r"(?i)\W*(?:snip|omitted|truncated|skipped)\W*")

_NUMBERED = re.compile(
    r"[A-Za-z]|[A-Za-z][\w.-]*(?:\d[a-z]?|-[A-Za-z])|\d+(?:\.\d+){3}|(?=.*\d)[0-9a-f]{8,16}"
)


@attrs.define
class _Heading:
    line: int
    name: str
    """The word that can name a server, or ""."""
    is_certain: bool = False
    """Whether the form of the heading shows that the word names a server."""
    clocks: list[str] = attrs.Factory(list)
    """The times of day in the lines below it."""
    has_log: bool = False


def headings_in(data: bytes) -> dict[int, str]:
    """Return the numbers of the lines after which another log begins, each with its server or with ""."""
    text = data.decode("utf-8", "replace").removeprefix("\ufeff")
    found: list[_Heading] = []
    for number, whole in enumerate(text.split("\n"), 1):
        line = whole.lstrip("> \t").rstrip()
        last = found[-1] if found else None
        if _LOG_LINE.search(line) and not _PROMPT.match(line):
            if last:
                last.has_log = True
                last.clocks += _CLOCK.findall(line)[:1]
        elif not whole.startswith(("\t", "     ")) and (heading := _heading(number, line)):
            # A remark can stand between a heading and its log.
            is_remark = last and not (last.has_log or heading.name or line.endswith(":"))
            found += [] if is_remark else [heading]
    used = [one for one in found if one.has_log]
    are_simultaneous = any(
        one.name and other.name and one.clocks and other.clocks
        and one.clocks[0] <= other.clocks[-1] and other.clocks[0] <= one.clocks[-1]
        for one, other in pairwise(used)
    )  # fmt: skip
    servers = {one.name for one in used if one.is_certain or _is_used_as_name(one.name, text)}
    if are_simultaneous or len(servers) > 1:
        servers = {one.name for one in used} - {""}
    if len(used) < 2 or not servers:
        return {}
    return {one.line: one.name if one.name in servers else "" for one in found}


def _is_used_as_name(word: str, text: str) -> bool:
    name = re.escape(word)
    return bool(word and re.search(rf"(?:id=|peer=|leader=|Voter |ID:){name}\b|\b{name}:\d", text))


def _heading(number: int, line: str) -> _Heading | None:
    """Return a line as a heading. Return None if it has no words, or if a program can have written it."""
    if line.startswith(("```", "~~~", "goroutine ", "Caused by")) or _OMISSION.fullmatch(line):
        return None
    prompt = _PROMPT.match(line)
    name = _source_of(prompt["command"] if prompt else line.lstrip("#`* ").rstrip("`*: "))
    if name or prompt:
        name = name or (prompt and prompt["host"]) or ""
        return _Heading(number, name, is_certain=bool(name))
    is_marked = bool(_MARKED.match(line))
    words = _WORD.findall(_DECORATION.sub("", line[:_LONGEST]))
    rest = [word for word in words if not _FILLER.fullmatch(word)]
    if len(rest) == 1 and not _NO_NAME.fullmatch(name := rest[0]):
        noun = ["", *words][words.index(name)]
        if _NOUN.fullmatch(noun) and (name.isdecimal() or len(name) == 1):
            return _Heading(number, f"{noun} {name}", is_certain=True)
        if (is_certain := bool(_NUMBERED.fullmatch(name))) or (is_marked and name[0].isalpha()):
            return _Heading(number, name, is_certain)
    return _Heading(number, "") if words and (is_marked or _SENTENCE.match(line)) else None


def _source_of(command: str) -> str:
    """Return the pod, the container or the file of a server whose log a command prints, or ""."""
    if found := _CONTAINER_LOGS.search(command[:_LONGEST]):
        names = _OPTION.sub("", found["rest"]).split()
        name = names[0].removeprefix("pod/") if names else ""
    else:
        name = found["stem"] if (found := _FILE_READER.match(command[:_LONGEST])) else ""
    return name if _NUMBERED.fullmatch(name) and not _FILLER.fullmatch(name) else ""
