"""The words for a message name its sender once."""

from raftviz.core.explain.event_words.event_text import flight_words
from tests.teaching.slides.played_stories import played


def test_a_booking_names_its_passenger_once():
    session = played("request book Ann to S2")
    (flight,) = session.moment.state.flights.values()
    assert str(flight_words(flight, session.moment.naming)) == "Ann's booking to S2"
