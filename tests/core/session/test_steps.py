"""A step goes to the next event that changes what the stage shows."""

from raftviz.core.session.event_search import ImportantEventSearch
from raftviz.core.session.moves import moves_until
from raftviz.core.session.session import Session
from raftviz.core.session.significance import age_us
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.events import Delivered, TimedOut, Wrote
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from tests.core.sim.whiteboards import COMMITTED, board


def kinds_of_steps(session: Session, steps: int) -> list[type]:
    kinds = []
    for _ in range(steps):
        session.step_message()
        kinds.append(type(session.moment.last.event))
    return kinds


def test_an_election_is_a_timeout_and_its_messages() -> None:
    session, kinds = Session.of_settings(Settings(servers=2)), []
    for _ in range(3):
        session.step_message()
        kinds.append(type(session.told_moment.last.event))
    assert kinds == [TimedOut, Delivered, Delivered]


def test_a_step_goes_past_a_write_and_tells_its_cause() -> None:
    session = Session.of_settings(Settings())
    session.step_message()
    assert len(session.moment.state.flights) == 4
    assert isinstance(session.told_moment.last.event, TimedOut)
    assert age_us(session.told_moment, session.moment) == 0


def test_a_step_waits_for_a_short_write_even_if_another_event_comes_first() -> None:
    session = Session.of_settings(Settings(latency_us=(ms(10), ms(10))))
    assert kinds_of_steps(session, 2) == [Wrote, Wrote]
    assert isinstance(session.told_moment.last.event, Delivered)
    assert age_us(session.told_moment, session.moment) == 0


def test_a_click_in_the_history_goes_past_a_write() -> None:
    session = Session.of_settings(Settings())
    session.advance_to(ms(600))
    session.show_event(0)
    assert (session.count, session.told_moment.count) == (2, 1)


def test_an_event_grows_older_after_its_write() -> None:
    session = Session.of_settings(Settings())
    session.step_message()
    session.advance_to(session.time_us + ms(5))
    assert (
        age_us(session.told_moment, session.moment) == session.time_us - session.branch[0].time_us
    )


def test_writes_are_steps_if_disks_are_shown() -> None:
    session = Session.of_settings(Settings())
    session.spoilers.level = LEVELS[-1]
    assert kinds_of_steps(session, 2) == [TimedOut, Wrote]


def test_a_step_also_goes_past_a_slow_write() -> None:
    assert Wrote in kinds_of_steps(Session.of_settings(Settings(disk_us=(ms(9), ms(9)))), 3)


def test_a_write_that_commits_is_a_step() -> None:
    session = Session.of_settings(Settings(servers=1))
    while not session.moment.state.hosts[1].server.commit_index:
        session.step()
    assert isinstance(session.moment.last.event, Wrote)
    assert session.is_at_step


def test_steps_back_stop_at_the_same_events() -> None:
    session, counts = Session.of_settings(Settings(requests_us=ms(100))), []
    for _ in range(20):
        counts.append(session.count)
        session.step_message()
    for count in reversed(counts):
        session.step_message(back=True)
        assert session.count == count


def test_a_step_that_could_reach_a_decision_of_the_user_skips_heartbeats_but_ends() -> None:
    session = Session.of_settings(Settings())
    session.waits_before = lambda _: False
    session.advance_to(ms(600))
    session.step_message()
    assert session.time_us > ms(1000)


def jump(session: Session, *, back: bool = False) -> int:
    for _ in ImportantEventSearch(session, back=back).working():
        pass
    return session.count


def test_a_jump_to_an_important_event_goes_past_its_write() -> None:
    session = Session.of_settings(Settings())
    assert (jump(session), session.told_moment.count) == (2, 1)


def test_jumps_back_visit_the_same_positions() -> None:
    session = Session.of_settings(Settings())
    forward = [jump(session) for _ in range(8)]
    assert [jump(session, back=True) for _ in range(8)] == [*forward[-2::-1], 0]


def test_a_presentation_goes_past_a_write() -> None:
    session = Session.of_settings(Settings())
    session.step_to_milestone()
    assert (session.count, session.told_moment.count) == (2, 1)


def test_a_write_after_another_event_is_no_step_of_its_own() -> None:
    session = Session.of_settings(Settings(latency_us=(ms(10), ms(10))))
    for _ in range(12):
        session.step_whole()
        assert not isinstance(session.told_moment.last.event, Wrote)


def test_whole_steps_visit_the_ends_of_the_moves_in_both_directions() -> None:
    session = board(f"{COMMITTED}; crash S1; elect S2 with S3 but hold response")
    ends = [move.end.count for move in moves_until(session.moment)]
    for back, counts in ((True, ends), (False, ends[::-1])):
        for count in [*counts[1:], counts[-1]]:
            session.step_whole(back=back)
            assert session.count == count


def test_a_whole_step_finishes_the_running_move() -> None:
    session = board(COMMITTED)
    for _ in range(3):
        session.step_message(back=True)
    session.step_whole()
    assert session.at_end
