"""The badge that names the changed rules."""

from raftviz.core.explain.event_words.bug_text import badge_words
from raftviz.raft.variants import VARIANTS
from raftviz.ui.stage.bug_badge import rules_mark
from raftviz.ui.stage.ring.layout import layout


def mark_in(width, texts, text_scale=1.0):
    plan = layout((width, 520), (1, 2, 3), text_scale=text_scale, badge=texts[0])
    return rules_mark(plan.footer, plan.font, texts)


def test_the_badge_stays_inside_a_ring_that_is_only_a_sketch():
    box = mark_in(150, badge_words(("vote_never_saved",), are_named=True), 1.5).box
    assert box.x + box.w <= 150


def test_the_title_of_a_bug_is_never_cut():
    assert "…" not in "".join(badge_words(("commit_any_term",), are_named=True))


def test_a_title_that_is_wider_than_the_ring_gets_two_lines():
    texts = badge_words(("vote_never_saved",), are_named=True)
    mark = mark_in(400, texts)
    assert (len(mark.lines), " ".join(mark.lines)) == (2, texts[0])


def test_the_longest_title_is_whole_in_a_narrow_ring():
    longest = max(VARIANTS, key=lambda name: len(VARIANTS[name].title))
    texts = badge_words((longest,), are_named=True)
    mark = mark_in(290, texts)
    assert " ".join(mark.lines).endswith(VARIANTS[longest].title)
