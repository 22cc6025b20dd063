"""The order of a story's stops, without a window."""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import SideStory, StoryStops

ELECTION = "raft 1\ncluster 3 latency=10ms\ntimeout S1\nrun 100ms\n"
ALL = ["opening", "first", "second", "outcome"]


def stops_of(counts=(0, 5, 12), outcome="outcome", *, skips_moves=False) -> StoryStops:
    session = Session.of_scenario(parse_scenario(ELECTION))
    cursors = [Cursor(session.branch, count, session.branch.time_at(count)) for count in counts]
    run = ContinuationSession(session.checker, cursors, ["first", "second"], Secrecy())
    return StoryStops(SideStory(run, "opening", outcome, skips_moves=skips_moves))


def watch(stops: StoryStops) -> list[str]:
    """Return the sentence of each frame, until playback stops."""
    sentences = []
    while stops.story.run.tick(0.05):
        sentences.append(stops.sentence)
    return sentences


def play(stops: StoryStops) -> list[str]:
    stops.story.run.playback.playing = True
    return watch(stops)


def page(stops: StoryStops, move=StoryStops.forward) -> list[str]:
    sentences = [stops.sentence]
    while move(stops):
        watch(stops)
        sentences.append(stops.sentence)
    return sentences


def test_forward_rests_after_each_move_and_then_concludes():
    assert page(stops_of()) == ALL


def test_back_visits_the_same_stops():
    stops = stops_of()
    page(stops)
    assert page(stops, StoryStops.back) == ALL[::-1]


def test_a_story_without_a_conclusion_ends_with_its_last_move():
    assert page(stops_of(outcome="")) == ALL[:-1]


def test_a_move_without_events_has_its_stop():
    assert page(stops_of((0, 0, 12))) == page(stops_of((0, 5, 5))) == ALL


def test_forward_finishes_the_move_that_plays():
    stops = stops_of()
    stops.forward()
    stops.forward()
    run = stops.story.run
    assert (run.cursor, run.playback.playing) == (run.stops[1], False)


def test_a_playback_of_the_whole_story_concludes():
    assert [*dict.fromkeys(play(stops_of()))] == ALL


def test_a_second_playback_tells_no_move_early():
    stops = stops_of()
    stops.go_to(2)
    assert play(stops).index("second") == play(stops_of()).index("second")


def test_forward_continues_from_where_the_play_bar_has_moved_the_run():
    stops = stops_of()
    stops.story.run.seek_event(8)
    assert page(stops) == ["second", "second", "outcome"]


def test_a_story_that_skips_its_moves_has_one_stop():
    stops = stops_of(skips_moves=True)
    assert page(stops) == page(stops, StoryStops.back) == ["outcome"]


def test_play_still_shows_skipped_moves():
    assert [*dict.fromkeys(play(stops_of(skips_moves=True)))] == ALL
