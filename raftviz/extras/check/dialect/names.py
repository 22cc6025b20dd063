"""What the name of a field suggests. Names decide only what the values leave open."""

import re

from raftviz.extras.check.dialect.dialect import Meaning

_PREVIOUS = "(prev|pre(?!vote)|before)"
_PATTERNS = {
    Meaning.TERM: "^(?!.*(last|pre|before|log|conflict|xterm|hint|commit|index|first|req|arg))"
    ".*(term|epoch)",
    Meaning.SENDER: "^(from|src|sender|me|(candidate|leader|sender|follower|voter)(id|idx)?)$",
    Meaning.LAST_INDEX: "^(?!.*(term|commit)).*(last.*(index|idx)|log(len|size|index))",
    Meaning.LAST_TERM: "(last|log).*term",
    Meaning.PREV_INDEX: f"^(?!.*(term|commit)).*({_PREVIOUS}|lastlog)",
    Meaning.PREV_TERM: f"({_PREVIOUS}|log).*term|term.*before",
    Meaning.COMMIT_INDEX: "^(?!.*term).*commit",
    Meaning.SUCCESS: "succ|grant|accept|agree|vote(d)?$|(^|is)ok$|result|status|^err|code$",
    Meaning.INDEX: "index|idx",
    Meaning.COUNTER: "msgid$|time|stamp|seq|uuid|(request|req|rpc|trace|event)id$",
}


def is_named_error(path: str) -> bool:
    """Return whether the name of a flag suggests that "true" refuses a request."""
    return re.search("^err|^(not|un|dis)", path.lower()) is not None


def is_named(path: str, meaning: Meaning) -> bool:
    """Return whether the name of a field suggests a meaning."""
    pattern = _PATTERNS.get(meaning)
    if pattern is None:
        return False
    if meaning is Meaning.TERM:  # In args.term, only the last word counts.
        path = re.sub(r"^(args?|req|request)\.", "", path)
    return re.search(pattern, re.sub("[^a-z]", "", path.lower())) is not None
