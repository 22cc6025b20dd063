"""The types of values in conditions, such as numbers and servers.

The parser uses the types to find comparisons that can never be true, such as ``leader.role ==
"Leader"``.
"""

import attrs

from raftviz.system.word_lists import listed


@attrs.frozen
class ValueType:
    """The type of a value in a condition. ``noun`` describes the possible values.

    If there are only a few possible values, ``values`` contains them. Text can never be equal to a
    number, a server, True or False.
    """

    noun: str
    is_text: bool = False
    values: tuple[bool | int | float | str, ...] = ()
    example: str = ""

    @property
    def description(self) -> str:
        """The noun with its example, such as “a server, such as S3”."""
        return f"{self.noun}, such as {self.example}" if self.example else self.noun

    def can_equal(self, other: "ValueType") -> bool:
        """Return whether a value of this type can be equal to a value of the other type."""
        if {self, other} & {ENTRY, MESSAGE}:
            return self == other
        if self.values and other.values:
            return any(allowed in other.values for allowed in self.values)
        return self.is_text == other.is_text

    def accepts(self, argument: "ValueType") -> bool:
        """Return whether a function that needs this type can be called with a value of another type."""
        if {self, argument} & {SERVER, ENTRY, MESSAGE}:
            return self == argument
        return self.is_text == argument.is_text


NUMBER = ValueType("a number", example="3")
SERVER = ValueType("a server", example="S3")
ENTRY = ValueType("a log entry", example="entry(S2, 3)")
MESSAGE = ValueType("a message")
COMMAND = ValueType("a command in quotation marks", is_text=True, example='"x=1"')
TEXT = ValueType("text in quotation marks", is_text=True, example='"1"')
SWITCH = ValueType("True or False", values=(True, False))


def one_of(*values: bool | int | float | str) -> ValueType:
    """Return the type of a value that can only be one of these values."""
    texts = [f'"{allowed}"' if isinstance(allowed, str) else str(allowed) for allowed in values]
    return ValueType(listed(texts, "or"), isinstance(values[0], str), values)
