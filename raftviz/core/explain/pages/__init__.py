r"""The questions and answers of the page *Why?*. They are calculated from the history, without Qt.

In the example, S1 wins an election in event 6, and commits its first entry in event 13.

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
Why is S1 the leader? S2 voted for S1, so with its own it had the 2 votes that it needed. (6,)
>>> [(line.server, line.fate.name, line.decides) for line in answer.roll_call.lines]
[(1, 'COUNTED', False), (2, 'COUNTED', True), (3, 'ON_ITS_WAY', False)]

Subject
    What the user asks about: a listed question, or a selected thing such as an event, a server or an entry.
Answer
    The content of one *page*: at most three sentences, each of which *cites* the events that it describes.
    Beside its diagram stands a roll call, or else a numbered list of *steps*, such as those of a request.
Topic
    A module that offers and answers the questions about elections, entries, clients or faults.
    A *fault* is an action that disturbs the cluster, such as a crash, a partition or a dropped message.
Past
    A ``RunPast`` searches the events up to a moment. ``past.as_of(6)`` ends with the win. -1 means no event.
Exchange
    A request and its response. Its *fate* says how far it got: at the win, S3's vote was still on its way.
Roll call
    One *line* for each server, with the fate of its exchange. A line *decides* if it explains the result.
Blame
    The actions that *stopped* a message, which means that it was lost or held back. Here there are none.

Read in this order:

1. ``answer`` has the types. ``questions`` makes the list, and ``answers`` answers any subject.
2. ``topics`` lists the topics. Begin with ``election_answers`` and ``vote_answers``.
3. ``roll_calls`` builds the roll calls, and ``roll_words`` words them.

To add a question, add a ``QuestionKind``, assign it to a topic in ``topics``, and answer it in that topic.
In ``core.explain.causes``, ``fates`` says what happened to a message, and ``blames`` finds what stopped it.
``tests/core/explain/pages/record_oracle.py`` checks each answer against the history.
"""
