"""Reconciles the sentence about a won election with the votes that the stage shows."""

from collections.abc import Collection

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import WIN_ELECTION
from raftviz.raft.sentences import Phrase, paragraph, say


def with_other_votes(phrase: Phrase, explained: Moment, now: Moment) -> Phrase:
    """If the last event before ``explained`` is a win, add to its sentence which votes had no part in it."""
    record = explained.branch[explained.count - 1]
    won = next((because for because in record.because if because.reason is WIN_ELECTION), None)
    if won is None or won.template not in (WIN_ELECTION.sentence, WIN_ELECTION.fact):
        return phrase
    granted, host = won.values.get("granted"), record.before
    if not isinstance(granted, frozenset) or not isinstance(host, Host) or host.unknown:
        return phrase
    members = now.history.settings.cluster.configuration_of(host.server)
    sentences = [phrase]
    if not members.has_vote(host.id) and granted - {host.id}:
        counted = say(
            "{me} won the <election>[ of <term> {term}] with {votes}.",
            me=now.naming.mention(host.id),
            term=host.server.current_term,
            votes=_votes_of(granted - {host.id}, now),
        )
        sentences = [counted, say("Its own <vote> does not count.")]
    late = [
        voter.id
        for voter in now.state.hosts.values()
        if (voter.server.current_term, voter.server.voted_for)
        == (host.server.current_term, host.id)
        if voter.id not in granted and not voter.unknown
    ]
    if late:
        sentences.append(say("It did not wait for {votes}.", votes=_votes_of(late, now)))
    return paragraph(*sentences).of_kind(phrase.kind) if sentences[1:] else phrase


def _votes_of(voters: Collection[int], moment: Moment) -> Phrase:
    template = "the <vote> of {voters}" if len(voters) == 1 else "the <votes> of {voters}"
    return say(template, voters=moment.naming.mentions(sorted(voters)))
