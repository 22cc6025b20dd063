"""Exported runs tell the same waves as the window."""

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.sim.units import ms
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.caption.widget import CaptionWidget
from raftviz.ui.teaching.export.animation import AnimationExport, AnimationPicture
from tests.core.session.stepped_runs import random_steps
from tests.ui.teaching.export.pages import (
    block_of,
    caption_lines,
    session_of,
    value_at,
    whole,
    write_page,
)

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("qapp")]

ELECTION = "cluster 5 seed=1 disk=0ms\ntimeout S1\nat 120ms\n"
DATA_LOSS = """cluster 3 seed=1
partition S3
timeout S1
at 100ms crash S1
crash S2
wipe S2
restart S2
heal
timeout S3
at 400ms
"""


@pytest.fixture(scope="module", params=[0, 5, "period", "violation"])
def exported(request, qapp, tmp_path_factory):
    """A run, the part of it that a page shows, and the pane and the texts of this page."""
    period = ()
    if request.param == "period":
        session, period = session_of(ELECTION), (ms(13), ms(120))
    elif request.param == "violation":
        session = session_of(DATA_LOSS)
        assert whole(session).stretches[0].violations
    else:
        *_, (session, _) = random_steps(request.param, actions=8)
    run = whole(session, *period)
    data = block_of(write_page(tmp_path_factory.mktemp("pages") / "run.html", run), "data")
    return session, run.stretches[0], data["slides"][0]["panes"][0], data["texts"]


def test_a_page_has_the_stops_of_the_window(exported):
    session, stretch, pane, _ = exported
    session.restore_cursor(stretch.start)
    for count in range(1, len(stretch)):
        if pane["isVisible"][count] and not pane["waves"]["toNext"][count]:
            session.step_whole()
            assert session.count == stretch.start.count + count


def test_each_event_has_the_lines_and_the_outlined_servers_of_the_window(exported, qtbot):
    session, stretch, pane, texts = exported
    qtbot.addWidget(widget := CaptionWidget())
    for count in range(1, len(stretch) + 1):
        session.seek_event(stretch.start.count + count - 1)
        caption = shown_caption(session, session.told_moment)
        widget.show_caption(caption)
        widget.show_silence(session.moment)
        sentence, others, _, _, check, outcome = (
            texts[track[count]] for track in pane["events"][2:]
        )
        remark = texts[value_at(pane["silence"], count)]
        first, second, rest = caption_lines(widget)
        line = check + outcome
        assert (sentence, f"{others} {remark}".strip()) == (first, rest), count
        # A page has no second line for an insignificant heartbeat.
        assert line == second or not (line or session.is_worth_a_step(session.moment)), count
        outlined = [*caption.subject.actors] if caption.subject.is_outlined else []
        assert value_at(pane["subjects"], count)[0] == outlined, count


def test_an_animation_tells_all_votes_of_a_wave(tmp_path, monkeypatch):
    monkeypatch.setattr(AnimationPicture, "paint", lambda _, __, caption, *___, **____: caption)
    export = AnimationExport(session_of(ELECTION), [ms(19)], tmp_path / "a.gif", LIGHT)
    (caption,) = export.frames()
    assert caption.subject.actors == (2, 3, 4, 5)
