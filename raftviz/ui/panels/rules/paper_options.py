"""How the open cluster differs from the paper's Figure 2. This module does not need Qt."""

import attrs

from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox, is_used
from raftviz.core.reference.rulebook.differences import PAPER_OPTIONS
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.cluster import CHANGEABLE, SetOption
from raftviz.core.sim.history import Moment
from raftviz.raft.cluster import Options
from raftviz.system.word_lists import listed

TURNED_OFF = {
    "no_op": "the no-op",
    "skip_terms": "term skipping",
    "batch": "waiting for batches",
    "pipeline": "pipelining",
    "parallel_write": "parallel writes",
    "pre_vote": "PreVote",
    "check_quorum": "CheckQuorum",
    "reads": "reads without the log",
    "snapshot_every": "automatic snapshots",
    "sessions": "the limit on sessions",
}
"""What a cluster loses when an option gets its value in ``PAPER_OPTIONS``."""


@attrs.frozen
class PaperSwitch:
    """Turns off the ``options`` with these names: through ``actions`` in the open run, or else in a new cluster."""

    options: tuple[str, ...]
    actions: tuple[SetOption, ...]

    @property
    def title(self) -> str:
        """The text of the button."""
        return (
            "Follow the paper in this run"
            if self.actions
            else "Start a cluster that follows Figure 2"
        )

    @property
    def turned_off(self) -> str:
        """What changes, such as “the no-op and PreVote”."""
        return listed(TURNED_OFF[name] for name in self.options)

    @property
    def text(self) -> str:
        """What the button does."""
        how = "You can undo it." if self.actions else "It replaces the current run."
        return f"This turns off {self.turned_off}. {how}"


def _knows_options(moment: Moment) -> bool:
    recording = moment.history.recording
    return recording is None or "options" not in recording.untold


def _options_in(moment: Moment) -> list[Options]:
    initial = moment.history.settings.options
    return [moment.network.current_options(initial, server) for server in moment.servers]


def used_beyond(moment: Moment) -> frozenset[str]:
    """Return the ids of the lines in the fifth box that any server is known to use."""
    if not _knows_options(moment):
        return frozenset()
    running = [host.server for host in moment.state.hosts.values()]
    beyond = (rule for rule in RULES.values() if CHAPTER_OF[rule.id].box is FigureBox.BEYOND)
    all_options = _options_in(moment)
    return frozenset(
        rule.id
        for rule in beyond
        if any(is_used(rule, options, running) for options in all_options)
    )


def paper_switch(session: Session) -> PaperSwitch | None:
    """Return the way to the paper's behavior, or None if the cluster has it or its options are unknown."""
    moment = session.moment
    all_options = _options_in(moment) if _knows_options(moment) else []
    differing = {
        name: value
        for name, value in PAPER_OPTIONS.items()
        if any(getattr(options, name) != value for options in all_options)
    }
    if not differing:
        return None
    if session.obstacle(SetOption) or not differing.keys() <= CHANGEABLE.keys():
        return PaperSwitch(tuple(differing), ())
    actions = (SetOption(name, value) for name, value in differing.items())
    return PaperSwitch(tuple(differing), tuple(actions))
