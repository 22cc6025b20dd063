"""Turn the phrases in a result into text, as the window does when it shows them."""

from raftviz.raft.sentences import Phrase
from raftviz.system.class_fields import fields_of, has_fields, with_changes


def as_text(value):
    """Return a page, a list or another value in which each phrase is replaced by its text."""
    if isinstance(value, Phrase):
        return str(value)
    if type(value) in (tuple, list):
        return type(value)(map(as_text, value))
    if has_fields(type(value)):
        fields = {name: getattr(value, name) for name in fields_of(type(value))}
        return with_changes(value, **{name: as_text(field) for name, field in fields.items()})
    return value
