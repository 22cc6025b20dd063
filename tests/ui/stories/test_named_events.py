"""The diagrams of the shipped stories have each event that a sentence names, and the evidence for Raft's results."""

import pytest

from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule
from tests.course import shipped_lessons
from tests.ui.stage.diagram.picture import picture_of
from tests.ui.stage.diagram.reader import DiagramReader
from tests.ui.stage.diagram.sheets import WHOLE_WIDTH, sheet_of, unhidden
from tests.ui.stories.named_events import VERBS, SentenceColumn
from tests.ui.stories.shipped_endings import stories_of_lessons, stories_of_verdicts
from tests.unmatched_patterns import unmatched


@pytest.fixture(scope="module", params=["verdicts", "lessons"])
def stories(request):
    return [
        *(
            stories_of_verdicts()
            if request.param == "verdicts"
            else stories_of_lessons(shipped_lessons())
        )
    ]


def claims_of(story, width):
    """Yield the claims of all sentences. If the diagram says that it begins later, the earlier ones have none."""
    sheet = sheet_of(*(ending.titled_scope for ending in story.endings), width=width)
    diagram = sheet.panels[0].places.diagram
    assert sheet.is_whole or width < WHOLE_WIDTH
    for section, text in enumerate(story.run.texts, 1):
        if sheet.is_whole or diagram.scope.story.stops[section - 1] >= diagram.since:
            yield from SentenceColumn(sheet, section).claims(str(text))


@pytest.mark.long
@pytest.mark.parametrize("width", [850, WHOLE_WIDTH])
def test_each_event_that_a_sentence_names_is_drawn(stories, width):
    claims = [(name, *claim) for name, story in stories for claim in claims_of(story, width)]
    assert len(claims) > 3 * len(stories)
    missing = [f"{name}: {event}" for name, event, is_drawn in claims if not is_drawn]
    assert not missing, "\n".join([f"{len(missing)} of {len(claims)} events are missing", *missing])


@pytest.mark.long
def test_each_pattern_of_a_verb_matches_a_sentence_of_a_story():
    stories = [*stories_of_verdicts(), *stories_of_lessons(shipped_lessons())]
    assert unmatched(VERBS, (str(text) for _, story in stories for text in story.run.texts)) == []


@pytest.mark.long
@pytest.mark.parametrize("width", [850, 1300, WHOLE_WIDTH])
def test_each_result_in_rafts_ending_has_its_evidence(stories, width):
    for _, story in stories:
        sheet = sheet_of(*(unhidden(ending.titled_scope) for ending in story.endings), width=width)
        DiagramReader(picture_of(sheet, 1))


@pytest.mark.parametrize(
    "sentence", ["S1 crashes.", "S2 deletes Ann's booking.", "Heal the network."]
)
def test_an_invented_event_is_not_found(sentence):
    sheet = sheet_of(of_changed_rule("many_votes", Secrecy()).endings[0].scope)
    assert [is_drawn for _, is_drawn in SentenceColumn(sheet, 1).claims(sentence)] == [False]
