r"""The words for changes, actions, messages and values. Captions, stories and *Why?* choose among them.

In the example, S3 and S2 vote for S1 in events 2 and 3. ``event_text`` describes a single event directly.
To tell several events, a caller takes their changes, and ``ChangeText`` chooses a *wording* for each one:
the templates for this kind of change. ``shared`` merges the two resulting clauses, because only their servers
differ. Finally, a ``Voice`` writes the sentence, and calls the server that a student plays “you”.

>>> from raftviz.core.scenario.parser import parse_scenario
>>> from raftviz.core.session.session import Session
>>> session = Session.of_scenario(parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nrun 100ms"))
>>> session.go_to_end()
>>> from raftviz.core.changes.detection import changes_of
>>> from raftviz.core.explain.event_words import change_text, clauses, event_text
>>> moment = session.moment
>>> print(event_text.event_sentence(moment.branch[6], moment.naming))
S1 received a vote from S2.
>>> changes = [change for number in (2, 3) for change in changes_of(moment.branch[number])]
>>> votes = [change_text.ChangeText(change, moment) for change in changes if change.kind.name == "VOTE"]
>>> votes[0].wording.past
'{me} <voted> for {candidate}'
>>> print(clauses.Voice(moment.naming, you=3).tell(*clauses.shared(vote.clause for vote in votes)))
You and S2 voted for S1 in term 1.

Change
    One thing that an event did, such as S3's vote. It comes from ``core.changes``.
Reason
    The rule by which a server decided, with the values that it compared. The server records it in the event.
Clause
    A template with its servers (``{me}``) and values. It is not text yet, so it can still merge with others.
Idea
    A concept that a lesson may not have introduced yet. Templates mark its words, as in ``<voted>``.
    A part in square brackets, such as ``[ in <term> {term}]``, is omitted until its idea is introduced.
Secret
    A fact that would answer a lesson's open question. ``moment.secrecy`` says which facts to omit.
Recording
    A run that raftviz reads and does not simulate, often of another program. Values that it lacks are unknown.

Read in this order:

1. ``change_words`` has the wordings, ``change_text`` chooses and fills one, and ``clauses`` joins them.
2. ``count_text`` adds the votes or copies that a server has counted. ``introduced_ideas`` omits ideas.
3. ``event_text`` describes events and messages, and ``message_words`` has what a message says on the stage.
4. The other files word one subject each. ``answer_text`` words the results of ``core.analysis``.
"""
