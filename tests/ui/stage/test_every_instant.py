"""At whatever time a run is paused, the stage draws the state of the simulator, and nothing else.

For example, the committed log must have exactly the entries that leaders have committed.
"""

from collections import Counter
from itertools import islice, pairwise
from random import Random

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.explain.captions.caption import event_caption
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.actions.types import ACTIONS
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, shown_log
from raftviz.raft.addresses import LOAD_CLIENTS
from raftviz.raft.server import Candidate, Follower, Leader, PreCandidate
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.pieces import HeadLook
from raftviz.ui.stage.model.servers import exclusions_at
from raftviz.ui.stage.widget import Stage
from tests.core.sim.move_campaign import random_session
from tests.core.sim.worlds import played
from tests.random_runs import runs
from tests.ui.stage.card_check import CardCheck
from tests.ui.stage.card_lines import line_faults, painted_line_faults
from tests.ui.stage.client_check import client_faults, is_ticket
from tests.ui.stage.commit_check import commit_faults, has_shrunk, is_committed_tile
from tests.ui.stage.commit_runs import with_bugs, with_recording, with_snapshots, with_typed_logs
from tests.ui.stage.every_action import CLUSTERS, run_of_all_actions, used_actions
from tests.ui.stage.machine_check import machine_faults
from tests.ui.stage.random_runs import random_run, random_sale
from tests.ui.stage.resting.picture_check import SeenPicture, passed_tokens, text_faults
from tests.ui.stage.tally_check import covered_by_tallies, tally_faults
from tests.ui.stage.token_check import token_faults
from tests.ui.stage.whole_window import explain_everything, explain_last_event, show_everything
from tests.ui.teaching.export.pages import reopened, whole, write_page
from tests.ui.worlds import now

PARTS, RUNS, PAUSES = 5, 10, 50
"""With the clock and with moves, these are 5,000 pauses. Sales add 2,500."""

SEEDS, WINDOW_PAUSES = range(len(CLUSTERS)), 10
"""The runs that use all actions, and how often the whole window pauses in each of them."""

ROLES = {
    Follower: "follower",
    PreCandidate: "pre-candidate",
    Candidate: "candidate",
    Leader: "leader",
}


@pytest.fixture
def stage(qtbot):
    stage = Stage()
    qtbot.addWidget(stage)
    stage.resize(1020, 540)
    stage.show()
    return stage


def with_clock(random):
    return now(random_run(random.choice((3, 4, 5, 5, 7)), random))


def with_sale(random):
    return now(random_sale(random))


def with_moves(random):
    return random_session(random.randrange(10_000), moves=20).moment


def pauses(end, random):
    """Yield moments between two random events, in any order, so that the stage also goes back."""
    for _ in range(PAUSES):
        count = random.randrange(1, end.count)
        time_us = random.randint(end.branch.time_at(count), end.branch.time_at(count + 1))
        yield Moment(end.history, end.branch, count, time_us)


@attrs.frozen
class Drawn:
    """The shapes that the painters get, and the subject of the sentence."""

    ring: object
    grid: object
    pieces: list
    subject: object


def drawn_at(stage, moment, *, playing=False):
    stage.set_playing(playing=playing)
    subject = event_caption(moment, ()).subject
    stage.show_moment(moment, subject)
    assert playing or not stage.canvas.picture.has_changing_tokens
    return Drawn(
        stage.canvas.picture, stage.logs.grid, stage.logs.pieces(), subject.shown_at(moment)
    )


def message_fact(number, message):
    """The clients of a load are drawn as one figure."""
    ends = ("load" if end in LOAD_CLIENTS else end for end in (message.source, message.target))
    return "message", number, *ends


def drawn_facts(drawn):
    for sign in drawn.ring.messages:
        yield message_fact(sign.id, sign.trajectory.look)
    for sign in drawn.ring.servers:
        face = sign.face
        term = next((int(line.strip("term ")) for line in face.lines if line[-1].isdigit()), None)
        yield "disc", sign.id, face.status, face.has_crown, "candidate" in face.role, term
    for piece in drawn.pieces:
        x, y = piece.box.at(0.5, 0.5)
        if (row := drawn.grid.row_at(y)) is None:
            continue
        look = piece.look
        if isinstance(look, HeadLook):
            yield "row", row + 1, look.head.role, look.head.term_text
        elif isinstance(look, TileLook) and not look.is_struck:
            index = drawn.grid.index_at(x)
            yield "tile", row + 1, index, look.term, look.commit == "known", look.is_in_memory


def true_facts(moment, unfolded, disc_lines):
    """A disc has one line. If there is room for the word, a learner or a paused server leaves its term to its row."""
    for flight in moment.state.flights.values():
        yield message_fact(flight.id, flight)
    exclusions = exclusions_at(moment, moment.history.cluster.configuration)
    for host in moment.state.hosts.values():
        server, is_crashed, log = host.server, host.status is CRASHED, shown_log(host)
        leads = isinstance(server.role, Leader) and not is_crashed
        campaigns = isinstance(server.role, Candidate | PreCandidate) and not is_crashed
        term = (host.disk.durable if is_crashed else server).current_term
        role = ROLES[type(server.role)] if host.is_up else host.status.value
        members = log.configuration or moment.history.settings.cluster.configuration
        if role == "follower" and host.id not in (*members.voters, *members.outgoing):
            role = "learner" if host.id in members.members else "not a member"
        if exclusion := exclusions.get(host.id):
            is_idle = role in ("follower", "not a member")
            role = exclusion if is_idle else f"{exclusion}, {role}"
        has_word = (
            is_crashed
            or exclusion
            or (role in ("paused", "learner") and disc_lines[host.id] == (role,))
        )
        yield "disc", host.id, host.status, leads, campaigns, None if has_word else term
        yield "row", host.id, role, str(term)
        for entry in (entry for entry in log if entry.index in unfolded):
            is_known = not is_crashed and entry.index <= server.commit_index
            saved = host.disk.durable.log
            is_saved = (
                entry.index <= saved.snapshot_index or saved.term_at(entry.index) == entry.term
            )
            yield "tile", host.id, entry.index, entry.term, is_known, not is_saved


def differences(drawn, moment):
    """Return the facts that the stage has added, and those that it lacks."""
    disc_lines = {sign.id: sign.face.lines for sign in drawn.ring.servers}
    shown = Counter(drawn_facts(drawn))
    true = Counter(true_facts(moment, drawn.grid.indexes, disc_lines))
    return [*(shown - true)], [*(true - shown)]


@pytest.mark.long
@pytest.mark.parametrize("run", [with_clock, with_moves, with_sale])
@pytest.mark.parametrize("part", range(PARTS))
def test_the_stage_draws_the_state_at_random_times(stage, run, part):
    random, cards = Random(part), CardCheck()
    for _ in range(RUNS):
        for moment in pauses(run(random), random):
            drawn = drawn_at(stage, moment, playing=random.random() < 0.3)
            assert differences(drawn, moment) == ([], []), moment.count
            assert line_faults(stage.logs.table.rows, moment, drawn.ring) == [], moment.count
            assert [*tally_faults(drawn.ring, moment), *covered_by_tallies(drawn.ring)] == [], (
                moment.count
            )
            assert token_faults(drawn.ring, moment, drawn.subject) == [], moment.count
            assert [*cards.faults(drawn.pieces)] == [], moment.count
            assert client_faults(drawn, moment) == [], moment.count
            assert [*commit_faults(drawn, moment)] == [], moment.count
            painted = cards.read(drawn.pieces, drawn.grid)
            assert [
                *painted_line_faults(painted, stage.logs.table.rows, moment, drawn.ring)
            ] == [], moment.count
            assert [*machine_faults(painted, drawn.grid, moment)] == [], moment.count


@pytest.mark.long
@pytest.mark.parametrize("run", [with_snapshots, with_bugs, with_typed_logs, with_recording])
def test_the_committed_log_has_the_commits_of_the_history_and_never_shrinks(stage, run):
    for seed in range(runs(8, 400)):
        random, pictures = Random(seed), {}
        end = run(random)
        for moment in (*islice(pauses(end, random), 10), end):
            drawn = pictures[moment.count] = drawn_at(stage, moment)
            assert [*commit_faults(drawn, moment)] == [], (seed, moment.count)
        for earlier, later in pairwise(sorted(pictures)):
            assert not has_shrunk(pictures[earlier], pictures[later]), (seed, later)


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed", [53, 226, 328], ids=["early follower", "snapshot", "removed leader"]
)
def test_the_committed_log_is_right_in_rare_runs_with_bugs(stage, seed):
    end = with_bugs(Random(seed))
    assert [*commit_faults(drawn_at(stage, end), end)] == []


def crowded_election():
    return now(played("cluster 7 seed=1\ntimeout S1\nrun 1ms\ntimeout S2\nrun 3ms").world)


def test_a_small_token_gets_its_words_when_a_sentence_names_it_in_a_pause(stage):
    drawn = drawn_at(stage, crowded_election())
    small = next(sign for sign in drawn.ring.tokens if sign.face.words == "?")
    stage.set_subject(SentenceSubject(messages=frozenset({small.id})))
    assert stage.canvas.picture.message(small.id).face.text.startswith("vote")


def test_the_check_notices_a_token_of_the_wrong_size(stage):
    moment = crowded_election()
    drawn = drawn_at(stage, moment)
    ring, subject = drawn.ring, drawn.subject
    assert token_faults(ring, moment, subject) == []
    of_all = SentenceSubject(messages=frozenset(moment.state.flights))
    assert token_faults(ring, moment, of_all)
    assert token_faults(replace(ring, tokens=ring.tokens[:8]), moment, subject)
    with_words = tuple(attrs.evolve(sign, face=sign.trajectory.look.token) for sign in ring.tokens)
    assert token_faults(replace(ring, tokens=with_words), moment, subject)


@pytest.mark.slow
def test_the_check_notices_a_wrong_committed_log(stage):
    end = with_sale(Random(1))
    start = moment_after(end, 1)
    empty, drawn = drawn_at(stage, start), drawn_at(stage, end)
    assert [*commit_faults(empty, start), *commit_faults(drawn, end)] == []
    assert any(commit_faults(empty, end))
    assert any(commit_faults(drawn, start))
    assert has_shrunk(drawn, empty)
    *_, tile = filter(is_committed_tile, drawn.pieces)
    others = [piece for piece in drawn.pieces if piece is not tile]
    assert has_shrunk(drawn, attrs.evolve(drawn, pieces=others))
    changes = {"term": 99}, {"text": "Zoe", "is_command": True}, {"is_disputed": True}
    changed = ([type(tile)(replace(tile.look, **change), tile.box)] for change in changes)
    moved = type(tile)(tile.look, tile.box.moved(-tile.box.w, 0))
    for wrong in ([], [tile, tile], [moved], *changed):
        assert any(commit_faults(attrs.evolve(drawn, pieces=[*wrong, *others]), end))


@pytest.mark.long
def test_the_random_runs_use_every_action():
    used = (used_actions(run_of_all_actions(seed)) for seed in SEEDS)
    assert {*ACTIONS}.difference(*used) == set()


@pytest.mark.long
@pytest.mark.usefixtures("shared_plots")
@pytest.mark.parametrize("seed", SEEDS)
def test_the_whole_window_works_at_random_times_after_any_actions(stage, shared_window, seed):
    """The checks of tickets and state machines assume that no command fails or is lost, so they do not apply."""
    session, random, cards = run_of_all_actions(seed), Random(seed), CardCheck()
    end, violations = session.moment, session.checker.violations
    causality = CausalityIndex(end.history, end.branch)
    # Random pauses would miss rare events, such as a vote of an added server.
    for count in range(1, end.count + 1):
        explain_last_event(moment_after(end, count), causality, violations)
    window = shared_window.open(session).window
    for moment in islice(pauses(end, random), WINDOW_PAUSES):
        drawn = drawn_at(stage, moment)
        assert differences(drawn, moment) == ([], []), moment.count
        assert [
            *token_faults(drawn.ring, moment, drawn.subject),
            *cards.faults(drawn.pieces),
        ] == [], moment.count
        assert [*commit_faults(drawn, moment)] == [], moment.count
        if not moment.network.breaks_rules:
            assert line_faults(stage.logs.table.rows, moment, drawn.ring) == [], moment.count
            assert [*tally_faults(drawn.ring, moment)] == [], moment.count
        explain_everything(moment, causality, violations)
        show_everything(window, moment, random)


@pytest.mark.long
@pytest.mark.parametrize("seed", SEEDS[2:4])
def test_a_run_with_any_actions_can_be_shared_as_a_page(qapp, tmp_path, seed):
    session = run_of_all_actions(seed)
    page = write_page(tmp_path / "run.html", whole(session))
    assert len(reopened(page).branch) == len(session.branch)


@pytest.mark.slow
def test_the_check_notices_a_wrong_client_or_ticket(stage):
    random = Random(1)
    pictures = ((drawn_at(stage, moment), moment) for moment in pauses(with_sale(random), random))
    drawn, moment = next(
        pair for pair in pictures if pair[0].ring.clients and any(map(is_ticket, pair[0].pieces))
    )
    assert client_faults(drawn, moment) == []
    sign, *signs = drawn.ring.clients
    changes = {"name": "C9"}, {"receipts": ("seat 99",)}, {"receipts": (), "asked": "S9"}
    changed = ([attrs.evolve(sign, client=replace(sign.client, **change))] for change in changes)
    for wrong in ([], [sign, sign], *changed):
        ring = replace(drawn.ring, clients=(*wrong, *signs))
        assert client_faults(attrs.evolve(drawn, ring=ring), moment)
    ticket, *tickets = filter(is_ticket, drawn.pieces)
    moved = replace(ticket, look=attrs.evolve(ticket.look, lines=("seat 99", "Ann")))
    for wrong in ([], [ticket, ticket], [moved]):
        assert client_faults(attrs.evolve(drawn, pieces=[*wrong, *tickets]), moment)


def without_passed_tokens(ring):
    """Tokens may pass over each other. ring/test_token_courses.py limits how often they do."""
    passed = passed_tokens(ring)
    return replace(ring, tokens=tuple(sign for sign in ring.tokens if sign not in passed))


def is_tile(piece):
    return piece.entry is not None


def change_tokens(drawn, change):
    return attrs.evolve(drawn, ring=replace(drawn.ring, tokens=change(drawn.ring.tokens)))


def change_servers(drawn, change):
    return attrs.evolve(drawn, ring=replace(drawn.ring, servers=change(drawn.ring.servers)))


def change_tiles(drawn, change):
    others = [piece for piece in drawn.pieces if not is_tile(piece)]
    return attrs.evolve(drawn, pieces=[*others, *change((*filter(is_tile, drawn.pieces),))])


@pytest.mark.long
@pytest.mark.parametrize("run", [with_clock, with_moves])
@pytest.mark.parametrize("spoil", [change_tokens, change_servers, change_tiles])
@pytest.mark.parametrize(
    "change",
    [lambda shapes: shapes[1:], lambda shapes: shapes + shapes[:1]],
    ids=["missing", "added"],
)
def test_the_check_notices_a_missing_or_added_shape(stage, run, spoil, change):
    random = Random(1)
    pictures = ((drawn_at(stage, moment), moment) for moment in pauses(run(random), random))
    drawn, moment = next(
        (drawn, moment)
        for drawn, moment in pictures
        if drawn.ring.tokens and any(map(is_tile, drawn.pieces))
    )
    assert differences(drawn, moment) == ([], [])
    assert differences(spoil(drawn, change), moment) != ([], [])


@pytest.mark.long
@pytest.mark.parametrize("size", [(694, 395), (1015, 440), (1510, 675)])
@pytest.mark.parametrize("servers", [3, 5, 9, 0])
def test_at_a_random_pause_no_text_is_small_or_covered(stage, size, servers):
    """The sizes are those of the stage in windows from 1024×700 to 1920×1080. With 0 servers, moves are played."""
    random = Random(servers)
    stage.resize(*size)
    for _ in range(2):
        end = now(random_run(servers, random)) if servers else with_moves(random)
        for moment in islice(pauses(end, random), 30):
            drawn = drawn_at(stage, moment)
            assert [*covered_by_tallies(drawn.ring)] == []
            seen = SeenPicture(
                "", None, None, without_passed_tokens(drawn.ring), drawn.grid, drawn.pieces
            )
            assert [*text_faults(seen), *CardCheck().faults(drawn.pieces)] == []
