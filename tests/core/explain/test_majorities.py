"""The argument with two majorities appears where it holds, and nowhere else."""

import random
from collections import Counter

import attrs
import pytest

from raftviz.core.analysis.answers import answers_at, fate_at
from raftviz.core.analysis.clusters import NoPositionError
from raftviz.core.explain.captions.caption import caption_at, event_caption
from raftviz.core.explain.majorities.elections import defeat_argument, holders_group
from raftviz.core.explain.majorities.entries import safety_argument
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION, Phase, Secrecy
from raftviz.core.sim.staging import (
    Staging,
)
from raftviz.raft import reasons as why
from raftviz.raft.election import handle_request_vote
from raftviz.raft.messages import RequestVoteRequest
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Candidate
from raftviz.system.generators import result_of
from tests.core.explain.moments import NEWER, REFUSED, SECOND
from tests.core.sim.move_campaign import random_session
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_C, WRITTEN, board, play
from tests.core.sim.worlds import do, led_by, wait

LONGER = f"{SECOND}; request x=B to S1; copy S1 -> S2 S3; crash S1"
BUG = "5\nvariant no_log_check"


def told(session, secrecy=None):
    moment = attrs.evolve(session.moment, secrecy=secrecy or session.moment.secrecy)
    return caption_at(moment, session.milestones)


def groups(argument):
    return {group.name: {*group.servers} for group in argument.groups}


def test_a_refused_candidate_shows_both_groups_and_both_last_terms():
    caption = told(board(REFUSED))
    assert groups(caption.subject.argument) == {
        "have x=B": {1, 2, 3},
        "possible majority": {3, 4, 5},
    }
    assert str(caption.phrase) == (
        "S5 can't win because every majority includes a server whose log is more up-to-date. S3, for example, "
        "votes no because its log ends in a later term than S5's (2 vs. 1)."
    )


@pytest.mark.parametrize(
    ("secrecy", "staging", "is_drawn"),
    [
        (Secrecy(), Staging(), False),
        (Secrecy(details=USUAL_DETAILS | {"majorities"}), Staging(), True),
        (Secrecy(), Staging(is_lesson=True), False),
        (Secrecy(), Staging(is_slide=True), True),
    ],
)
def test_with_the_clock_a_refusal_shows_groups_only_on_request(secrecy, staging, is_drawn):
    world = led_by(1, 3)
    do(world, "crash S3", "request x=1 to S1")
    wait(world, "answered == 1")
    do(world, "crash S1", "restart S3", "timeout S3")
    wait(world, "S2.current_term == 2")
    moment = Moment(world.history, world.branch, len(world.branch), world.time_us, secrecy, staging)
    assert bool(event_caption(moment, ()).subject.argument) == is_drawn


def test_only_the_server_in_both_groups_is_marked():
    assert told(board(REFUSED)).subject.actors == (3,)


def test_lengths_are_named_if_the_last_terms_are_equal():
    caption = told(board(f"{LONGER}; elect S5 with S3 S4"))
    assert "longer than S5's (2 vs. 1) and ends in the same term (1)" in str(caption.phrase)


def test_no_last_terms_are_named_until_a_lesson_has_compared_logs():
    untaught = Secrecy(untaught=frozenset({"log_checks"}))
    caption = told(board(f"{LONGER}; elect S5 with S3 S4"), untaught)
    assert caption.subject.argument
    assert "term" not in str(caption.phrase)


def test_votes_that_are_already_given_make_the_argument():
    argument = told(board("elect S1 with S2 S3; elect S5 with S3 S4")).subject.argument
    assert groups(argument) == {"voted for S1": {1, 2, 3}, "possible majority": {3, 4, 5}}


def test_half_of_an_even_cluster_is_enough_to_refuse():
    argument = told(
        board(f"{WRITTEN}; copy S1 -> S2; elect S4; elect S4 with S2 S3", "4")
    ).subject.argument
    assert groups(argument) == {"have x=A": {1, 2}, "possible majority": {2, 3, 4}}


@pytest.mark.parametrize(
    ("moves", "cluster"),
    [
        (f"{WRITTEN}; copy S1 -> S2; elect S5; elect S5 with S2", "5"),
        (f"{NEWER}; elect S5; elect S5 with S4", "5"),
        (f"{COMMITTED}; elect S5 with S3", BUG),
    ],
    ids=["a minority refuses", "no server has refused yet", "a bug"],
)
def test_an_election_without_the_argument(moves, cluster):
    assert told(board(moves, cluster)).subject.argument is None


@pytest.mark.parametrize(
    "secrecy",
    [
        OPEN_QUESTION,
        Secrecy(unmarked_servers=frozenset({3})),
        Secrecy(phase=Phase.PENDING),
        Secrecy(withheld=frozenset({"majorities"})),
    ],
)
def test_a_question_or_an_author_hides_the_argument(secrecy):
    session = board(REFUSED)
    assert told(session, secrecy).subject.argument is None
    hidden = attrs.evolve(session.moment, secrecy=secrecy)
    assert safety_argument(hidden, PickedEntry(3, 2, 2)) is None


def test_a_refusal_with_the_clock_shows_the_argument_in_a_lesson():
    session = play(board(f"{NEWER}; elect S5"), "whiteboard off; timeout S5")
    first = session.count
    session.advance_to(session.time_us + 100_000)
    number = next(
        number
        for number in range(first, session.count)
        if session.branch[number].has(why.REFUSE_VOTE_LOG_BEHIND)
    )
    moment = attrs.evolve(session.moment, staging=Staging(is_slide=True))
    caption = event_caption(moment_after(moment, number + 1), ())
    assert groups(caption.subject.argument)["have x=B"] == {1, 2, 3}
    assert caption.phrase == caption.subject.argument.phrase


@pytest.mark.parametrize("shown", [frozenset(), frozenset({"majorities"})])
def test_a_lesson_draws_a_refusal_only_where_its_author_shows_majorities(shown):
    session, secrecy = board(REFUSED), Secrecy(details=USUAL_DETAILS | shown)
    moment = attrs.evolve(session.moment, secrecy=secrecy, staging=Staging(is_lesson=True))
    assert bool(caption_at(moment, session.milestones).subject.argument) == bool(shown)


def test_a_possible_majority_does_not_have_the_color_of_a_term():
    assert told(board(REFUSED)).subject.argument.groups[1].term == 0


def test_a_lesson_can_show_the_voters_of_a_winner():
    session = board(f"{COMMITTED}; elect S5; elect S5 with S3 S4", BUG)
    named = frozenset({"majorities"})
    caption = told(session, Secrecy(details=USUAL_DETAILS | named, given=named))
    assert groups(caption.subject.argument) == {"have x=A": {1, 2, 3}, "voted for S5": {3, 4, 5}}


def test_a_win_names_the_voter_that_has_the_committed_entry():
    named = frozenset({"majorities"})
    caption = told(
        board(f"{COMMITTED}; elect S2 with S3 S4"),
        Secrecy(details=USUAL_DETAILS | named, given=named),
    )
    assert "S3 has x=A and also cast one of the votes." in str(caption.phrase)


@pytest.mark.parametrize(
    ("moves", "expected"),
    [
        ("elect S1 with S2 S3", {"voted for S1": {1, 2, 3}}),
        ("elect S1 with S2 S3; request x=A to S1; copy S1 -> S4", {"voted for S1": {1, 2, 3}}),
        (COMMITTED, {"have x=A": {1, 2, 3}}),
        (
            f"{COMMITTED}; elect S3 with S4 S5; request x=B to S3",
            {"have x=A": {1, 2, 3}, "voted for S3": {3, 4, 5}},
        ),
        (
            "elect S1 with S2 S3; elect S5; elect S5 with S3 S4",
            {"voted for S1": {1, 2, 3}, "voted for S5": {3, 4, 5}},
        ),
    ],
    ids=["a win", "no commit yet", "a commit", "a later leader", "two leaders"],
)
@pytest.mark.parametrize("clock", ["", "; whiteboard off"], ids=["whiteboard", "clock"])
def test_a_lesson_shows_the_majorities_of_the_position(moves, expected, clock):
    caption = told(board(moves + clock), Secrecy(details=USUAL_DETAILS | {"majorities"}))
    assert groups(caption.subject.argument) == expected


def test_a_lesson_shows_the_majority_with_an_entry_that_is_not_committed():
    caption = told(board(FIGURE_8_C), Secrecy(details=USUAL_DETAILS | {"majorities"}))
    assert caption.subject.argument.groups[0].servers == {1, 2, 3}


def test_an_open_question_hides_the_majorities_of_the_position():
    secrecy = Secrecy(phase=Phase.PENDING, details=USUAL_DETAILS | {"majorities"})
    assert told(board(COMMITTED), secrecy).subject.argument is None


def test_a_defeat_shows_the_majority_that_the_user_has_chosen():
    argument = told(board(f"{COMMITTED}; elect S4 with S1; reach S4 -> S3")).subject.argument
    assert (groups(argument)["possible majority"], argument.witness) == ({1, 3, 4}, 3)


def test_a_spare_server_is_in_no_majority():
    moment = board(f"{WRITTEN}; copy S1 -> S2; elect S3 with S2", "5 members=3").moment
    assert groups(defeat_argument(moment, 3, [2])) == {
        "have x=A": {1, 2},
        "possible majority": {2, 3},
    }


def test_joint_consensus_has_no_argument():
    session = play(
        board(COMMITTED, "5 members=3"),
        "members S1 S4 S5; copy S1 -> S2 S3 S4 S5",
    )
    moments = (moment_after(session.moment, count) for count in range(1, session.count + 1))
    members_of = session.history.settings.cluster.configuration_of
    joint = [
        (moment, host.id)
        for moment in moments
        for host in moment.state.hosts.values()
        if members_of(host.server).outgoing
    ]
    assert joint
    assert not any(defeat_argument(moment, server) for moment, server in joint)
    assert not any(safety_argument(moment, PickedEntry(1, 1, 1)) for moment, _ in joint)


def test_a_safe_entry_says_why_no_other_log_can_end_in_a_higher_term():
    argument = safety_argument(board(NEWER).moment, PickedEntry(3, 2, 2))
    assert groups(argument) == {"have x=B": {1, 2, 3}, "possible majority": {3, 4, 5}}
    assert "its log ends in a later term than S4's (2 vs. 1)" in str(argument.phrase)
    assert "No log without x=B ends in a term above 2" in str(argument.phrase)


def test_an_old_entry_on_a_majority_has_no_argument():
    assert safety_argument(board(FIGURE_8_C).moment, PickedEntry(2, 1, 1)) is None


def test_an_old_entry_is_safe_through_a_later_one():
    session = board(f"{FIGURE_8_C}; request x=C to S1; copy S1 -> S2 S3")
    argument = safety_argument(session.moment, PickedEntry(2, 1, 1))
    assert groups(argument)["have x=C"] == {1, 2, 3}


def test_the_groups_are_outdated_when_a_log_changes():
    session = board(REFUSED)
    argument = told(session).subject.argument
    assert argument.holds_in(session.moment.state)
    play(session, "elect S3 with S1 S4; copy S3 -> S4")
    assert not argument.holds_in(session.moment.state)


def grants(moment, voter, candidate, term):
    """Ask the real algorithm."""
    server, log = (moment.state.hosts[voter].server, moment.state.hosts[candidate].server.log)
    if term > server.current_term:
        server = attrs.evolve(server, current_term=term, voted_for=0)
    request = RequestVoteRequest(term, candidate, log.last_index, log.last_term)
    transition = handle_request_vote(moment.history.settings.cluster, server, request)
    return transition.messages[0][1].vote_granted


def check_defeat(moment, argument, candidate, term):
    against, asked = (group.servers for group in argument.groups)
    members = moment.history.settings.configuration
    assert argument.witness in against & asked
    assert is_quorum(asked, members)
    assert not is_quorum(moment.state.hosts.keys() - against, members)
    assert not any(grants(moment, voter, candidate, term) for voter in against)


def check_safety(moment, argument, entry):
    holders, voters = (group.servers for group in argument.groups)
    assert argument.witness in holders & voters
    assert all(is_quorum(some, moment.history.settings.configuration) for some in (holders, voters))
    fate = fate_at(moment, entry.index, entry.term)
    assert fate.word == "safe" if fate else moment.committed.event_of(entry.index, entry.term)
    for rival in moment.state.hosts.keys() - holders:
        assert moment.state.hosts[rival].server.log.last_term <= argument.groups[0].term
        assert not any(grants(moment, voter, rival, 10_000) for voter in holders)


def checked_arguments(session, count):
    """Check all arguments about a moment, also against the rest of the run. Yield their kinds."""
    moment, end = moment_after(session.moment, count), session.moment
    later = [
        getattr(record.after, "server", None) for record in end.branch.records(count, end.count)
    ]
    for server, host in moment.state.hosts.items():
        term = host.server.current_term
        if argument := defeat_argument(moment, server):
            check_defeat(moment, argument, server, 10_000)
            yield "imagined"
        if argument := defeat_argument(moment, server, moment.state.hosts):
            assert isinstance(host.server.role, Candidate)
            check_defeat(moment, argument, server, term)
            assert not any(s and (s.leader_id, s.current_term) == (server, term) for s in later)
            yield argument.section
    logs = [host.server.log for host in moment.state.hosts.values()]
    for entry in {entry for log in logs for entry in log}:
        if argument := safety_argument(moment, PickedEntry(1, entry.index, entry.term)):
            check_safety(moment, argument, entry)
            yield "safe"


@pytest.mark.long
def test_each_argument_in_random_positions_agrees_with_the_rules_and_the_solver():
    kinds = Counter()
    for seed in range(60):
        session = random_session(seed, moves=50)
        for count in random.Random(seed).sample(range(1, session.count), 12):
            kinds.update(checked_arguments(session, count))
    assert min(kinds[kind] for kind in ("imagined", "§5.2", "§5.4.1", "safe")) >= 10, kinds


@pytest.mark.long
def test_each_server_that_too_many_logs_refuse_gets_an_argument():
    found = 0
    for seed in range(0, 60, 2):
        moment = random_session(seed, moves=40).moment
        try:
            candidacies = result_of(answers_at(moment)).candidacies
        except NoPositionError:
            continue
        is_saved = all(not host.disk.writes for host in moment.state.hosts.values())
        for candidacy in candidacies if is_saved else ():
            argument = defeat_argument(moment, candidacy.server)
            assert not (argument and candidacy.can_win)
            if 2 * len(candidacy.refusing) >= len(moment.state.hosts):
                assert argument
                found += 1
    assert found >= 5


def test_the_entry_that_names_a_group_is_marked_instead_of_a_later_one():
    moves = f"{SECOND}; request x=B to S1; copy S1 -> S2 S3; request x=C to S1; elect S5 with S1 S4"
    subject = told(board(moves)).subject
    assert "have x=B" in groups(subject.argument)
    assert [entry.text for entry in subject.entries] == ["x=B"]


def test_a_server_that_forgets_its_vote_stays_among_the_voters_of_the_leader():
    session = board("elect S1 with S2 S3; copy S1 -> S3", "5\nvariant vote_reset_in_term")
    caption = told(session, Secrecy(details=USUAL_DETAILS | {"majorities"}))
    assert groups(caption.subject.argument) == {"voted for S1": {1, 2, 3}}


def test_another_command_with_the_same_index_and_term_is_no_copy():
    two_leaders = "elect S1 with S2 S3; elect S5 with S3 S4; request x=A to S1; request x=B to S5"
    moment = board(two_leaders, "5\nvariant many_votes").moment
    log = moment.state.hosts[1].server.log
    assert holders_group(moment, log[log.last_index]).servers == {1}
