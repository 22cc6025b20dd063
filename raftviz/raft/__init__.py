"""The Raft algorithm: a function that returns the next state of a server after an input.

``algorithm.step`` gets a server and one input: a message, an expired timer, a finished disk write or a request
of the user. Below, S1 times out. The result has S1 as a candidate, its vote requests, and why it sends them.
The caller must send the messages, set the timer, and write ``persist`` to disk. This package uses no clock,
random numbers, network or files. So the simulator, the exhaustive search and real clusters can all use it.

>>> from raftviz.raft import algorithm, cluster, inputs, quorum, server
>>> three = cluster.Cluster(quorum.Configuration((1, 2, 3)))
>>> transition = algorithm.step(three, server.Server(1), inputs.TimerFired())
>>> transition.server.current_term, transition.persist.voted_for, transition.timer.name
(1, 1, 'ELECTION')
>>> [(address, type(message).__name__) for address, message in transition.messages]
[(2, 'RequestVoteRequest'), (3, 'RequestVoteRequest')]
>>> transition.because
(Explanation(election_started, {'me': 1, 'term': 1}),)

Transition
    The result of ``step``: the new state of the server, and everything that the caller must do.
Cluster
    Only settings, and no servers: the first members, the options such as PreVote, and the rules.
Address
    The number of a server or client. S2 is 2, and the client C1 is -1.
Rule
    One decision that is easy to get wrong, as a small function, such as ``rules.may_vote``.
Variant
    Raft with one rule replaced on purpose. The window calls it a bug. The docstring of the replacement says
    what Raft does ("Correct"), what this code does instead ("Mistake"), and what follows ("Effect").
Reason
    Why a server did something, such as ``election_started``. An ``Explanation`` adds the values of the event.
Session
    What a state machine remembers about one client, so that it recognizes repeated commands (§8).
    In ``raftviz.core``, a session is a run that is open in the window.
Phrase
    A text for users that knows which servers and entries it names. ``say`` makes it from a template.

Begin with ``server``, ``election``, ``follower``, ``leader`` and ``algorithm``. The functions for requests
follow Figure 2 of the paper step by step, and their conditions are in ``rules``. Read ``log``,
``state_machine``, ``snapshots``, ``extensions`` and ``variants`` as needed. Only explanations need ``reasons``,
``narration``, which collects their values, and ``sentences``.

In this project, "the paper" is Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*
(extended version, 2014). "The dissertation" is Ongaro, *Consensus: Bridging Theory and Practice* (2014).
"""
