"""The actions that a user can perform on a real cluster, such as crashing a server."""

from raftviz.core.sim.actions import types as acts
from raftviz.raft import inputs

PROCESS_ACTIONS = (acts.Crash, acts.Restart, acts.Pause, acts.Resume)
"""Actions that start, pause or kill the process of a server."""

NETWORK_ACTIONS = (acts.Partition, acts.Heal, acts.Cut, acts.Restore, acts.SetLatency)
"""Actions that change the links between the servers."""

CLIENT_ACTIONS = (acts.Request, acts.SetRequests)
"""Actions that let clients send requests."""

ALGORITHM_ACTIONS = (
    acts.Timeout,
    acts.Compact,
    acts.ChangeMembers,
    acts.SetLearners,
    acts.TransferLeadership,
)
"""Actions that are inputs of the Raft algorithm."""

POSSIBLE_ACTIONS = (*PROCESS_ACTIONS, *NETWORK_ACTIONS, *CLIENT_ACTIONS, *ALGORITHM_ACTIONS)
"""All types of actions that are possible on a real cluster."""


def input_of(act: acts.Action) -> inputs.Input:
    """Return the input of the algorithm that performs one of the ``ALGORITHM_ACTIONS``.

    Raises ValueError for other actions.
    """
    match act:
        case acts.Timeout():
            return inputs.TimerFired(early=True)
        case acts.Compact():
            return inputs.Compact()
        case acts.ChangeMembers(voters=voters):
            return inputs.ChangeMembers(tuple(int(voter) for voter in voters))
        case acts.SetLearners(learners=learners):
            return inputs.ChangeLearners(tuple(int(learner) for learner in learners))
        case acts.TransferLeadership(target=target):
            return inputs.TransferLeadership(int(target))
    raise ValueError("the Raft algorithm has no input for this action")
