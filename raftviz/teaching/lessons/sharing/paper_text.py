"""Rewrites the texts of a lesson for paper, where students cannot click or press a key.

An instruction usually also names its purpose: “Press H to repair the network.” The purpose stays, because
a later question can depend on it. A sentence that only operates the window is omitted.
"""

import re
from collections.abc import Mapping

from raftviz.teaching.lessons.pointing import PointQuestion
from raftviz.teaching.lessons.questions import Question

_LINK = re.compile(r"\[([^\]]*)\]\((?:view|server|word|rule|variant|lesson|https):[^)]*\)")
_CODE = re.compile(r"(^(?:```|~~~).*?^(?:```|~~~) *$)", re.DOTALL | re.MULTILINE)
_SENTENCE = re.compile(
    r"[^\s|].*?(?:[.?!][*”]*(?=\s|\Z)|(?=\n\s*(?:\n|[-*|] |\d+\. ))|\Z)", re.DOTALL
)

_OPERATES = re.compile(
    r"\b(?:click(?:ed)?|press(?:ed)?)\b|(?:^|\b(?:and|then) |[,:] )"
    r"(?:play\b|drag\b|select (?:the|a|it|S\d)\b|(?:type|enter) [“`]|open the \W?[A-Z]|(?:right|double)-click)",
    re.IGNORECASE,
)
_KEY = r"`?(?P<key>(?:\w+\+)*[A-Z])`?(?!\w)"
_TIMES = r"(?P<times> (?:at least )?(?:once|twice|\w+ times))?"
_TARGET = r"(?:(?:click|select) (?P<target>.+?)(?: in the diagram)?,? (?:and|then|and then) )?"
_PRESS = re.compile(
    rf"{_TARGET}press {_KEY}{_TIMES}(?: to (?P<purpose>.+)|,? (?:and|then) .*)?", re.IGNORECASE
)
_MENTION = re.compile(rf"(?:(?P<when>when you (?:click [\w ]+ and )?press )|(?=`)){_KEY}")
_KEY_HINT = re.compile(r" \(`?(?:Space|Enter|(?:\w+\+)*[A-Z:])`?\)")
_BUTTON = re.compile(
    rf"(?:right-)?click (?:(?P<target>.+?), then )?[“*](?P<title>[^”*?]+)[”*],??{_TIMES}"
    r"(?P<rest>,? and .*)?",
    re.IGNORECASE,
)

_REWRITES = tuple(
    (re.compile(pattern, re.IGNORECASE), replacement)
    for pattern, replacement in (
        (r"^(?:then|now) ", ""),
        (r"^right-click the background\b.*|.*\bclick \*Play\*$", ""),
        (r"^drag (.+?) out of the ring, or click it, then .*", r"isolate \1"),
        (r"\bpress `?Space`?(?: to start the simulation)?,? and ", ""),
        (r"\b(?:press `?Space`?|play) until\b", "wait until"),
        (r"^click (.+?),? and ((?:read|compare|count)\b.*)", r"look at \1, and \2"),
        (r"^(?:press \S+ and )?(?:type|enter) [“`](.+?)[”`].*", r"perform the action “\1”"),
        (r",? (?:and then|and|then) (?:press `?Space`?|play)$", ""),
        (r" with `(?:Space|(?:\w+\+)*[A-Z])`", ""),
    )
)

_ACTIONS = {
    "crash": "crash {target}",
    "restart": "restart {target}",
    "isolate": "isolate {target}",
    "drop": "drop {target}",
    "release": "release {target}",
    "time out": "let {target} time out",
    "write": "send a write to {target}",
    "read": "send a read to {target}",
}

_VERBS_FOR_CLASS = {"Click": "Choose", "click": "choose", "Drag": "Move", "drag": "move"}


def question_for_class(question: Question) -> str:
    """Return an author's question for students who vote, and have no mouse."""
    if not isinstance(question, PointQuestion):
        return question.question
    return re.sub(r"\w+", lambda word: _VERBS_FOR_CLASS.get(word[0], word[0]), question.question)


def on_paper(markdown: str, commands: Mapping[str, str]) -> str:
    """Return a text without instructions for the window. ``commands`` are the titles of commands, by key."""
    parts = _CODE.split(markdown)
    parts[::2] = [
        _SENTENCE.sub(lambda found: _rewritten(found[0], commands), part) for part in parts[::2]
    ]
    return "".join(parts).strip()


def _rewritten(sentence: str, commands: Mapping[str, str]) -> str:
    """Return a sentence that needs no window, or an empty text."""
    sentence = _KEY_HINT.sub("", sentence)
    text = " ".join(_LINK.sub(r"\1", sentence).split()).removesuffix(".")
    if not _OPERATES.search(text) and not _names_key(text, commands):
        return sentence
    goal, colon, how = text.partition(": ")
    if colon and _OPERATES.search(how) and not _OPERATES.search(goal):
        text = goal
    for pattern, replacement in _REWRITES:
        text = pattern.sub(replacement, text)
    if found := _PRESS.fullmatch(text):
        text = _purpose(found, commands)
    elif (found := _BUTTON.fullmatch(text)) and found["title"] not in ("Play", "Restart step"):
        text = _use_of_button(found)
    elif (found := _MENTION.search(text)) and (title := commands.get(found["key"])):
        words = f"{'when you use ' if found['when'] else ''}the command “{title}”"
        text = text.replace(found[0], words)
    if not text or _OPERATES.search(text) or _names_key(text, commands):
        return ""
    return f"{text[0].upper()}{text[1:]}{'' if text[-1] in '?!' else '.'}"


def _names_key(text: str, commands: Mapping[str, str]) -> bool:
    keys = {*commands, "Space", "Enter", "Esc"}
    return not keys.isdisjoint(re.findall(r"`([\w+]+)`", text))


def _use_of_button(found: re.Match[str]) -> str:
    """Return what an instruction such as “Click S1, then *Crash*” does, and to which server or message."""
    action = _action(found["title"], found["target"])
    return f"{action}{found['times'] or ''}{found['rest'] or ''}"


def _action(title: str, target: str | None) -> str:
    """Return the use of the command with this title, such as “crash the leader”."""
    if not target:
        return title.lower()
    return _ACTIONS.get(title.lower(), "use “{title}” on {target}").format(
        title=title, target=target
    )


def _purpose(found: re.Match[str], commands: Mapping[str, str]) -> str:
    """Return what an instruction to press a key does, and to which server or message."""
    title, target = commands.get(found["key"], ""), found["target"]
    done = found["purpose"]
    if not done:
        return title and _action(title, target) + (found["times"] or "")
    if not target:
        return done
    with_target, replaced = re.subn(r"\bit\b", lambda _: target, done, count=1)
    return with_target if replaced else f"{target}: {done}"
