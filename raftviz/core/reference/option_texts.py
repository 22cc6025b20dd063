"""The titles and descriptions of the cluster's options that you can change during a run."""

import attrs

from raftviz.core.scenario.cluster_grammar import SETTINGS

MEANINGS = {setting.key: setting.meaning for setting in SETTINGS}
"""The description of each setting, by its name in scenarios."""


@attrs.frozen
class OptionText:
    """A title and a description for an option of the cluster, or for one of its possible values.

    ``value`` is the name of the option, or the possible value.
    """

    value: str
    title: str
    about: str


SWITCHES = (
    OptionText("pre_vote", "PreVote", MEANINGS["pre_vote"]),
    OptionText("check_quorum", "CheckQuorum", MEANINGS["check_quorum"]),
)
"""The options that are on or off."""

READS = (
    OptionText(
        "log", "through the log",
        "The leader appends each read to its log, just like a write. This is slow but always correct.",
    ),
    OptionText(
        "index", "read index",
        "Before answering, the leader sends heartbeats to confirm that it's still the leader. Followers can "
        "answer too, after asking the leader for its commit index.",
    ),
    OptionText(
        "lease", "lease",
        "For a short time after each round of heartbeats, the leader answers reads right away. This is only "
        "correct if the servers' clocks run at nearly the same speed.",
    ),
    OptionText(
        "local", "local",
        "Each server answers from its own state without asking the others, so the answer can be stale.",
    ),
)  # fmt: skip
"""The ways in which servers can answer the read requests of clients."""
