"""The lines of ``.raft`` files that contain no action, such as ``cluster``, ``run`` and ``branch``.

Each kind of line is one function with the decorator ``syntax``. The function parses the line, and its
docstring describes the line for users.
"""

import re
from collections.abc import Callable, Collection

import attrs

from raftviz.core.scenario import syntax_tree
from raftviz.core.scenario.cluster_grammar import read_cluster, read_server, read_variant
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.site_grammar import read_round_trip, read_site
from raftviz.core.scenario.tokens import Token, TokenStream
from raftviz.core.sim.branch_statistics import BranchStatisticsCache
from raftviz.core.sim.server_settings import heartbeat_warning
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, instant_text
from raftviz.system.input_errors import did_you_mean
from raftviz.system.plurals import counted
from raftviz.system.text_rules import name_fault, without_control_characters

MAX_BRANCHES = 1_000
"""The maximum number of branches in a file. The same limit applies to bookmarks."""

FIRST_BRANCH = "main"
"""The name of the first branch. A file can give this branch another name."""

_UNTIL_WITHIN_US = 60 * US_PER_S
"""The time limit of an ``until`` statement without ``within``: one minute."""

_BRANCH_NAME = "a branch name"

_FINGERPRINT = re.compile("[0-9a-f]{16}")
_EXAMPLE = "0f1e2d3c4b5a6978"


@attrs.define
class ScenarioDraft:
    """The part of a scenario that the parser has read so far."""

    settings: Settings | None = None
    is_saved: bool = False
    """Whether raftviz has written the file. Then its ``cluster`` line has other defaults and limits."""
    title: str = ""
    look: syntax_tree.SavedCursor | None = None
    new_servers: int = 0
    """How many servers the previous statements create, in all branches together."""
    has_ended: bool = False
    """Whether the file of a saved session is complete, because the line ``end`` was read."""
    statements: list[syntax_tree.NumberedStatement] = attrs.field(factory=list)
    bookmarks: set[str] = attrs.field(factory=set)
    branches: set[str] = attrs.field(factory=lambda: {FIRST_BRANCH})
    cache: BranchStatisticsCache = attrs.field(factory=BranchStatisticsCache)
    """The cache that all conditions of the file share."""
    names: set[str] = attrs.field(factory=set)
    """The names that previous lines of the file have given to servers, such as ``"the old leader"``."""
    servers_with_term: set[int] = attrs.field(factory=set)
    """The servers whose initial term the file has set with ``term=``."""
    last_site_line: int = 0
    """The last ``site`` or ``round-trip`` line. Errors about the sites as a whole point to it."""
    warnings: list[syntax_tree.ScenarioWarning] = attrs.field(factory=list)
    last_at_us: int = -1
    """The latest time that the file has set in the current branch so far, in µs.

    The next time in the file must not be earlier.
    """
    described: int | None = None
    """The index in ``statements`` of the last branch or bookmark, or None.

    If the next line contains a note or a color, it belongs to this branch or bookmark.
    """
    described_line: int = -1
    """The last line that belongs to this branch or bookmark."""
    version: int = 1
    """The version on the file's first line. The statements in a lesson have none, so they stay at the first."""

    def add(self, statement: syntax_tree.Statement, line: int) -> None:
        """Add a statement with the number of its line."""
        if isinstance(statement, syntax_tree.BookmarkStatement | syntax_tree.OpenBranch):
            self.described, self.described_line = len(self.statements), line
        self.statements.append(syntax_tree.NumberedStatement(statement, line))

    @property
    def last_described(self) -> syntax_tree.BookmarkStatement | syntax_tree.OpenBranch | None:
        """The last branch or bookmark in the file. A note in the next line describes this object."""
        if self.described is None:
            return None
        of = self.statements[self.described].statement
        assert isinstance(of, syntax_tree.BookmarkStatement | syntax_tree.OpenBranch)
        return of

    def describe(
        self, statement: syntax_tree.BookmarkStatement | syntax_tree.OpenBranch, last_line: int
    ) -> None:
        """Replace the last branch or bookmark by a copy that has a note, a caption or a color."""
        assert self.described is not None
        line, self.described_line = self.statements[self.described].line, last_line
        self.statements[self.described] = syntax_tree.NumberedStatement(statement, line)


@attrs.frozen
class StatementForm:
    """The syntax of a kind of line, with a description, an example and the function that parses it.

    A ``heading`` describes the file, the cluster or a branch. It cannot follow a time, such as ``at
    900ms``, and lessons cannot contain it.
    """

    usage: str
    meaning: str
    example: str
    read: Callable[[ScenarioDraft, TokenStream], syntax_tree.Statement | None]
    is_heading: bool


STATEMENTS: dict[str, StatementForm] = {}
"""The syntax of all lines that contain no action, by their first word."""

_Read = Callable[[ScenarioDraft, TokenStream], syntax_tree.Statement | None]


def syntax(usage: str, example: str, *, is_heading: bool = False) -> Callable[[_Read], _Read]:
    """Return a decorator that adds a function to ``STATEMENTS``.

    The function parses the rest of the line after the first word. If it does not return a statement,
    it changes the draft.
    """

    def add(read: _Read) -> _Read:
        meaning = " ".join(str(read.__doc__).split())
        STATEMENTS[usage.split(maxsplit=1)[0]] = StatementForm(
            usage, meaning, example, read, is_heading
        )
        return read

    return add


# Lines that describe the file and the cluster


@syntax('title "NAME"', 'title "A split vote"', is_heading=True)
def _title(draft: ScenarioDraft, line: TokenStream) -> None:
    """Set the scenario's title."""
    draft.title = without_control_characters(line.quoted("a title"))


@syntax("cluster SERVERS [SETTING=VALUE …]", "cluster 5 seed=7 latency=10..15ms", is_heading=True)
def _cluster(draft: ScenarioDraft, line: TokenStream) -> None:
    """Set the number of servers, along with server, network, and disk settings."""
    _check_single(draft.settings, line)
    draft.settings = read_cluster(line, line.words[0], is_saved=draft.is_saved)
    if warning := heartbeat_warning(draft.settings, draft.settings.network):
        draft.warnings.append(syntax_tree.ScenarioWarning(line.number, warning, is_mistake=False))


def _check_single(known: object, line: TokenStream) -> None:
    if known is not None:
        first = line.words[0]
        message = f"a file can have only one “{first.keyword}” line"
        raise line.error(message, first)


def _initial_settings(draft: ScenarioDraft, line: TokenStream, hint: str = "") -> Settings:
    """Return the settings of the cluster. Only lines before all actions can change them."""
    assert draft.settings is not None  # the parser has checked that there is a “cluster” line
    if draft.statements:
        first = line.words[0]
        message = f"“{first.keyword}” lines must come before any actions or other statements"
        raise line.error(message + hint, first)
    return draft.settings


@syntax(
    "server SERVER [term=TERM] [vote=SERVER] [log=TERM[:COMMAND],…]",
    "server S2 term=7 vote=S1 log=1:y=5,1:,4:x=2",
    is_heading=True,
)
def _server(draft: ScenarioDraft, line: TokenStream) -> None:
    """Set what's on a server's disk at the start.

    “1:” is an empty log entry, and “1,1” holds the commands x=1 and x=2. To add more entries, write another
    line for the same server. The term defaults to the last entry's term.
    """
    settings = _initial_settings(draft, line)
    server, disk = read_server(line, line.words[0], settings.start, draft.servers_with_term)
    draft.settings = attrs.evolve(settings, start={**settings.start, server: disk})


@syntax("site NAME [SERVERS] [CLIENTS] [clients]", "site Oslo S1 S2 C1", is_heading=True)
def _site(draft: ScenarioDraft, line: TokenStream) -> None:
    """Put servers and clients in a site, such as a data center.

    The word “clients” stands for the load and all clients that no site lists. Without it, they're spread over
    the sites that start with servers.
    """
    draft.settings = attrs.evolve(_initial_settings(draft, line), sites=read_site(line))
    draft.last_site_line = line.number


@syntax("round-trip SITE SITE DURATION", "round-trip Oslo Rome 30ms", is_heading=True)
def _round_trip(draft: ScenarioDraft, line: TokenStream) -> None:
    """Set the round-trip time between two sites. Each way takes half of it. Every pair of sites needs one."""
    draft.settings = attrs.evolve(_initial_settings(draft, line), sites=read_round_trip(line))
    draft.last_site_line = line.number


@syntax("variant VARIANT", "variant commit_any_term", is_heading=True)
def _variant(draft: ScenarioDraft, line: TokenStream) -> None:
    """Turn on a bug from the start. Use one line for each bug."""
    settings = _initial_settings(draft, line, ". To turn on a bug later, use “variant-on”.")
    draft.settings = attrs.evolve(settings, variants=read_variant(line, settings.variants))


@syntax(
    'look "BRANCH" at TIME [after COUNT] [left of "BRANCH" | right of "BRANCH"]',
    'look "main" at 950ms left of "what if"',
    is_heading=True,
)
def _look(draft: ScenarioDraft, line: TokenStream) -> None:
    """Open the file at this time.

    In the app, built-in scenarios open at the start, and built-in comparisons at the end. Add “left of” or
    “right of” to compare two branches.
    """
    _check_single(draft.look, line)
    place, compared = _position(line), ""
    side = next((side for side in ("left", "right") if line.accept(side)), "")
    if side:
        if not line.accept("of"):
            raise line.error(
                f'expected “of” followed by a branch name, like this: {side} of "main"'
            )
        word = line.peek()
        compared = line.quoted(_BRANCH_NAME)
        if compared == place.branch:
            raise line.error("you can't compare a branch with itself", word)
    draft.look = syntax_tree.SavedCursor(place, line.number, compared, side == "right")


# Branches and bookmarks


@syntax('bookmark "NAME" [from "BRANCH" at TIME [after COUNT]]', 'bookmark "before healing"')
def _bookmark(draft: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Add a bookmark at the current time.

    raftviz adds “from” if it has moved the bookmark from another branch. Deleting this branch moves it back.
    """
    if draft.version == 1 and line.accept("caption"):
        return syntax_tree.BookmarkStatement("")
    name, places = _new_name(line, "bookmark", draft.bookmarks), []
    while line.accept("from"):
        places.append(_position(line))
    return syntax_tree.BookmarkStatement(name, former_places=tuple(places))


def _position(line: TokenStream) -> syntax_tree.BranchPosition:
    branch = line.quoted(_BRANCH_NAME)
    if not line.accept("at"):
        raise line.error("expected “at” followed by a time, as in “at 900ms”")
    return syntax_tree.BranchPosition(branch, read_at(line))


@syntax(
    'branch "NAME" from "BOOKMARK"   (or from "BRANCH" at TIME [after COUNT])',
    'branch "what if" from "before healing"',
)
def _branch(draft: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Start a new branch from a bookmark, or from a time in another branch.

    The lines that follow run in the new branch. To name the first branch, write “branch” without “from” before
    any other statement.
    """
    if not draft.statements and all(word.quoted for word in line.words[2:]):
        draft.branches.clear()
        return syntax_tree.OpenBranch(_new_name(line, "branch", draft.branches), None)
    name = _new_name(line, "branch", draft.branches)
    if not line.accept("from"):
        raise line.error('expected “from” followed by a bookmark name, like this: from "start"')
    word = line.peek()
    start = line.quoted("a bookmark or branch name")
    # A new branch can begin at an earlier time than the last action of the previous branch.
    draft.last_at_us = -1
    if not line.accept("at"):
        _check_known(line, word, start, "bookmark", draft.bookmarks)
        return syntax_tree.OpenBranch(name, start)
    _check_known(line, word, start, "branch", draft.branches - {name})
    at = read_at(line)
    draft.last_at_us = at.time_us
    return syntax_tree.OpenBranch(name, syntax_tree.BranchPosition(start, at))


def _check_known(
    line: TokenStream, word: Token | None, name: str, what: str, known: Collection[str]
) -> None:
    if name not in known:
        message = f"no earlier line defines a {what} named “{name}”"
        raise line.error(message + did_you_mean(name, known), word)


def _new_name(line: TokenStream, what: str, taken: set[str]) -> str:
    word = line.peek()
    name = line.quoted("a name")
    if name in taken:
        raise line.error(f"there's already a {what} named “{name}”. Choose a different name.", word)
    if fault := name_fault(name):
        raise line.error(fault, word)
    if len(taken) >= MAX_BRANCHES:
        raise line.error(f"a file can have at most {counted(MAX_BRANCHES, what)}", word)
    taken.add(name)
    return name


@syntax("caption TEXT", "caption S1 is the first leader.")
def _caption(_: ScenarioDraft, line: TokenStream) -> None:
    """Show the rest of this line to everyone who watches the run.

    Directly below a branch or bookmark, it describes that. Anywhere else, it appears below the picture.
    """
    raise line.error("a “caption” needs a line of its own", line.words[0])


@syntax("note TEXT", "note Ask the class first.")
def _note(_: ScenarioDraft, line: TokenStream) -> None:
    """Add the rest of this line as a private note to the branch or bookmark on the line above."""
    # The parser reads notes and captions itself, because they can contain any characters.
    raise line.error(NOTE_PLACE, line.words[0])


NOTE_PLACE = "a “note” line must be directly below a “branch” or “bookmark” line"


@syntax("colour NUMBER", "colour 3", is_heading=True)
def _color(draft: ScenarioDraft, line: TokenStream) -> None:
    """Set the color of the branch on the line above, as a number from 0 to 4.

    Only the British spelling “colour” works.
    """
    of = draft.last_described
    if not isinstance(of, syntax_tree.OpenBranch):
        message = "a “colour” line must be directly below a “branch” line"
        raise line.error(message, line.words[0])
    draft.describe(attrs.evolve(of, color=line.count(0)), line.number)


# Time and expectations


def read_at(line: TokenStream) -> syntax_tree.RunUntilTime:
    """Read a time after ``at``. The word ``after`` and a number can follow."""
    time_us = line.instant()
    return syntax_tree.RunUntilTime(time_us, line.count(0) if line.accept("after") else None)


@syntax("at TIME [after COUNT] [STATEMENT]", "at 912.25ms after 2 crash S1")
def _at(draft: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Run the cluster until this time.

    With “after 2”, only two of the events at that exact time are run.
    """
    word = line.peek()
    at = read_at(line)
    if at.time_us < draft.last_at_us:
        last = instant_text(draft.last_at_us)
        message = f"this time is earlier than the time on a previous line ({last}). Put the lines in order of time."
        raise line.error(message, word)
    draft.last_at_us = at.time_us
    return at


@syntax("run DURATION", "run 200ms")
def _run(_: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Run the cluster for this long."""
    return syntax_tree.RunFor(line.duration())


@syntax("step [COUNT]", "step 3")
def _step(_: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Run this many events. The default is one."""
    return syntax_tree.RunEvents(line.count() if line.peek() else 1)


@syntax("until CONDITION [within DURATION]", "until candidates >= 1 within 2s")
def _until(draft: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Run the cluster until the condition is true.

    The scenario fails if that doesn't happen in time. Without “within”, the limit is one minute.
    """
    condition = _condition(draft, line, stop="within")
    within_us = line.duration() if line.accept("within") else _UNTIL_WITHIN_US
    return syntax_tree.RunUntilCondition(condition, within_us)


@syntax("expect CONDITION", 'expect committed("x=1")')
def _expect(draft: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Check a condition. The scenario fails if it isn't true."""
    return syntax_tree.Expect(_condition(draft, line))


def _condition(draft: ScenarioDraft, line: TokenStream, stop: str | None = None) -> Condition:
    first = line.take("a condition, such as “leader == S1” or “candidates >= 1”")
    words = [first]
    while (word := line.peek()) is not None and word.keyword != stop:
        words.append(word)
        line.at += 1
    # Join the words to the original text of the condition, with its quotation marks and spaces.
    text = ""
    for word in words:
        text += " " * max(0, word.column - first.column - len(text))
        text += f'"{word.text}"' if word.quoted else word.text
    return parse_condition(text, line.servers, line.number, first.column, draft.cache)


@syntax("trace COUNT events FINGERPRINT", f"trace 412 events {_EXAMPLE}")
def _trace(_: ScenarioDraft, line: TokenStream) -> syntax_tree.Statement:
    """Check that this branch starts with the same events as when the run was saved.

    FINGERPRINT is a checksum of those events. If any of them differ, the scenario fails.
    """
    events = line.count()
    if not line.accept("events"):
        raise line.error(
            f"expected “events” followed by a 16-digit hexadecimal fingerprint, as in “events {_EXAMPLE}”"
        )
    word = line.take(f"a fingerprint, such as {_EXAMPLE}")
    if not _FINGERPRINT.fullmatch(word.keyword):
        raise line.error(
            f"expected a 16-digit hexadecimal fingerprint, such as {_EXAMPLE}, but found “{word.text}”",
            word,
        )
    return syntax_tree.Trace(events, word.keyword)


@syntax("end", "end", is_heading=True)
def _end(draft: ScenarioDraft, _: TokenStream) -> None:
    """Mark the end of a saved run. Without this line, the file counts as incomplete."""
    draft.has_ended = True
