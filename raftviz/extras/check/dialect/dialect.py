"""What the fields of a program's messages mean."""

from collections.abc import Mapping
from enum import StrEnum
from typing import Any

import attrs

from raftviz.extras.check.dialect.json_values import is_same, value_at
from raftviz.extras.check.program import Envelope, ProgramError


class MessagePart(StrEnum):
    """The four messages of Figure 2, and an entry. These are the tables of a mapping file."""

    VOTE_REQUEST = "vote_request"
    VOTE_RESPONSE = "vote_response"
    APPEND_REQUEST = "append_request"
    APPEND_RESPONSE = "append_response"
    ENTRY = "entry"


class Meaning(StrEnum):
    """What a field contains."""

    TERM = "term"
    SENDER = "sender"
    RECEIVER = "receiver"
    LAST_INDEX = "last_index"
    LAST_TERM = "last_term"
    PREV_INDEX = "prev_index"
    PREV_TERM = "prev_term"
    ENTRIES = "entries"
    COMMIT_INDEX = "commit_index"
    SUCCESS = "success"
    ECHO = "echo"
    """The value of a field of the request."""
    NO_ENTRIES = "no_entries"
    """Whether the request has no entries."""
    ENTRY_COUNT = "entry_count"
    LAST_NEW_INDEX = "last_new_index"
    LOG_LENGTH = "log_length"
    """The last index of the follower's log."""
    INDEX = "index"
    COMMAND_NUMBER = "command_number"
    """The index of an entry if no-ops do not count."""
    COUNTER = "counter"
    """A value that is new each time, such as an id or a timestamp."""
    CONSTANT = "constant"
    HINT = "hint"
    """A value that matters only in a rejection. A copy of the program writes such a response."""
    UNKNOWN = "unknown"
    """If a response has such a field, a copy of the program writes it. A request cannot have one."""


_ANYWHERE = "term sender receiver counter constant"
MEANINGS = {
    part: tuple(map(Meaning, words.split()))
    for part, words in {
        MessagePart.VOTE_REQUEST: f"last_index last_term {_ANYWHERE} unknown",
        MessagePart.VOTE_RESPONSE: f"success {_ANYWHERE} echo",
        MessagePart.APPEND_REQUEST: "prev_index prev_term entries commit_index no_entries entry_count "
        f"last_new_index {_ANYWHERE} unknown",
        MessagePart.APPEND_RESPONSE: f"success {_ANYWHERE} echo no_entries entry_count last_new_index "
        "log_length hint unknown",
        MessagePart.ENTRY: "term index command_number counter constant",
    }.items()
}
"""The meanings that the fields of each part can have."""


@attrs.frozen
class Field:
    """The meaning of a field, and how the program writes its values."""

    means: Meaning
    offset: int = 0
    """What the program adds to a number of raftviz, whose indexes and servers begin at 1."""
    nothing: Any = attrs.Factory(lambda self: self.offset, takes_self=True)
    """What the program writes for the index 0, for the term 0, or for no entries."""
    yes: Any = True
    no: Any = False
    of: str = ""
    """For an echo, the path of the field in the request."""

    def written(self, number: int) -> Any:
        """Return the program's value for a number of raftviz."""
        return number + self.offset if number else self.nothing


@attrs.frozen
class MessageFormat:
    """The type and the fields of a message, or the fields of an entry. The keys are paths."""

    type: str = ""
    fields: Mapping[str, Field] = attrs.Factory(dict)
    when: Mapping[str, Any] = attrs.Factory(dict)
    """The values that tell this message from others of its type, such as a PreVote request."""
    heartbeat_type: str = ""
    """The type if the request has no entries, if that is another type."""
    sample: Any = None
    """A body from which the constants are copied. For a response, it is a positive one."""
    refusal: Any = None
    """The body of a negative response."""
    marker: Any = None
    """The list of entries in a heartbeat, if it is not empty, but has an entry that stands for none."""
    has_reply_id: bool = False
    """Whether the message has the id of a request."""

    def path_of(self, meaning: Meaning) -> str | None:
        """Return the path of the first field with this meaning."""
        return next((path for path, field in self.fields.items() if field.means is meaning), None)

    def matches(self, envelope: Envelope) -> bool:
        """Return whether an envelope contains this message."""
        return (
            envelope.type in (self.type, self.heartbeat_type or self.type)
            and all(is_same(value_at(envelope.body, at), field_value) for at, field_value in self.when.items())
        )  # fmt: skip


@attrs.frozen
class Dialect:
    """The layouts of the parts that a program sends. An unfinished program lacks some."""

    layouts: Mapping[MessagePart, MessageFormat]
    election_timeouts_s: tuple[float, ...] = ()
    """The silent times before the campaigns that raftviz has seen."""
    failure: ProgramError | None = attrs.field(default=None, eq=False)
    """The trouble, such as a crash, that has kept the program from sending the missing parts."""
    term_offset: int = 0
    """What raftviz adds to its terms, so that they are higher than those of the program's first elections."""
    is_guess: bool = False
    """Whether raftviz has failed to confirm the layouts."""

    @property
    def has_heartbeats(self) -> bool:
        """Whether AppendEntries requests and their responses are understood."""
        return MessagePart.APPEND_RESPONSE in self.layouts

    @property
    def has_entries(self) -> bool:
        """Whether commands, the previous entry and the commit index are understood."""
        return self.has_heartbeats and MessagePart.ENTRY in self.layouts

    def with_raised_terms(self) -> "Dialect":
        """Return a dialect in which the fields of all terms include ``term_offset``."""

        def raised(field: Field) -> Field:
            is_term = field.means in (Meaning.TERM, Meaning.LAST_TERM, Meaning.PREV_TERM)
            return attrs.evolve(field, offset=field.offset + self.term_offset) if is_term else field

        layouts = {
            part: attrs.evolve(
                layout, fields={at: raised(field) for at, field in layout.fields.items()}
            )
            for part, layout in self.layouts.items()
        }
        return attrs.evolve(self, layouts=layouts, term_offset=0)
