"""The topics of Practice agree with the table of rules."""

import pytest

from raftviz.core.reference.rulebook import RULES
from raftviz.core.sim.decisions.decision import CASES
from raftviz.teaching.rounds.topics import TOPICS


@pytest.mark.parametrize("topic", TOPICS)
def test_the_first_lesson_of_a_topic_teaches_one_of_its_rules(topic):
    lessons = {RULES[case.rule].lesson for case in CASES.values() if case.topic == topic}
    assert TOPICS[topic].place.lessons[0] in lessons
