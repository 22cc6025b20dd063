"""While votes are shown, the vote on a card changes only when that of its server does."""

from itertools import chain
from random import Random

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.sim.host import CRASHED
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import HeadLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards import heads
from raftviz.ui.stage.model.cards.table import RowBuilder, logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import played
from tests.course import shipped_lessons
from tests.random_runs import runs
from tests.teaching.lessons.sample_lessons import start_lesson
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.logs.tables import ROOM, all_words, now, table_at
from tests.ui.stage.random_runs import every_moment, random_run

ELECTED = "cluster 3\nwhiteboard on\nelect S1 with S2 S3\n"
QUESTION = "```{predict} Why?\n- [x] A\n- [ ] B\n```\n"


def drawn_votes(table, room=ROOM):
    """Return the name that is drawn after “voted for” on each card, or an empty text."""
    drawings = [
        draw_look(piece.look, piece.box, LIGHT, FixedTypeface())
        for piece in logs_pieces(table, grid_for(table, room))
        if isinstance(piece.look, HeadLook)
    ]
    return [
        "".join(part.text.partition("voted for ")[2] for part in drawing if isinstance(part, Label))
        for drawing in drawings
    ]


def wrong_votes(moments):
    """Yield each card whose vote is not that of its server. As in the window, rows are reused."""
    builder = RowBuilder()
    for moment in moments:
        if not moment.secrecy.shows_votes:
            continue
        table = logs_table(stage_state(moment), builder=builder)
        for row in table.rows:
            host = moment.state.hosts[row.server]
            vote = (host.disk.durable if host.status is CRASHED else host.server).voted_for
            expected = [f"voted for {moment.naming.name(vote)}"] if vote else ["", "hasn't voted"]
            if table.you in (0, row.server) and row.head.vote not in expected:
                yield moment.count, row.server, row.head.vote


def solved_moments(lesson):
    """Yield the start of each step, and the moment after each move and answer of its solution."""
    run = LessonRun(lesson)
    for step in lesson.steps:
        for _ in chain([None], run.solving(step), [None]):
            yield run.session.moment
        run.next()


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("found", shipped_lessons(), ids=lambda found: found.name)
def test_the_cards_of_lessons_and_challenges_have_the_votes_of_their_servers(found):
    assert [*wrong_votes(solved_moments(LessonText.read(find_lesson(found.name)).parse()))] == []


@pytest.mark.long
@pytest.mark.parametrize("seed", range(runs(12, 200)))
def test_the_cards_of_a_random_run_have_the_votes_of_their_servers(seed):
    assert [*wrong_votes(every_moment(random_run(3 + seed % 4, Random(seed))))] == []


@pytest.mark.parametrize(
    "is_lost",
    [lambda host: not host.is_up, lambda host: host.server.leader_id],
    ids=["crash", "win"],
)
def test_the_check_notices_a_vote_that_vanishes(monkeypatch, is_lost):
    world, words = played(f"{ELECTED}copy S1 -> S3\ncrash S2").world, heads._vote_words
    assert not [*wrong_votes(every_moment(world))]
    monkeypatch.setattr(
        heads, "_vote_words", lambda moment, host: "" if is_lost(host) else words(moment, host)
    )
    assert [*wrong_votes(every_moment(world))]


@pytest.mark.parametrize(("bug", "vote"), [("", "S1"), ("variant vote_never_saved\n", "")])
def test_a_crash_erases_only_a_vote_that_is_not_on_disk(bug, vote):
    world = played(ELECTED.replace("\n", f"\n{bug}", 1) + "crash S2").world
    assert drawn_votes(table_at(now(world))) == ["S1", vote, "S1"]


@pytest.mark.parametrize(
    "change",
    [{"label": "the slow old server"}, {"vote": "voted for " + "n" * 30, "voted_for": "n" * 30}],
)
def test_if_one_vote_has_no_room_no_card_shows_its_vote(change):
    table = table_at(now(played(ELECTED).world))
    first, *others = table.rows
    table = attrs.evolve(table, rows=(replace(first, head=replace(first.head, **change)), *others))
    assert drawn_votes(table, LogsRoom(480, 440)) == [""] * 3


@pytest.mark.parametrize("detail", ["votes", "voted_for", "roles"])
def test_each_card_says_that_a_question_hides_its_vote(detail):
    moment = start_lesson(f"# Ask\n```{{watch}}\nhide: {detail}\n```\n{QUESTION}").session.moment
    assert [row.head.vote for row in table_at(moment).rows] == [heads.HIDDEN_VOTE] * 3
    assert all(heads.HIDDEN_VOTE in words for words in all_words(moment)[:3])


def test_a_pointer_to_a_vote_keeps_its_target():
    step = "# Look\n```{watch}\nhide: voted_for\n```\nSee [the vote](text:S2 voted for S1).\n"
    assert start_lesson(step).session.moment.secrecy.shows_votes


def test_no_card_mentions_votes_in_a_lesson_without_them():
    run = start_lesson(f"# Ask\n{QUESTION}", "---\ntitle: Early\nservers: 3\nhide: votes\n---\n")
    assert not any(row.head.vote for row in table_at(run.session.moment).rows)
