"""Find the regular expressions of a test that no text matches. After a rewording, they would check nothing."""

import re


def alternatives(pattern):
    """Split a pattern at each ``|`` that is outside all brackets."""
    parts, depth = [""], 0
    for token in re.findall(r"\\.|\[(?:\\.|[^]])+]|.", pattern):
        depth += (token == "(") - (token == ")")
        if token == "|" and depth == 0:
            parts.append("")
        else:
            parts[-1] += token
    return parts


def unmatched(patterns, texts):
    """Return the alternatives of the patterns that are in none of the texts."""
    texts = {*texts}
    return [
        alternative
        for pattern in patterns
        for alternative in alternatives(pattern)
        if not any(map(re.compile(alternative).search, texts))
    ]
