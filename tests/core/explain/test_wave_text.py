"""The sentence of a step tells all that the step has changed, and nothing else."""

import pytest

from raftviz.core.explain.captions.point import shown_point
from raftviz.core.explain.events.wave_text import wave_statements
from raftviz.core.explain.wordings.server_changes import ServerChanges
from raftviz.core.sim.host import Host
from raftviz.raft.server import role_name
from tests.core.session.stepped_runs import led, presses, random_steps
from tests.core.sim.whiteboards import play


def changes_in(record):
    """Compare a server before and after an event, without the code that tells it."""
    if record.before.status is not record.after.status:
        yield "reset", True
        return
    old, new = record.before.server, record.after.server
    for field, value in (
        ("role", role_name),
        ("term", lambda server: server.current_term),
        ("commit", lambda server: server.commit_index),
        ("snapshot", lambda server: server.log.snapshot_index),
    ):
        if value(old) != value(new):
            yield field, value(new)
    if new.voted_for and (old.voted_for != new.voted_for or old.current_term != new.current_term):
        yield "vote", new.voted_for
    kept = (entry for entry in old.log if entry.index >= new.log.snapshot_index)
    if deleted := [entry.index for entry in kept if new.log.term_at(entry.index) != entry.term]:
        yield "deleted", deleted[0]
    if appended := [entry.index for entry in new.log if old.log.term_at(entry.index) != entry.term]:
        yield "appended", appended[-1]


def check_steps(seed):
    """Return the fields that have changed in a random run."""
    fields = set()
    for session, first in random_steps(seed):
        records = session.branch.records(first, session.count)
        of_servers = (record for record in records if isinstance(record.after, Host))
        happened = {
            (record.part, *change) for record in of_servers for change in changes_in(record)
        }
        wave, phrase = session.wave_of(session.told_moment), caption(session)
        statements = wave_statements(wave) if wave else []
        told = {(said.who, *change) for said in statements for change in said.changes.items()}
        assert told == happened, (seed, str(phrase))
        for server, field, value in told:
            assert server in phrase.servers, str(phrase)
            if field in ("deleted", "commit", "snapshot"):
                assert value in phrase.entries, str(phrase)
            assert field != "vote" or value in phrase.servers, str(phrase)
            fields.add(field)
    return fields


def caption(session):
    return shown_point(session, session.told_moment).phrase


def sentences(session):
    return [str(caption(session)) for _ in presses(session, 20)]


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(8), pytest.param(range(8, 50), marks=pytest.mark.long)])
def test_each_change_is_told_in_its_step_and_each_told_change_happened(seeds):
    fields = set().union(*map(check_steps, seeds))
    assert fields == {"role", "term", "vote", "appended", "deleted", "snapshot", "commit", "reset"}


@pytest.mark.slow
@pytest.mark.parametrize("forgotten", ["of_role", "of_vote", "of_new_entries", "of_commit"])
def test_the_comparison_finds_a_change_that_is_not_told(monkeypatch, forgotten):
    monkeypatch.setattr(ServerChanges, forgotten, lambda _: ())
    with pytest.raises(AssertionError):
        [*map(check_steps, range(8))]


def test_voters_share_a_sentence_and_the_outline():
    session = led("crash S1; timeout S2", "disk=0ms")
    session.step_whole()
    point = shown_point(session, session.told_moment)
    assert (len(point.phrase.items), point.subject.actors) == (1, (3, 4, 5))


def test_a_pause_tells_the_wave_so_far():
    session = led("crash S1; timeout S2", "disk=0ms")
    session.step_whole()
    *voted, last = session.wave_of(session.moment).numbers
    session.seek(session.branch[last].time_us - 1)
    assert caption(session).servers == {2, *(session.branch[number].part for number in voted)}


def test_a_shared_reason_is_said_once():
    session = led("crash S5; request x=1 to S1", "disk=0ms")
    sentences(session)
    play(session, "crash S1; restart S5; timeout S5").step_whole()
    assert (str(caption(session)).count("because"), caption(session).servers) == (1, {2, 3, 4, 5})


@pytest.mark.parametrize(
    ("actions", "options", "words"),
    [
        ("crash S1; timeout S2", "disk=0ms", "saved their votes"),
        ("crash S1; timeout S2", "disk=30ms", "are still saving their votes"),
        ("members S1 S2 S3", "disk=0ms ", "of the old list and a majority"),
        ("timeout S2", "disk=0ms", "S1 stepped down"),
    ],
)
def test_a_step_says(actions, options, words):
    assert any(words in sentence for sentence in sentences(led(actions, options)))


def test_earlier_entries_are_committed_with_the_counted_one():
    session = led("request x=1 to S1 wait", "disk=0ms")
    [*presses(session, 2)]
    told = sentences(play(session, "crash S1; timeout S2"))
    assert any(sentence.endswith("committed x=1 with it.") for sentence in told)


def test_a_repeated_request_is_called_that():
    session = led("partition S5; request x=1 to S1", "disk=0ms")
    [*presses(session, 3)]
    assert any("sent x=1 again" in sentence for sentence in sentences(play(session, "heal")))


def test_a_pause_tells_the_entries_that_go_with_the_heartbeats():
    session = led("partition S5; request x=1 to S1", "disk=0ms")
    [*presses(session, 3)]
    play(session, "heal")
    sent = next(session.count for _ in presses(session) if "again" in str(caption(session)))
    session.advance_to(session.time_us + 1)
    assert session.told_moment.count == sent


def test_the_first_entries_of_a_leader_cite_the_section_on_replication():
    session = led("crash S1; timeout S2", "disk=0ms")
    [*presses(session, 3)]
    assert shown_point(session, session.told_moment).headline.section == "§5.3"
