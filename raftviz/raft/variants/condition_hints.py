"""Say what is wrong with a name in a condition, without confusing the sender's values with the receiver's."""

import re
from collections.abc import Mapping

from raftviz.raft.variants.condition_spelling import (
    REQUEST_FIELDS,
    REQUEST_OBJECTS,
    SERVER_OBJECTS,
    NameUse,
)
from raftviz.system.input_errors import similar_word
from raftviz.system.word_lists import listed

NO_COMMIT_INDEX = "A vote request doesn't include the candidate's commit index, so “commitIndex” means the voter's"

_SENDER_WORDS = (*REQUEST_OBJECTS, "candidate", "cand", "leader", "sender", "their", "other", "peer", "remote")  # fmt: skip
_RECEIVER_WORDS = (*SERVER_OBJECTS, "voter", "follower", "receiver", "my", "our", "own", "local")


def name_hint(typed: str, names: Mapping[str, str]) -> str:
    """Return the sentences that follow the message about an unknown name, or an empty text.

    ``names`` says what each known name stands for.
    """
    carried = [name for name in names if name in REQUEST_FIELDS]
    if not carried:
        return _suggestion(typed, names)
    if (value := _without_owner(typed, _RECEIVER_WORDS)) is not None:
        return _own_suggestion(value, {name: names[name] for name in names if name not in carried})
    value = _without_owner(typed, _SENDER_WORDS)
    if "commitIndex" in names and "commit" in typed.lower():
        return f". {NO_COMMIT_INDEX}"
    if value is None:
        return _suggestion(typed, names)
    for name in carried:
        if name.lower().replace("log", "") == re.sub("get|log|entry|current", "", value):
            return _suggestion(name, names)
    return f". This rule only gets {listed(carried)} from the sender"


def merged_names_text(first: NameUse, second: NameUse, names: Mapping[str, str]) -> str:
    """Return the message about two spellings that would stand for one name."""
    advice = (
        f"If they're the same value, write “{first.name}” for both. Otherwise, replace one of them"
    )
    if first.name == "commitIndex":
        advice = NO_COMMIT_INDEX
    return f"“{first.typed}” and “{second.typed}” would both mean {names[first.name]}. {advice}"


def _without_owner(typed: str, owners: tuple[str, ...]) -> str | None:
    """Return the small letters of a name without the word for its owner, or None if it has no such word."""
    owner = "|".join(sorted(owners, key=len, reverse=True))
    letters = re.sub(r"[\W_]", "", typed.lower())
    value, count = re.subn(rf"^(?:{owner})s?|(?:of)?(?:{owner})$", "", letters)
    return value if count else None


def _own_suggestion(value: str, own: Mapping[str, str]) -> str:
    """Suggest one of the receiver's ``own`` names for a value."""
    if "myTermAtPrev" in own and "prev" in value and "term" in value:
        value = "TermAtPrev"
    return _suggestion(f"my{value}", own) or _suggestion(f"current{value}", own)


def _suggestion(typed: str, names: Mapping[str, str]) -> str:
    """Suggest a similar name with its meaning, because a similar name can stand for another value."""
    name = similar_word(typed, names)
    return f". Did you mean “{name}”? That's {names[name]}" if name else ""
