"""The table of the form's sliders: their scales, their values, and the actions that set the values."""

from collections.abc import Callable
from functools import partial
from typing import Any, Literal

import attrs

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.scenario.tokens import MIN_REQUEST_INTERVAL_US
from raftviz.core.scenario.typed_text import keyword, whole_number
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.links.network import MOST_LOAD, LinkQuality, Load
from raftviz.core.sim.server_settings import ServerSettings, speed_words
from raftviz.core.sim.units import US_PER_S, ms, span_words
from raftviz.system.input_errors import ScriptError
from raftviz.ui.panels.cluster_settings.scale import Scale

Span = tuple[float, float]
"""The lowest and the highest value of a row. In a row without a range, both are equal."""

Group = Literal["links", "servers", "clients", "options", "start"]
"""The parts of the form. The settings of ``start`` cannot change during a run."""

MOST_REQUESTS = US_PER_S // MIN_REQUEST_INTERVAL_US


@attrs.frozen
class SettingValues:
    """The values of all rows. ``requests`` is the number of regular requests per second."""

    quality: LinkQuality
    server: ServerSettings
    requests: int
    load: Load


@attrs.frozen(eq=False)
class SettingRow:
    """A row with a slider and a text field.

    ``read`` finds its value, and ``kind`` is the action that sets the value. If the slider has one
    handle, but the value is a range, the highest value is ``spread`` times the lowest value.
    """

    title: str
    about: str
    group: Group
    kind: Callable[[Any], acts.Action]
    read: Callable[[SettingValues], Any]
    scale: Scale
    unit: Literal["ms", "%", "/s"] = "ms"
    is_range: bool = False
    handles: int = 1
    spread: float = 1.0
    setting: str = ""
    """The field of ``Settings`` that has the value at the start, if there is one."""
    field: int = 0
    """Which of the action's fields has the value."""

    def span(self, values: SettingValues) -> Span:
        """Return the value of this row."""
        found = self.read(values)
        return (found[0], found[1]) if self.is_range else (found, found)

    def dragged(self, low: float, high: float) -> Span:
        """Return the value of this row if its handles are at these values."""
        return (low, high) if self.handles == 2 else (low, low + round(low * (self.spread - 1), -2))

    def text(self, span: Span) -> str:
        """Return a value as text, such as “150–300 ms”. ``parse`` reads such texts."""
        if self.unit == "ms":
            return span_words((round(span[0]), round(span[1])), thousands_separator="")
        if self.unit == "%":
            return speed_words(span[0])
        return f"{span[0]:.0f} /s" if span[0] else "off"

    def parse(self, text: str) -> Span:
        """Return a typed value. The unit can be omitted. Raises ScriptError for an invalid value."""
        text = keyword(text)
        if self.unit == "/s":
            number = 0 if text == "off" else whole_number(text.removesuffix("/s"))
            most = min(MOST_REQUESTS, MOST_LOAD)
            if number is None or number > most:
                message = f"expected a whole number from 0 to {most:,}, not “{text}”"
                raise ScriptError(message, 1, 1)
            return number, number
        words = act_to_text(self.action((1, 1))).rpartition(" ")[0]
        act = act_from_text(f"{words} {text}{self.unit if text[-1:].isdigit() else ''}", 0)
        found = self.value_in(act)
        return found if self.is_range else (found, found)

    def value_in(self, act: acts.Action) -> Any:
        """Return the value that an action of this row sets."""
        return attrs.astuple(act, recurse=False)[self.field]

    def action(self, span: Span) -> acts.Action:
        """Return the action that sets this value for the whole cluster."""
        low, high = span
        if self.unit == "/s":
            return self.kind(round(low))
        if self.unit == "%":
            return self.kind(low)
        return self.kind((round(low), round(high)) if self.is_range else round(low))


def _percent(*stops: int) -> Scale:
    return Scale(tuple(stop / 100 for stop in stops))


def _durations(low_ms: float, high_ms: float, *, has_zero: bool = False) -> Scale:
    return Scale.logarithmic(ms(low_ms), ms(high_ms), has_zero=has_zero)


ROWS = (
    SettingRow(
        "Loss", "The percentage of messages that get lost.",
        "links", acts.SetLoss, lambda values: values.quality.loss,
        _percent(0, 1, 2, 3, 5, 10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90, 100), "%", setting="loss",
    ),
    SettingRow(
        "Latency", "How long a message takes one way. With sites, the value for all links applies inside each site.",
        "links", acts.SetLatency, lambda values: values.quality.latency_us,
        _durations(1, 1_000, has_zero=True), is_range=True, spread=1.5, setting="latency_us",
    ),
    SettingRow(
        "Election timeout", "Each server picks a random time in this range. If it doesn't hear from a leader "
        "for that long, it starts an election.",
        "servers", acts.SetElectionTimeout, lambda values: values.server.election_timeout_us,
        _durations(5, 5_000), is_range=True, handles=2, setting="election_timeout_us",
    ),
    SettingRow(
        "Heartbeat", "How long a leader waits between heartbeats.",
        "servers", acts.SetHeartbeat, lambda values: values.server.heartbeat_us, _durations(5, 5_000),
        setting="heartbeat_us",
    ),
    SettingRow(
        "Disk", "How long a disk write takes. If the server crashes during that time, the write is lost.",
        "servers", acts.SetDisk, lambda values: values.server.disk_us, _durations(1, 1_000, has_zero=True),
        is_range=True, setting="disk_us",
    ),
    SettingRow(
        "Apply", "How long the state machine takes to apply committed entries.",
        "servers", acts.SetApply, lambda values: values.server.apply_us, _durations(1, 1_000, has_zero=True),
    ),
    SettingRow(
        "Clock", "How fast the server's clock runs. Above 100%, all its timers run out sooner.",
        "servers", acts.SetClock, lambda values: values.server.clock,
        _percent(25, 33, 50, 60, 70, 80, 90, 95, 100, 105, 110, 120, 130, 150, 200, 300, 400), "%",
    ),
    SettingRow(
        "Writes", "Periodic writes per second. The client waits for each response, so the actual rate can be lower.",
        "clients", lambda rate: acts.SetRequests(US_PER_S // rate if rate else 0),
        lambda values: values.requests,
        Scale.logarithmic(1, MOST_REQUESTS, has_zero=True), "/s", setting="requests_us",
    ),
    SettingRow(
        "Load", "How many writes begin per second, whether or not earlier ones were answered. The Clients "
        "panel counts how they end.",
        "clients", acts.SetLoad, lambda values: values.load.rate,
        Scale.logarithmic(1, MOST_LOAD, has_zero=True), "/s", setting="load",
    ),
    SettingRow(
        "Deadline", "How long a client of the load keeps trying before it gives up on a write.",
        "clients", partial(acts.SetLoad, 0), lambda values: values.load.deadline_us,
        _durations(50, 10_000), setting="deadline_us", field=1,
    ),
)  # fmt: skip
