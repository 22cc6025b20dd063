"""What is proven about the changed rules of a run."""

import attrs

from raftviz.core.sim.host import Host


@attrs.frozen
class RunQuorums:
    """The ``votes`` that elect, and the ``copies`` that commit. Earlier commits had ``fewest_copies`` or more."""

    votes: int
    copies: int
    fewest_copies: int


@attrs.frozen
class RunProof:
    """The changed rules are safe in a run. It has ``quorums`` if they differ from majorities.

    ``stale`` are the leaders and candidates of earlier terms when commits became smaller, each with the number
    of events at that time. The proof holds as soon as they have all given up without a commit.
    """

    quorums: RunQuorums | None
    has_bug: bool
    stale: tuple[tuple[int, Host], ...]
