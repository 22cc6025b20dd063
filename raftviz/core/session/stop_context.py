"""What a lesson knows about a position at which raftviz stops by itself."""

import attrs


@attrs.frozen
class StopContext:
    """Guides the choice of a resting caption. ``event`` and ``since`` are numbers of events."""

    event: int | None = None
    """The event that has finished a task or decided a question."""
    is_named: bool = False
    """Whether the step is about this very event, so that its caption tells even a disk write."""
    since: int | None = None
    """The first event of the student's work. The caption tells a later violation, if it is still visible."""


NO_STOP_CONTEXT = StopContext()
