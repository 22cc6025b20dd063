"""Turn the phrases in a result into text, as the window does when it shows them."""

import attrs

from raftviz.raft.sentences import Phrase


def as_text(value):
    """Return a page, a list or another value in which each phrase is replaced by its text."""
    if isinstance(value, Phrase):
        return str(value)
    if type(value) in (tuple, list):
        return type(value)(map(as_text, value))
    if attrs.has(type(value)):
        fields = attrs.asdict(value, recurse=False)
        return attrs.evolve(value, **{name: as_text(field) for name, field in fields.items()})
    return value
