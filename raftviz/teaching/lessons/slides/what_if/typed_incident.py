"""Reads an incident from the sentence that a teacher types, such as “S1 and S2 die, then Cy books”.

The title of the incident repeats what was understood, so the teacher can check it before it plays.
"""

import re
from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import standard_name
from raftviz.raft.server import Leader
from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.slides.what_if import incident_steps as steps
from raftviz.teaching.lessons.slides.what_if import incidents
from raftviz.teaching.lessons.slides.what_if.fresh_cluster import SIZES
from raftviz.teaching.lessons.slides.what_if.incident_steps import IncidentStep, NamedServers
from raftviz.teaching.lessons.slides.what_if.incidents import Incident, require
from raftviz.teaching.lessons.slides.what_if.recovery import Recovery

_FILLERS = (
    "what if the a an is are was were has have had be gets? got just right now also too both so "
    "first suddenly immediately only later meanwhile there with its their his her my s really"
)
"""The patterns below match a sentence without these words."""

_NUMBERS = {
    word.lower(): number for number, size in enumerate(SIZES, 1) for word in (size, str(number))
}
_NUMBER = "|".join(_NUMBERS)
_SERVER = (
    r"s\d+|(?:old |new |next )?leader|everyone|everybody|all(?: servers| nodes| followers)?"
    rf"|(?:(?:{_NUMBER}|another) )?(?:more |other )?(?:follower|server|node)s?"
)
_SERVERS = rf"(?:{_SERVER})(?: and (?:{_SERVER})| s\d+)*"
_BACK = r"(?:c[oa]mes? )?back(?: up| online)?|returns?|recovers?|reconnects?"
_LOST = r"(?:to \w+ )?(?:lost|dropped)"

_SERVER_EVENTS = {
    r"crash(?:es|ed)?|die[sd]?|dead|fail(?:s|ed)?|(?:goes |go |went )?down": steps.CRASH,
    r"(?:restart|reboot)(?:s|ed)?": steps.RESTART,
    rf"{_BACK}|rejoins?|wakes?(?: up)?": steps.RETURN,
    r"los(?:es?|t) (?:disk|data)s?|(?:disks? )?wiped|disks? (?:dies?|fails?|lost)": steps.WIPE,
    r"time[sd]? ?out(?: at once| at same time)?|(?:starts?|wins?|runs? for) election|wins?|elected"
    r"|becomes? (?:candidate|leader)": steps.TIMEOUT,
    r"cut off|isolated|partitioned|disconnect(?:s|ed)?|unreachable": steps.CUT_OFF,
    r"takes? snapshots?|snapshots|compacts?(?: logs?)?": steps.SNAPSHOT,
    r"(?:receives? |stores? )?(?:entry|booking|copy)": steps.COPY,
}
_CLIENT_EVENTS = {
    r"retr(?:y|ies)|asks? again|resends?|repeats?(?: request)?": ("asks again", steps.retry),
    r"(?:books?|buys?)(?: seat| ticket)?": ("books", steps.write),
    r"writes?": ("writes", steps.write),
    r"reads?": ("reads", steps.read),
}
_NETWORK_EVENTS = {
    rf"(?:network|partition|split) (?:{_BACK}|heal(?:s|ed)?|ends)|heal(?: network)?": steps.HEAL,
    r"(?:network |it )?splits? (?:in hal(?:f|ves)|evenly|(\w+) (?:and )?\1)|network splits": steps.SPLIT,
    r"(?:two|2) candidates(?: at once)?|tie|split vote": steps.TIE,
    rf"(?:reply|response|answer|ticket) {_LOST}": steps.LOST_RESPONSE,
    rf"snapshot {_LOST}": steps.LOST_SNAPSHOT,
}
_ANY_CLIENT = "client|passenger|somebody|someone|user|i|we|you|he|she"
_COPY_TO = r"(?:\w+ )?(?:entry|booking|it) (?:reach(?:es|ed)|makes it to|copied to)"


class TypedIncident(NamedTuple):
    """If the incident ``is_complete``, each word of the question was understood."""

    incident: Incident
    is_complete: bool


def typed_incident(typed: str, now: Moment) -> TypedIncident | None:
    """Return the incident that a question describes, or None. A further question after a “?” is ignored."""
    question = typed.partition("?")[0]
    text = re.sub(r"\bserver (?=\d)", "s", re.sub(r"[,;&+]", " and ", question.lower()))
    words = (word for word in re.findall(r"\w+", text) if not _is_filler(word))
    text = re.sub(r"\band (?=(and|then)\b)", "", " ".join(words))
    names = {*re.findall(r"\b[A-Z][a-z]+\b", question), *now.naming.clients.values()}
    reader = _Reader(" then ".join(reversed(re.split(" (?:after|when) ", text))), names)
    found = [*reader.read()]
    if not found:
        return None
    is_listed = found[0] in (steps.LOST_RESPONSE, steps.LOST_SNAPSHOT, steps.TIE, steps.SPLIT)
    if is_listed and not (found[1:] or reader.size):
        return None
    incident = steps.composed(found)
    if reader.size:
        cluster = f" (with {counted(reader.size, 'server')})"
        incident = incident._replace(
            title=incident.title + cluster, clause=incident.clause + cluster, servers=reader.size
        )
    return TypedIncident(incident, reader.is_complete)


def _is_filler(word: str) -> bool:
    return bool(re.fullmatch(_FILLERS.replace(" ", "|"), word))


class _Reader:
    """Takes the steps from the start of a text, and skips the words that belong to none."""

    def __init__(self, text: str, names: set[str]) -> None:
        self._rest = text
        self._names = {
            name.lower(): name
            for name in sorted(names)
            if not re.fullmatch(f"{_SERVER}|{_ANY_CLIENT}|no|nobody|stale", name.lower())
        }
        self._subject: NamedServers | None = None
        """The servers of the previous step, which “it” means."""
        self.size = 0
        self.is_complete = True

    def read(self) -> Iterator[IncidentStep]:
        while self._rest:
            if step := self._server_step() or self._client_step() or self._network_step():
                yield step
            elif size := self._take(rf"({_NUMBER}) (?:servers|nodes)"):
                self.size = _NUMBERS[size[1]]
            elif not self._take("and|then|but|before|again"):
                # A negation and a description of the position are no events.
                self._take(
                    r"(?:no|not|never|t|nobody|without|while|during)(?: (?!(?:and|then)\b)\w+)*|\w+"
                )
                self._subject, self.is_complete = None, False

    def _take(self, pattern: str) -> re.Match[str] | None:
        if match := re.match(rf"(?:{pattern})(?: |$)", self._rest):
            self._rest = self._rest[match.end() :]
        return match

    def _server_step(self) -> IncidentStep | None:
        # In “it reaches S2 and S1 dies”, S1 belongs to the next step.
        if match := self._take(f"{_COPY_TO} ({_SERVERS})(?! (?:{'|'.join(_SERVER_EVENTS)}))"):
            return steps.COPY.of(_servers(match[1]))
        if match := self._take(rf"(?:crash|kill) ({_SERVER})"):
            self._subject = _servers(match[1])
            return steps.CRASH.of(self._subject)
        for verb, event in _SERVER_EVENTS.items():
            # In “four servers, S1 dies”, the first words are the size of the cluster.
            if match := self._take(
                f"(?!(?:{_NUMBER}) (?:servers|nodes) and)({_SERVERS}) (?:{verb})"
            ):
                self._subject = _servers(match[1])
                return event.of(self._subject)
            if self._subject and self._take(f"(?:and|but|then) (?:it |they )?(?:{verb})"):
                words = "they" if self._subject.is_plural else "it"
                return event.of(self._subject._replace(words=words))
        return None

    def _client_step(self) -> IncidentStep | None:
        clients = "|".join((_ANY_CLIENT, *map(re.escape, self._names)))
        for pattern, (verb, script) in _CLIENT_EVENTS.items():
            receiver = f"(?: (?:at |to |from |on )?({_SERVER}))?"
            if match := self._take(f"(?:another |new )?({clients}) (?:{pattern}){receiver}"):
                name = "" if script is steps.read else self._names.get(match[1], "")
                servers, self._subject = _servers(match[2]) if match[2] else None, None
                clause = f"{name or 'a client'} {verb}{f' at {servers.words}' if servers else ''}"
                return IncidentStep(clause, partial(script, name, servers))
        return None

    def _network_step(self) -> IncidentStep | None:
        return next((step for words, step in _NETWORK_EVENTS.items() if self._take(words)), None)


def _servers(text: str) -> NamedServers:
    """Read a list of servers. In one run, it always means the servers that it meant at first."""
    parts = [*map(_server_group, dict.fromkeys(re.findall(rf"\b(?:{_SERVER})\b", text)))]
    found: dict[Recovery, list[int]] = {}

    def find(run: Recovery) -> list[int]:
        if run not in found:
            found[run] = sorted({server for part in parts for server in part.find(run)})
        return found[run]

    is_plural = len(parts) > 1 or parts[0].is_plural
    return NamedServers(listed(part.words for part in parts), find, is_plural)


def _server_group(text: str) -> NamedServers:
    if text[1:].isdecimal():
        return NamedServers(standard_name(int(text[1:])), partial(_numbered, int(text[1:])))
    if text.endswith("leader"):
        finders = {"leader": incidents.current_leader, "old leader": _old_leader}
        return NamedServers(f"the {text}", lambda run: [finders.get(text, steps.new_leader)(run)])
    if text in ("followers", "all followers"):
        return NamedServers("all followers", incidents.running_followers, is_plural=True)
    if text.startswith(("all", "every", "servers", "nodes")):
        return NamedServers("all servers", lambda run: [*run.world.hosts], is_plural=True)
    count = _NUMBERS.get(text.split(maxsplit=1)[0], 1)
    words = counted(count, "follower") if count > 1 else "a follower"
    return NamedServers(words, partial(_some_followers, count), count > 1)


def _numbered(server: int, run: Recovery) -> list[int]:
    require(server in run.world.hosts, f"the cluster has no server {standard_name(server)}")
    return [server]


def _some_followers(count: int, run: Recovery) -> list[int]:
    followers = incidents.running_followers(run)
    require(len(followers) >= count, "too few followers are running")
    return followers[-count:]


def _old_leader(run: Recovery) -> int:
    """Return the latest leader before the working one."""
    if run.leader:
        run.elect()
    current = run.working_leader
    for number in reversed(range(len(run.world.branch))):
        record = run.world.branch[number]
        server = getattr(record.before, "server", None)
        if server and isinstance(server.role, Leader) and record.part != current:
            return record.part
    return incidents.current_leader(run)
