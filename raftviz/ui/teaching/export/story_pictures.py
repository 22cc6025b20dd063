"""Prepares the story of a wrong answer for a page: a picture after each move, both endings, and the words."""

from collections.abc import Generator

from PySide6.QtGui import QFont

from raftviz.core.explain.rule_checks import decision_text
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.details import Details
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.sharing.part_pictures import resting_picture
from raftviz.teaching.lessons.sharing.shared_run import Prediction
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.stories.ending_diagrams import SHOW_CARDS, SHOW_DIAGRAM, SHOW_OTHER_RUN
from raftviz.ui.stories.story import RunEnding, SideStory
from raftviz.ui.teaching.export.stage_pictures import StagePictures
from raftviz.ui.teaching.lessons.questions.mistake_card import BACK_TO_LESSON, CONTINUE_WITH_RAFT
from raftviz.ui.teaching.student_decisions.consequence_view import BOTH_ENDINGS, SAME_BAD_LUCK, SKIP
from raftviz.ui.teaching.student_decisions.missing_rule import change_of, missing_rule_text
from raftviz.ui.teaching.student_decisions.played_consequence import of_decision

_GOES_ON = "The run continues with Raft's answer."
_WITHOUT_BAD_LUCK = "The run continues with Raft's answer, this time without the bad luck."

_SHEET_WIDTH, _SHEET_HEIGHT = 780, 600
_SWITCHES = {"cards": SHOW_CARDS, "diagram": SHOW_DIAGRAM, "otherRun": SHOW_OTHER_RUN}

Preparing = Generator[None, None, dict[str, object]]


def wrong_decisions(
    pictures: StagePictures, home: Session, prediction: Prediction, details: Details
) -> Preparing:
    """Return the story and the broken rule for each wrong answer on a shared page. Only a decision has any."""
    question, start = prediction.question, prediction.story_start
    decision = question.decision if isinstance(question, DecisionQuestion) else None
    if decision is None or start is None:
        return {}
    stories: dict[str, object] = {}
    for answer in decision.answers:
        if not decision.is_right(answer):
            story = yield from wrong_decision(pictures, home, start, decision, answer, details)
            rule = missing_rule_text(change_of(decision, answer), home.moment)
            stories[str(answer)] = {**story, "rule": rule}
    return stories


def wrong_decision(
    pictures: StagePictures,
    home: Session,
    start: Cursor,
    decision: OpenDecision,
    answer: int,
    details: Details | None = None,
) -> Preparing:
    """Return what ``wrong_decision.js`` plays after a wrong answer to the decision at ``start``."""
    found = yield from find_consequence(home.checker, start, decision, answer)
    story = of_decision(home, start, decision, found, details=details)
    words = {
        "given": decision_text.answer_line(str(decision_text.answer_text(decision, answer))),
        "verdict": f"✗ {decision_text.verdict_title(decision, answer)}.",
        "judged": decision_text.verdict_line(decision, answer),
        "skip": SKIP,
        "compare": SAME_BAD_LUCK if story.has_bad_luck else BOTH_ENDINGS,
        "goOn": CONTINUE_WITH_RAFT,
        "resumed": _WITHOUT_BAD_LUCK if story.has_bad_luck else _GOES_ON,
    }
    played = yield from story_pictures(pictures, story)
    return {**played, "words": words, "isUnsafe": decision.is_unsafe(answer)}


def wrong_idea(pictures: StagePictures, story: SideStory, answer: str) -> Preparing:
    """Return what ``wrong_decision.js`` plays after a wrong answer that an author's story refutes."""
    given = f"{decision_text.answer_line(answer)} {story.opening}"
    played = yield from story_pictures(pictures, story)
    return {**played, "words": {"given": given, "skip": SKIP, "goOn": BACK_TO_LESSON}}


def playback_pictures(
    pictures: StagePictures, story: SideStory
) -> Generator[None, None, list[dict[str, object]]]:
    """Return the picture before the first move and after each move."""
    run = story.run
    playback = [pictures.stage(resting_picture(run, story.opening))]
    for scene, text in enumerate(run.phrases):
        run.finish(scene)
        playback.append(pictures.stage(resting_picture(run, text)))
        yield
    return playback


def story_pictures(pictures: StagePictures, story: SideStory) -> Preparing:
    """Return the pictures of the moves, and the endings as cards and diagrams."""
    playback = yield from playback_pictures(pictures, story)
    assert story.endings is not None
    reach = max(side.table.last_index for side in story.endings)
    endings = [
        {
            **pictures.ending(side.table, reach),
            "title": side.title,
            "caption": side.text,
            "isHarm": side.tone == "broken",
        }
        for side in story.endings
    ]
    yield
    sheets = _sheets(story.endings)
    yield
    return {
        "playback": playback,
        "hasPremise": story.has_premise,
        "endings": endings,
        "diagrams": [*map(pictures.diagram, sheets)],
        "prefersCards": not all(map(_is_whole, sheets)),
        "switches": _SWITCHES,
    }


def _sheets(endings: tuple[RunEnding, ...]) -> list[DiagramSheet]:
    """Return one sheet with all diagrams. If they do not fit together, return a sheet for each."""
    drafts = [DiagramDraft(side.titled_scope) for side in endings]
    room = _SHEET_WIDTH, _SHEET_HEIGHT, DiagramSizes(QtTypeface(QFont().family()))
    together = lay_out(drafts, *room)
    if _is_whole(together):
        return [together]
    return [lay_out(drafts, *room, only=side) for side in range(len(drafts))]


def _is_whole(sheet: DiagramSheet) -> bool:
    return sheet.is_whole and sheet.height <= _SHEET_HEIGHT
