"""In seeded runs with faults and bugs, each fact of *Why?* is in the records and in the diagram."""

import re

import attrs
import pytest

from raftviz.core.explain.events.wave_text import headline_events, wave_headline
from raftviz.core.explain.pages.answer import WhySentence
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.events import Lost
from raftviz.core.sim.host import CRASHED
from raftviz.raft import reasons as why
from raftviz.raft.sentences import as_phrase
from raftviz.raft.server import Candidate, Leader
from raftviz.ui.stage.diagram.events.causes import why_scope
from tests.core.explain.answer_texts import cited_events
from tests.core.explain.pages.faulty_runs import AskedRun, faulty_run
from tests.ui.stage.diagram.sheets import sheet_of

pytestmark = pytest.mark.usefixtures("qapp")

NAMES = r"(S\d(?:(?:, | and )S\d)*)"


def numbers(text):
    return [*map(int, re.findall(r"\d+", text))]


def of_server(is_true):
    """Return a check of the server that an event has changed."""
    return lambda record, me, *values: (
        record.part == me and is_true(record.before.server, record.after.server, *values)
    )


def became(role):
    return of_server(
        lambda old, new, term: (
            isinstance(new.role, role)
            and new.current_term == term
            and (type(old.role), old.current_term) != (role, term)
        )
    )


def is_lost(record, target, *source):
    event = record.event
    return (
        isinstance(event, Lost)
        and event.flight.target == target
        and source in ((), (event.flight.source,))
    )


FACTS = {
    rf"{NAMES} crashed": lambda record, me: (
        record.part == me and record.before.status is not record.after.status is CRASHED
    ),
    rf"separated {NAMES} from {NAMES}": lambda record, me, *others: (
        record.part == 0 and all(record.after.is_cut(me, other) for other in others)
    ),
    rf"{NAMES} did not hear from (S\d)": is_lost,
    rf"did not reach {NAMES}": is_lost,
    rf"{NAMES} started an election in term (\d+)": became(Candidate),
    rf"{NAMES} won term (\d+)": became(Leader),
    rf"{NAMES} voted for (S\d)": of_server(lambda _, new, other: new.voted_for == other),
    rf"{NAMES} stepped down": of_server(
        lambda old, new: isinstance(old.role, Leader) and not isinstance(new.role, Leader)
    ),
    rf"{NAMES} appended": of_server(lambda old, new: old.log is not new.log),
    rf"{NAMES} [^;.]*?appended [^;.]*? as entry (\d+) in term (\d+)": of_server(
        lambda old, new, index, term: old.log.last_index < index and new.log.term_at(index) == term
    ),
    rf"{NAMES} committed": of_server(lambda old, new: new.commit_index > old.commit_index),
    rf"{NAMES} deleted [^;.]*? its entry (\d+) was from term (\d+), but that of S\d from term (\d+)": of_server(
        lambda old, new, index, was, now: (
            (old.log.term_at(index), new.log.term_at(index)) == (was, now)
        )
    ),
    rf"{NAMES} followed the same rule": lambda record, me: record.part == me and record.because,
}
"""What a sentence can say about each of some servers, and how a record shows it."""


def facts_of(answer, branch):
    """Yield each fact of an answer, with those events of its sentence that show it."""
    for sentence in answer.sentences[: -1 if answer.violations else None]:
        for pattern, shows in FACTS.items():
            for found in re.finditer(pattern, str(sentence.text)):
                values = numbers(" ".join(found.groups()[1:]))
                for server in numbers(found[1]):
                    yield (
                        found[0],
                        {
                            event
                            for event in sentence.events
                            if shows(branch[event], server, *values)
                        },
                    )


def drawn_events(answer, now):
    scope = why_scope(
        now, [sentence.events for sentence in answer.sentences], answer.compared, answer.violations
    )
    return {placed.mark.number for placed in sheet_of(scope, width=1300).panels[0].places.marks}


def unfounded(answer, now, drawn):
    return [fact for fact, events in facts_of(answer, now.branch) if not events & drawn]


@pytest.mark.long
@pytest.mark.parametrize(
    ("seed", "actions", "options"),
    [
        (21, (), {}),
        (22, (), {"pre_vote": True, "check_quorum": True}),
        (23, ("variant-on vote_not_persisted",), {}),
        (24, ("variant-on next_index_is_len",), {}),
    ],
)
def test_each_fact_is_in_the_records_and_in_the_diagram(seed, actions, options):
    asked, checked = faulty_run(seed, *actions, **options), 0
    for wave in asked.waves():
        subject = headline_events(wave)[-1]
        answer = asked.ask(PickedEvent(subject), wave.end.count)
        assert answer.event == subject == max(cited_events(answer))
        assert 0 < len(answer.sentences) <= 3
        assert answer.question.servers <= wave_headline(wave).phrase.servers
        assert unfounded(answer, wave.end, {*range(wave.end.count)}) == []
        assert unfounded(answer, wave.end, drawn_events(answer, wave.end)) == []
        checked += len([*facts_of(answer, asked.branch)])
    assert checked > 100


@pytest.fixture
def win():
    asked = AskedRun(3).play("timeout S1", 100, "crash S1", 400)
    number = max(
        number
        for number, record in enumerate(asked.branch.records())
        if record.has(why.WIN_ELECTION)
    )
    return asked.ask(PickedEvent(number)), asked.at(number + 1)


def test_the_check_finds_a_fact_about_the_wrong_server(win):
    answer, now = win
    false = attrs.evolve(
        answer, sentences=(WhySentence(as_phrase("S2 crashed."), answer.sentences[0].events),)
    )
    assert unfounded(false, now, drawn_events(answer, now)) == ["S2 crashed"]


def test_the_check_finds_a_fact_that_the_diagram_lacks(win):
    answer, now = win
    rootless = attrs.evolve(answer, sentences=answer.sentences[1:])
    assert unfounded(answer, now, drawn_events(rootless, now)) == ["S1 crashed"]
