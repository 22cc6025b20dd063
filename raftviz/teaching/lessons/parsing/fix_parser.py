"""Read the directive ``{fix}``.

```{fix} Which rule stops every attack and still elects leaders?
failed: No term has two leaders.
- [ ] A server keeps its vote forever `rule: vote_never_reset` `because: No one can vote again.`
- [x] A server keeps its vote until the next term
```
"""

import re
from collections.abc import Mapping, Sequence

import attrs

from raftviz.core.sim.settings import Settings
from raftviz.raft.variants import typed_variant, with_variant
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.markup.pointer_marks import POINTER
from raftviz.teaching.lessons.model.blocks import Block, SliderBlock, StatementBlock, Task
from raftviz.teaching.lessons.model.fixes import Fix, RuleOption
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.directive import MISSING_COLON, Directive
from raftviz.teaching.lessons.parsing.question_lines import OPTION_START, joined_lines, with_hyphens

MOST_RULES = 5

_SETTINGS = ("attack", "failed", "recovery")
_OPTION_SETTINGS = ("rule", "because", "believes", "failed")
_OPTION = re.compile(r"-\s*(?:\[\s?(?P<mark>[xX]?)\s?\])?(?P<rest>.*)")
_OPTION_SETTING = re.compile(r"`(\w+)[:：]([^`]*)`")
_WITHOUT_COLON = re.compile(rf"`({'|'.join(_OPTION_SETTINGS)})\s")


def parse_fix(
    directive: Directive,
    cluster: Settings,
    links: dict[tuple[str, str], int],
    ideas: Mapping[str, WrongIdea],
) -> Fix:
    """Parse a ``{fix}`` in a lesson with this ``cluster``. Its rules can name ``ideas``. Raises ScriptError."""
    if POINTER.search(directive.whole_text):
        raise directive.error("“{fix}” can't contain links; move the link to the text around it")
    directive.check_colon("failed")
    lines = joined_lines(with_hyphens(directive), _SETTINGS, links)
    others = ["" if OPTION_START.match(line) else line for line in lines]
    settings = attrs.evolve(directive, lines=others).settings(_SETTINGS)
    listed = {
        at: found
        for at, line in enumerate(lines)
        if OPTION_START.match(line) and (found := _OPTION.fullmatch(line))
    }
    if not 2 <= len(listed) <= MOST_RULES:
        message = (
            f"“{{fix}}” needs 2 to {MOST_RULES} rules, such as “- [x] A server votes once per term”"
        )
        raise directive.error(message)
    if sum(bool(found["mark"]) for found in listed.values()) != 1:
        raise directive.error("mark exactly one rule, Raft's, with [x]")
    if not (failed := settings.get("failed", ("", 0))[0]):
        raise directive.error(
            "“{fix}” needs a sentence for when the attack fails, such as “failed: Bob keeps his seat.”"
        )
    options = tuple(_option(directive, at, found, cluster, ideas) for at, found in listed.items())
    attack = settings.get("attack", ("", 0))[0].removeprefix("#")
    recovers = directive.is_yes(settings, "recovery", "yes")
    return Fix(directive.line, directive.sentence, options, unescaped(failed), attack, recovers)


def _option(
    directive: Directive,
    at: int,
    found: re.Match[str],
    cluster: Settings,
    ideas: Mapping[str, WrongIdea],
) -> RuleOption:
    text = unescaped(_OPTION_SETTING.sub("", found["rest"]).strip())
    if not text:
        raise directive.error("this rule has no text; write it after the brackets", at)
    values = _settings_of(directive, at, found["rest"])
    if found["mark"]:
        if any(values.values()):
            message = f"“{text}” is Raft's rule, so delete its settings; explain it in the text below “{{fix}}”"
            raise directive.error(message, at)
        return RuleOption(text, directive.line_at(at))
    if not values["rule"]:
        message = f"raftviz can't run “{text}”; add the bug or written rule it stands for, as in `rule: vote_never_reset`"
        raise directive.error(message, at)
    if not (because := " ".join(values["because"]).strip()):
        raise directive.error(f"say why “{text}” fails: add `because: SENTENCE`", at)
    changes: tuple[str, ...] = ()
    try:
        for name in values["rule"]:
            changes = with_variant(changes, typed_variant(name).name)
    except ValueError as error:
        raise directive.error(str(error), at) from None
    idea = None
    for name in values["believes"]:
        if name not in ideas:
            message = f"there's no “{{idea}} {name}” above this “{{fix}}”"
            raise directive.error(message + did_you_mean(name, ideas), at)
        idea = _in_new_cluster(ideas[name], cluster, changes)
    failed = unescaped(" ".join(values["failed"]))
    return RuleOption(text, directive.line_at(at), changes, unescaped(because), idea, failed)


def _settings_of(directive: Directive, at: int, rule: str) -> dict[str, list[str]]:
    """Return the values of each setting at the end of a rule. A setting can be repeated."""
    if bare := _WITHOUT_COLON.search(rule):
        raise directive.error(MISSING_COLON.format(bare[1]), at)
    values: dict[str, list[str]] = {key: [] for key in _OPTION_SETTINGS}
    for key, value in _OPTION_SETTING.findall(rule):
        if key not in values:
            raise directive.unknown("setting", key, _OPTION_SETTINGS, at)
        values[key].append(value.strip())
    return values


def _in_new_cluster(idea: WrongIdea, cluster: Settings, changes: tuple[str, ...]) -> WrongIdea:
    """Return an idea that begins in a new cluster, whose servers follow the changed rules."""
    if idea.bookmark:
        message = "an idea for “{fix}” starts in a new cluster; delete its “from” line"
        raise ScriptError(message, idea.line, 1)
    return attrs.evolve(idea, settings=attrs.evolve(idea.settings or cluster, variants=changes))


def check_fixes(steps: Sequence[LessonStep]) -> None:
    """Raise ScriptError unless each ``{fix}`` is a step of its own, and follows the task it names."""
    for number, step in enumerate(steps):
        if (fix := step.fix) is None:
            continue
        for block in step.blocks:
            if block is not fix and _is_active(block):
                message = "“{fix}” needs a step of its own; move this block to another step"
                raise ScriptError(message, block.line, 1)
        with_tasks = [earlier.id for earlier in steps[:number] if earlier.tasks]
        if not with_tasks:
            message = "“{fix}” has no attack to replay; add an earlier step with a bug and an “{until}” task"
            raise ScriptError(message, fix.line, 1)
        if fix.attack and fix.attack not in with_tasks:
            message = f"“attack” must be the ID of an earlier step with a task, such as “{with_tasks[-1]}”"
            raise ScriptError(message + did_you_mean(fix.attack, with_tasks), fix.line, 1)


def _is_active(block: Block) -> bool:
    return isinstance(block, Fix | Task | Question | StatementBlock | SliderBlock)
