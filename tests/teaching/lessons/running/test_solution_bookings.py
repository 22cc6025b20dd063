"""*Write* books for the passengers of a step's solution, because later steps name them."""

from raftviz.core.offers.clients import write_offer
from tests.teaching.lessons.sample_lessons import HEAD, start_lesson

SEATS = HEAD.replace("seed: 7", "seed: 7\ncluster: machine=seats")

STEP = """
# Sell a seat

S1 is the leader.

```{until} Sell a seat.
answered >= 1
```

```{solution}
request "book Cy" to S1
until answered >= 1
```
"""


def test_write_offers_the_booking_of_the_solution() -> None:
    session = start_lesson(STEP, SEATS).session
    assert write_offer(session.moment, 1).action.command == "book Cy"


def test_write_offers_another_booking_once_that_of_the_solution_is_sent() -> None:
    session = start_lesson(STEP, SEATS).session
    session.dispatch(write_offer(session.moment, 1).action)
    assert write_offer(session.moment, 1).action.command != "book Cy"
