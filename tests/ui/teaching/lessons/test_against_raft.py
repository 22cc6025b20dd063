"""A student who has won under a changed rule plays the same moves against Raft's rules."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton

from raftviz.core.reference.rulebook import RULES
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Elect
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.running.against_raft_offer import ChangedRuleWin, win_to_repeat
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.stories.story import SideStory, StoryStops
from raftviz.ui.teaching.lessons.cards.against_raft_cards import AGAINST_RAFT, AgainstRaftCard
from raftviz.ui.teaching.lessons.control.against_raft_story import story_against_raft
from raftviz.ui.teaching.student_decisions.missing_rule import MissingRule
from tests.teaching.lessons.sample_lessons import lesson_file, start_lesson
from tests.ui.answering import give_answer
from tests.ui.teaching.lessons.lesson_panel import click, panel, play, words
from tests.ui.user import Person, SharedWindow

HEAD = """---
title: Two leaders
servers: 4
seed: 1
start: |
  variant half_of_votes_wins
  whiteboard on
---
"""
TASK = """
# Half is enough

```{until} Elect two leaders.
leaders == 2
```

```{solution}
elect S1 with S2
elect S3 with S4
```
"""
QUESTION = """
# And in Raft?

```{predict} Are two of four votes enough?
- [ ] Yes
- [x] No
```
"""
HALF = "raft 1\ncluster 4 machine=seats\nwhiteboard on\nvariant-on half_of_votes_wins\n"


def solved(body: str, head: str = HEAD) -> LessonRun:
    run = start_lesson(body, head)
    run.solve(run.current.step)
    assert run.current.is_done
    return run


def story_of(scenario: str, *, is_prepared: bool = False) -> SideStory:
    """Return the story of a whole run. If it ``is_prepared``, only its last move is the student's."""
    home = Session.of_scenario(parse_scenario(scenario))
    home.go_to_end()
    prepared = next(home.branch.act_numbers(0, home.count)) if is_prepared else 0
    return story_against_raft(home, ChangedRuleWin(0, prepared, home.moment))


def stored_story(variant: str) -> SideStory:
    return story_of(stored_verdict([variant]).story.scenario)


def test_a_win_under_a_rule_that_only_words_describe_is_offered() -> None:
    assert win_to_repeat(solved(TASK), 0)


def test_an_open_task_has_no_offer() -> None:
    assert win_to_repeat(start_lesson(TASK, HEAD), 0) is None


def test_a_win_under_rafts_rules_has_no_offer() -> None:
    head = HEAD.replace("  variant half_of_votes_wins\n", "")
    assert win_to_repeat(solved(TASK.replace("leaders ==", "candidates =="), head), 0) is None


@pytest.mark.parametrize(
    "later", [QUESTION, "# The bug\n\nIt is [this one](variant:half_of_votes_wins).\n"]
)
def test_the_offer_waits_for_what_a_later_step_asks_or_reveals(later: str) -> None:
    assert win_to_repeat(solved(TASK + "\n# A pause\n\nRead on.\n\n" + later), 0) is None


def test_a_drawn_bug_has_no_offer() -> None:
    head = HEAD.replace("variant half_of_votes_wins", "variant-on hidden")
    head = head.replace("seed: 1", "seed: 1\nvariant: hidden half_of_votes_wins")
    assert win_to_repeat(solved(TASK, head), 0) is None


@pytest.mark.parametrize(
    ("variant", "rule"),
    [
        ("half_of_votes_wins", "win"),
        ("votes_counted_not_set", "count-votes"),
        ("stale_response_accepted", "ignore-stale"),
        ("stale_term_accepted", "refuse-old-leader"),
        ("no_log_check", "up-to-date"),
        ("unconditional_truncate", "replace-entries"),
        ("vote_not_persisted", "persist-first"),
        ("vote_never_saved", "persist-first"),
        ("ack_before_commit", "answer-committed"),
        ("vote_reset_in_term", "voted-for"),
        ("commit_any_term", "own-term-only"),
        ("read_unconfirmed", "confirm-leader"),
        ("change_without_own_entry", "own-entry-first"),
    ],
)
def test_the_story_names_the_rule_that_prevents_the_harm(variant: str, rule: str) -> None:
    story = stored_story(variant)
    sentence = RULES[rule].plain
    assert story.turning_texts[1] == f"Raft's rule ({RULES[rule].section}): {sentence}"
    assert [ending.tone for ending in story.endings] == ["broken", "good"]


def test_raft_can_allow_each_move_and_issue_no_ticket() -> None:
    ending = stored_story("commit_any_term").endings[1].text
    assert ending.startswith("Ann never gets a ticket.")


@pytest.mark.parametrize(
    ("variant", "result"),
    [
        ("vote_never_saved", "is the leader in term 1."),
        ("read_unconfirmed", "is still waiting for a response."),
    ],
)
def test_rafts_ending_says_how_the_result_differs(variant: str, result: str) -> None:
    assert result in stored_story(variant).endings[1].text


@pytest.mark.parametrize(
    ("variant", "lacking"),
    [("vote_never_saved", "Save to disk"), ("unconditional_truncate", "only")],
)
def test_the_rule_says_what_the_wrong_rule_lacks(variant: str, lacking: str) -> None:
    assert lacking in stored_story(variant).turning_texts[1]


def test_both_endings_show_the_votes() -> None:
    start = "raft 1\ncluster 3\nwhiteboard on\nvariant-on vote_never_saved\n"
    story = story_of(start + "elect S1 with S2\ncrash S2\nrestart S2\nelect S3 with S2\n")
    assert [ending.table.rows[1].head.vote for ending in story.endings] == [
        "voted for S3",
        "voted for S1",
    ]


def test_an_impossible_move_is_told() -> None:
    story = story_of(HALF + "elect S1 with S2\ncopy S1 -> S2\n")
    assert "” because S1 isn't a leader" in story.run.texts[-1]


def test_the_story_begins_where_the_rule_acts_in_the_preparation() -> None:
    story = story_of(HALF + "crash S4\nelect S1 with S2\ncrash S3\n", is_prepared=True)
    assert story.run.texts == ["S1 times out and asks S2. S2 votes for S1.", "S3 crashes."]


def test_with_the_clock_a_written_rule_differs_between_two_actions() -> None:
    story = story_of('raft 1\ncluster 5\nvariant-on "wins: votes >= 2"\ntimeout S1\nat 100ms\n')
    turn_ms = story.run.stops[story.run.turning_stop].time_us / 1000
    assert story.turning_texts[0] == f"At {turn_ms:.2f} ms, with Raft's rule, S1 doesn't win."
    assert story.turning_texts[1].endswith(RULES["win"].plain)


def test_a_harm_that_raft_does_not_prevent_is_admitted() -> None:
    moves = "elect S1 with S2 S3\ncrash S2\nwipe S2\nrestart S2\ncrash S3\nwipe S3\nrestart S3\n"
    story = story_of(HALF + moves + "elect S4 with S2 S3\n")
    assert "Election Safety is violated" in story.endings[1].text


def test_playback_also_waits_at_a_difference_in_the_last_move() -> None:
    stops = StoryStops(story := story_of(HALF + "elect S1 with S2\n"))
    story.run.playback.playing = True
    while story.run.tick(0.1):
        pass
    assert stops.has_turned
    assert not stops.is_at_conclusion


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


def win(person: Person, path: str) -> None:
    assert person.window.lessons.open(path)
    for move in (Elect(2, (3,)), Elect(4, (1,))):
        person.window.context.controller.actions.dispatch(move)
        play(person)


def offer(person: Person) -> QAbstractButton | None:
    buttons = panel(person).findChildren(QAbstractButton, AGAINST_RAFT)
    return next((button for button in buttons if button.isVisible()), None)


@pytest.mark.long
def test_the_window_stops_at_the_difference_shows_both_endings_and_returns(
    person: Person, tmp_path: Path
) -> None:
    win(person, lesson_file(tmp_path, TASK, HEAD))
    lessons, home = person.window.lessons, person.session
    before = home.cursor, [*home.history.branches], lessons.run.state
    click(offer(person))
    assert "doesn't win" not in words(panel(person))
    play(person)
    assert "With Raft's rule, S2 doesn't win." in words(panel(person))
    main = panel(person).findChild(AgainstRaftCard).view.main
    assert main.text() == "Play the rest"
    click(main)
    play(person)
    assert (
        lessons.side_trips.player.endings.yours.text
        == "S2 and S4 are both leaders in the same term."
    )
    click(main)
    assert person.session is home
    assert (home.cursor, home.history.branches, lessons.run.state) == before
    assert offer(person).text() == "Try my moves against Raft"


@pytest.mark.long
def test_the_closing_screen_has_the_offer_that_a_question_has_delayed(
    person: Person, tmp_path: Path
) -> None:
    win(person, lesson_file(tmp_path, TASK + QUESTION, HEAD))
    lessons = person.window.lessons
    assert offer(person) is None
    lessons.go_forward()
    give_answer(person.window, "No")
    lessons.go_forward()
    click(offer(person))
    assert lessons.side_trips.is_away
    person.press("Esc")
    assert lessons.is_closing
    assert offer(person)


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
def test_a_challenge_that_states_its_wrong_rule_names_no_missing_rule(person: Person) -> None:
    win(person, str(Path(__file__).parents[4] / "lessons" / "challenges/01-half-is-enough.md"))
    assert offer(person)
    assert not panel(person).findChildren(MissingRule)


def test_the_diagrams_part_at_the_win_and_not_where_the_bug_is_enabled():
    story = story_of(HALF + "elect S1 with S2\nelect S3 with S4\n")
    records = [it.scope.end.branch[it.scope.focus] for it in story.endings]
    assert [type(it.after.server.role).__name__ for it in records] == ["Leader", "Candidate"]
