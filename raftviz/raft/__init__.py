"""The Raft algorithm: a function that returns the next state of a server after an input.

This package uses no clock, random numbers, network or files. So the simulator, the property checks, the
lessons, the exhaustive search and real clusters can all use it. Here, S1 of three servers times out:

>>> from raftviz.raft import algorithm, cluster, inputs, quorum, server
>>> three = cluster.Cluster(quorum.Configuration((1, 2, 3)))
>>> transition = algorithm.step(three, server.Server(1), inputs.TimerFired())
>>> transition.server.current_term, transition.persist.voted_for, transition.timer.name
(1, 1, 'ELECTION')
>>> [(address, type(message).__name__) for address, message in transition.messages]
[(2, 'RequestVoteRequest'), (3, 'RequestVoteRequest')]
>>> transition.because
(Explanation(election_started, {'me': 1, 'term': 1}),)

Input
    Something that happens to one server: a message, an expired timer, a disk write or a request of the user.
Transition
    The reaction to an input. The caller must send its messages, set its timer, and write ``persist`` to disk.
Cluster
    Only settings, and no servers: the first members (a ``Configuration``), the options and the rules.
Address
    The number of a server or client. S2 is 2, and the client C1 is -1. A ``Naming`` turns it into a name.
Rule
    One decision that is easy to get wrong, as a small function, such as ``rules.may_vote``.
    A *variant* replaces one rule on purpose, and the window calls it a *bug*. See ``variants``.
Reason
    Why a server did something, such as ``election_started``. An ``Explanation`` adds the values of the event.
Replica
    A server's state machine, with a *session* for each client, by which it recognizes repeated commands (§8).
Phrase
    A text that knows which servers and entries it names. ``say`` makes it from a template.

Read in this order:

1. The algorithm: ``server``, ``election``, ``follower``, ``leader``, ``algorithm``. The functions for
   requests have the same steps in the same order as Figure 2 of the paper. Their conditions are in ``rules``.
2. As needed: ``log``, ``state_machine``, ``snapshots``, and ``extensions`` such as PreVote.
3. Only for explanations: ``reasons``, ``narration``, which collects their values, and ``sentences``.

In this project, "the paper" is Ongaro and Ousterhout, *In Search of an Understandable Consensus
Algorithm* (extended version, 2014). "The dissertation" is Ongaro, *Consensus: Bridging Theory and
Practice* (2014).
"""
