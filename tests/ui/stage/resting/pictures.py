"""Reads the resting picture of a window, and lists those of rounds, which need no window."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.exercises.rounds import round_lesson
from raftviz.teaching.lessons.parsing.editions import UNSTORED
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.rounds.round import draw_round, tempting_answer
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.teaching.student_decisions.played_consequence import of_decision
from tests.teaching.rounds.campaign import FIGURE_2_TOPICS
from tests.ui.stage.resting.picture_check import SeenPicture

_SIZE = 820, 530
_AREAS = stage_layout(_SIZE)
"""The stage of a round in a window of 1280×720 pixels."""


def picture_in(window, name) -> SeenPicture:
    stage = window.stage
    return SeenPicture(
        name,
        window.controller.caption,
        attrs.evolve(stage._state, moment=stage._moment),
        stage.canvas.picture,
        stage.logs.grid,
        stage.logs.pieces(),
        not stage._is_quiet,
    )


def pictures_of_round(
    number: int, draw=draw_round, write=round_lesson, topics=FIGURE_2_TOPICS
) -> Iterator[SeenPicture]:
    """Yield the question, the right answer, and all scenes after the most tempting wrong answer."""
    topic = [*topics][number % len(topics)]
    drawn, name = draw(topic, number), f"round-{number}"
    run = LessonRun(read_lesson(write(drawn), UNSTORED), solved=iter(()))
    home, start, decision = run.session, run.session.cursor, run.view.shown_decision
    yield at_rest(f"{name}-opening", home)
    run.reveals.show_stop(run.questions.answer(decision.right))
    yield at_rest(f"{name}-right", home)
    found = result_of(find_consequence(home.checker, start, decision, tempting_answer(decision)))
    session = of_decision(home, start, decision, found).run
    for scene, given_caption in enumerate(session.phrases):
        session.finish(scene)
        yield at_rest(f"{name}-scene-{scene + 1}", session, given_caption)


def at_rest(name, session, given_caption="") -> SeenPicture:
    caption = resting_caption(session, given_caption)
    frame = still_frame(session.moment, session.violations, caption.subject)
    table = logs_table(frame.state, frame.subject)
    grid = grid_for(table, LogsRoom(_AREAS.logs.w, _AREAS.logs.h))
    ring = cluster_picture(frame, (_AREAS.ring.w, _AREAS.ring.h))
    return SeenPicture(name, caption, frame.state, ring, grid, logs_pieces(table, grid))
