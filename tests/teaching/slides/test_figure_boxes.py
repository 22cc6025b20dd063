"""A slide can show a box of Figure 2, and so do its exports."""

from textwrap import indent

import pytest

from raftviz.core.reference.rulebook import CHAPTERS, RULES, FigureBox
from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION, Secrecy
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.system.generators import result_of
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.figure_boxes import BOXES, ShownBox, step_number
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.stop_pages import pages_by_stop, stop_pages

ELECTION = "scenario: new-leader\nuntil: any_leader\n"
POLL = "```{predict} Will anyone win?\n- [x] Yes\n- [ ] No\ncheck: any_leader\n```\n"


def slide_with(settings, question=""):
    blocks = indent(f"```{{moment}}\n{settings}\n```\n{question}", "  ")
    text = f"---\ntitle: T\n---\n- 1 min: **Slide**\n{blocks}"
    return result_of(preparing(read_plan(text.encode()).slides[0], None, ()))


def boxes_of(slide):
    return [pages[0].box for _, pages in result_of(pages_by_stop("", slide))]


def test_the_box_follows_the_line_that_decides():
    boxes = boxes_of(slide_with(ELECTION + "figure: yes"))
    assert (boxes[1].chapters, boxes[1].deciding) == (BOXES["candidates"], "start-election")
    assert boxes[-1].deciding == "win"


def test_a_stop_without_a_rule_shows_an_unmarked_box():
    first = boxes_of(slide_with(ELECTION + "figure: yes"))[0]
    assert (first.chapters, first.lines, first.status) == (BOXES["followers"], {}, "")


def test_a_crash_marks_no_line():
    run = "```{session}\nraft 1\ncluster 3 seed=1\nrun 10ms\ncrash S1\n```"
    assert not boxes_of(slide_with("at: 10ms\nfigure: yes", run))[-1].lines


def test_a_message_in_flight_marks_the_line_that_sent_it():
    actions = "timeout S1\nrun 3ms\ncut S1 <-> S3\nrun 1ms"
    run = f"```{{session}}\nraft 2\ncluster 3 seed=1 latency=10ms\n{actions}\n```"
    assert "request-votes" in boxes_of(slide_with("at: 4ms\nfigure: yes", run))[-1].lines


def test_a_clients_result_marks_the_commit_that_caused_it():
    actions = "timeout S1\nuntil messages == 0\nrequest x=1 to S1\nuntil answered == 1"
    run = f"```{{session}}\nraft 2\ncluster 3 seed=1 latency=10ms no_op=off\n{actions}\n```"
    assert "commit" in boxes_of(slide_with("until: answered == 1\nfigure: yes", run))[-1].lines


def test_the_parts_of_one_step_have_letters():
    assert [*map(step_number, BOXES["request_vote"][-1].rules)] == ["1", "2a", "2b", "2c"]


def test_a_box_names_its_sections():
    assert ShownBox.whole("candidates").source.endswith("(§5.2)")


def test_the_overview_is_one_page():
    (page,) = result_of(stop_pages("", slide_with("figure: overview")))
    assert page.box.is_overview


def test_hidden_details_dont_hide_the_marks():
    assert boxes_of(slide_with(ELECTION + "figure: yes\nhide: terms, votes"))[-1].deciding == "win"


@pytest.mark.parametrize("name", ["request_vote", "RequestVote RPC"])
def test_a_named_box_stays_at_every_stop(name):
    boxes = boxes_of(slide_with(f"{ELECTION}figure: {name}"))
    assert {box.chapters for box in boxes} == {BOXES["request_vote"]}


def test_the_box_waits_for_the_answer():
    *earlier, last = boxes_of(slide_with(ELECTION + "figure: candidates", POLL))
    assert earlier
    assert not any(earlier)
    assert last.chapters == BOXES["candidates"]


def test_the_whole_figure_has_a_page_for_each_box():
    pages = result_of(stop_pages("", slide_with("figure: all")))
    shown = [chapter for page in pages for chapter in page.box.chapters]
    assert shown == [chapter for chapter in CHAPTERS if chapter.box is not FigureBox.BEYOND]


def test_a_web_page_and_a_handout_have_the_lines():
    slide = slide_with("figure: all")
    for run in (*slide.shared_runs(""), slide.printed_run("")):
        assert RULES["entries-match"].detail in " ".join(run.texts)


def test_on_a_page_the_box_follows_the_question():
    (run,) = slide_with(ELECTION + "figure: candidates", POLL).shared_runs("")
    assert [RULES["win"].title in str(passage) for passage in run.passages] == [False, True]


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ("figure: leeders", "must be one of these"),
        (ELECTION + "figure: all", "fills the slide"),
        (ELECTION + "figure: overview", "fills the slide"),
        ("figure: yes", "needs either"),
    ],
)
def test_a_mistake_is_explained(settings, message):
    with pytest.raises(SlideError, match=message):
        slide_with(settings)


def test_the_papers_words_add_only_names_to_an_open_question():
    assert OPEN_QUESTION.with_paper_words.details - OPEN_QUESTION.details == {"rpc_names"}


def test_the_papers_words_dont_recolor_tiles():
    secrecy = NO_SECRETS.without(frozenset({"commits", "commit_index"})).with_paper_words
    assert (secrecy.names_commit_indexes, secrecy.shows_known_commits) == (True, False)


def test_the_papers_words_override_what_a_slide_hides():
    assert Secrecy(withheld=frozenset({"indexes"})).with_paper_words.shows("indexes")


def test_a_story_doesnt_inherit_the_papers_words():
    assert of_story(NO_SECRETS.with_paper_words).details == NO_SECRETS.details
