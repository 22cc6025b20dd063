"""The links of the ring, and how messages share them."""

from itertools import combinations, pairwise
from math import dist

import attrs
import pytest

from raftviz.core.explain.events.subject import SentenceSubject, subject_of
from raftviz.core.explain.majorities.argument import MajorityArgument, ServerGroup
from raftviz.core.sim.secrecy.rules import Phase, Secrecy, Viewpoint
from raftviz.raft.sentences import say
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.help.legend_model import kinds_in
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.ring import ring_state
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.motion.gestures import SHRINK_MS
from raftviz.ui.stage.ring import link_glyphs
from raftviz.ui.stage.ring.frames import RingPictures
from raftviz.ui.stage.ring.screen_reader_text import summary
from raftviz.ui.stage.ring.shrinking import TokenSizes
from tests.core.sim.worlds import played
from tests.ui.stage.ring.frames import RING, frames
from tests.ui.worlds import now, picture

EIGHT = "cluster 5 seed=1\ntimeout S1\ntimeout S3\nrun 7ms"
TWELVE = "cluster 5 seed=1\ntimeout S1\ntimeout S3\nrun 1ms\ntimeout S4\nrun 7ms"


def after(text):
    return now(played(text).world)


def idle_links(moment):
    """Return whether each idle link is dotted, by its two servers."""
    return {link[:2]: link.is_dotted for link in ring_state(stage_state(moment)).idle_links}


def with_words(shown):
    return [sign for sign in shown.tokens if sign.face.text]


def test_each_two_servers_have_a_link():
    assert idle_links(after("cluster 3")) == {(1, 2): False, (1, 3): False, (2, 3): False}


def test_the_links_of_a_crashed_server_are_dotted():
    assert idle_links(after("cluster 3\ncrash S3")) == {(1, 2): False, (1, 3): True, (2, 3): True}


@pytest.mark.parametrize("servers", [8, 50])
def test_links_form_no_mesh(servers):
    assert not idle_links(after(f"cluster {servers}"))


def test_no_link_crosses_a_tear():
    assert {*idle_links(after("cluster 4\npartition S1 S2"))} == {(1, 2), (3, 4)}


@pytest.mark.parametrize("arrow", ["->", "<->"])
def test_a_cut_link_is_not_idle(arrow):
    assert (1, 2) not in idle_links(after(f"cluster 3\ncut S2 {arrow} S1"))


def test_the_view_of_a_server_has_no_links_and_its_key_knows_this():
    moment = attrs.evolve(after("cluster 3"), secrecy=Secrecy().seen_from(Viewpoint(1, -1)))
    assert not idle_links(moment)
    assert logs_table(stage_state(moment)).hides_network


def test_an_unknown_network_has_no_links(monkeypatch):
    moment = after("cluster 3")
    monkeypatch.setattr(type(moment.history), "is_from_logs", True)
    assert not idle_links(moment)


def test_links_are_fainter_under_a_majority():
    argument = MajorityArgument((ServerGroup(frozenset({1, 2}), "a majority"),), 0, say(""))
    usual, under = (
        next(
            iter(link_glyphs.idle_links(picture(after("cluster 3"), subject=it).idle_links, LIGHT))
        )
        for it in (SentenceSubject(), SentenceSubject(argument=argument))
    )
    assert under.opacity < usual.opacity


def test_a_cut_link_has_a_gap_between_two_bars():
    (sign,) = picture(after("cluster 3\ncut S1 <-> S2")).links
    _, bar, _, other_bar = link_glyphs.link(sign, LIGHT)
    ends = [half.before_break(sign.size).at(1) for half in (sign.curve, sign.curve.opposite)]
    assert bar != other_bar
    assert dist(*ends) > sign.size


def test_a_cut_in_one_direction_has_one_arrowhead_before_its_break():
    (sign,) = picture(after("cluster 3\ncut S1 -> S2")).links
    (head,) = (figure for figure in link_glyphs.link(sign, LIGHT) if figure.fill)
    tip = head.contour[0][1:]
    assert sign.curve.distance(*tip) < 0.5
    assert dist(tip, sign.curve.at(0)) < dist(tip, sign.curve.at(1))


def faults(actions):
    return {
        (link.source, link.target): link.kind
        for link in picture(after(f"cluster 3\n{actions}")).links
    }


@pytest.mark.parametrize(
    ("actions", "expected"),
    [
        ("loss 60% for S3", {(1, 3): "lossy", (2, 3): "lossy"}),
        ("loss 5% on S1 <-> S2", {(1, 2): "lossy"}),
        ("loss 60% for S3\nnew-server", dict.fromkeys([(1, 3), (2, 3), (3, 4)], "lossy")),
        ("latency 10ms..90ms on S1 <-> S2", {(1, 2): "slow"}),
        ("latency 80ms for S3\nloss 9% on S1 <-> S3", {(1, 3): "slow and lossy", (2, 3): "slow"}),
    ],
)
def test_a_link_with_its_own_loss_or_latency_is_marked(actions, expected):
    assert faults(actions) == expected


@pytest.mark.parametrize(
    "actions", ["loss 60%", "latency 5ms for S3", "loss 60% for S3\nloss 0% for S3"]
)
def test_a_link_that_is_no_worse_than_the_others_is_not_marked(actions):
    assert faults(actions) == {}


def test_a_lossy_link_has_the_wave_of_a_slow_one():
    lossy, slow = (
        [*link_glyphs.link(picture(after(f"cluster 2\n{action} for S2")).links[0], LIGHT)]
        for action in ("loss 60%", "latency 80ms")
    )
    assert lossy == slow


def test_a_screen_reader_says_that_a_link_is_lossy():
    state = stage_state(after("cluster 2\nloss 60% for S2"))
    words = summary(picture(state.moment), state.servers, state.moment.naming)
    assert "The link between S1 and S2 is lossy" in words


def test_the_legend_explains_a_lossy_link():
    assert "slow:both" in kinds_in(picture(after("cluster 2\nloss 60% for S2")))


def test_a_single_message_travels_on_its_curve():
    shown = picture(after("cluster 5\ntimeout S1\nrun 9ms"))
    lines = [sign.curve for sign in shown.curves]
    assert max(min(line.distance(it.x, it.y) for line in lines) for it in shown.tokens) < 0.5


@pytest.mark.parametrize("rival", [2, 3])
def test_opposite_messages_pass_without_touching_or_jumping(rival):
    seen, scene = played(f"cluster 3\ntimeout S1\ntimeout S{rival}\nrun 14ms").world, RingPictures()
    shown = [scene.picture(frame, RING) for frame in frames(seen, range(6_000, 14_000, 50))]
    assert any(sign.curve.distance(sign.x, sign.y) > 5 for it in shown for sign in it.tokens)
    for before, later in pairwise(shown):
        assert not any(one.box.touches(other.box) for one, other in combinations(later.tokens, 2))
        for sign in later.tokens:
            old = before.message(sign.id) or sign
            assert dist((old.x, old.y), (sign.x, sign.y)) < 8


def test_eight_messages_keep_their_words():
    assert len(with_words(picture(after(EIGHT)))) == 8


def test_among_more_messages_only_those_of_the_sentence_keep_their_words():
    moment = after(TWELVE)
    timeout = subject_of(after(TWELVE.removesuffix("\nrun 7ms")))
    shown = picture(moment, subject=timeout)
    assert len(shown.tokens) == 12
    assert [sign.trajectory.look.source for sign in with_words(shown)] == [4] * 4


def test_a_token_that_gives_up_its_words_in_a_crowd_gives_up_its_tag():
    shown = picture(after(TWELVE.replace("\n", "\nserver S2 term=5\n", 1)))
    tagged = [sign for sign in shown.tokens if sign.trajectory.look.token.tag]
    assert {sign.face.words for sign in tagged} == {"?"}


def test_all_messages_keep_their_words_while_a_question_is_open():
    moment = attrs.evolve(after(TWELVE), secrecy=Secrecy(phase=Phase.ASKED))
    assert len(with_words(picture(moment))) == 12


def test_a_token_shrinks_in_small_steps():
    trajectory, sizes = picture(after(EIGHT)).tokens[0].trajectory, TokenSizes()
    sizes.advance(0)
    sizes.faces([trajectory], set())
    widths = [trajectory.look.token.half_w]
    for real_ms in range(5, SHRINK_MS + 50, 5):
        sizes.advance(real_ms)
        faces = sizes.faces([trajectory], {trajectory.flight_id})
        widths.append(faces.get(trajectory.flight_id, trajectory.look.token).half_w)
    assert widths[-1] == trajectory.look.small.half_w
    assert all(0 <= wider - narrower < 3 for wider, narrower in pairwise(widths))
