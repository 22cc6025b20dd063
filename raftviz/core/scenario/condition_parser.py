"""Parse conditions on the state of the cluster, such as ``leader.term >= 3``.

Conditions are written like Python expressions, for example ``crashed(S1) and not leader``. But they
can only contain comparisons, ``+ - * / //``, ``and``, ``or``, ``not``, and the listed names, fields and functions. So
a scenario from the internet cannot run harmful code.
"""

import ast
import re
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import pairwise
from typing import Any

import attrs

from raftviz.core.scenario import typed_text
from raftviz.core.scenario.condition_fields import ATTRIBUTES, FIELDS
from raftviz.core.scenario.condition_functions import FUNCTIONS
from raftviz.core.scenario.condition_names import NAMES
from raftviz.core.scenario.raft_facts import UnknownAnswerError
from raftviz.core.scenario.value_types import COMMAND, NUMBER, SERVER, SWITCH, ValueType, one_of
from raftviz.core.sim.branch_statistics import BranchStatisticsCache
from raftviz.core.sim.host import Host
from raftviz.core.sim.state_view import Evaluate, StateView, Value
from raftviz.raft.state_machine import standard_command
from raftviz.system import condition_syntax as syntax
from raftviz.system.condition_syntax import ARITHMETIC, COMPARISONS, not_allowed, text_of
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.plain_text import DASHES, QUOTES, plain
from raftviz.system.plurals import counted


@attrs.frozen
class Condition:
    """A condition, and the text from which it was parsed."""

    text: str
    evaluate: Evaluate
    tree: ast.expr | None = attrs.field(default=None, eq=False, repr=False)
    """The syntax tree, with all short forms written out. A condition that was not parsed has none."""

    def holds(self, scene: StateView) -> bool:
        """Return whether the condition is true in this state of the cluster.

        If the cluster has no leader, ``leader.term >= 3`` is false. A condition with an unknown answer does not
        hold, and neither does its negation. For it, ``evaluate`` raises UnknownAnswerError.
        """
        try:
            return bool(self.evaluate(scene))
        except UnknownAnswerError:
            return False

    @property
    def negated(self) -> "Condition":
        """The condition that is true if this condition is false."""
        return Condition(f"not ({self.text})", lambda scene: not self.evaluate(scene))


@attrs.frozen
class Variable:
    """What the name ``it`` stands for in a condition: a server, a log entry or a message."""

    type: ValueType
    evaluate: Evaluate


_WORD = r"(?!(?:and|or|not)\b)[^\s()\"=<>!]+"
_SHORT = re.compile(
    rf"""(?<!\.)\b(committed|copies)\s+
    ( ["{QUOTES}] [^"{QUOTES}]* ["{QUOTES}]
    | [^\s()"{QUOTES}=]+ \s*=(?!=)\s* ["{QUOTES}] [^"{QUOTES}]* ["{QUOTES}]
    | [^\s()"{QUOTES}][^\s()"]*=[^\s()"]* | [^\s()"{QUOTES}=]+\s+=(?!=)\s*[^\s()"=]+
    | [-+{DASHES}]\s*\d+
    | (?: (?:get|del|lock|unlock) | append\s+{_WORD} | cas\s+{_WORD}\s+{_WORD} ) \s+{_WORD}
    | get\b )""",
    re.VERBOSE | re.IGNORECASE,
)
_CORRECTIONS = (*syntax.OTHER_OPERATORS, (rf"\b({'|'.join(FUNCTIONS)})\s+({_WORD})", r"\1(\2)"))
"""Operators of other languages and functions without parentheses, and what to write instead."""
_SPELLINGS = {
    word.lower(): word
    for words in ((*syntax.KEYWORDS, "it"), NAMES, FUNCTIONS, *FIELDS.values())
    for word in words
}


def parse_condition(
    text: str,
    servers: int,
    line: int = 0,
    column: int = 0,
    cache: BranchStatisticsCache | None = None,
    *,
    it: Variable | None = None,
) -> Condition:
    """Parse a condition. ``committed x=1`` is short for ``committed("x=1")``.

    ``line`` and ``column`` say where the condition begins in its file. If the condition has an
    error, this function raises a ScriptError with this position.

    Conditions that are evaluated one after the other should share a ``cache``. Otherwise, each of
    them reads all events again.
    """
    try:
        tree = _checked_tree(text, servers, it)
        compiler = _Compiler(servers, cache or BranchStatisticsCache(), it)
        return Condition(without_comment(text), compiler.compile(tree), tree)
    except ScriptError as error:
        raise ScriptError(error.message, line, column) from error


def without_comment(text: str) -> str:
    """Return a condition up to its comment. A ``#`` in a command, as in ``committed seat=#1``, begins none."""
    for sign in re.finditer("#", text):
        with suppress(ScriptError, *syntax.SYNTAX_ERRORS):
            syntax.check_length(text)
            if ast.dump(_parse(text[: sign.start()])) == ast.dump(_parse(text)):
                return text[: sign.start()].rstrip()
    return text


def _checked_tree(text: str, servers: int, it: Variable | None) -> ast.expr:
    """Return the syntax tree of a condition. Raises ScriptError if it has none, or if it is too large."""
    syntax.check_length(text)
    try:
        tree = _parse(text)
    except syntax.SYNTAX_ERRORS as error:
        form = _corrected(text, servers, it)
        hint = f" “{form}”" if form else " something like “leader.term >= 3”"
        raise ScriptError(f"can't read the condition “{text}”. Write{hint}.") from error
    syntax.check_size(tree)
    if _is_calculation(tree) or (isinstance(tree, ast.Constant) and isinstance(tree.value, str)):
        _check_truth(tree)
    return tree


def _parse(text: str) -> ast.expr:
    """Return the syntax tree of a condition. Raises one of ``SYNTAX_ERRORS``."""
    respelled = partial(syntax.with_usual_spelling, spelling=_spelling)
    return syntax.syntax_tree(typed_text.outside_quotes(_SHORT.sub(_call_of, text), respelled))


def _call_of(short: re.Match[str]) -> str:
    """Return ``committed("x=1")`` for ``committed x=1``."""
    command = typed_text.typed_command(short[2])
    return f'{short[1]}("{plain(command) if command[:1] in DASHES else command}")'


def _corrected(text: str, servers: int, it: Variable | None) -> str:
    """Return the correct form of a condition in the syntax of another language, or an empty text."""
    for wrong, correct in _CORRECTIONS:
        text = typed_text.outside_quotes(text, partial(re.sub, wrong, correct))
    try:
        _Compiler(servers, BranchStatisticsCache(), it).compile(_parse(text))
    except syntax.SYNTAX_ERRORS:
        return ""
    return text


def _spelling(word: str) -> str:
    """Return the usual spelling of a name, such as ``S1`` for ``s1``."""
    is_server = word[0] == "s" and word[1:].isdecimal()
    return word.upper() if is_server else _SPELLINGS.get(word.lower(), word)


def _type_of(node: ast.expr, it: Variable | None) -> ValueType:
    """Return the type of the value of an expression that has no errors."""
    match node:
        case ast.Constant(value=bool() | int() | float() | str() as constant):
            return one_of(constant)
        case ast.Name(id="it") if it is not None:
            return it.type
        case ast.Name(id=name):
            return NAMES[name].type if name in NAMES else SERVER
        case ast.Attribute(value=owner, attr=field):
            return FIELDS[_type_of(owner, it)][field].type
        case ast.Call(func=ast.Name(id=called), args=arguments):
            function = FUNCTIONS[called]
            word = _word_of(arguments[0], called, function.takes) if function.takes else ""
            return function.results.get(word, function.result)
    return NUMBER if _is_calculation(node) else SWITCH


def _is_calculation(node: ast.expr) -> bool:
    return isinstance(node, ast.BinOp | ast.UnaryOp) and type(node.op) in (*ARITHMETIC, ast.USub)


def _check_comparison(a: ast.expr, b: ast.expr, it: Variable | None) -> None:
    """Raise ScriptError if two compared values can never be equal, as in ``leader.role == "Leader"``."""
    if isinstance(a, ast.Constant):
        a, b = b, a
    type_of_a, type_of_b = _type_of(a, it), _type_of(b, it)
    if not isinstance(a, ast.Constant) and not type_of_a.can_equal(type_of_b):
        raise ScriptError(
            f"“{text_of(a)}” can never equal {type_of_b.description}. It's always {type_of_a.description}."
        )


def _check_truth(node: ast.expr) -> None:
    """Raise ScriptError if a text or a number stands in the place of a condition."""
    if _is_calculation(node):
        raise syntax.not_a_condition(node)
    if isinstance(node, ast.Constant) and not isinstance(node.value, bool):
        raise ScriptError(
            f"{text_of(node)} isn't a condition. Write a full comparison, such as “leader.term >= 3”, with no "
            "quotation marks around it."
        )


class _Compiler:
    def __init__(self, servers: int, cache: BranchStatisticsCache, it: Variable | None) -> None:
        self.it = it
        self.servers = servers
        self.cache = cache

    def compile(self, node: ast.expr) -> Evaluate:
        method = getattr(self, f"_{type(node).__name__.lower()}", None)
        if method is None:
            raise not_allowed(node)
        compiled: Evaluate = method(node)
        return compiled

    def _boolop(self, node: ast.BoolOp) -> Evaluate:
        parts = [self.compile(value) for value in node.values]
        for part in node.values:
            _check_truth(part)
        if isinstance(node.op, ast.And):
            return lambda scene: all(part(scene) for part in parts)
        return lambda scene: any(part(scene) for part in parts)

    def _unaryop(self, node: ast.UnaryOp) -> Evaluate:
        if isinstance(node.op, ast.USub):
            return self._binop(ast.BinOp(ast.Constant(0), ast.Sub(), node.operand))
        operand = self.compile(node.operand)
        if isinstance(node.op, ast.Not):
            _check_truth(node.operand)
            return lambda scene: not operand(scene)
        raise not_allowed(node)

    def _binop(self, node: ast.BinOp) -> Evaluate:
        if type(node.op) not in ARITHMETIC:
            raise not_allowed(node)
        left, right = self.compile(node.left), self.compile(node.right)
        for part in (node.left, node.right):
            type_ = _type_of(part, self.it)
            if type_ == SWITCH or not NUMBER.accepts(type_):
                raise syntax.not_a_number(part)
        return lambda scene: _calculated(ARITHMETIC[type(node.op)], left(scene), right(scene))

    def _compare(self, node: ast.Compare) -> Evaluate:
        values = [self.compile(value) for value in (node.left, *node.comparators)]
        relations = [COMPARISONS.get(type(op)) for op in node.ops]
        if None in relations:
            raise not_allowed(node)
        known = [relation for relation in relations if relation is not None]
        for a, b in pairwise((node.left, *node.comparators)):
            _check_comparison(a, b, self.it)

        def compare(scene: StateView) -> bool:
            seen = [_comparable(value(scene)) for value in values]
            return all(
                _holds(relation, a, b)
                for relation, a, b in zip(known, seen, seen[1:], strict=False)
            )

        return compare

    def _constant(self, node: ast.Constant) -> Evaluate:
        value = node.value
        if not isinstance(value, bool | int | float | str):
            raise not_allowed(node)
        return lambda _: value

    def _name(self, node: ast.Name) -> Evaluate:
        if match := re.fullmatch(r"S(\d{1,6})", node.id):
            number = int(match[1])
            if not 1 <= number <= self.servers:
                raise ScriptError(
                    f"unknown server {node.id}: the cluster has only {counted(self.servers, 'server')}"
                )
            return lambda scene: scene.hosts.get(number)
        if node.id == "it" and self.it is not None:
            return self.it.evaluate
        if node.id not in NAMES:
            is_role = node.id in ATTRIBUTES["role"].type.values
            hint = ". Put the role in quotation marks." if is_role else ""
            raise ScriptError(f"unknown name “{node.id}”" + (hint or did_you_mean(node.id, NAMES)))
        name = NAMES[node.id]
        return partial(name.read, self.cache) if name.needs_cache else name.read

    def _attribute(self, node: ast.Attribute) -> Evaluate:
        owner, type_ = self.compile(node.value), _type_of(node.value, self.it)
        assumed = type_ if type_ in FIELDS else SERVER
        fields = FIELDS[assumed]
        if node.attr not in fields:
            raise ScriptError(
                f"{assumed.noun} has no field named “{node.attr}”" + did_you_mean(node.attr, fields)
            )
        if type_ != assumed:
            raise ScriptError(f"“.{node.attr}” must follow a server, such as “S1” or “leader”")
        read = fields[node.attr].read

        def attribute(scene: StateView) -> Value:
            found = owner(scene)
            return None if found is None else read(scene, found)

        return attribute

    def _call(self, node: ast.Call) -> Evaluate:
        called = node.func.id if isinstance(node.func, ast.Name) else ast.unparse(node.func)
        if called not in FUNCTIONS:
            raise ScriptError(f"unknown function “{called}”" + did_you_mean(called, FUNCTIONS))
        function = FUNCTIONS[called]
        call = partial(function.call, self.cache) if function.needs_cache else function.call
        if len(node.args) != len(function.arguments) or node.keywords:
            expected = counted(len(function.arguments), "argument")
            raise ScriptError(f"“{called}” takes {expected}, as in {function.example}")
        if function.takes:
            word = _word_of(node.args[0], called, function.takes)
            return lambda scene: call(scene, word)
        for argument, type_ in zip(node.args, function.arguments, strict=True):
            match argument:
                case ast.Constant(value=str() as text) if type_ == COMMAND:
                    argument.value = standard_command(typed_text.typed_command(text))
        arguments = [self.compile(argument) for argument in node.args]
        for argument, type_ in zip(node.args, function.arguments, strict=True):
            if type_ is not None and not type_.accepts(_type_of(argument, self.it)):
                raise ScriptError(f"“{called}” expects {type_.description}")
        return lambda scene: call(scene, *(argument(scene) for argument in arguments))


def _word_of(node: ast.expr, called: str, known: tuple[str, ...]) -> str:
    """Return the word that a condition passes to a function, such as ``crash`` in ``did(crash)``.

    Words with a hyphen need quotation marks, as in ``did("fill-disk")``.
    """
    word = node.id if isinstance(node, ast.Name) else None
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        word = node.value
    found = typed_text.known_word(word, known) if word is not None else None
    if found is None:
        said = ast.unparse(node)
        raise ScriptError(
            f"“{said}” isn't a valid argument for “{called}”" + did_you_mean(said, known)
        )
    return found


def _comparable(value: Value) -> Value:
    return value.id if isinstance(value, Host) else value


def _calculated(calculate: Callable[[Any, Any], Value], a: Value, b: Value) -> Value:
    """Return the result of a calculation. There is none without a leader, or after a division by zero."""
    try:
        return calculate(a, b)
    except (TypeError, ArithmeticError):
        return None


def _holds(relation: Callable[[Any, Any], Any], a: Value, b: Value) -> bool:
    try:
        return bool(relation(a, b))
    except TypeError:  # if there is no leader, “leader.term >= 3” compares None with 3
        return False
