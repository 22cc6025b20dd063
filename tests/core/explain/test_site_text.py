"""What History, captions, Why? and a server's offers say about sites."""

from random import Random

import pytest

from raftviz.core.explain.causes.blames import blame_for_link, end_of
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.members import creation
from raftviz.core.session.edits import dispatch_together
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions import types as acts
from tests.core.explain.pages.scripted_pasts import last_action, past_of
from tests.core.session.sample_runs import played
from tests.core.sim.placements import THREE_SITES, placed, random_fault, random_placement
from tests.core.sim.worlds import HEAD

LED = THREE_SITES + "timeout S1\nrun 200ms\n"


def history_lines(actions):
    session = played(HEAD + THREE_SITES + actions)
    lines = Chronicle(session.milestones, session.branch).lines(session.moment)
    return [line.text for line in lines if not line.is_heading]


def pages(script):
    past = past_of(script)
    return {
        str(question.title): answer_for(past.index, past.moment, question.subject, None)
        for question in all_questions(past.index, past.moment)
    }


@pytest.mark.parametrize(
    ("actions", "expected"),
    [
        ("crash Oslo", ["S1 and S2 crashed in Oslo."]),
        (
            "crash Oslo\nrestart Oslo",
            ["S1 and S2 crashed in Oslo.", "S1 and S2 restarted in Oslo."],
        ),
        ("isolate Oslo", ["Action: isolate Oslo."]),
        ("place S3 in Rome", ["Action: move S3 to Rome."]),
        ("new-server", ["S6 started in Rome with an empty disk."]),
    ],
)
def test_an_action_on_a_site_is_one_line_of_history(actions, expected):
    assert history_lines(actions) == expected


def test_one_undo_takes_back_the_crash_of_a_site():
    session, edits = played(HEAD + LED), []
    session.on_edit = edits.append
    session.dispatch(acts.CrashSite("Oslo"))
    (edit,) = edits
    edit.undo()
    assert all(host.is_up for host in session.moment.state.hosts.values())


def test_why_asks_about_the_crash_of_each_server_in_a_site():
    titles = [title for title in pages(LED + "crash Oslo\nrun 50ms") if "crash" in title]
    assert [name for name in ("S1", "S2") if any(name in title for title in titles)] == ["S1", "S2"]


@pytest.mark.parametrize("link", [(1, 3), (-1, 3)])
def test_a_later_isolation_is_not_blamed_for_a_link_that_was_already_cut(link):
    past = past_of(LED + "isolate Oslo\nplace S4 in Rome\nrun 10ms\nisolate S3")
    (blamed,) = blame_for_link(past, link)
    assert past.record(blamed).event.act == acts.IsolateSite("Oslo")


def test_an_isolation_lasts_until_the_network_heals():
    past = past_of(LED + "isolate S1\nisolate Rome\nloss 1%\nheal")
    (isolation,) = blame_for_link(past.before(last_action(past, "heal")), (1, 2))
    assert end_of(past, isolation) == last_action(past, "heal")


@pytest.mark.long
@pytest.mark.parametrize("seed", range(10))
def test_each_question_about_a_run_with_sites_has_an_answer(seed):
    chance = Random(seed)
    script = random_placement(chance)
    world = placed(script)
    script += "timeout S1\nrequests every 150ms\nrun 400ms\n"
    for _ in range(4):
        script += f"{random_fault(chance, world)}\nrequest x=1 from C2\nrun 700ms\n"
    assert all(page.sentences for page in pages(script).values())


def test_a_server_can_move_to_each_other_site_and_only_with_sites():
    def moves(lines):
        offers = offers_for(placed(lines).moment, PickedServer(1))
        return [offer.label for offer in offers if offer.id == "place"]

    assert (moves(THREE_SITES), moves("cluster 3")) == (["Move to Paris", "Move to Rome"], [])


def test_a_server_added_during_an_isolation_joins_the_leader_and_keeps_the_isolation():
    session = played(HEAD + LED + "isolate Rome")
    dispatch_together(session, creation(session.moment, 6))
    network = session.moment.network
    assert (network.is_cut(1, 6), network.isolated) == (False, {"Rome"})
