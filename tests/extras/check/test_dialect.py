"""raftviz learns the words of a program, also if the program has a bug."""

from itertools import count

import attrs
import pytest

from raftviz.extras.check.check import check_program
from raftviz.extras.check.dialect.dialect import Meaning, MessagePart
from raftviz.extras.check.dialect.fitting import Fitting, Sample
from raftviz.extras.check.dialect.learning import DialectError, learn
from raftviz.extras.check.dialect.mapping_file import mapping_text
from raftviz.extras.check.dialect.reading import read_message
from raftviz.extras.check.dialect.translator import Translator
from raftviz.extras.check.program import Envelope, ProgramError, Trouble
from raftviz.extras.check.report import CheckVerdict
from raftviz.extras.check.situations.catalog import all_situations
from raftviz.raft.cluster import Options
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Follower, Server
from raftviz.raft.transition import ELECTION
from tests.extras.check import foreign_words as words
from tests.extras.check.behaviors import program_with
from tests.extras.check.correct_programs import (
    PLAIN,
    REAL_TIME,
    correct_programs,
    rejects_first_request_of_term,
)
from tests.extras.check.foreign_words import ForeignProgram, added, converted, renamed, shifted
from tests.extras.check.simulated_program import SimulatedProgram
from tests.extras.check.wrong_programs import wrong_program

INDEXES = "last_log_index prev_log_index leader_commit match_index"
RESPONSE = "AppendEntriesResponse"
NO_OPS = SimulatedProgram()
PRE_VOTES = SimulatedProgram(Options(pre_vote=True))


def foreign(*layers, program=PLAIN):
    return ForeignProgram(program, layers)


def meanings(dialect):
    return {part: dict(layout.fields) for part, layout in dialect.layouts.items()}


def refusal_of(program, mapping=""):
    with pytest.raises(DialectError) as caught:
        learn(program, mapping)
    return caught.value


DIALECTS = {
    "meaningless names, no-ops": foreign(words.MEANINGLESS_NAMES, program=NO_OPS),
    "meaningless names, log begins at 2": foreign(
        shifted("last_log_index prev_log_index", 1),
        shifted("leader_commit", 1, nothing=0),
        shifted("match_index", 2),
        words.MEANINGLESS_NAMES,
    ),
    "misleading names": foreign(
        renamed(
            prev_log_index="leader_commit", leader_commit="prev_log_index", conflict_term="XTerm"
        )
    ),
    "log begins at 0": foreign(
        shifted(INDEXES, -1),
        shifted("last_log_term prev_log_term", 0, nothing=-1),
        shifted("candidate_id leader_id", -1),
        converted("entries", lambda entries: entries or None, lambda entries: entries or []),
    ),
    "lengths and indexes": foreign(
        shifted("last_log_index", 1), shifted("prev_log_index", -1), words.ENTRY_ARRAYS
    ),
    "null for nothing": foreign(shifted("last_log_term prev_log_term prev_log_index", 0, None)),
    "enums": foreign(
        converted("success", lambda success: 0 if success else 3, lambda success: success == 0),
        converted(
            "vote_granted",
            lambda granted: "yes" if granted else "no",
            lambda granted: granted == "yes",
        ),
        renamed(success="Err"),
    ),
    "inverted flag, bytes": foreign(
        converted("success", lambda flag: not flag, lambda flag: not flag),
        renamed(success="conflict"),
        words.COMMAND_BYTES,
    ),
    "nested, one-way": foreign(
        words.nested("AppendEntries", "before", "prev_log_index", "prev_log_term"),
        words.nested(RESPONSE, "result", "success", "conflict_term"),
        words.WITHOUT_IDS,
    ),
    "further fields": foreign(
        words.counted("AppendEntries", "n"),
        added("AppendEntries", "beat", lambda body: not body["entries"]),
        added("AppendEntries", "version", lambda _: "1.0"),
    ),
    "PreVote flag": foreign(words.PRE_VOTE_FLAG, program=PRE_VOTES),
    "sends its placeholder": foreign(words.PLACEHOLDER),
    "heartbeat marker": foreign(words.HEARTBEAT_MARKER),
    "heartbeat type": foreign(words.HEARTBEAT_TYPE),
}


@pytest.mark.long
@pytest.mark.parametrize("name", DIALECTS)
def test_correct_program_is_clean_in_any_words(name):
    report = check_program(DIALECTS[name])
    assert (report.verdict, report.findings, report.problems) == (CheckVerdict.CLEAN, (), ())
    assert len(report.passed) > 0.9 * len(all_situations())


@pytest.mark.long
@pytest.mark.parametrize("name", DIALECTS)
def test_learned_mapping_changes_nothing_when_it_is_stated(name):
    text = mapping_text(learn(DIALECTS[name]))
    assert mapping_text(learn(DIALECTS[name], text)) == text


def essentials(dialect):
    """The hints of a response depend on what a program rejects."""
    return meanings(dialect) | {
        MessagePart.APPEND_RESPONSE: {
            path: field
            for path, field in dialect.layouts[MessagePart.APPEND_RESPONSE].fields.items()
            if path in ("term", "success")
        }
    }


@pytest.mark.long
def test_no_bug_changes_the_mapping():
    expected = essentials(learn(PLAIN))
    for situation in all_situations():
        # These programs never lead, or never send a command.
        if situation.id not in ("win-with-majority", "send-command"):
            dialect = learn(wrong_program(situation))
            assert dialect.has_entries, situation.id
            assert essentials(dialect) == expected, situation.id


@pytest.mark.slow
def test_each_way_to_follow_the_paper_has_the_same_mapping():
    expected = essentials(learn(PLAIN))
    for name, program in correct_programs().items():
        dialect = learn(program)
        assert dialect.has_entries, name
        assert essentials(dialect) == expected, name


def changing(kind, **changes):
    """Return a program in whose messages of a kind some fields have other values."""

    def change(_, message):
        if not isinstance(message, kind):
            return message
        return attrs.evolve(message, **{key: of(message) for key, of in changes.items()})

    return program_with(lambda turn: turn.sending(change))


def leader_times_out(turn, beats=count()):  # noqa: B008
    if turn.leads and turn.times_out and next(beats) % 3 == 2:
        return turn.with_server(role=Follower()).usual()
    return None


def never_votes_again(turn):
    if turn.gets(RequestVoteRequest) and turn.server.current_term:
        response = RequestVoteResponse(turn.server.current_term, vote_granted=False)
        return turn.responding(response)
    return None


def crashes_at_gap(turn):
    if turn.gets(AppendEntriesRequest) and turn.message.prev_log_index > len(turn.server.log):
        raise IndexError


BUGGY = {
    "last term is the current term": changing(
        RequestVoteRequest, last_log_term=lambda message: message.term
    ),
    "last index is always 0": changing(RequestVoteRequest, last_log_index=lambda _: 0),
    "commit index is always 0": changing(AppendEntriesRequest, leader_commit=lambda _: 0),
    "commits at once": changing(
        AppendEntriesRequest, leader_commit=lambda message: message.last_new_index
    ),
    "never grants a vote": changing(RequestVoteResponse, vote_granted=lambda _: False),
    "no term in rejections": changing(
        AppendEntriesResponse, term=lambda message: message.term * message.success
    ),
    "fixed timeouts": attrs.evolve(PLAIN, timeouts_s=(0.2, 0.2)),
    "leader times out": program_with(leader_times_out),
    "never votes again": program_with(never_votes_again),
    "crashes at a gap": program_with(crashes_at_gap),
}


@pytest.mark.long
@pytest.mark.parametrize("name", BUGGY)
def test_wrong_values_keep_their_meaning(name):
    assert essentials(learn(BUGGY[name])) == essentials(learn(PLAIN))


def test_run_that_ends_before_the_last_commit_does_not_shift_the_commit_index():
    program = foreign(
        shifted("last_log_index prev_log_index", 1),
        shifted("leader_commit", 1, nothing=0),
        program=changing(
            AppendEntriesRequest, leader_commit=lambda message: min(message.leader_commit, 4)
        ),
    )
    assert meanings(learn(program))[MessagePart.APPEND_REQUEST]["leader_commit"].offset == 1


def test_echo_of_the_term_is_not_the_term():
    asked = {}

    def remember(envelope):
        asked["term"] = envelope.body["term"]
        return attrs.evolve(
            envelope, body={key: v for key, v in envelope.body.items() if key != "epoch"}
        )

    def echo(envelope):
        body = {"epoch": asked.get("term"), **envelope.body}
        return attrs.evolve(envelope, body=body) if envelope.type == RESPONSE else envelope

    program = foreign(words.Words(echo, remember), renamed(term="mine"))
    fields = learn(program).layouts[MessagePart.APPEND_RESPONSE].fields
    assert (fields["epoch"].means, fields["mine"].means) == (Meaning.ECHO, Meaning.TERM)


@pytest.mark.parametrize("at_start", [False, True])
@pytest.mark.parametrize("program", [PLAIN, PRE_VOTES], ids=["plain", "PreVote"])
def test_timeouts_span_the_range_of_the_program(program, at_start):
    timeouts_s = learn(attrs.evolve(program, campaigns_at_start=at_start)).election_timeouts_s
    assert 0.15 <= min(timeouts_s) < 0.17
    assert 0.28 < max(timeouts_s) <= 0.3


def test_program_in_real_time_has_enough_timeouts():
    timeouts_s = learn(REAL_TIME).election_timeouts_s
    assert len(timeouts_s) >= 3
    assert all(2 <= timeout_s <= 4 for timeout_s in timeouts_s)


@pytest.mark.slow
def test_program_that_ignores_commands_has_no_entries():
    dialect = learn(program_with(lambda turn: turn.gets(ClientRequest) and turn.ignored()))
    assert (dialect.has_heartbeats, dialect.has_entries) == (True, False)


def test_program_that_never_leads_has_only_votes():
    dialect = learn(program_with(ignores_votes))
    assert [*dialect.layouts] == [MessagePart.VOTE_REQUEST, MessagePart.VOTE_RESPONSE]


def ignores_votes(turn):
    return turn.gets(RequestVoteResponse) and turn.ignored()


def grants_only_stale_requests(turn):
    if turn.gets(RequestVoteRequest):
        term = max(turn.server.current_term, turn.message.term)
        response = RequestVoteResponse(term, vote_granted=turn.gets_stale(RequestVoteRequest))
        return turn.with_server(current_term=term).responding(response)
    return None


INVERTED_VOTES = foreign(
    converted("vote_granted", lambda flag: not flag, lambda flag: not flag),
    renamed(vote_granted="Err"),
    program=program_with(ignores_votes),
)


@pytest.mark.parametrize(
    "program",
    [
        INVERTED_VOTES,
        foreign(renamed(vote_granted="v"), program=program_with(grants_only_stale_requests)),
    ],
)
@pytest.mark.parametrize("mapping", ["", '[vote_request.fields]\nterm = "term"'])
def test_only_a_leader_proves_that_false_grants_a_vote(program, mapping):
    assert refusal_of(program, mapping).trouble is Trouble.NOT_UNDERSTOOD


@pytest.mark.slow
def test_mapping_can_state_that_false_grants_a_vote():
    dialect = learn(INVERTED_VOTES, refusal_of(INVERTED_VOTES).mapping)
    assert meanings(dialect)[MessagePart.VOTE_RESPONSE]["Err"].yes is False


def refuses_first_vote_request_of_term(turn):
    if not turn.gets_higher(RequestVoteRequest):
        return None
    refusal = RequestVoteResponse(turn.message.term, vote_granted=False)
    server = attrs.evolve(turn.server, current_term=refusal.term, voted_for=0, role=Follower())
    return attrs.evolve(turn.responding(refusal), server=server, timer=ELECTION)


@pytest.mark.slow
@pytest.mark.parametrize("layers", [(), (words.MEANINGLESS_NAMES,)], ids=["names", "no names"])
@pytest.mark.parametrize(
    "behavior", [refuses_first_vote_request_of_term, rejects_first_request_of_term]
)
def test_program_that_rejects_the_first_request_of_a_term_is_understood(behavior, layers):
    def flags(program):
        fields = meanings(learn(foreign(*layers, program=program))).values()
        return [
            {at: field for at, field in some.items() if field.means is Meaning.SUCCESS}
            for some in fields
        ]

    assert flags(program_with(behavior)) == flags(PLAIN)


@pytest.mark.slow
def test_program_that_leads_only_in_low_terms_is_not_called_unfinished():
    program = program_with(lambda turn: turn.server.current_term > 50 and ignores_votes(turn))
    report = check_program(program)
    assert [problem.trouble for problem in report.problems] == [Trouble.NOT_UNDERSTOOD]
    assert report.problems[0].sentence in {omission.reason for omission in report.omissions}


def test_silent_program_is_unfinished():
    silent = program_with(lambda turn: attrs.evolve(turn.ignored(), timer=ELECTION))
    assert refusal_of(silent).trouble is Trouble.UNFINISHED


def test_program_that_answers_no_vote_request_is_unfinished():
    mute = program_with(lambda turn: turn.gets(RequestVoteRequest) and turn.ignored())
    assert refusal_of(mute).trouble is Trouble.UNFINISHED


def test_crash_at_each_vote_request_is_reported_as_a_crash():
    with pytest.raises(ProgramError) as caught:
        learn(program_with(lambda turn: turn.gets(RequestVoteRequest) and int("crash")))
    assert caught.value.trouble is Trouble.CRASH


@pytest.mark.slow
def test_crash_at_the_first_command_is_reported_and_the_votes_are_judged():
    report = check_program(program_with(lambda turn: turn.gets(ClientRequest) and int("crash")))
    assert [problem.trouble for problem in report.problems] == [Trouble.CRASH]
    assert report.verdict is not CheckVerdict.CLEAN
    assert report.passed


def test_unexplained_field_of_a_vote_request_is_no_counter():
    program = foreign(added("RequestVote", "mood", lambda body: 50 + body["last_log_index"]))
    assert "mood" in str(refusal_of(program))


def test_candidate_that_asks_only_one_voter_is_understood():
    asks_one = words.Words(
        lambda envelope: (
            None if envelope.type == "RequestVote" and envelope.receiver != 1 else envelope
        )
    )
    assert essentials(learn(foreign(asks_one))) == essentials(learn(PLAIN))


STRANGE = foreign(added("AppendEntries", "mood", lambda body: 50 + body["leader_commit"] % 2))


def test_unexplained_field_is_named_with_a_draft():
    error = refusal_of(STRANGE)
    assert error.trouble is Trouble.NOT_UNDERSTOOD
    assert all(word in str(error) for word in ("mood", "AppendEntries"))
    assert 'mood = "unknown"' in error.mapping


def test_corrected_draft_is_understood():
    mapping = refusal_of(STRANGE).mapping.replace('"unknown"', '"constant"')
    assert learn(STRANGE, mapping).has_entries


def test_heartbeat_without_previous_entry_is_not_understood():
    short = words.bodies(
        lambda body: {"term": body["term"], "leader_id": body["leader_id"]},
        lambda body: (
            dict.fromkeys(("prev_log_index", "prev_log_term", "leader_commit"), 0)
            | {**body, "entries": []}
        ),
        ["Heartbeat"],
    )
    assert "Heartbeat" in str(refusal_of(foreign(words.HEARTBEAT_TYPE, short)))


def test_entries_without_previous_entry_are_refused_with_both_types():
    def outward(envelope):
        if envelope.type != "AppendEntries":
            return envelope
        return attrs.evolve(
            envelope, body={k: v for k, v in envelope.body.items() if "prev" not in k}
        )

    def inward(envelope):
        if envelope.type != "AppendEntries":
            return envelope
        first = envelope.body["entries"][0]
        index = first["index"] - 1
        previous = {"prev_log_index": index, "prev_log_term": index and first["term"]}
        return attrs.evolve(envelope, body=envelope.body | previous)

    error = refusal_of(foreign(words.HEARTBEAT_TYPE, words.Words(outward, inward)))
    assert all(word in str(error) for word in ("Heartbeat", "AppendEntries", "prev_log_term"))
    assert not error.mapping


UNREADABLE = {
    "one type for requests": foreign(
        words.tagged(lambda type_name: "Reply" if "Response" in type_name else "Call")
    ),
    "one type": foreign(words.tagged(lambda _: "Message")),
    "one type, one-way": foreign(words.tagged(lambda _: "Message"), words.WITHOUT_IDS),
    "encoded commands": foreign(words.ENCODED_COMMANDS),
    "encoded commands, no-ops": foreign(words.ENCODED_COMMANDS, program=NO_OPS),
    "encoded entries": foreign(
        converted(
            "entries",
            lambda entries: words.encoded(entries) if entries else "",
            lambda entries: words.decoded(entries) if entries else [],
        )
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", UNREADABLE)
def test_unreadable_program_is_neither_unfinished_nor_judged(name):
    report = check_program(UNREADABLE[name])
    assert (report.verdict, report.findings, report.mapping) == (
        CheckVerdict.NOT_UNDERSTOOD,
        (),
        "",
    )
    assert [problem.trouble for problem in report.problems] == [Trouble.NOT_UNDERSTOOD]


def test_rejection_with_its_own_type_is_not_understood():
    def outward(envelope):
        return (
            attrs.evolve(envelope, type="Nack")
            if envelope.body.get("success") is False
            else envelope
        )

    def inward(envelope):
        return attrs.evolve(envelope, type=RESPONSE) if envelope.type == "Nack" else envelope

    assert "Nack" in str(refusal_of(foreign(words.Words(outward, inward))))


def test_stated_meaning_wins():
    dialect = learn(PLAIN, '[append_response.fields]\nmatch_index = "log_length"')
    assert meanings(dialect)[MessagePart.APPEND_RESPONSE]["match_index"].means is Meaning.LOG_LENGTH


@pytest.mark.slow
@pytest.mark.parametrize(
    "mapping",
    [
        '[append_request.fields]\nprev_log_index = { means = "prev_index", offset = 1 }',
        '[append_request.fields]\nprev_log_index = "commit_index"\nleader_commit = "prev_index"',
        '[vote_request.fields]\nlast_log_index = "last_term"\nlast_log_term = "last_index"',
        '[vote_request.fields]\nlast_log_index = "term"',
        '[vote_response.fields]\nvote_granted = { means = "success", yes = false, no = true }',
        '[append_request.fields]\nterm = "entries"',
        '[vote_request]\ntype = "Vote"',
        '[vote_request]\ntype = "AppendEntries"',
        '[append_request]\ntype = "Append"',
        '[append_response]\ntype = "Appended"',
    ],
)
def test_wrong_mapping_is_refused_instead_of_accusing_the_program(mapping):
    assert refusal_of(PLAIN, mapping).trouble is Trouble.NOT_UNDERSTOOD


@pytest.mark.parametrize(
    ("mapping", "parts"),
    [
        ("\n[vote_request", ["TOML"]),
        ("\n[vote_reqest]", ["line 2", "vote_request"]),
        ("[vote_request]\ntyp = 'a'", ["line 2", '"type"']),
        ("[vote_request]\ntype = 1", ["line 2", "must be a string"]),
        ("[entry.fields]\n\nterm = 'trem'", ["line 3", '"term"']),
        ("[entry.fields]\nterm = 1", ["line 2", "must be a string"]),
        ("[entry.fields]\na.b = 'term'", ["line 2", "in quotes"]),
        (
            "[entry.fields]\nindex = { means = 'index', offset = true }",
            ["line 2", "must be an integer"],
        ),
        ("[vote_request.fields]\nTerm = 'term'", ["line 2", "Term", "candidate_id"]),
        ("[append_request.fields]\n\nlog = 'entries'", ["line 3", "log", "leader_id"]),
        ("[append_response.fields]\nterm = { means = 'echo', of = 'x' }", ["line 2", "x"]),
    ],
)
def test_mistake_in_a_mapping_is_located(mapping, parts):
    sentence = str(refusal_of(PLAIN, mapping))
    assert all(part in sentence for part in parts), sentence


def translator_of(program):
    return Translator(program, learn(program), 3)


def test_hints_come_from_a_copy_with_the_log_of_the_responder():
    translator = translator_of(PLAIN)
    request = translator.request(1, 2, AppendEntriesRequest(9, 1, 4, 8, (), 0))
    responder = Server(2, current_term=9, log=Log.of_terms(1, 5, 5, 5))
    body = translator.response(request, AppendEntriesResponse(9, success=False), responder).body
    assert (body["conflict_index"], body["conflict_term"]) == (2, 5)


def test_own_entries_are_sent_back_unchanged():
    translator = translator_of(PLAIN)
    heartbeat = translator.request(1, 2, AppendEntriesRequest(9, 1, 0, 0, (), 0))
    entries = [{"term": 9, "kind": "no-op"}]
    read = translator.read(attrs.evolve(heartbeat, body={**heartbeat.body, "entries": entries}))
    assert translator.request(2, 1, read).body["entries"] == entries


def test_placeholder_at_the_start_of_a_log_is_no_entry():
    translator = translator_of(PLAIN)
    body = {"term": 9, "prev_log_index": -1, "prev_log_term": 0, "leader_commit": 0}
    entries = [{"term": 0}, {"term": 9}]
    read = translator.read(Envelope(1, 2, "AppendEntries", {**body, "entries": entries}))
    assert (read.prev_log_index, read.entries) == (0, (Entry(1, 9),))


@pytest.mark.parametrize("body", [{}, {"term": "9"}, {"term": True}])
def test_missing_or_mistyped_field_is_not_understood(body):
    rest = {"last_log_index": 0, "last_log_term": 0}
    with pytest.raises(ProgramError, match="term field"):
        translator_of(PLAIN).read(Envelope(1, 2, "RequestVote", rest | body))


def test_a_leader_that_repeats_the_first_entry_does_not_change_the_index_of_an_empty_log():
    pairs = [(0, 0), (1, 0), (1, 0), (2, 2)]
    samples = [
        Sample({"before": value, "n": n}, {Meaning.PREV_INDEX: truth})
        for n, (value, truth) in enumerate(pairs)
    ]
    assert Fitting(samples, str).fit("before", Meaning.PREV_INDEX)[1].nothing == 0


@pytest.mark.slow
def test_a_repeated_previous_entry_with_its_own_index_is_not_read_as_a_new_one():
    dialect = learn(PLAIN)
    body = dialect.layouts[MessagePart.APPEND_REQUEST].sample
    entries = [{**body["entries"][0], "index": index, "term": index} for index in (1, 2)]
    body = {**body, "prev_log_index": 1, "prev_log_term": 1, "entries": entries}
    request = read_message(dialect, Envelope(1, 2, "AppendEntries", body))
    assert [(entry.index, entry.term) for entry in request.entries] == [(2, 2)]
