"""Say whether a run has changed rules that are proven safe for it, and which quorums they have."""

from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.run_proof import RunProof, RunQuorums


def proof_at(history: History, branch: Branch, count: int) -> RunProof | None:
    """Return the proof for the changed rules after ``count`` events. Hidden bugs have none."""
    network = history.network_at(branch, count)
    if not network.all_variants or network.is_overruled or not history.is_repeatable:
        return None
    if history.is_bug_hunt or not history.hidden_variants.isdisjoint(network.all_variants):
        return None
    from raftviz.core.sim.proof_coverage import find_proof  # noqa: PLC0415 - slow to import, and rarely needed

    return find_proof(history, branch, count)


def quorums_at(moment: Moment) -> RunQuorums | None:
    """Return the counts that safely replace the majorities at a moment, or None if majorities count."""
    proof = proof_at(moment.history, moment.branch, moment.count)
    return proof.quorums if proof else None


def checked_quorums(history: History, branch: Branch, count: int) -> RunQuorums | None:
    """Return the counts that the properties use. A built-in bug must violate the property that it names."""
    proof = proof_at(history, branch, count)
    return proof.quorums if proof and not proof.has_bug else None
