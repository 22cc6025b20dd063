"""Parse the questions of a lesson, which are directives with the name ``predict``.

This example is a question with two answers. The condition in the line ``check`` decides which answer
is correct:

    ```{predict} Will S3 become the leader?
    check: leader == S3
    - [x] Yes
    - [ ] No
    ```

Without any condition, the answer with the mark is correct.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from itertools import permutations

import attrs

from raftviz.core.reference.source_code import SourceMissingError
from raftviz.core.reference.variant_pages import description_parts
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.tokens import MESSAGE_KINDS
from raftviz.core.scenario.typed_text import TypedTextError, duration_us, keyword
from raftviz.core.sim.actions.targets import is_of_kind
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.host import Host
from raftviz.core.sim.state_view import StateView
from raftviz.core.sim.units import US_PER_S
from raftviz.raft.variants import PROGRESS, VARIANTS
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.answer_settings import TEXT_AND_SETTINGS, settings_in
from raftviz.teaching.lessons.markup.comments import without_comments
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.questions import Option, Question
from raftviz.teaching.lessons.parsing.bug_questions import code_options, rule_options
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.outline import QUESTION_ID, own_or_derived_id
from raftviz.teaching.lessons.parsing.question_lines import (
    OPTION_START,
    PREDICT_SETTINGS,
    joined_lines,
    with_hyphens,
)

DEFAULT_WITHIN_US = 2 * US_PER_S
"""How long the simulation continues to find a correct answer, if the question does not set
``within``.
"""

MAX_WITHIN_US = 60 * US_PER_S

MOST_ANSWERS = 8

ALWAYS = Condition("True", lambda _: True)
"""The condition of an answer that is correct because of its mark."""

_OPTION = re.compile(rf"-\s*(?:\[\s?(?P<mark>[xXхХ✓✔√]?)\s?\]\s*(?=\S))?{TEXT_AND_SETTINGS}")
_AFTER_LOSS = "the message after the lost one"
_RECEIVES = re.compile(r"(S\d+|leader) receives (\w+)")
_WRONG_MARK = re.compile(r"\[[^\]]{,3}\]|\(.?\)")
_USUAL_SETTINGS = re.compile(r"(?<!\s)(?:\s+`(?:if|believes:|because:) [^`]+`)+$")

_UNREAD_SETTING = re.compile(r"`\s*(?:(?:believes|because)\b[^`]*`|if\b[^`]+`\W*$)", re.IGNORECASE)
"""A condition, a bug or an explanation that students see in an answer, because it is written incorrectly."""


def parse_question(
    directive: Directive,
    servers: int,
    candidates: Sequence[str],
    hidden_variant: str,
    links: dict[tuple[str, str], int],
    ideas: Mapping[str, WrongIdea] | None = None,
) -> Question:
    """Parse a question. Raises ScriptError if the question has an error.

    ``servers`` is the number of servers in the lesson. If students must find a hidden bug,
    ``hidden_variant`` is this bug, and ``candidates`` are all bugs that it could be. The function adds
    links and probable mistakes to ``links``. Answers can name the ``ideas``.
    """
    parser = QuestionParser(with_hyphens(directive), servers, links, ideas=ideas)
    if "answers" in parser.settings:
        question = parser.question_about_bug(candidates, hidden_variant)
        return attrs.evolve(question, allows_retry=True)
    return parser.question()


def question_settings(
    directive: Directive, known: Collection[str], links: dict[tuple[str, str], int]
) -> dict[str, tuple[str, int]]:
    """Return the settings of a question that lists no answers. A setting can have several lines."""
    return attrs.evolve(directive, lines=joined_lines(directive, known, links)).settings(known)


def within_us(directive: Directive, settings: Mapping[str, tuple[str, int]]) -> int:
    """Return the time in the line ``within`` of a question, or the default."""
    if "within" not in settings:
        return DEFAULT_WITHIN_US
    text, at = settings["within"]
    try:
        time_us = duration_us(text)
    except TypedTextError as error:
        raise directive.error(str(error), at) from None
    if time_us is None or not 0 < time_us <= MAX_WITHIN_US:
        raise directive.error("expected a duration of at most 60 s, such as 300 ms", at)
    return time_us


def _has_just_received(server: Condition, kind: str, scene: StateView) -> bool:
    (branch, count), host = scene.place, server.evaluate(scene)
    event = branch[count - 1].event
    if not isinstance(event, Delivered) or not isinstance(host, Host):
        return False
    return event.flight.target == host.id and is_of_kind(event.flight.message, kind)


def _follows_lost_message(scene: StateView) -> bool:
    """Return whether a message has just arrived on the link that has most recently lost one."""
    branch, count = scene.place
    arrival = branch[count - 1].event
    if not isinstance(arrival, Delivered):
        return False
    earlier = (branch[number].event for number in reversed(range(count)))
    lost = next((event.flight for event in earlier if isinstance(event, Lost)), None)
    link = arrival.flight.source, arrival.flight.target
    return lost is not None and (lost.source, lost.target) == link


class QuestionParser:
    """Reads the answers of a question, and those of its settings that are ``known``."""

    def __init__(
        self,
        directive: Directive,
        servers: int,
        links: dict[tuple[str, str], int],
        known: Collection[str] = PREDICT_SETTINGS,
        ideas: Mapping[str, WrongIdea] | None = None,
    ) -> None:
        self.directive = directive
        self.servers = servers
        self.links = links
        self.ideas = ideas or {}
        lines = joined_lines(directive, known, links)
        self.options = [(at, line) for at, line in enumerate(lines) if OPTION_START.match(line)]
        """The lines with the possible answers, and their indexes in the directive."""
        others = ["" if OPTION_START.match(line) else line for line in lines]
        self.settings = attrs.evolve(directive, lines=others).settings(known)

    def question(self) -> Question:
        """Return a question about the next events of the simulation, or one with a marked answer."""
        directive = self.directive
        check, answer = self.condition_in("check"), self.condition_in("answer")
        has_conditions = any("if" in dict(settings_in(line)) for _, line in self.options)
        is_marked = bool(self.options) and check is None and not has_conditions
        is_simulated = not is_marked or not self.settings.keys().isdisjoint({"until", "within"})
        options = self._options(ALWAYS if is_marked else check)
        if bool(options) == (answer is not None):
            raise directive.error(
                "“{predict}” needs either a list of answers to choose from or an “answer: …” line"
            )
        allows_retry = directive.is_yes(self.settings, "try_again", "no")
        if allows_retry and not options:
            raise directive.error(
                "“try_again” only works with a list of answers to choose from",
                self.settings["try_again"][1],
            )
        return Question(
            directive.line,
            directive.sentence,
            self.question_id(),
            options,
            self.settings.get("because", ("", 0))[0],
            answer,
            self.condition_in("until"),
            within_us(directive, self.settings) if is_simulated else 0,
            asks_whether=check is not None,
            is_shuffled=directive.is_yes(self.settings, "shuffle", "yes"),
            lesson=self.lesson(),
            is_marked=is_marked,
            stop_at=self.stop_at(),
            allows_retry=allows_retry,
            own_server=self.own_server(),
            is_guess=directive.is_yes(self.settings, "guess", "no"),
        )

    def own_server(self) -> int:
        """Return the server in the line ``you``, or 0."""
        if "you" not in self.settings:
            return 0
        text, at = self.settings["you"]
        servers = {f"s{server}": server for server in range(1, self.servers + 1)}
        if keyword(text) not in servers:
            message = f"“you” must be a server from S1 to S{self.servers}"
            raise self.directive.error(message, at)
        return servers[keyword(text)]

    def question_about_bug(self, candidates: Sequence[str], hidden_variant: str) -> Question:
        """Return a question whose answers come from the hidden bug: rules or versions of the code."""
        directive = self.directive
        kind, at = self.settings["answers"]
        kind = keyword(kind)
        kind, describes = ("code", False) if kind == "bare code" else (kind, True)
        if kind not in ("rules", "repairs", "code"):
            message = "“answers” must be “repairs”, “rules”, “code” or “bare code”"
            raise directive.error(message, at)
        if not candidates:
            message = f"“answers: {kind}” needs a “variant: hidden …” line in the front matter"
            raise directive.error(message, at)
        if kind == "repairs" or (kind == "rules" and self.options):
            return self._question_with_own_answers(kind, at)
        if self.options or not self.settings.keys() <= {"answers", "id"}:
            message = f"a question with “answers: {kind}” can only have one other line, its ID, as in “id: my-id”"
            raise directive.error(message, at)
        correct, mistake, _ = description_parts(VARIANTS[hidden_variant])
        try:
            if kind == "rules":
                options, because = rule_options(candidates, hidden_variant, directive.line), mistake
            else:
                options = code_options(hidden_variant, directive.line, describes=describes)
                because = correct
        except SourceMissingError as error:
            raise directive.error(str(error), at) from error
        return Question(
            directive.line,
            directive.sentence,
            self.question_id(),
            tuple(options),
            because,
            about_bug=kind,
            lists_suspects=kind == "rules",
        )

    def _question_with_own_answers(self, kind: str, at: int) -> Question:
        """Return a question about the hidden bug whose right answer the author has marked."""
        directive = self.directive
        if not self.settings.keys() <= {"answers", "id", "because"}:
            message = (
                "apart from its answers, this question can only have “id: …” and “because: …” lines"
            )
            raise directive.error(message, at)
        if sum(bool((m := _OPTION.fullmatch(line)) and m["mark"]) for _, line in self.options) != 1:
            raise directive.error("list the answers and mark exactly one with [x]", at)
        options = self._options(ALWAYS)
        because = self.settings.get("because", ("", 0))[0]
        return Question(
            directive.line, directive.sentence, self.question_id(), options, because, about_bug=kind
        )

    def lesson(self) -> str:
        """Return the line ``lesson``, and store it as a link."""
        lesson, at = self.settings.get("lesson", ("", 0))
        if lesson:
            self.links.setdefault(("link", f"lesson:{lesson}"), self.directive.line_at(at))
        return lesson

    def question_id(self) -> str:
        """Return the line ``id``, or else an id from the question's first wording."""
        own_id, at = self.settings.get("id", (None, -1))
        directive = self.directive
        words = directive.was or directive.sentence
        return own_or_derived_id(own_id, words, QUESTION_ID, directive.line_at(at))

    def stop_at(self) -> Condition | None:
        """Return the line ``stop_at``: a condition, or an event such as “S2 receives RequestVote”."""
        text, at = self.settings.get("stop_at", ("", 0))
        if text.strip() == _AFTER_LOSS:
            return Condition(_AFTER_LOSS, _follows_lost_message)
        if (found := _RECEIVES.fullmatch(text.strip())) is None:
            return self.condition_in("stop_at")
        server, kind = self._condition(found[1], at), found[2]
        if kind not in MESSAGE_KINDS:
            raise self.directive.unknown("message type", kind, MESSAGE_KINDS, at)
        return Condition(found[0], partial(_has_just_received, server, kind))

    def condition_in(self, key: str) -> Condition | None:
        """Return the condition in a line, or None if the question does not have this line."""
        return self._condition(*self.settings[key]) if key in self.settings else None

    def _condition(self, text: str, at: int) -> Condition:
        return parse_condition(text.strip(), self.servers, self.directive.line_at(at), 1)

    def _options(self, check: Condition | None) -> tuple[Option, ...]:
        """Return the possible answers. If there is a ``check``, exactly one of them must have a mark."""
        if len(self.options) == 1 or len(self.options) > MOST_ANSWERS:
            raise self.directive.error("a question needs between two and eight answers")
        found = [(at, _OPTION.fullmatch(line)) for at, line in self.options]
        for at, match in found:
            if match is None or not match["text"]:
                raise self.directive.error("expected an answer, such as “- [x] Yes”", at)
        options = [(at, match) for at, match in found if match]
        if check is not None and options and sum(bool(match["mark"]) for _, match in options) != 1:
            for at, match in options:
                if mark := _WRONG_MARK.match(match["text"]):
                    message = (
                        f"“{mark[0]}” isn't a valid mark; put [x] before the right answer and [ ] before the "
                        "others"
                    )
                    raise self.directive.error(message, at)
            reason = "" if check is ALWAYS else ", since this question has a “check: …” line"
            raise self.directive.error(f"mark exactly one answer with [x]{reason}")
        read = tuple(self._option(at, match, check) for at, match in options)
        for option, other in permutations(read, 2):
            if option.was and option.was.rstrip(".") == other.first_text.rstrip("."):
                message = (
                    f"the answer on line {other.line} also has the original wording “{option.was}”; give each "
                    "answer its own “was:” line with its own original wording"
                )
                raise ScriptError(message, option.line, 1)
        return read

    def _option(self, at: int, match: re.Match[str], check: Condition | None) -> Option:
        """Read one answer: its text, the condition under which it is correct, and its explanation."""
        directive, settings = self.directive, dict(settings_in(match["settings"]))
        if "if" in settings:
            condition = self._condition(settings["if"], at)
        elif check is not None:
            condition = check if match["mark"] else check.negated
        else:
            message = "another answer has a condition, so this one needs one too, as in “- Yes `if leader == S3`”"
            raise directive.error(message, at)
        if unread := _UNREAD_SETTING.search(match["text"]):
            sentence = (
                f"students will see {unread[0]} in this answer; to make it a setting, end the answer with `if "
                "CONDITION`, `believes: NAME` or `because: TEXT`"
            )
            self.links.setdefault(("mistake", sentence), directive.line_at(at))
        if len(settings) < len(settings_in(match["settings"])):
            sentence = (
                f"the answer “{match['text']}” has the same setting twice, and only the last one counts; "
                "combine them"
            )
            self.links.setdefault(("mistake", sentence), directive.line_at(at))
        unusual = _USUAL_SETTINGS.sub("", match["settings"])
        belief = settings.get("believes", "").strip()
        if idea := self.ideas.get(belief):
            belief = ""
        if belief and (error := self._belief_error(belief, at)):
            if "believes" not in dict(settings_in(unusual)):
                raise error
            # Earlier releases read other spellings as text, so the lesson must still open.
            self.links.setdefault(("mistake", error.message), error.line)
            belief = ""
        because = without_comments(settings.get("because", "")).strip()
        text, line = match["text"], directive.line_at(at)
        return Option(
            unescaped(text),
            condition,
            line,
            belief,
            because,
            source=text,
            idea=idea,
            hashed_suffix=unescaped(unusual),
            was=unescaped(directive.first_wordings.get(at, "")),
        )

    def _belief_error(self, belief: str, at: int) -> ScriptError | None:
        """Return why an answer cannot name this variant, or None."""
        if belief not in VARIANTS:
            kind = "idea or variant" if self.ideas else "variant"
            return self.directive.unknown(kind, belief, [*self.ideas, *VARIANTS], at)
        if VARIANTS[belief].violates == PROGRESS:
            message = (
                f"the variant “{belief}” only slows the cluster down; “believes” needs one that violates a "
                "property"
            )
            return self.directive.error(message, at)
        return None
