"""Parse ``.raft`` files: scenarios and saved sessions.

A file begins with ``raft 2`` and a ``cluster`` line. Each of the next lines contains one statement:
an action (see ``action_grammar``) or another statement (see ``statement_grammar``). With ``at
900ms`` before a statement, the cluster first runs until this time. ``as "a name"`` after an action
on a server gives the server a name. ``#`` begins a comment.

The file of a saved session also contains the branch and the time that the window showed. It ends
with ``end``.
"""

import re
from collections.abc import Iterator

import attrs

from raftviz.compat.scenario_notes import export_notice, with_caption
from raftviz.core.scenario import syntax_tree
from raftviz.core.scenario.action_grammar import read_act
from raftviz.core.scenario.site_grammar import distance_warning
from raftviz.core.scenario.statement_grammar import NOTE_PLACE, STATEMENTS, ScenarioDraft
from raftviz.core.scenario.tokens import COMMAND_ENDS, Token, TokenStream, tokenize
from raftviz.core.scenario.variant_codes import variants_in
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.text_file import MAX_SIZE

END_IS_MISSING = "the file is incomplete: a saved run must finish with an “end” line"

VERSION = 2
"""The version of the file format. Files with a later version are rejected."""

_LINES_AT_A_TIME = 500
"""The number of lines to parse at a time, so that the window stays responsive.

Parsing this many lines takes about ten milliseconds.
"""

TEXT_LINE = re.compile(r"\s*(?P<word>(?i:(?P<note>note)|caption))(?:\s(?P<text>.*))?")
"""A line with a note or a caption."""

_TRACE = re.compile(r"^trace \d+ events [0-9a-f]{16}\b", re.MULTILINE)
_LOOK = re.compile(r'^look "', re.MULTILINE)
_FULL_CLUSTER = re.compile(
    r"^cluster \d+ seed=\d+ latency=\S+ election_timeout=\S+ heartbeat=\S+ disk=", re.MULTILINE
)


def parse_scenario(text: str, *, is_for_class: bool = False) -> syntax_tree.Scenario:
    """Parse a scenario. Raises ScriptError with the position of the first error."""
    reader = ScenarioParser(text, is_for_class=is_for_class)
    for _ in reader.reading():
        pass
    return reader.scenario


def read_statements(
    text: str, draft: ScenarioDraft, first_line: int
) -> tuple[syntax_tree.NumberedStatement, ...]:
    """Parse the statements in a lesson. ``first_line`` is the line number of the first statement.

    ``draft`` contains the cluster, and the names that earlier statements gave to servers and
    bookmarks. Raises ScriptError with the line number in the lesson.
    """
    before = len(draft.statements)
    draft.last_at_us = -1
    reader = ScenarioParser(text, draft)
    for number, source in enumerate(text.splitlines(), first_line):
        words = tokenize(source, number)
        form = STATEMENTS.get(words[0].keyword) if words else None
        if form is not None and form.is_heading:
            message = (
                f"“{words[0].text}” isn't allowed here. Use an action like “crash S1” or a statement like “run "
                "200ms”."
            )
            raise ScriptError(message, number, words[0].column)
        reader.read_line(source, number)
    return tuple(draft.statements[before:])


class ScenarioParser:
    """Parses the text of a ``.raft`` file. Call ``reading``, then find the result in ``scenario``."""

    scenario: syntax_tree.Scenario

    def __init__(
        self, text: str, draft: ScenarioDraft | None = None, *, is_for_class: bool = False
    ) -> None:
        """``is_for_class`` says that a plan or a lesson contains the scenario, or links to it."""
        self._text, self._is_for_class = text, is_for_class
        self._draft = draft or ScenarioDraft()
        self._versioned = draft is not None
        # Only sessions that raftviz has saved contain traces. Their commands must not change. Otherwise,
        # other events would happen.
        self._is_saved = _TRACE.search(text) is not None
        # raftviz also saves sessions without traces, such as counterexamples.
        if self._is_saved or (_LOOK.search(text) and _FULL_CLUSTER.search(text)):
            self._draft.is_saved = True

    def reading(self) -> Iterator[None]:
        """Parse the whole text. Raises ScriptError with the line and column of the first error.

        Yields regularly, so that the window stays responsive.
        """
        if len(self._text) > MAX_SIZE:
            raise ScriptError(f"the scenario is longer than {MAX_SIZE:,} characters")
        lines = self._text.splitlines()
        for number, line in enumerate(lines, 1):
            self.read_line(line, number)
            if number % _LINES_AT_A_TIME == 0:
                yield
        last = lines[-1] if lines else ""
        self._finish(TokenStream([], max(1, len(lines)), len(last) + 1, MAX_SERVERS))

    def read_line(self, source: str, number: int) -> None:
        """Parse one line. Raises ScriptError if the line has an error."""
        text = TEXT_LINE.fullmatch(source)
        if text and self._versioned:
            self._text_line(text, number)
            return
        words = tokenize(source, number)
        if words:
            settings = self._draft.settings
            servers = settings.servers + self._draft.new_servers if settings else MAX_SERVERS
            machine = settings.options.machine if settings and not self._is_saved else ""
            if self._is_saved and "request" in source:
                words = [*map(_as_saved, words)]
            line = TokenStream(words, number, len(source) + 1, servers, machine)
            if settings:
                line.sites = settings.sites
            self._line(line)
            self._draft.warnings += (
                syntax_tree.ScenarioWarning(number, error.message) for error in line.warnings
            )

    def _line(self, line: TokenStream) -> None:
        first = line.words[0]
        if self._draft.has_ended:
            raise line.error(_END_IS_LAST, first)
        if not self._versioned:
            self._version(line, line.take("a version"))
        elif self._draft.settings is None and first.keyword not in _BEFORE_CLUSTER:
            raise line.error(_CLUSTER_FIRST, first)
        else:
            self._statement(line)
        line.end()

    def _finish(self, end: TokenStream) -> None:
        draft = self._draft
        if not self._versioned:
            raise ScriptError(_VERSION_FIRST, end.number, 1)
        if draft.settings is None:
            raise ScriptError(_CLUSTER_FIRST, end.number, 1)
        if fault := draft.settings.sites.fault(draft.settings.servers):
            raise ScriptError(fault, draft.last_site_line, 1)
        if warning := distance_warning(draft.settings):
            draft.warnings.append(syntax_tree.ScenarioWarning(draft.last_site_line, warning))
        if draft.look is not None:
            if not self._draft.has_ended:
                raise end.error(END_IS_MISSING)
            for branch in filter(None, (draft.look.place.branch, draft.look.compared)):
                if branch not in draft.branches:
                    message = f"unknown branch “{branch}”"
                    hint = did_you_mean(branch, draft.branches)
                    raise ScriptError(message + hint, draft.look.line, 1)
        statements, notice = draft.statements, ""
        if draft.version == 1:
            is_for_class = self._is_for_class and draft.look is None
            statements = [with_caption(placed, is_for_class=is_for_class) for placed in statements]
            notice = "" if draft.look else export_notice(statements)
        self.scenario = syntax_tree.Scenario(
            draft.settings,
            tuple(statements),
            draft.title,
            draft.look,
            variants_in(self._text),
            tuple(draft.warnings),
            notice,
        )

    # Parse lines that describe the file and the cluster

    def _version(self, line: TokenStream, first: Token) -> None:
        if first.keyword != "raft" or line.peek() is None:
            raise line.error(_VERSION_FIRST, first)
        word = line.peek()
        self._draft.version = version = line.count(0)
        if not 1 <= version <= VERSION:
            message = (
                f"this file uses format version {version}, but your copy of raftviz can only read versions 1 "
                f"to {VERSION}"
            )
            hint = ". Install a newer version of raftviz to open it." if version > VERSION else ""
            raise line.error(message + hint, word)
        self._versioned = True

    # Parse notes and captions

    def _text_line(self, line: re.Match[str], number: int) -> None:
        draft, column = self._draft, line.start("word") + 1
        if draft.has_ended:
            raise ScriptError(NOTE_PLACE if line["note"] else _END_IS_LAST, number, column)
        if draft.settings is None and not line["note"]:
            raise ScriptError(_CLUSTER_FIRST, number, column)
        if not line["note"] and draft.described_line != number - 1:
            draft.add(syntax_tree.BookmarkStatement(""), number)
        of, said = draft.last_described, (line["text"] or "").rstrip()
        if of is None or (line["note"] and not of.name and draft.version > 1):
            raise ScriptError(NOTE_PLACE, number, column)
        if line["note"]:
            draft.describe(attrs.evolve(of, note=_continued(of.note, said)), number)
        else:
            draft.describe(attrs.evolve(of, caption=_continued(of.caption, said)), number)

    # Parse actions and other statements

    def _statement(self, line: TokenStream) -> None:
        """Parse a statement. After a time, another statement can follow in the same line."""
        word = line.peek()
        assert word is not None  # the parser has already skipped empty lines
        form = STATEMENTS.get(word.keyword)
        if form is not None and not (line.at and (form.is_heading or word.keyword == "at")):
            line.at += 1
            statement = form.read(self._draft, line)
            if statement is not None:
                self._draft.add(statement, line.number)
            if word.keyword == "at" and line.peek() is not None:
                self._statement(line)
        elif word.keyword in acts.BY_WORD:
            self._act(line)
        else:
            raise line.unknown(f"unknown action “{word.text}”", word, (*STATEMENTS, *acts.BY_WORD))

    def _act(self, line: TokenStream) -> None:
        word = line.peek()
        act = read_act(line)
        names, sites = self._draft.names, line.sites
        if isinstance(act, acts.SiteAction | acts.PlaceServer) and not sites:
            raise line.error(sites.unknown_text(act.site), word)
        for target in act.targets:
            if isinstance(target, str) and target not in (*acts.ROLES, "*", *names):
                what = "server or site" if sites and act.word in acts.ON_SITE_BY_WORD else "server"
                hint = did_you_mean(target, (*names, *sites.names))
                raise line.error(f"no earlier line defines a {what} named “{target}”{hint}", word)
        name = ""
        if line.accept("as"):
            if not isinstance(act, acts.ServerAction):
                raise line.error(
                    '“as” must follow an action on a single server, like this: crash leader as "old leader"',
                    word,
                )
            word = line.peek()
            name = line.quoted("a name")
            if name in (*acts.ROLES, "*"):
                raise line.error(f"“{name}” is a reserved word. Choose a different name.", word)
            if sites.find(name):
                raise line.error(f"“{name}” is the name of a site. Choose a different name.", word)
            names.add(name)
        if act.creates_server:
            self._draft.new_servers += 1
        self._draft.add(syntax_tree.ActionStatement(act, name), line.number)


def _continued(text: str, line: str) -> str:
    return f"{text}\n{line}" if text else line


def _as_saved(word: Token) -> Token:
    """Return a word in a request of a saved session. If a person typed it as part of the command, quote it.

    raftviz itself writes keywords in lower case, and only plain quotation marks.
    """
    is_typed = word.keyword in COMMAND_ENDS and word.text not in COMMAND_ENDS
    if not is_typed and not word.with_quotes:
        return word
    return Token(word.with_quotes or word.text, word.column, quoted=True)


_BEFORE_CLUSTER = ("title", "look", "cluster", "colour", "end")
"""The first words of the lines that can come before the “cluster” line."""
_END_IS_LAST = "“end” must be the last line of the file"
_VERSION_FIRST = f"the first line of a scenario must be “raft {VERSION}”"
_CLUSTER_FIRST = (
    f"the “cluster” line is missing. Add one after “raft {VERSION}”, such as “cluster 5 seed=7”."
)
