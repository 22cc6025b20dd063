"""The pictures of the first lesson show what its sentences say."""

from raftviz.core.sim.events import Delivered
from raftviz.raft.messages import ClientResponse
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons


def test_only_the_second_passenger_gets_a_ticket_when_a_seat_is_sold_twice() -> None:
    lesson = next(found.lesson for found in shipped_lessons() if found.name == "why-agree")
    run = LessonRun(lesson)
    run.go(lesson.ids.steps.index("servers-that-decide-alone"))
    start = run.session.count
    run.solve(run.current.step)
    events = (run.session.branch[number].event for number in range(start, run.session.count))
    messages = [event.flight.message for event in events if isinstance(event, Delivered)]
    tickets = [message.result for message in messages if isinstance(message, ClientResponse)]
    assert tickets == ["seat 2"]
