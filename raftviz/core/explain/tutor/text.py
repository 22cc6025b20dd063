"""Put the text for a tutor together: a place for the question, the settings, the events and the present."""

from raftviz.core.explain.tutor.event_lines import event_lines, time_label
from raftviz.core.explain.tutor.state_lines import setting_lines, state_lines
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session

MOST_WORDS = 1_500

_LEAST_EVENT_WORDS = 600
"""The events keep this room even if the state of a large cluster needs most of the words."""

_MOST_VIOLATIONS = 3

_OPENING = (
    "My question: (write it here)",
    "",
    "This is a run of the Raft consensus algorithm, copied from raftviz.",
)
_WHITEBOARD = (
    "This run is on the whiteboard, where the clock is stopped. I choose which timers expire and which "
    "messages arrive."
)
_RECORDING = "This run is a recording, so anything that wasn't recorded is missing here."


def tutor_text(session: Session) -> str:
    """Return the shown branch up to the shown time as text, or "" if a question hides anything."""
    moment = session.moment
    if moment.hides_anything:
        return ""
    opening, start = [*_OPENING], moment_after(moment, 0)
    if unit := moment.history.times.unit:
        opening.append(f"Times are in {unit}.")
    if moment.history.is_recording:
        opening.append(_RECORDING)
    if moment.network.is_whiteboard:
        opening.append(_WHITEBOARD)
    first, last = setting_lines(start), setting_lines(moment)
    opening += _section("Settings at the start", first)
    if any(host.server.current_term for host in start.state.hosts.values()):
        opening += _section("State at the start", state_lines(start))
    present = _section("Settings that have changed", [line for line in last if line not in first])
    present += _section(
        f"Now, at {time_label(moment, moment.count - 1, moment.time_us)}", state_lines(moment)
    )
    violations = session.checker.violations_at(moment.branch, moment.count)
    present += _section(
        f"The last {_MOST_VIOLATIONS} of {len(violations):,} violations"
        if len(violations) > _MOST_VIOLATIONS
        else "Violations",
        [
            f"{time_label(moment, found.event, found.time_us)}: {found.heading}. {found.explanation}"
            for found in violations[-_MOST_VIOLATIONS:]
        ],
    )
    heading = [
        "",
        "Events (leaving out routine heartbeats, fast disk writes, and messages that had no effect):",
    ]
    used = sum(len(line.split()) for line in (*opening, *heading, *present))
    events = event_lines(moment, max(MOST_WORDS - used, _LEAST_EVENT_WORDS))
    return "\n".join((*opening, *heading, *events, *present, ""))


def _section(title: str, lines: list[str]) -> list[str]:
    return ["", f"{title}:", *lines] if lines else []
