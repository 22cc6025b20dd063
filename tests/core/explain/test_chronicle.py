"""Tests of the chronicle of a run, and of the sentences about its milestones."""

import random

import attrs
import pytest

from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.history.chronicle import EARLIER, MOST_LINES, Chronicle
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION
from raftviz.core.sim.units import duration_words
from raftviz.raft.reasons import LEADER_COMMITS
from raftviz.raft.variants import VARIANTS
from tests.core.explain.chronicle_lines import lines
from tests.core.session.sample_runs import ELECTED, OVERWRITTEN, TRAFFIC, played, shipped


def last_moment(session, kind):
    milestones = session.milestones.between(session.branch, 0, session.count)
    return moment_after(
        session.moment,
        [milestone for milestone in milestones if milestone.kind is kind][-1].number + 1,
    )


def sentence(moment):
    return moment_headline(moment, []).sentence


def test_each_term_has_a_heading():
    assert [line.term for line in lines(shipped("split-vote")) if line.is_heading] == [1, 2, 3]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["partition", "lost-entry", "returning-server", "stale-read"])
def test_the_chronicle_of_an_earlier_time_does_not_depend_on_later_events(name):
    session = shipped(name)
    chronicle = Chronicle(session.milestones, session.branch)
    chronicle.lines(session.moment)
    for count in range(0, session.count, 17):
        session.seek_event(count)
        assert chronicle.lines(session.moment) == lines(session)
        assert all(line.number <= count for line in lines(session))


def test_background_traffic_does_not_make_the_chronicle_longer():
    assert len(lines(played(TRAFFIC + "run 3s"))) == len(lines(played(TRAFFIC)))


def test_endless_elections_and_retries_do_not_make_the_chronicle_longer():
    text = ELECTED + "crash S1\ncrash S2\ncrash S3\nrequest x=1\n"
    assert len(lines(played(text + "run 20s"))) == len(lines(played(text + "run 5s")))


def test_a_long_chronicle_begins_with_a_line_that_leads_to_earlier_events():
    chronicle = lines(played(ELECTED + "pause S5\nresume S5\n" * MOST_LINES))
    assert chronicle[0].text == EARLIER
    assert len([line for line in chronicle[1:] if not line.is_heading]) == MOST_LINES


def test_an_earlier_command_has_only_one_line():
    chronicle = lines(
        played(ELECTED + "request x=1 to S1\nrun 100ms\nrequest y=2 to S1\nrun 100ms")
    )
    assert sum("x=1" in line.text for line in chronicle) == 1
    assert sum("y=2" in line.text for line in chronicle) > 4


def reachable(chronicle, moment):
    """Return the lines that a user gets by unfolding one line after the other."""
    unfolded = set()
    while True:
        found = chronicle.lines(moment, unfolded, most=10_000)
        folds = {line.fold for line in found if line.folded > 0}
        if not folds:
            return {(line.number, line.text) for line in found}
        unfolded |= folds


def assert_no_line_is_deleted(session):
    chronicle, shown = Chronicle(session.milestones, session.branch), set()
    milestones = session.milestones.between(session.branch, 0, session.count)
    for milestone in milestones:
        moment = moment_after(session.moment, milestone.number + 1)
        shown |= {
            (line.number, line.text) for line in chronicle.lines(moment) if not line.is_heading
        }
        assert shown <= reachable(chronicle, moment)
    assert shown


def test_no_line_of_the_lost_entry_is_deleted():
    session = shipped("lost-entry")
    for branch in session.history.visible:
        session.switch_to_branch(branch)
        session.go_to_end()
        assert_no_line_is_deleted(session)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_no_line_of_a_random_run_is_deleted(seed):
    chance, text = random.Random(seed), f"raft 1\ncluster 3 seed={seed}\nrun 400ms\n"
    text += "requests every 150ms\n" * (seed % 2)
    for step in range(14):
        a, b, c = chance.sample(("S1", "S2", "S3"), 3)
        write = f"request k{step}=1 to {a}"
        faults = f"crash {a}", f"restart {a}", f"partition {a} | {b} {c}", "heal", f"timeout {a}"
        text += f"{chance.choice((*faults, *[write] * 4))}\nrun {chance.randint(5, 300)}ms\n"
    assert_no_line_is_deleted(played(text))


def test_the_lines_about_a_deleted_entry_are_not_even_folded():
    text = OVERWRITTEN.replace("requests every 20ms", "") + "request y=2\nrun 500ms\n"
    texts = [line.text for line in lines(played(text))]
    assert "S1 appended lost=1 to its log." in texts
    assert "C1 sent lost=1 to S1." in texts


def test_a_win_says_how_long_there_was_no_leader():
    session = played(ELECTED + "crash S1\nrun 1s")
    duration_us = (
        last_moment(session, MilestoneKind.WIN).time_us
        - last_moment(session, MilestoneKind.ACTION).time_us
    )
    assert any(duration_words(duration_us) in line.note for line in lines(session))


def test_a_violation_has_a_line():
    session = shipped("lost-entry")
    session.switch_to_branch(
        next(
            branch
            for branch in session.history.branches
            if session.checker.violations_at(branch, len(branch))
        )
    )
    session.go_to_end()
    assert session.violations[0].event in [
        line.number for line in lines(session) if line.is_violation
    ]


def test_the_response_says_how_long_the_command_took():
    session = played(TRAFFIC + "request mine=1 to S2\nrun 200ms")
    asked, answered = (
        last_moment(session, MilestoneKind.REQUEST),
        last_moment(session, MilestoneKind.RESPONSE),
    )
    assert duration_words(answered.time_us - asked.time_us) in sentence(answered)


def test_the_sentence_names_the_overwritten_command():
    assert "lost=1" in sentence(
        last_moment(played(OVERWRITTEN.replace("requests every 20ms", "")), MilestoneKind.OVERWRITE)
    )


@pytest.mark.parametrize("kind", [MilestoneKind.TIE, MilestoneKind.MAJORITY, MilestoneKind.COMMIT])
def test_an_open_question_hides_the_conclusion_of_a_sentence(kind):
    moment = last_moment(shipped("split-vote"), kind)
    assert len(sentence(attrs.evolve(moment, secrecy=OPEN_QUESTION))) < len(sentence(moment))


@pytest.mark.parametrize("command", ["", "request x=1 to S1\n"])
def test_the_reason_for_a_commit_includes_the_term_of_the_entry(command):
    session = played(f"{ELECTED}{command}run 100ms")
    commits = [
        moment_after(session.moment, number + 1)
        for number in range(session.count)
        if any(
            explanation.reason is LEADER_COMMITS for explanation in session.branch[number].because
        )
    ]
    assert commits
    assert all("current term" in sentence(moment) for moment in commits)


def test_a_commit_is_called_safe_only_if_no_bug_is_enabled():
    text = ELECTED + "request x=1 to S1\nrun 100ms"
    correct, broken = (
        sentence(
            last_moment(played(text.replace("request", f"{before}request")), MilestoneKind.COMMIT)
        )
        for before in ("", f"{act_to_text(acts.EnableVariant(next(iter(VARIANTS))))}\n")
    )
    assert correct.startswith(broken.removesuffix("."))
    assert "safe" in correct
    assert "safe" not in broken


@pytest.mark.parametrize("kind", [MilestoneKind.FIRST_COPY, MilestoneKind.MAJORITY])
def test_an_entry_that_is_not_on_disk_is_not_called_stored(kind):
    moment = last_moment(played(ELECTED + "request x=1 to S1\nrun 200ms\n"), kind)
    host = moment.last.after
    assert host.disk.durable.log.last_index < host.server.log.last_index
    assert "stored" not in sentence(moment)
    assert "saved" not in sentence(moment)


@pytest.mark.parametrize(("bug", "is_lost"), [("", False), ("variant vote_not_persisted\n", True)])
def test_a_restart_names_the_term_on_the_disk_if_the_crash_lost_a_later_one(bug, is_lost):
    session = played(
        f"raft 1\ncluster 3 no_op=off\n{bug}timeout S1\nuntil leader == S1 within 200ms\n"
        "crash S2\nrun 30ms\nrestart S2\n"
    )
    assert ("term 0" in sentence(last_moment(session, MilestoneKind.ACTION))) is is_lost


@pytest.mark.parametrize("kind", [MilestoneKind.FIRST_COPY, MilestoneKind.MAJORITY])
@pytest.mark.parametrize("is_old", [False, True])
def test_copies_promise_a_commit_only_for_an_entry_of_the_current_term(kind, is_old):
    start = "raft 1\ncluster 5 no_op=off\nwhiteboard on\nelect S1 with S2 S3\nrequest x=1 to S1\n"
    next_term = "crash S1\nrestart S1\nelect S1 with S2 S3\n" if is_old else ""
    session = played(start + next_term + "copy S1 -> S2\ncopy S1 -> S3\n")
    text = str(sentence(last_moment(session, kind)))
    assert "appended x=1" in text
    assert (
        "The leader only knows about acknowledged" in text or "A commit needs" in text
    ) != is_old


def test_a_majority_that_is_still_saving_is_not_said_to_be_counted():
    session = played("raft 1\ncluster 3\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 100ms\n")
    moment = last_moment(session, MilestoneKind.MAJORITY)
    assert moment.last.after.disk.writes
    text = str(sentence(moment))
    assert "so a majority" in text
    assert "The leader only knows about acknowledged copies" in text


@pytest.mark.parametrize("servers", [5, 6, 9])
def test_each_copy_before_the_commit_has_a_line(servers):
    text = f"raft 1\ncluster {servers}\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 100ms\n"
    appending = [
        line.text.split()[0] for line in lines(played(text)) if "appended x=1" in line.text
    ]
    assert sorted(appending) == [f"S{server}" for server in range(1, servers + 1)]
