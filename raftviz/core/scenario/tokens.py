"""Split a line of a ``.raft`` file into words, and read values such as durations and links."""

import re
from collections.abc import Iterable, Mapping

import attrs

from raftviz.core.scenario import typed_text
from raftviz.core.scenario.variant_codes import variant_of
from raftviz.core.sim.actions.action import ROLES, MessageSelector, Target
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.links.sites import NO_SITES
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.core.sim.units import US_PER_S, duration_text
from raftviz.raft.addresses import load_client_named
from raftviz.raft.state_machine import INVALID_COMMAND, MACHINES, commands_text, standard_command
from raftviz.system.input_errors import ScriptError, did_you_mean, similar_word
from raftviz.system.plain_text import QUOTES, plain
from raftviz.system.plurals import counted
from raftviz.system.terminal_command import terminal_command

MAX_LINE = 2_000
"""The maximum length of a line, in characters."""

MAX_DURATION_US = 24 * 3600 * US_PER_S
"""The maximum duration: one day of simulated time."""

MAX_INSTANT_US = 1_000 * MAX_DURATION_US
"""The latest time that a file can contain: 1,000 days after the start."""

_WORD = re.compile(
    rf"""
    "(?P<quoted>[^"]*)"
    | (?<!\S) ["{QUOTES}] (?P<typographic>[^"{QUOTES}]*) ["{QUOTES}] (?!\S)
    | (?P<open> "[^"]*$ )
    | (?P<plain> [^\s"]+ (?: (?<=\d) \s (?:{typed_text.UNITS}|[µμ]s) (?!\S) )? )  # such as “200 ms”
    """,
    re.VERBOSE | re.IGNORECASE,
)
_SERVER = re.compile(r"s(\d{1,6})")
_CLIENT = re.compile(r"c(\d{1,6})")
_LINK_PART = re.compile(r"<->|->|[|,]|(?:(?!<?->)[^|,])+")
_RANGE_SIGN = re.compile(r"\.\.|-(?!>)")
_LEADING_UNIT = re.compile(rf"(?:{typed_text.UNITS})(?:$|,|{_RANGE_SIGN.pattern})")
_ONE_WAY = "a one-way partition needs exactly two sides, as in “S1 S2 -> S3 S4 S5”"

MOST_CLIENTS = 999_999
"""The highest number of a client."""

MIN_REQUEST_INTERVAL_US = 1_000
"""The shortest interval, in µs, at which a client can send requests regularly."""

_MISTYPED = re.compile(
    r"""
    [^\s=]+ (?: = | [-+*/%:!<>?|&^~,;] ) =  # another operator, such as “x==1” or “x+=1”
    | [^=]+ = [^=]* [,;] (?: $ | [^=,;]+= )  # several commands, such as “x=1;y=2”
    | (?: get | del | append | cas | lock | unlock ) \s \S* [,;?]  # such as “cas x, 1, 2”
    """,
    re.VERBOSE,
)
"""Matches commands that are valid, but are probably typing errors."""

MESSAGE_KINDS = tuple(KIND_WORDS)
"""The names of message types in the language. ``message`` means any type."""


@attrs.frozen
class Token:
    """A word or a quoted text, and the column (from 1) where it begins.

    ``with_quotes`` is the quoted text with its quotation marks, if they are typographic.
    """

    text: str
    column: int
    quoted: bool = False
    with_quotes: str = ""

    @property
    def keyword(self) -> str:
        """The word in lower case and plain characters. For a quoted text, this is empty."""
        return "" if self.quoted else typed_text.keyword(self.text)

    def __str__(self) -> str:
        return f"“{self.text}”" if self.text else "nothing"


def tokenize(line: str, number: int) -> list[Token]:
    """Return the words of a line, without its comment.

    Raises ScriptError if the line is too long or a closing quotation mark is missing.
    """
    if len(line) > MAX_LINE:
        raise ScriptError(f"the line is longer than {MAX_LINE:,} characters", number, MAX_LINE)
    words = []
    for match in _WORD.finditer(line):
        if match["open"] is not None:
            raise ScriptError("the closing quotation mark is missing", number, match.start() + 1)
        if match["quoted"] is not None:
            words.append(Token(match["quoted"], match.start() + 1, quoted=True))
        elif match["typographic"] is not None:
            column = match.start() + 1
            text = match["typographic"].strip()
            words.append(Token(text, column, quoted=True, with_quotes=match[0]))
        elif match["plain"].startswith("#"):
            break
        else:
            words.append(Token(match["plain"], match.start() + 1))
    return words


def in_quotes(text: str) -> str:
    """Return a title, or the name of a branch or a bookmark, as ``TokenStream.quoted`` reads it."""
    return '"' + text.replace('"', '""') + '"'


def without_comment(line: str) -> str:
    """Return a line of words up to its comment."""
    comments = (word for word in _WORD.finditer(line) if (word["plain"] or "").startswith("#"))
    return next((line[: comment.start()].rstrip() for comment in comments), line)


class TokenStream:
    """The words of one line, and a position that moves forward as the words are read.

    If a person has typed the line, ``machine`` is the state machine of the cluster, such as ``map``.
    Then the commands in the line are checked, and ``warnings`` contains those that it does not know.
    It also contains doubts about written conditions.
    Saved files can contain any command.
    """

    def __init__(
        self, words: list[Token], number: int, end_column: int, servers: int, machine: str = ""
    ) -> None:
        self.words = words
        self.number = number
        self.at = 0
        self.end_column = end_column
        self.servers = servers
        self.machine = machine
        self.client_names: Mapping[int, str] = {}
        self.sites = NO_SITES
        self.warnings: list[ScriptError] = []
        self.typing_errors: list[ScriptError] = []
        """Errors for valid commands that look mistyped. These are not ``warnings``, as a file may have such commands."""

    def error(self, message: str, word: Token | None = None) -> ScriptError:
        """Return an error with the line and column of ``word``. If ``word`` is None, use the next word."""
        word = word or self.peek()
        return ScriptError(message, self.number, word.column if word else self.end_column)

    def unknown(self, message: str, word: Token, known: Iterable[str]) -> ScriptError:
        """Return an error for an unknown word. If a word in ``known`` is similar, the error suggests it."""
        if word.quoted and word.text in known:
            return self.error(f"{message}. Remove the quotation marks.", word)
        return self.error(message + did_you_mean(word.text, known), word)

    def peek(self) -> Token | None:
        """Return the next word without moving on, or None at the end of the line."""
        return self.words[self.at] if self.at < len(self.words) else None

    def take(self, expected: str) -> Token:
        """Return the next word, and move past it.

        If the line has no more words, raise ScriptError. The message says that ``expected`` is
        missing.
        """
        word = self.peek()
        if word is None:
            raise self.error(f"the line is incomplete: expected {expected}")
        self.at += 1
        return word

    def accept(self, text: str) -> bool:
        """If the next word is ``text``, move past it and return True. Otherwise return False."""
        word = self.peek()
        if word is None or word.keyword != text:
            return False
        self.at += 1
        return True

    def end(self) -> None:
        """Raise ScriptError if the line has more words."""
        word = self.peek()
        if word is not None:
            raise self.error(f"unexpected “{word.text}” at the end of the statement")

    def split_links(self) -> int:
        """Split words such as “S1->S2” at their arrows and bars. Remove commas, and return their number."""
        words: list[Token] = []
        for word in self.words[self.at :]:
            # A number, such as the duration “0,5ms”, can contain a comma.
            is_whole = word.quoted or word.text[0].isdigit()
            parts = [] if is_whole else [*_LINK_PART.finditer(plain(word.text))]
            if len(parts) > 1 or word.text == ",":
                words += [Token(part[0], word.column + part.start()) for part in parts]
            else:
                words.append(word)
        self.words[self.at :] = [word for word in words if word.quoted or word.text != ","]
        return self.at + len(words) - len(self.words)

    def _split_sides(self) -> None:
        """Split the sides of a partition into words. Raise ScriptError if the sides are unclear."""
        commas = self.split_links()
        rest = self.words[self.at :]
        if 0 < commas < len(rest) - 1 and not {"|", "->"} & {word.keyword for word in rest}:
            raise self.error("put “|” between the sides of a partition, as in “S1 S2 | S3”")

    def join_values(self) -> None:
        """Join words such as “seed”, “=” and “7”, or “10”, “..” and “15ms”. Remove commas between settings."""
        words: list[Token] = []
        for word in self.words[self.at :]:
            before = words[-1].keyword if words else ""
            is_value = word.text[:1].isdigit()
            if before[-1:].isdigit() and _LEADING_UNIT.match(word.keyword):  # as in “5 ms, 10 ms”
                words[-1] = Token(f"{words[-1].text} {word.text}", words[-1].column)
            elif before and (
                _RANGE_SIGN.match(word.keyword)
                or (word.text[:1] == "=" and "=" not in before)
                or (is_value and before.endswith(("=", "..", "-", ",")))
                or ("=" not in word.text and before.endswith("="))
            ):
                words[-1] = Token(words[-1].text + word.text, words[-1].column)
            else:
                words.append(word)
        self.words[self.at :] = [
            word if word.quoted else Token(word.text.rstrip(","), word.column) for word in words
        ]

    # Read values in a line. Some methods can also read a part of a word, such as the value in “seed=7”.

    def server(self) -> Target:
        """Read a server: ``S3``, a role such as ``leader``, or a quoted name."""
        return self.target(self._skip_articles("a server, such as “S3” or “leader”"))

    def _skip_articles(self, expected: str) -> Token:
        word = self.take(expected)
        while word.keyword in ("a", "the"):
            word = self.take(expected)
        return word

    def target(self, word: Token) -> Target:
        """Return the server that a word means."""
        if word.quoted:
            return word.text
        if word.keyword in ROLES:
            return word.keyword
        match = _SERVER.fullmatch(word.keyword)
        if match is None:
            message = f"expected a server, such as “S3” or “leader”, but found “{word.text}”"
            raise self.error(message + did_you_mean(word.text, ROLES), word)
        number = int(match[1])
        if not 1 <= number <= self.servers:
            raise self.error(
                f"unknown server S{number}: the cluster has only {counted(self.servers, 'server')}",
                word,
            )
        return number

    def any_server(self) -> Target:
        """Read the sender or receiver of a message: a server, a client, or ``*`` for any of them."""
        word = self._skip_articles("a server or *")
        if address := load_client_named(word.keyword.upper()):
            return address
        if _CLIENT.fullmatch(word.keyword) or (
            word.keyword not in ROLES and self._named_client(word)
        ):
            self.at -= 1
            return -self.client()
        return "*" if word.keyword == "*" else self.target(word)

    def client(self) -> int:
        """Read a client such as ``C1``, and return its number."""
        word = self.take("a client, such as C1")
        if address := self._named_client(word):
            return -address
        match = _CLIENT.fullmatch(word.keyword)
        if match is None or not 1 <= int(match[1]) <= MOST_CLIENTS:
            example = next(iter(self.client_names.values()), "")
            known = f"such as {example}" if example else f"from C1 to C{MOST_CLIENTS}"
            raise self.error(f"expected a client {known}, but found “{word.text}”", word)
        return int(match[1])

    def _named_client(self, word: Token) -> int:
        """Return the address of the client that has this name on the screen, or 0."""
        exact = {name: address for address, name in self.client_names.items()}
        folded = {name.casefold(): address for name, address in exact.items()}
        return exact.get(word.text) or folded.get(word.text.casefold(), 0)

    def site_word(self) -> Token:
        """Read the word that names a site."""
        word = self.take("a site's name, such as “Oslo”")
        if word.quoted or len(parts := word.text.split()) == 1:
            return word
        # Two names such as “eu-1 us” look like a number with its unit.
        self.words.insert(self.at, Token(parts[1], word.column + len(parts[0]) + 1))
        return Token(parts[0], word.column)

    def site(self) -> str:
        """Read a site. If the line doesn't know any ``sites``, accept each name."""
        word = self.site_word()
        if not self.sites:
            return word.text
        if site := self.sites.find(word.text):
            return site
        raise self.error(self.sites.unknown_text(word.text), word)

    def is_at_site(self) -> bool:
        """Return whether a site follows, where a server could follow too."""
        word = self.peek()
        if word is None or word.keyword == "site":
            return word is not None
        if word.quoted:
            return bool(self.sites.find(word.text))
        if word.keyword in ("a", "the") and word is not self.words[-1]:
            return False
        meant = similar_word(word.text, (*ROLES, *self.sites.names))
        return bool(self.sites) and not (_SERVER.fullmatch(word.keyword) or meant in ROLES)

    def instant(self) -> int:
        """Read a time, such as ``900ms``, and return it in µs since the start."""
        return self.duration(self.take("a time, such as 900ms"), MAX_INSTANT_US)

    def duration(self, word: Token | None = None, most_us: float = MAX_DURATION_US) -> int:
        """Read a duration in µs, such as ``200ms``, ``1.5s``, ``250us`` or ``0``."""
        word = word or self.take("a duration, such as 200ms")
        self._check_commas(word)
        try:
            duration = typed_text.duration_us(word.text)
        except typed_text.TypedTextError as error:
            raise self.error(str(error), word) from None
        if duration is None:
            raise self.error(f"expected a duration, such as 200ms or 1.5s, but found {word}", word)
        if duration > most_us:
            days = counted(int(most_us // MAX_DURATION_US), "day")
            raise self.error(f"{word} is too long: the limit is {days}", word)
        return duration

    def interval(self, word: Token | None = None) -> int:
        """Read the time between two requests of a client in µs."""
        word = word or self.take("a duration, such as 200ms")
        every = self.duration(word)
        if every < MIN_REQUEST_INTERVAL_US:
            shortest = duration_text(MIN_REQUEST_INTERVAL_US)
            raise self.error(f"the interval must be at least {shortest}", word)
        return every

    def _check_commas(self, word: Token) -> None:
        """Raise ScriptError if a number contains a comma, because a comma separates values."""
        if "," in word.text and (found := typed_text.spellings(word.text)):
            numbers = "” or “".join(found)
            raise self.error(f"{word} can't contain a comma. Write “{numbers}”.", word)

    def span(self, word: Token | None = None, most_us: float = MAX_DURATION_US) -> tuple[int, int]:
        """Read a range of durations in µs, such as ``10..15ms``. ``10ms`` means ``10..10ms``."""
        if word is None:
            self.join_values()
            word = self.take("a range, such as 10..15ms")
        ends = typed_text.range_ends(word.text)
        if ends is None and ".." in word.text:
            raise self.error(f"expected a range, such as 10..15ms, but found {word}", word)
        low, high = (
            self.duration(Token(end, word.column), most_us)
            for end in ends or (word.text, word.text)
        )
        if low > high:
            raise self.error(f"the range {word} is backward. Put the shorter duration first.", word)
        return low, high

    def probability(self, word: Token | None = None) -> float:
        """Read a probability: ``10%`` or ``0.1``. The number 1 needs a unit."""
        word = word or self.take("a probability, such as 10%")
        self._check_commas(word)
        match = re.fullmatch(r"([\d.]+)(%?)", "".join(typed_text.spellings(word.text)))
        if match is None:
            raise self.error(f"expected a probability, such as 10%, but found {word}", word)
        value = float(match[1]) / (100 if match[2] else 1)
        if match[0] == "1" or (not match[2] and 1 < value <= 100):
            other = " or “100%”" if value == 1 else ""  # a person can mean 1% or 100%
            raise self.error(f"{word} needs a percent sign. Write “{match[1]}%”{other}.", word)
        if value > 1:
            raise self.error(f"{word} is too high: a probability can't be more than 100%", word)
        return round(value, 10)  # remove the rounding error of the division by 100

    def count(
        self,
        low: int = 1,
        high: int = 1_000_000,
        expected: str = "a number",
        word: Token | None = None,
    ) -> int:
        """Read a whole number from ``low`` to ``high``.

        ``expected`` describes the number in error messages, for example “a number”.
        """
        word = word or self.take(expected)
        self._check_commas(word)
        number = typed_text.whole_number(word.text)
        if number is None:
            raise self.error(f"expected a whole number, but found {word}", word)
        if not low <= number <= high:
            message = f"expected a number from {low:,} to {high:,}, but found {word.text}"
            raise self.error(message, word)
        return number

    def count_or_off(self, word: Token | None = None) -> int:
        """Read a number that is at least 1. ``off`` means 0."""
        word = word or self.take("a number or “off”")
        return 0 if word.keyword == "off" else self.count(word=word)

    def quoted(self, what: str) -> str:
        """Read a text in quotation marks. Within it, ``""`` stands for one quotation mark.

        ``what`` describes the text in error messages, for example “a title”.
        """
        word = self.take(f"{what} in quotation marks")
        if not word.quoted:
            example = word.text.strip(f"{QUOTES}‘’'")
            raise self.error(f'{what} must be in quotation marks, as in "{example}"', word)
        text, end = word.text, word.column + len(word.text) + 2
        while (more := self.peek()) and more.quoted and more.column == end:
            text, end = f'{text}"{more.text}', end + len(more.text) + 2
            self.at += 1
        if not text:
            raise self.error(f"{what} can't be empty", word)
        return text

    def variant(self) -> str:
        """Read the name of a bug, a code that hides this name from students, or a written condition."""
        from raftviz.raft.variants import VARIANTS, variant_named  # noqa: PLC0415 - only scenarios with variants need it

        word = self.take("a variant, such as “commit_any_term”")
        if hidden := variant_of(word.keyword):
            return hidden
        if word.keyword.endswith(":") and self.peek():
            raise self.error('put the condition in quotation marks, as in "wins: votes >= 3"', word)
        is_condition = ":" in word.text
        try:
            variant = variant_named(word.text if is_condition else word.keyword)
        except ValueError as error:
            if is_condition:
                raise self.error(str(error), word) from error
            message = f"unknown variant “{word.text}”"
            if not word.quoted and not did_you_mean(word.text, VARIANTS):
                message += f". Run “{terminal_command('variants')}” to see the list."
            raise self.unknown(message, word, VARIANTS) from error
        if is_condition:
            self._warn_of_doubt(word)
        return variant.name

    def _warn_of_doubt(self, condition: Token) -> None:
        """Add a warning if a written condition may not mean what its author thinks."""
        from raftviz.raft.variants import typed_variant  # noqa: PLC0415 - only scenarios with variants need it

        try:
            typed_variant(condition.text)
        except ScriptError as doubt:
            self.warnings.append(self.error(doubt.message, condition))

    def groups(self) -> tuple[tuple[tuple[Target, ...], ...], bool]:
        """Read the servers on each side of a partition, and whether it blocks messages in one direction only.

        ``S1 S2 | S3`` blocks all messages between the two sides. ``S1 -> S2 S3`` blocks only
        messages from S1.
        """
        sides: list[list[Target]] = [[]]
        one_way = False
        self._split_sides()
        while (word := self.peek()) is not None and word.keyword != "as":
            if word.keyword in ("->", "|"):
                self.at += 1
                is_arrow = word.keyword == "->"
                if one_way or (is_arrow and (len(sides) > 1 or not sides[0])):
                    raise self.error(_ONE_WAY, word)
                if not sides[-1]:
                    raise self.error("one side of the partition has no servers", word)
                one_way = is_arrow
                sides.append([])
            else:
                server = self.server()
                if any(server in side for side in sides):
                    raise self.error(f"{word.text} appears twice in the partition", word)
                sides[-1].append(server)
        if not sides[-1]:
            raise self.error(
                "expected a list of servers for each side of the partition, as in “S1 S2 | S3 S4 S5”"
            )
        return tuple(map(tuple, sides)), one_way

    def link(self) -> tuple[Target, Target, bool]:
        """Read a link: ``S1 -> S2`` for one direction, ``S1 <-> S2`` for both directions."""
        self.split_links()
        source = self.server()
        word = self.take("“->” or “<->”")
        if word.keyword not in ("->", "<->"):
            raise self.error(f"expected “->” or “<->”, but found “{word.text}”", word)
        return source, self.server(), word.keyword == "<->"

    def choice(self) -> MessageSelector:
        """Read the description of a message in flight, such as ``2nd AppendEntries S1 -> S2``."""
        nth = 1
        self.split_links()
        word = self.take("a message type, such as RequestVote")
        if match := re.fullmatch(r"(\d{1,6})(st|nd|rd|th)", word.keyword):
            nth = max(1, int(match[1]))
            word = self.take("a message type, such as RequestVote")
        kind = typed_text.known_word(word.text, MESSAGE_KINDS)
        if kind is None:
            message = f"expected a message type, such as RequestVote, but found “{word.text}”"
            raise self.error(message + did_you_mean(word.text, MESSAGE_KINDS), word)
        source = self.any_server()
        arrow = self.take("“->”")
        if arrow.keyword != "->":
            raise self.error(f"expected “->”, but found “{arrow.text}”", arrow)
        return MessageSelector(kind, source, self.any_server(), nth)

    def command(self) -> str:
        """Read a command for the state machine: all words up to ``to``, ``from`` or ``as``.

        A command in quotation marks can contain these words.
        """
        taken = [self.take("a command, such as “x=1”")]
        while (word := self.peek()) is not None and word.keyword not in COMMAND_ENDS:
            taken.append(word)
            self.at += 1
        if len(taken) == 1:
            text = taken[0].text
        else:
            text = " ".join(word.with_quotes or word.text for word in taken)
        if len(text) > MAX_COMMAND:
            raise self.error(f"the command is longer than {MAX_COMMAND} characters", taken[0])
        if self.machine:
            text = typed_text.typed_command(text)
            forms = standard_command(text), standard_command(plain(text))
            text = next(filter(MACHINES[self.machine].knows, forms), forms[0])
            self.check_command(taken[0], text)
        return text

    def check_command(self, word: Token, text: str) -> None:
        """If the state machine does not know a typed command, add a warning that refers to ``word``."""
        if not self.machine:
            return
        machine, errors = MACHINES[self.machine], self.warnings
        if machine.knows(text):
            if not _MISTYPED.match(text):
                return
            cause, errors = f"the command “{text}” seems to have a typo", self.typing_errors
        elif machine.execute(text)[1] == INVALID_COMMAND:
            cause = f"the state machine doesn't recognize the command “{text}”"
        else:
            cause = f"the state machine treats “{text}” as “get”, so this command doesn't change anything"
        errors.append(ScriptError(cause, self.number, word.column, commands_text(self.machine)))


COMMAND_ENDS = ("to", "from", "as")
"""The words that mark the end of a command. In quotation marks, a command can contain these words."""

MAX_COMMAND = 200
"""The maximum length of a command, in characters."""

assert MAX_SERVERS < 10**6  # the longest server name that can be read is S999999
