r"""The questions and answers of the page *Why?*. They are calculated from the history, without Qt.

In the example, S1 wins an election. Four *topics* (elections, entries, clients and faults) each offer
questions, such as "Why is S1 the leader?". The topic then searches the events up to the shown moment, finds
what became of each vote, and fills templates. Its answer has at most three sentences, each with the events
that it describes. As evidence, it adds a roll call, or numbered steps such as those of a client's request.

>>> from raftviz.core.scenario.parser import parse_scenario
>>> from raftviz.core.session.session import Session
>>> session = Session.of_scenario(parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nrun 100ms"))
>>> session.go_to_end()
>>> from raftviz.core.explain.causes.causality_index import CausalityIndex
>>> from raftviz.core.explain.pages import answers, questions
>>> index = CausalityIndex(session.history, session.moment.branch)
>>> question = questions.all_questions(index, session.moment)[1]
>>> answer = answers.answer_for(index, session.moment, question.subject, None)
>>> print(question.title, answer.sentences[0].text, answer.sentences[0].events)
Why is S1 the leader? S2 voted for S1, so S1 had the 2 votes it needed, including its own. (6,)
>>> [(line.server, line.fate.name, line.decides) for line in answer.roll_call.lines]
[(1, 'COUNTED', False), (2, 'COUNTED', True), (3, 'ON_ITS_WAY', False)]

Fault
    An action that disturbs the cluster, such as a crash. It *stops* a message by losing or holding it.
Exchange
    A request and its response. Its *fate* says how far it got: at the win, S3's vote was still on its way.
Roll call
    One line for each server, with the fate of its exchange. S2's line decides: it explains the win.
Attempt
    One election or pre-vote of a candidate, or one sending of a client's request. A retry is a new attempt,
    but the network's duplicate of a request isn't.
Fragment
    The finished words for a part of a sentence, with the events that they describe.
Changed rule
    A rule of Raft that a bug or the user has replaced. Answers name it, unless a lesson keeps it secret.

Read in this order:

1. ``answer`` has the types. ``questions`` makes the list, and ``answers`` answers any subject.
2. ``topics`` lists the topics. Begin with ``election_answers`` and ``vote_answers``.
3. ``roll_calls`` builds the roll calls, and ``roll_words`` words them.

To add a question, add a ``QuestionKind``, assign it to a topic in ``topics``, and answer it in that topic.
In ``core.explain.causes``, ``fates`` says what happened to a message, and ``blames`` finds what stopped it.
``tests/core/explain/pages/record_oracle.py`` checks each answer against the history.
"""
