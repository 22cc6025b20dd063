"""After its opening slide, the first class tells the story of one cluster."""

import re
from itertools import chain, pairwise

import pytest

from raftviz.core.session.selection import PickedMessage
from raftviz.teaching.slides.figure_boxes import BOXES, ShownBox
from raftviz.teaching.slides.stop_choices import read_choices
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import CLASSES, slides_of, titled

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

REPLAY = "Backup: A split vote"

ENDING = "Figure 2: Raft on one page"

STORY = [
    slide
    for slide in slides_of(CLASSES[0])[1:]
    if slide.stops and slide.title not in (REPLAY, ENDING)
]


def servers_at(slide, branch, count):
    """Return the role, term, vote and log of each server after a number of events."""
    return [*map(facts_of, slide.session.history.state_at(branch, count).hosts.values())]


def facts_of(host):
    server = host.server
    return host.is_up and type(server.role), server.current_term, server.voted_for, [*server.log]


@pytest.mark.parametrize(("earlier", "later"), [*pairwise(STORY)], ids=lambda slide: slide.title)
def test_a_slide_goes_on_where_the_previous_one_has_ended(earlier, later):
    earlier, later = prepared(earlier), prepared(later)
    end, start = earlier.stops[-1].cursor, later.stops[0].cursor
    past = (servers_at(later, start.branch, count) for count in range(start.count + 1))
    assert servers_at(earlier, end.branch, end.count) in past


def moments_of(slide):
    slide = prepared(slide)
    for stop in slide.stops:
        slide.restore(stop)
        yield slide, stop, slide.session.moment


def test_the_main_slides_show_the_fields_of_both_requests_and_their_responses():
    shown = {
        type(flight.message).__name__
        for title in ("An election", "AppendEntries")
        for slide, _, moment in moments_of(titled(title))
        for flight in moment.state.flights.values()
        if slide.selected == PickedMessage(flight.id)
    }
    assert shown == {
        "RequestVoteRequest", "RequestVoteResponse", "AppendEntriesRequest", "AppendEntriesResponse",
    }  # fmt: skip


@pytest.mark.parametrize("title", ["The leader sends heartbeats", REPLAY])
def test_the_timeouts_in_a_sentence_are_those_of_the_timers(title):
    said, drawn = [], []
    for _, stop, moment in moments_of(titled(title)):
        for server, timeout_ms in re.findall(r"S(\d) drew (\d+) ms", stop.sentence):
            host = moment.state.hosts[int(server)]
            said.append(int(timeout_ms))
            drawn.append(round((host.timer_us - host.timer_from_us) / 1000))
    assert said == drawn != []


def test_the_class_ends_on_every_box_of_figure_2():
    *_, last = (slide for slide in slides_of(CLASSES[0]) if slide.minutes)
    slide = prepared(last)
    shown = ShownBox.whole(slide.figure_at(slide.stops[-1]))
    assert shown.chapters == tuple(chain(*BOXES.values()))


@pytest.mark.parametrize(
    "name", ["state machine", "currentTerm", "votedFor", "prevLogTerm", "nextIndex", "Log Matching"]
)
def test_a_caption_has_the_papers_name_before_the_figure(name):
    slides = (slide for slide in STORY if slide.minutes)
    assert any(name in text for it in slides for text in read_choices(it.stops).sentences.values())


@pytest.mark.parametrize("slide", STORY, ids=lambda slide: slide.title)
def test_a_press_can_tell_the_stops_of_a_slide_apart(slide):
    assert all(shown.current_stop is stop for shown, stop, _ in moments_of(slide))
