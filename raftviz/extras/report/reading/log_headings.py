"""Find the headings with which people name the servers of pasted logs, such as “**node1**” or “Log of b:”.

Headings also name other things, such as “Before” or “Second attempt”. So a word names a server only if it has
the form of such a name, if the lines use it as a name, or if the logs below the headings cover the same time.
Any other heading, and any sentence, ends the lines of the previous server.
"""

import re
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise

import attrs

_LONGEST = 300
"""The number of characters at the beginning of a line that show what it is."""

_MOST_SERVERS = 50

_TIME = re.compile(r"(?:(\d{4})[-/](\d\d)[-/](\d\d).|(?<![\d:]))(\d\d:\d\d:\d\d)")
_LOG_LINE = re.compile(
    rf'{_TIME.pattern}|\[(?:INFO|WARN|ERR|ERROR|DEBUG|INF|WRN|DBG)\]|^(?:\{{"|==> |panic: )'
)
_NO_HEADING = re.compile(r"```|~~~|goroutine |Caused by|\W*(?i:snip|omitted|truncated|skipped)\W*$")

_PROMPT = re.compile(r"(?:\[?[\w.-]+@(?P<host>[\w.-]+)[^$#%]{0,80}[$#%] ?|[$%] )(?P<command>.*)")
_CONTAINER_LOGS = re.compile(r"\b(?:kubectl|oc|k|docker|podman|crictl)\b.*? logs (?P<rest>[^|>]*)")
_OPTION = re.compile(
    r"(?<!\S)(?:(?:-[nc]|--(?:namespace|container|context|tail|since))[ =]\S+|-\S+)"
)
_FILE_READER = re.compile(r"(?:sudo )?(?:cat|tail|head|less|grep) (?P<rest>[^|>]*)")
_FILE = re.compile(r"(?<![^\s/])([\w-]+)\.(?:log|txt|out)\b")

_MARKED = re.compile(r"[#*_=~`\[<(/+-]|\d\d?[.)] |.*:[*_` ]*$")
_SENTENCE = re.compile(r"(?:[^\W\d_][\w'’.-]*,? +){2}\S")
_DECORATION = re.compile(
    r"</?(?:details|summary|b|strong|h\d|code)>|^\d\d?[.)] |\.(?:log|txt|out)\b|['’]s\b"
)
_ASIDE = re.compile(r"\([^()]*\)")
_WORD = re.compile(r"[^\W_](?:[\w.-]*[^\W_])?")
_IP = re.compile(r"\d+(?:\.\d+){3}")
_NUMBERED = re.compile(
    rf"[A-Za-z][\w.-]*(?:\d[a-z]?|-[A-Za-z])|{_IP.pattern}|(?=.*\d)[0-9a-f]{{8,16}}"
)

_ROLE = re.compile("(?i)leader|follower|active|standby|old|new")
_NOUN = re.compile(
    "(?i)node|server|host|member|peer|pod|machine|vm|instance|broker|controller|replica|container|master"
    "|follower|standby|etcd|vault|consul|nomad|nats|kafka|k3s|rke2"
)
_FILLER = re.compile(
    f"{_NOUN.pattern}|leader|active|old|new|logs?|logfile|output|of|from|on|for|in|at|the|here|this|these"
    "|is|are|and|then|i|see|get|shows|says"
)
"""Words that can stand beside a name."""

_NO_NAME = re.compile(
    r"""(?ix) (?: before|after|later|earlier|first|second|third|last|next|others?|another|both|all|same|again|now
    |today|yesterday|expected|actual|results?|errors?|warnings?|info|debug|trace|notes?|edit|update|example
    |details|summary|description|problem|issue|question|config|configuration|environment|version|start|startup
    |restart|reboot|shutdown|stop|crash|panic|failure|recovery|upgrade|workaround|context|part|step|run|test|try
    |attempt|case|day|round|phase|term|epoch|clients?|stderr|stdout|k8s|x509|v(?=\d+\.) ) [\d._-]*"""
)
_OTHER_SERVER = re.compile(r"(?i)other|\d")

_NAME_IN_LINE = re.compile(
    r"(?:id=|peer=|leader=|Voter |ID:)([\w-]+)|(?<![\w.-])([\w-]+)[\w.-]{0,200}:\d"
)


@attrs.define
class _Heading:
    line: int
    name: str = ""
    """The words that can name a server."""
    is_certain: bool = False
    """Whether the form of the heading shows that they do."""
    is_role: bool = False
    """Whether they only say which role the server has. Several servers can have it."""
    has_log: bool = False
    times: list[tuple[str, ...]] = attrs.Factory(list)
    """The times in the lines below the heading, in a form that can be compared."""

    def overlaps(self, other: "_Heading") -> bool:
        """Return whether the lines below two headings cover a common time."""
        mine, theirs = self.times, other.times
        return bool(mine and theirs) and mine[0] <= theirs[-1] and theirs[0] <= mine[-1]


def headings_in(data: bytes) -> dict[int, str]:
    """Return the numbers of the lines after which another log begins, each with its server or with ""."""
    lines = data.decode("utf-8", "replace").removeprefix("\ufeff").split("\n")
    found: list[_Heading] = []
    for number, whole in enumerate(lines, 1):
        line, last = whole.lstrip("> \t")[:_LONGEST].rstrip(), found[-1] if found else None
        if _LOG_LINE.search(line) and not _PROMPT.match(line):
            if last:
                last.has_log = True
                last.times += _TIME.findall(line)[:1]
        elif not whole.startswith(("\t", "     ")) and (heading := _heading(number, line)):
            found += [] if last and _is_remark(heading, line, last) else [heading]
    servers = _servers([heading for heading in found if heading.has_log], lines)
    return {
        heading.line: heading.name if heading.name in servers else ""
        for heading in found
        if servers
    }


def _is_remark(heading: _Heading, line: str, last: _Heading) -> bool:
    """Return whether a line only stands between the last heading and its log."""
    if last.has_log or heading.is_certain or (_MARKED.match(line) and _OTHER_SERVER.search(line)):
        return False
    return not heading.name or (heading.is_role and last.is_certain)


def _servers(headings: Sequence[_Heading], lines: Sequence[str]) -> set[str]:
    """Return the names in some headings that mean servers."""
    roles = Counter(heading.name for heading in headings if heading.is_role)
    named = [heading for heading in headings if heading.name and roles[heading.name] < 2]
    # Only the heading that the report asks for is enough by itself. Any other one can be the title of a post.
    is_asked_for = any(lines[heading.line - 1].strip() == f"# {heading.name}" for heading in named)
    if not named or (len(headings) < 2 and not is_asked_for):
        return set()
    used = {"".join(groups) for line in lines for groups in _NAME_IN_LINE.findall(line[:_LONGEST])}
    servers = {heading.name for heading in named if heading.is_certain or heading.name in used}
    if len(servers) > 1 or any(
        heading.name != two.name and heading.overlaps(two) for heading, two in pairwise(named)
    ):
        servers = {heading.name for heading in named}
    return servers if len(servers) <= _MOST_SERVERS else set()


def _heading(number: int, line: str) -> _Heading | None:
    """Return a line as a heading. Return None if it has no words, or if a program can have written it."""
    if _NO_HEADING.match(line):
        return None
    prompt = _PROMPT.match(line)
    name = _source_of(prompt["command"] if prompt else line.lstrip("#`* ").rstrip("`*: "))
    if name or prompt:
        name = name or (prompt and prompt["host"]) or ""
        return _Heading(number, name, is_certain=bool(name))
    text, is_marked = _DECORATION.sub("", line), bool(_MARKED.match(line))
    words, every = _WORD.findall(_ASIDE.sub("", text)), _WORD.findall(text)
    if name := _numbered_name(words) or _numbered_name(every):
        return _Heading(number, name, is_certain=True)
    rest = [word for word in words if not _FILLER.fullmatch(word)]
    if is_marked and len(rest) == 1 and rest[0][0].isalpha() and not _NO_NAME.fullmatch(rest[0]):
        return _Heading(number, rest[0])
    if not rest and (roles := [*filter(_ROLE.fullmatch, words)]):
        return _Heading(number, f"“{' '.join(roles)}”", is_role=True)
    return _Heading(number) if every and (is_marked or _SENTENCE.match(line)) else None


def _numbered_name(words: Sequence[str]) -> str:
    """Return the name that some words give the writer of a log, such as “n1”, or ""."""
    rest = [at for at, word in enumerate(words) if not _FILLER.fullmatch(word)]
    rest = [at for at in rest if not _IP.fullmatch(words[at])] or rest
    names = {at: name for at in rest if (name := _name_at(words, at))}
    if len(rest) == 1 and len(words[rest[0]]) == 1 and words[rest[0]].isalpha():
        return names.get(rest[0], words[rest[0]])
    if len(names) != 1:
        return ""
    ((at, name),) = names.items()
    # A sentence can also name a server that did not write the log.
    before, after = " ".join(words[:at]).lower(), " ".join(words[at + 1 :]).lower()
    is_source = re.search(
        r"\blogs? (?:of|from|on)(?: the)?(?: (?:node|server|pod|host|member|leader|follower))?$",
        before,
    ) or re.match(r"logs?\b", after)
    return name if len(rest) == 1 or (is_source and "other" not in before + after) else ""


def _name_at(words: Sequence[str], at: int) -> str:
    word = words[at]
    if at and _NOUN.fullmatch(words[at - 1]) and (word.isdecimal() or len(word) == 1):
        return f"{words[at - 1]} {word}"
    return word if _NUMBERED.fullmatch(word) and not _NO_NAME.fullmatch(word) else ""


def _source_of(command: str) -> str:
    """Return the pod, the container or the file of a server whose log a command prints, or ""."""
    if found := _CONTAINER_LOGS.search(command):
        names = _OPTION.sub("", found["rest"]).replace("pod/", "").split()
    else:
        names = _FILE.findall(found["rest"]) if (found := _FILE_READER.match(command)) else []
    is_name = len(names) == 1 and not _FILLER.fullmatch(names[0])
    return _name_at(names, 0) if is_name else ""
