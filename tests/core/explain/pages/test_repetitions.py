"""A page of *History* says each sentence once."""

import re
from collections import Counter
from collections.abc import Iterator

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.pages.page import ExplanationPage, PageLink, ReasonText, details
from raftviz.core.explain.pages.page_builder import build_page
from raftviz.core.explain.pages.repetitions import without_repetitions
from raftviz.core.explain.wordings.clauses import join_clauses
from raftviz.core.session.selection import PickedEvent
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.files.scenario_files import read_scenario
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import say
from tests.as_text import as_text


def linked_events(page: ExplanationPage) -> set[int | None]:
    targets = [link.target for link in (*page.causes, *page.effects)]
    return {page.event, *(target.number for target in targets if isinstance(target, PickedEvent))}


@pytest.fixture(scope="module", params=["leader-crashes", "lost-entry"])
def pages(request: pytest.FixtureRequest) -> list[ExplanationPage]:
    session = Session.of_scenario(read_scenario(request.param))
    history, branch = session.history, session.branch
    causality = CausalityIndex(history, branch)
    found = []
    for number in range(min(len(branch), 250)):
        moment = Moment(history, branch, number + 1, branch[number].time_us)
        found.append(build_page(causality, moment, PickedEvent(number)))
    assert len(found) > 100
    return found


def sentences(page: ExplanationPage) -> Iterator[str]:
    links = (*page.causes, *page.effects)
    texts = [page.title, page.about, *(reason.sentence for reason in page.reasons)]
    for text in (*texts, *(link.words for link in links), *(link.about for link in links)):
        yield from filter(None, re.split(r"\. | · |\.$", text))


@pytest.mark.slow
def test_no_sentence_is_repeated(pages: list[ExplanationPage]) -> None:
    for page in pages:
        counts = Counter(sentences(as_text(without_repetitions(page))))
        repeated = [text for text, count in counts.items() if count > 1]
        assert not [text for text in repeated if not text.endswith(" ms")], page.subject


@pytest.mark.slow
def test_the_page_still_leads_to_all_events_and_rules(pages: list[ExplanationPage]) -> None:
    for page in pages:
        short = as_text(without_repetitions(page))
        assert linked_events(short) == linked_events(page)
        assert {reason.rule for reason in short.reasons} - {""} == {
            reason.rule for reason in page.reasons
        } - {""}


def test_the_clauses_of_a_title_are_not_repeated_in_the_reasons() -> None:
    reasons = (
        ReasonText(say("S3 moved to term 2. Its term was 1.")),
        ReasonText(say("S3 voted for S1.")),
        ReasonText(say("S3 voted.")),
    )
    voter = STANDARD_NAMING.mention(3)
    title = join_clauses(
        [say("{me} moved to term 2", me=voter), say("{me} voted for S1", me=voter)]
    )
    page = ExplanationPage(PickedEvent(0), title, "", reasons, (), (), 0, frozenset())
    assert [reason.sentence for reason in as_text(without_repetitions(page)).reasons] == [
        "Its term was 1.",
        "S3 voted.",
    ]


def test_a_detail_that_begins_with_the_words_of_its_link_replaces_them() -> None:
    link = PageLink("S4 waited", details("Event 1", "S4 waited, because S2 led"), PickedEvent(0))
    page = ExplanationPage(PickedEvent(1), "S4 timed out", "", (), (link,), (), 1, frozenset())
    (cause,) = as_text(without_repetitions(page)).causes
    assert (cause.words, cause.about) == ("S4 waited, because S2 led", "Event 1")
