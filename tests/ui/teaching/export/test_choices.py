"""Which choices a shared page offers. ``tests/browsers`` plays them."""

import attrs
import pytest
from click.testing import CliRunner

from raftviz.cli.pictures import export
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.units import ms
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.files.startup_document import open_session
from raftviz.teaching.lessons.sharing import run_choices, shared_run
from raftviz.teaching.lessons.sharing.run_choices import UNCHANGED, position_at, with_choices
from raftviz.teaching.lessons.sharing.shared_run import ReaderChoice, ShareError
from raftviz.ui.teaching.export.saving import save_page
from tests.ui.teaching.export.pages import (
    BRANCHES,
    block_of,
    reopened,
    session_of,
    whole,
    write_page,
)

pytestmark = pytest.mark.usefixtures("qapp")

QUIET = "cluster 3 seed=1\ntimeout S1\nat 100ms\n"


def offers(choice: ReaderChoice) -> dict[float, list[str]]:
    """Return the buttons of each fork, by its time in ms."""
    return {
        fork.position.time_us / ms(1): [
            fork.label,
            *(other_choice.label for other_choice in fork.choices),
        ]
        for fork in choice.forks
    }


def with_faults(session, at_ms: float, *times_us: int):
    run = whole(session, *times_us)
    return with_choices(run, position_at(run, ms(at_ms)))


def test_branches_are_offered_at_their_first_action():
    played = with_choices(whole(session_of(BRANCHES))).played
    drop = "Drop a vote request from S1 to S2"
    assert offers(played) == {1: [UNCHANGED, drop], 150: [UNCHANGED, "Crash S1"]}
    assert offers(played.forks[1].choices[0]) == {200: [UNCHANGED, "Restart S1"]}


def test_the_shown_branch_is_named_after_its_action_and_plays_on():
    session = session_of(QUIET)
    session.seek(ms(50))
    session.dispatch(Crash(2))
    session.advance_to(ms(51))
    played = with_choices(whole(session)).played
    assert offers(played) == {50: ["Crash S2", UNCHANGED]}
    assert played.stretch.end.time_us > ms(50) + session.history.settings.election_timeout_us[1]


def test_a_choice_plays_until_its_effects_are_over_and_hardly_longer():
    session = session_of("cluster 3 seed=1 election_timeout=2s..3s\ntimeout S1\nat 100ms\n")
    crash = with_faults(session, 100).played.forks[0].choices[0].stretch
    assert leader_of(crash.moment(crash.end.count).state.hosts) is not None
    assert crash.end.time_us < ms(4000)


def test_a_story_with_bookmarks_after_its_choice_ends_where_its_author_ends_it():
    session = open_session("figure-8")
    ends = {session.end_of(branch) for branch in session.history.visible}
    played = with_choices(whole(session)).played
    assert {stretch.end.time_us for stretch in played.all_stretches()} <= ends


def test_a_part_offers_no_branch():
    assert with_choices(whole(session_of(BRANCHES), 0, ms(300))).played is None


def test_added_choices_omit_what_the_run_has_and_what_has_no_effect():
    session = session_of(f"{QUIET}crash S3\nat 200ms crash S1\nat 300ms")
    assert offers(with_faults(session, 200).played) == {
        200: ["Crash S1", "Isolate S1", "Crash S2", "Isolate S2", "Isolate S3"]
    }


def test_isolating_a_server_keeps_the_existing_partition():
    session = session_of(f"{QUIET}partition S1\nat 300ms")
    choices = {
        choice.label: choice.stretch for choice in with_faults(session, 200).played.forks[0].choices
    }
    end = choices["Isolate S3"].end
    assert len(choices["Isolate S3"].history.network_at(end.branch, end.count).groups) == 3
    assert "Isolate S1" not in choices


def test_a_partition_that_replaces_another_one_is_not_called_an_isolation():
    session = session_of(f"{QUIET}partition S1\nat 200ms partition S3\nat 300ms")
    labels = offers(with_faults(session, 200).played)[200]
    assert labels.index("Isolate S3") > 0


def test_an_added_choice_plays_what_the_action_does_in_the_window():
    session = session_of(QUIET)
    stretch = with_faults(session, 100).played.forks[0].choices[0].stretch
    session.go_to_end()
    session.dispatch(Crash(1))
    session.advance_to(stretch.end.time_us)
    assert stretch.moment(stretch.end.count).state.hosts == session.moment.state.hosts


@pytest.mark.long
def test_added_choices_do_not_change_the_session(tmp_path):
    session = session_of(BRANCHES)

    def contents():
        history = session.history
        return SessionWriter(history).write(outline_of(session)), [*map(len, history.branches)]

    before = contents()
    page = write_page(tmp_path / "run.html", with_faults(session, 600))
    assert contents() == before
    assert reopened(page).branch_names() == session.branch_names()


def test_a_question_keeps_its_secrets_in_a_continued_run():
    session = session_of(f"{QUIET}crash S1\nat 101ms")
    session.go_to_end()
    question = next(shared_run.suggested_questions(session.moment))
    prediction = shared_run.predicted(session, session.cursor, question)
    run = attrs.evolve(whole(session), passages=(prediction,))
    chosen = with_choices(run, session.cursor)
    plain = [moment.secrecy for moment in run.moments(run.stretches[0])]
    assert [moment.secrecy for moment in chosen.moments(chosen.played.stretch)][
        : len(plain)
    ] == plain


def test_the_choices_together_obey_the_limit_of_events(monkeypatch):
    monkeypatch.setattr(run_choices, "MAX_SHARED_EVENTS", 100)
    _, *choices = with_choices(whole(session_of(BRANCHES))).played.all_stretches()
    assert 0 < sum(map(len, choices)) <= 100


def test_a_page_omits_the_branches_beyond_its_limit(monkeypatch):
    monkeypatch.setattr(run_choices, "MAX_CHOICES", 1)
    assert len([*with_choices(whole(session_of(BRANCHES))).played.all_stretches()]) == 2


@pytest.mark.parametrize(
    ("text", "cause"), [(QUIET, "outside the page"), ("cluster 21\nat 1ms", "up to 20 servers")]
)
def test_impossible_choices_are_refused(text, cause):
    with pytest.raises(ShareError, match=cause):
        with_faults(session_of(text), 500)


@pytest.mark.long
def test_export_adds_choices(tmp_path):
    run, out = tmp_path / "run.raft", tmp_path / "run.html"
    run.write_text(f"raft 1\n{QUIET}", encoding="utf-8")
    result = CliRunner().invoke(export, [str(run), str(out), "--choices-at", "80"])
    assert result.exit_code == 0, result.output
    (fork,) = block_of(out, "data")["slides"][0]["forks"]
    assert (fork["at"][1], len(fork["choices"])) == (ms(80), 6)


@pytest.mark.long
@pytest.mark.parametrize(("most", "warning"), [(6, True), (40, False)])
def test_export_says_if_the_page_omits_choices(tmp_path, monkeypatch, most, warning):
    monkeypatch.setattr(run_choices, "MAX_CHOICES", most)
    run, out = tmp_path / "run.raft", tmp_path / "run.html"
    run.write_text(f"raft 1\n{BRANCHES}", encoding="utf-8")
    result = CliRunner().invoke(export, [str(run), str(out), "--choices-at", "80"])
    assert (result.exit_code, "will leave out" in result.output) == (0, warning)


@pytest.mark.slow
@pytest.mark.parametrize(("limit", "value"), [("MAX_CHOICES", 1), ("MAX_SHARED_EVENTS", 100)])
def test_the_window_says_how_many_choices_a_page_omits(shared_window, monkeypatch, limit, value):
    session = session_of(BRANCHES)
    possible = len([*with_choices(whole(session)).played.all_stretches()])
    monkeypatch.setattr(run_choices, limit, value)
    person, run = shared_window.open(session), with_choices(whole(session))
    save_page(person.window.context, "Run", [run])
    assert (
        f"will leave out {possible - len([*run.played.all_stretches()])} choice"
        in person.question().details
    )
    person.answer("cancel")
