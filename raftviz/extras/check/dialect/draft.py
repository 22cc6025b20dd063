"""What raftviz has concluded so far about the messages of a program."""

from collections.abc import Mapping, Sequence
from typing import Any

from raftviz.extras.check.dialect.dialect import Dialect, Meaning, MessageFormat, MessagePart
from raftviz.extras.check.dialect.fitting import Fitting, Sample
from raftviz.extras.check.dialect.mapping_file import StatedPart
from raftviz.extras.check.dialect.observation import ObservedMessages
from raftviz.extras.check.program import Envelope, Program

IDS = (Meaning.SENDER, Meaning.RECEIVER)
ABOUT_ENTRIES = (Meaning.LAST_NEW_INDEX, Meaning.NO_ENTRIES, Meaning.ENTRY_COUNT)


class Draft:
    """The layouts, and the sentences that say what raftviz does not understand."""

    def __init__(
        self, program: Program, seen: ObservedMessages, stated: Mapping[MessagePart, StatedPart]
    ) -> None:
        self.program, self.seen = program, seen
        self.stated = {part: stated.get(part, StatedPart()) for part in MessagePart}
        self.layouts: dict[MessagePart, MessageFormat] = {}
        self.problems: list[str] = []
        self.writing_problems: set[str] = set()
        """The problems despite which raftviz can read the messages."""
        self.entries_path = ""
        self.term = seen.term_of(seen.elections[-1][0].request)
        """The term in which the second leader was elected."""
        self.last_index = self.last_term = 0
        """The last entry that S1 has confirmed before its campaign."""

    @property
    def dialect(self) -> Dialect:
        """The layouts so far."""
        return Dialect({part: self.layouts[part] for part in MessagePart if part in self.layouts})

    def fitting(self, part: MessagePart, title: str, samples: Sequence[Sample]) -> Fitting:
        """Return a fitting that already has the meanings that the user states."""
        fitting, stated = Fitting(samples, self.program.address), self.stated[part]
        for path in stated.fields:
            if path not in fitting.paths:
                self.problems.insert(
                    0,
                    f"{stated.place_of(path)}: {title} has no field named {path}. Its fields are "
                    f"{', '.join(fitting.paths)}.",
                )
        for path, field in stated.layout.fields.items():
            if field.of and not any(field.of in sample.request for sample in samples):
                place = stated.place_of(path)
                self.problems.insert(0, f"{place}: the request has no field named {field.of}.")
        fitting.state(
            {at: stated_field for at, stated_field in stated.fields.items() if at in fitting.paths}
        )
        return fitting

    def require(self, layout: MessageFormat, subject: str, needed: Sequence[Meaning]) -> None:
        """Note a problem for each of these meanings that no field has."""
        self.problems += [
            f'raftviz can\'t find a field that means "{meaning}" in {subject}.'
            for meaning in needed
            if layout.path_of(meaning) is None
        ]


def ids_of(envelope: Envelope) -> dict[Meaning, Any]:
    """Return the true sender and receiver of a message."""
    return {Meaning.SENDER: envelope.sender, Meaning.RECEIVER: envelope.receiver}
