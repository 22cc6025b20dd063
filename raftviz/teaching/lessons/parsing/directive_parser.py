"""Turn each directive of a lesson, such as ``{until}`` or ``{watch}``, into a block."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterator
from fractions import Fraction
from typing import ClassVar

import attrs

from raftviz.compat.former_keys import without_former_keys
from raftviz.compat.panels import with_todays_controls
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.parser import ScenarioParser, read_statements
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.scenario.syntax_tree import NumberedStatement, OpenBranch
from raftviz.core.scenario.typed_text import comma_separated, keyword, known_word
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.raft.addresses import name as server_name
from raftviz.raft.variants import VARIANTS
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.markup.comments import without_comments
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.markup.markdown import raw_link_mistake, references
from raftviz.teaching.lessons.markup.pointer_marks import POINTER, pointer_mistake, pointers_in
from raftviz.teaching.lessons.markup.window_marks import in_window, mark_mistake, outside_window
from raftviz.teaching.lessons.model.blocks import (
    AttemptResult,
    Block,
    Bugfix,
    FuturesTask,
    GraphTask,
    Hint,
    LessonAction,
    Notes,
    PlayedAction,
    ProofGoal,
    ProofLine,
    Prose,
    RunComparison,
    SliderBlock,
    SliderTask,
    Solution,
    Task,
    TextBlock,
    ViewDirective,
    WritingTask,
)
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.panel_names import PANEL_NAMES, panel_id
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.case_parser import parse_case
from raftviz.teaching.lessons.parsing.chain_parser import read_chain
from raftviz.teaching.lessons.parsing.decision_parser import parse_decision
from raftviz.teaching.lessons.parsing.detail_settings import read_details
from raftviz.teaching.lessons.parsing.diagram_settings import DIAGRAM_SETTINGS, read_diagram
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.drawn_bug import without_name
from raftviz.teaching.lessons.parsing.fix_parser import parse_fix
from raftviz.teaching.lessons.parsing.futures_tasks import read_futures_question
from raftviz.teaching.lessons.parsing.idea_parser import read_idea
from raftviz.teaching.lessons.parsing.label_parser import LABEL_FORM, read_labels
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.lessons.parsing.point_parser import parse_point
from raftviz.teaching.lessons.parsing.question_parser import parse_question
from raftviz.teaching.lessons.parsing.rewording import without_was
from raftviz.teaching.lessons.parsing.rules_and_parts import read_part, read_rule_ids
from raftviz.teaching.lessons.parsing.slider_parser import read_sliders
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.rule_file import RULE_NAMES
from raftviz.tools.futures.paper import GRAPHS

_LEADS = re.compile(r"leader s(\d{1,2}) in term (\d{1,4})")
_TASK = "a sentence that tells the student what to do"
_STATEMENTS = "at least one statement, such as “crash leader”"
_Parse = Callable[["DirectiveParser", Directive], Block]


@attrs.define
class DirectiveParser:
    """Parses a lesson's start and its directives in order, and collects the links and mistakes in its texts."""

    candidates: tuple[str, ...]
    hidden_variant: str
    draft: ScenarioDraft = attrs.field(factory=ScenarioDraft)
    """The statements so far. Later statements can use their bookmarks and their names of servers."""
    links: dict[tuple[str, str], int] = attrs.field(factory=dict)
    servers: int = 0
    proof_lines: int = 0
    decision_ids: Counter[str] = attrs.field(factory=Counter)
    ideas: dict[str, WrongIdea] = attrs.field(factory=dict)
    """The ideas above the next question, by their names."""
    case_moves: LessonAction = attrs.field(init=False)
    """The action that makes the moves of the last case."""

    def start(
        self, head: FrontMatter, seed: int | None
    ) -> tuple[Settings, tuple[NumberedStatement, ...]]:
        """Return the settings of the cluster, and the statements that run before the first step."""
        self.servers = head.number("servers", 1, MAX_SERVERS, 5)
        own_seed = head.number("seed", 0, 2**63, 1)
        more = head.words("cluster", "")
        if "\n" in more:
            message = "“cluster” must be a single line of settings, such as “heartbeat=50ms”"
            raise head.error(message, "cluster")
        text, line = head.words("start", ""), head.line_of("start")
        statements = without_was(Directive("do", "", text.splitlines(), line)).lines
        lines = [*enumerate(statements, line + 1 if "\n" in text else line)]
        if short := _LEADS.fullmatch(keyword(text)):
            leader, term = f"S{short[1]}", int(short[2])
            servers = range(1, self.servers + 1) if term > 1 else ()
            steps = [f"server S{server} term={term - 1}" for server in servers]
            steps += [f"timeout {leader}", f"until leader == {leader} within 2s"]
            lines = [(line, step) for step in (*steps, "until logs_agree within 2s")]
        parser = ScenarioParser(text, self.draft)
        cluster = f"cluster {self.servers} seed={own_seed if seed is None else seed} {more}"
        parser.read_line(cluster, head.line_of("cluster"))
        for number, source in lines:
            parser.read_line(source, number)
        read = self.draft
        assert read.settings is not None  # the line “cluster” sets them
        # A step can open a branch with the name of a branch that ``start`` has opened.
        self.draft = ScenarioDraft(
            read.settings,
            bookmarks=read.bookmarks,
            names=read.names,
            warnings=read.warnings,
            new_servers=read.new_servers,
        )
        self.servers += read.new_servers
        return read.settings, tuple(map(without_name, read.statements))

    def add_mistake(self, sentence: str, line: int) -> None:
        """Store a probable mistake, which the check of the lesson reports."""
        self.links.setdefault(("mistake", sentence), line)

    def forget_ideas(self, used: Collection[WrongIdea | None]) -> None:
        """Drop the ideas read so far. Each one that isn't ``used`` is a mistake."""
        lines = {idea.line for idea in used if idea}
        for name, idea in self.ideas.items():
            if idea.line not in lines:
                sentence = f"no answer uses this idea; add `believes: {name}` to an answer in the next question"
                self.add_mistake(sentence, idea.line)
        self.ideas = {}

    def text_block(self, kind: type[TextBlock], text: str, line: int) -> TextBlock:
        """Create a block with a text that begins in this line, and store the links in the text."""
        text = without_former_keys(without_comments(text))
        shown, other = in_window(text), outside_window(text)
        for reference, target, at in (*references(shown), *references(other or "")):
            self.links.setdefault((reference, target), line + at)
        self._check_marks(shown, line)
        return kind(line, shown, paper_text=other)

    def _check_marks(self, shown: str, line: int) -> None:
        if mistake := mark_mistake(shown):
            self.add_mistake(mistake, line)

    def is_for_drawn_bug(self, directive: Directive) -> bool:
        """Return whether a directive is for the bug that this student must find, or for all bugs.

        The first line of a hint for certain bugs is ``{hint} if NAME …``.
        """
        first, *names = directive.rest.split() or [""]
        are_names = bool(names) and all("_" in name for name in names)
        can_have_names = self.candidates and directive.name in ("hint", "solution", "paragraph")
        if not can_have_names or first != "if" or not are_names:
            return True
        for name in names:
            if name not in self.candidates:
                message = f"“{name}” isn't listed in the “variant: hidden …” line"
                raise directive.error(message + did_you_mean(name, self.candidates))
        directive.rest = ""
        return self.hidden_variant in names

    def parse(self, directive: Directive) -> Block:
        """Return the block for a directive. Raises ScriptError."""
        if directive.name not in self.DIRECTIVES:
            message = f"unknown directive “{{{directive.name}}}”"
            raise directive.error(message + did_you_mean(directive.name, self.DIRECTIVES))
        make, rest, text = self.DIRECTIVES[directive.name]
        if rest and not directive.rest:
            raise directive.error(f"after “{{{directive.name}}}”, add {rest}")
        if text and not directive.text.strip():
            raise directive.error(f"“{{{directive.name}}}” needs {text}")
        if directive.name in ("futures", "measure"):
            directive = attrs.evolve(directive, rest=with_todays_controls(directive.rest))
        block = make(self, directive)
        if directive.rest and directive.name in ("solution", "watch", "bugfix"):
            self.add_mistake(directive.unused_rest, directive.line)
        shows_markdown = isinstance(block, TextBlock | SliderBlock)
        if not shows_markdown and (mistake := raw_link_mistake(directive.rest)):
            self.add_mistake(mistake, directive.line)
        if not isinstance(block, Task | PlayedAction | Question):
            return block
        self._check_marks(f"{in_window(directive.rest)}\n{directive.text}", directive.line)
        self._add_links(directive, block)
        if isinstance(block, Question):
            block = attrs.evolve(block, was=directive.was)
        return attrs.evolve(
            block, paper_text=directive.paper_sentence, linked_text=directive.linked_sentence
        )

    def _add_links(self, directive: Directive, block: Block) -> None:
        """Store the pointers in a directive, and all links in the explanation of a correct answer."""
        text = f"{directive.rest}\n{directive.text}"
        for link, line in pointers_in(text, directive.line):
            self.links.setdefault(("link", link), line)
        for kind, target, _ in references(block.because if isinstance(block, Question) else ""):
            if kind == "link":
                line = directive.line + text.count("\n", 0, max(0, text.find(target)))
                self.links.setdefault((kind, target), line)
        if mistake := pointer_mistake(text):
            self.add_mistake(mistake, directive.line)
        for option in block.options if isinstance(block, Question) else ():
            if POINTER.search(option.source):
                sentence = "answers can't contain links; move the link to the question"
                self.add_mistake(sentence, option.line)
            elif mistake := raw_link_mistake(option.source):
                self.add_mistake(mistake, option.line)

    def _condition(self, text: str, line: int) -> Condition:
        return parse_condition(text.strip(), self.servers, line, 1)

    def _statements(self, directive: Directive) -> tuple[NumberedStatement, ...]:
        """Parse the contents of a directive as statements of the scenario language."""
        created = self.draft.new_servers
        read = read_statements(directive.text, self.draft, directive.line + 1)
        self.servers += self.draft.new_servers - created
        return tuple(map(without_name, read))

    def _until(self, directive: Directive) -> Block:
        condition = self._condition(" ".join(directive.lines), directive.line + 1)
        return Task(directive.line, directive.sentence, condition)

    def _attempt(self, directive: Directive) -> Block:
        if POINTER.search(directive.rest):
            self.add_mistake("“{attempt}” can't contain links; use plain text", directive.line)
        condition = self._condition(" ".join(directive.lines), directive.line + 1)
        return AttemptResult(directive.line, directive.sentence, condition)

    def _measure(self, directive: Directive) -> Block:
        graph, titles = directive.text.strip(), [graph.title for graph in GRAPHS]
        if graph not in titles:
            raise directive.error(f"unknown graph “{graph}”; write “{'” or “'.join(titles)}”")
        never = self._condition("time < 0", directive.line)
        return GraphTask(directive.line, directive.sentence, never, graph)

    def _futures(self, directive: Directive) -> Block:
        never = self._condition("time < 0", directive.line)
        question = read_futures_question(directive)
        return FuturesTask(directive.line, directive.sentence, never, question)

    def _sliders(self, directive: Directive) -> Block:
        study = read_sliders(directive)
        if not study.goal:
            return SliderBlock(directive.line, study)
        never = self._condition("time < 0", directive.line)
        return SliderTask(directive.line, directive.sentence, never, study)

    def _do(self, directive: Directive) -> Block:
        word, _, text = directive.rest.partition(" ")
        if directive.rest and (word != "when" or not text):
            raise directive.error("“{do}” can only be followed by “when” and a condition")
        when = self._condition(text, directive.line) if text else None
        return LessonAction(directive.line, self._statements(directive), when)

    def _play(self, directive: Directive) -> Block:
        statements = self._statements(directive)
        for placed in statements:
            if isinstance(placed.statement, OpenBranch):
                message = "“{play}” can't open a branch; open it in an earlier “{do}”"
                raise ScriptError(message, placed.line, 1)
        return PlayedAction(directive.line, statements, None, directive.sentence)

    def _solution(self, directive: Directive) -> Block:
        return Solution(directive.line, self._statements(directive))

    def _hint(self, directive: Directive) -> Block:
        if not directive.whole_text:
            raise directive.error("“{hint}” needs some text")
        return self.text_block(Hint, directive.whole_text, directive.line)

    def _paragraph(self, directive: Directive) -> Block:
        if directive.rest:
            message = "“{paragraph}” can only be followed by “if” and bugs from the “variant: hidden …” line"
            raise directive.error(message)
        return self.text_block(Prose, directive.text, directive.line + 1)

    def _claim(self, directive: Directive) -> Block:
        if not directive.whole_text:
            raise directive.error("“{claim}” needs some text")
        return self.text_block(ProofGoal, directive.whole_text, directive.line)

    def _chain(self, directive: Directive) -> Block:
        return read_chain(directive, self.links)

    def _proof(self, directive: Directive) -> Block:
        if not directive.whole_text:
            raise directive.error("“{proof}” needs some text")
        self.proof_lines += 1
        claim = self.text_block(Prose, directive.whole_text, directive.line)
        label = f"**Proof, line {self.proof_lines}:** "
        paper_text = claim.paper_text and label + claim.paper_text
        return ProofLine(claim.line, label + claim.text, claim.text, paper_text=paper_text)

    def _labels(self, directive: Directive) -> Block:
        return read_labels(directive, self.servers)

    def _rules(self, directive: Directive) -> Block:
        return read_rule_ids(directive)

    def _part(self, directive: Directive) -> Block:
        return read_part(directive)

    def _notes(self, directive: Directive) -> Block:
        return Notes(directive.line, unescaped(directive.whole_text))

    def _bugfix(self, directive: Directive) -> Block:
        # A line ``was:`` has left an empty line below the line that it belongs to.
        lines = (
            line
            for at, line in enumerate(directive.lines)
            if line or at - 1 not in directive.first_wordings
        )
        bug, _, correct = "\n".join(map(str.rstrip, lines)).partition("\n---\n")
        if not (bug.strip() and correct.strip()):
            message = (
                "“{bugfix}” needs the code with the bug, then a “---” line, then the correct code"
            )
            raise directive.error(message)
        return Bugfix(directive.line, bug, correct)

    def _write(self, directive: Directive) -> Block:
        rule, _, variant = map(str.strip, keyword(directive.rest).partition(" "))
        if rule in VARIANTS:
            # The lesson contains “{write} hidden”, and the name of the bug has replaced “hidden”.
            rule, variant = VARIANTS[rule].rule, rule
        if directive.text.strip():
            raise directive.error("leave “{write}” empty; raftviz describes the rule for you", 0)
        if rule not in (RULE_NAMES if variant else EXERCISES):
            message = f"there's no exercise for the rule “{rule}”" + did_you_mean(rule, EXERCISES)
            raise directive.error(message)
        if variant and variant not in VARIANTS:
            raise directive.unknown("variant", variant, VARIANTS)
        if variant and (changed := VARIANTS[variant].rule) != rule:
            message = f"the variant “{variant}” changes the rule “{changed}”, not “{rule}”"
            raise directive.error(message)
        return WritingTask(directive.line, rule, variant)

    def _compare(self, directive: Directive) -> Block:
        if not self.candidates:
            message = "“{compare}” needs a “variant: hidden …” line in the front matter"
            raise directive.error(message)
        if directive.whole_text:
            raise directive.error("“{compare}” can't contain text")
        return RunComparison(directive.line)

    def _watch(self, directive: Directive) -> Block:
        """Read ``{watch}``, which sets what the window shows, such as its panels and its speed."""
        values = directive.settings(
            {"panels", "speed", "highlight", "pause", "select", "show", "hide", *DIAGRAM_SETTINGS}
        )
        servers = ["leader", *map(server_name, range(1, self.servers + 1))]

        def listed(
            key: str, kind: str, known: Collection[str], find: Callable[[str], str | None]
        ) -> Iterator[str]:
            """Yield the names in a comma-separated list, as ``find`` returns them."""
            names, at = values.get(key, ("", 0))
            for name in filter(None, comma_separated(names)):
                found = find(name)
                if found is None:
                    raise directive.unknown(kind, name, known, at)
                yield found

        def among(key: str, kind: str, known: Collection[str]) -> tuple[str, ...]:
            return tuple(listed(key, kind, known, lambda name: known_word(name, known)))

        def server_or_entry(text: str) -> str | None:
            match = re.fullmatch(r"(\S+)( [1-9][0-9]{0,8})?", " ".join(text.split()))
            if match and (server := known_word(match[1], servers)):
                return server + (match[2] or "")
            return None

        selected = among("select", "server", servers)
        if len(selected) > 1:
            raise directive.error("“select” must name one server, such as S1", values["select"][1])
        hidden = {*map(keyword, comma_separated(values.get("hide", ("", 0))[0]))}
        return ViewDirective(
            directive.line,
            tuple(listed("panels", "panel", PANEL_NAMES, panel_id)),
            self._speed(directive, *values["speed"]) if "speed" in values else None,
            tuple(listed("highlight", "server", servers, server_or_entry)),
            directive.is_yes(values, "pause", "no"),
            selected,
            "conclusions" in hidden,
            read_details(values, directive.error, ("conclusions", "cards", "cluster")),
            hides_cards="cards" in hidden,
            shows_only_clients="cluster" in hidden,
            diagram=read_diagram(directive, values, self.draft.bookmarks, self.servers),
        )

    def _speed(self, directive: Directive, text: str, at: int) -> Fraction:
        match = re.fullmatch(r"(\d{1,4})(?:/(\d{1,4}))?\s*x?", keyword(text))
        speed = Fraction(int(match[1]), int(match[2] or 1)) if match and match[2] != "0" else None
        if speed is None or not Fraction(1, 1000) <= speed <= 100:
            raise directive.error("the speed must be between 1/1000 and 100, such as 1/50", at)
        return speed

    def _decide(self, directive: Directive) -> Block:
        return parse_decision(directive, self.servers, self.links, self.decision_ids)

    def _point(self, directive: Directive) -> Block:
        question = parse_point(directive, self.servers, self.links, self.ideas)
        if any(option.idea for option in question.options):
            self.forget_ideas([option.idea for option in question.options])
        return question

    def _case(self, directive: Directive) -> Block:
        created = self.draft.new_servers
        self.case_moves, question = parse_case(directive, self.draft, self.servers, self.links)
        self.servers += self.draft.new_servers - created
        return question

    def _idea(self, directive: Directive) -> Block:
        if directive.rest in self.ideas:
            raise directive.error(f"two ideas are named “{directive.rest}”; rename one of them")
        self.ideas[directive.rest] = read_idea(directive, self.draft)
        return self.ideas[directive.rest]

    def _predict(self, directive: Directive) -> Block:
        question = parse_question(
            directive, self.servers, self.candidates, self.hidden_variant, self.links, self.ideas
        )
        self.forget_ideas([option.idea for option in question.options])
        return question

    def _fix(self, directive: Directive) -> Block:
        assert self.draft.settings is not None  # ``start`` has set them
        fix = parse_fix(directive, self.draft.settings, self.links, self.ideas)
        self.forget_ideas([option.idea for option in fix.options])
        return fix

    DIRECTIVES: ClassVar[dict[str, tuple[_Parse, str, str]]] = {
        "until": (_until, _TASK, "a condition, such as “crashed(S1)”"),
        "attempt": (
            _attempt,
            "a sentence that says what happened",
            "a condition, such as “leader == S2”",
        ),
        "measure": (_measure, _TASK, "the title of a graph, such as “More or less randomness”"),
        "futures": (_futures, _TASK, ""),
        "sliders": (_sliders, "", ""),
        "predict": (_predict, "the question", ""),
        "idea": (_idea, "a name, such as “all-servers”", ""),
        "fix": (_fix, "a question, such as “Which rule stops every attack?”", ""),
        "decide": (_decide, "", ""),
        "point": (_point, "the question", ""),
        "case": (_case, "the question", ""),
        "write": (_write, "the name of a rule, such as “may_vote”", ""),
        "do": (_do, "", _STATEMENTS),
        "play": (_play, "a sentence that says what happens", _STATEMENTS),
        "watch": (_watch, "", ""),
        "labels": (_labels, "", LABEL_FORM),
        "rules": (_rules, "", ""),
        "part": (_part, "the part's title", ""),
        "bugfix": (_bugfix, "", ""),
        "compare": (_compare, "", ""),
        "hint": (_hint, "", ""),
        "paragraph": (_paragraph, "", "some text"),
        "claim": (_claim, "", ""),
        "chain": (_chain, "a title", ""),
        "proof": (_proof, "", ""),
        "solution": (_solution, "", _STATEMENTS),
        "notes": (_notes, "", ""),
        "note": (_notes, "", ""),
    }
    """For each directive: the function that parses it, and what its first line and its other lines must contain.

    The last two texts complete error messages. They are empty if nothing is required.
    """
