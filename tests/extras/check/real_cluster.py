"""Check that a real cluster can produce a transcript. This uses no code of the situations."""

from collections import defaultdict

from raftviz.extras.check.transcript import EventKind
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.server import Candidate, Leader, Server


def assert_real(transcript, tested_states):
    """``tested_states`` are the states of the tested server, which the transcript lacks."""
    _assert_messages_were_sent(transcript)
    _assert_requests_fit_senders(transcript)
    _assert_changes_have_causes(transcript)
    _assert_leaders_have_votes(transcript)
    states = [event.state for event in transcript.events if event.state is not None]
    _assert_figure_3([*states, *tested_states])


def _assert_messages_were_sent(transcript):
    sent, time_s = set(), 0
    for event in transcript.events:
        assert event.time_s >= time_s
        time_s = event.time_s
        if event.message is not None:
            assert event.message in sent
            assert event.message.receiver == event.server
        assert all(send.sender == event.server for send in event.sends)
        sent.update(event.sends)


def _assert_requests_fit_senders(transcript):
    for event in transcript.events:
        state = event.state
        for request in (send.message for send in event.sends if state is not None):
            assert request.term == state.current_term
            if isinstance(request, RequestVoteRequest):
                assert isinstance(state.role, Candidate)
                assert request.candidate_id == state.voted_for == state.id
                last = request.last_log_index, request.last_log_term
                assert last == (state.log.last_index, state.log.last_term)
            elif isinstance(request, AppendEntriesRequest):
                assert isinstance(state.role, Leader)
                assert request.leader_id == state.id
                assert request.leader_commit == state.commit_index
                terms = [0, *(entry.term for entry in state.log)]
                assert request.prev_log_term == terms[request.prev_log_index]
                following = [*state.log][request.prev_log_index :]
                assert [*request.entries] == following[: len(request.entries)]


def _assert_changes_have_causes(transcript):
    states = {}
    for event in (event for event in transcript.events if event.state is not None):
        before = states.get(event.server, Server(event.server, transcript.first_term))
        after = states[event.server] = event.state
        message = event.message and event.message.message
        if event.kind is EventKind.TIMEOUT and not event.sends:
            assert not isinstance(before.role, Leader)
            assert after.current_term == before.current_term + 1
        else:
            assert after.current_term == max(before.current_term, message.term if message else 0)
        if event.kind is EventKind.WRITE:  # This is also Leader Append-Only.
            assert isinstance(before.role, Leader)
            assert [*after.log][:-1] == [*before.log]
            assert after.log.last_term == after.current_term
        elif after.log != before.log:
            assert message.term == after.current_term
            assert {*after.log} <= {*before.log, *message.entries}


def _assert_leaders_have_votes(transcript):
    received, votes = defaultdict(set), {}
    for event in transcript.events:
        for sent in event.sends:
            if isinstance(sent.message, RequestVoteRequest):
                assert (
                    votes.setdefault((sent.sender, sent.message.term), sent.sender) == sent.sender
                )
            elif isinstance(sent.message, RequestVoteResponse) and sent.message.vote_granted:
                key = sent.sender, sent.message.term
                assert votes.setdefault(key, sent.receiver) == sent.receiver
        message = event.message.message if event.kind is EventKind.DELIVER else None
        if isinstance(message, RequestVoteResponse) and message.vote_granted:
            received[event.server, message.term].add(event.message.sender)
        for sent in event.sends:
            if isinstance(sent.message, AppendEntriesRequest):
                assert 2 * (1 + len(received[sent.sender, sent.message.term])) > transcript.size


def _assert_figure_3(states):
    leaders, prefixes, committed = {}, {}, {}
    for state in states:
        log = [(entry.term, entry.command and entry.command.text) for entry in state.log]
        log = [(term, text if text and text.startswith("x=") else None) for term, text in log]
        if isinstance(state.role, Leader):
            assert leaders.setdefault(state.current_term, state).id == state.id, "Election Safety"
        for index, (term, _) in enumerate(log, 1):
            assert prefixes.setdefault((index, term), log[:index]) == log[:index], "Log Matching"
        for index, entry in enumerate(log[: state.commit_index], 1):
            known, term = committed.get(index, (entry, state.current_term))
            assert known == entry, "State Machine Safety"
            committed[index] = entry, min(term, state.current_term)
    for index, ((entry_term, _), term) in committed.items():
        for leader in (leader for leader in leaders.values() if leader.current_term > term):
            assert leader.log.term_at(index) == entry_term, "Leader Completeness"
