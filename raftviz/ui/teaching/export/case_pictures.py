"""Prepares a case for ``ui/teaching/export/web/case.js``: its positions, its verdicts, and the same moves under Raft."""

from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.model.cases import Accusation, CaseQuestion, brief_rule
from raftviz.teaching.lessons.running.against_raft_offer import ChangedRuleWin
from raftviz.teaching.lessons.sharing.part_pictures import move_picture
from raftviz.ui.teaching.export.page_html import text_tree
from raftviz.ui.teaching.export.page_panels import PagePanels
from raftviz.ui.teaching.export.stage_pictures import StagePictures
from raftviz.ui.teaching.export.story_pictures import Preparing, story_pictures
from raftviz.ui.teaching.lessons.control.against_raft_story import story_against_raft


def prepared_case(
    pictures: StagePictures, home: Session, case: CaseQuestion, end: Moment, panels: PagePanels
) -> Preparing:
    """Return the data of a posed case. ``end`` is its last position, with the secrecy of the open case."""
    moves, solution = [], case.solution
    for at, move in enumerate(case.moves):
        picture = move_picture(home, move, end)
        moves.append(
            {
                "title": move.title,
                "messages": move.messages,
                "stage": pictures.stage(picture, panels=panels),
                "diagram": pictures.moves_diagram(picture.moment, case.moves[0].first),
                "why": text_tree(case.why_wrong(case.value_of(Accusation(at, 0))), {}),
            }
        )
        yield
    assert solution is not None  # See ``check_case``.
    solved = Moment(end.history, end.branch, end.count, end.time_us)
    win = ChangedRuleWin(0, case.moves[solution.move].first, solved, illegal_move=solution.move + 1)
    story = story_against_raft(home, win)
    replay = yield from story_pictures(pictures, story)
    return {
        "text": case.question,
        "moves": moves,
        "rules": [*map(brief_rule, case.rules)],
        "right": [case.value_of(solution)],
        "replay": {**replay, "turn": story.run.turning_stop, "turnTexts": story.turning_texts},
    }
