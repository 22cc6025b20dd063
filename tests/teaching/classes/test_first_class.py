"""After its opening slide, the first class tells the story of one cluster."""

from itertools import pairwise

import pytest

from tests.teaching.classes.prepared_slides import prepared
from tests.teaching.classes.ready_classes import CLASSES, slides_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

STORY = slides_of(CLASSES[0])[1:]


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
