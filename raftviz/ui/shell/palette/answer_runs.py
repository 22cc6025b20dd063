"""*Watch it*: shows the run that belongs to an answer, and returns to the answer."""

from collections.abc import Callable
from pathlib import PurePosixPath

from raftviz.core.properties.checker import Checker
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.questions import RaftQuestion, WatchLink
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.tokens import TokenStream, tokenize
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.files.scenario_files import read_scenario
from raftviz.raft.cluster import Options
from raftviz.resources import docs_path
from raftviz.tools.experiments.studies import Positions, typical_study
from raftviz.tools.experiments.sweep import StudyResult, run_study
from raftviz.tools.search.verdict.adapted import adapted_verdict, with_moves
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.base.activities import (
    Activities,
    Activity,
)
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.help.answer_bar import BACK_TO_ANSWER, AnswerBar
from raftviz.ui.home.controller import HomeController
from raftviz.ui.shell.hidden_answers import why_verdict_waits
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import SideStory
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.what_if.another_rule import has_stage, story_of_change
from raftviz.ui.teaching.slides.what_if.detours import Detours
from raftviz.ui.tools.experiments.study_page import StudyPage

NO_CLUSTER = "There's no cluster on this slide to experiment with."

_LEAD_US = 40_000
"""A scenario begins this long before its deciding event, which is enough for a round trip."""


def slide_detours(context: AppContext) -> Detours | None:
    """Return the detours of the live slide that a class watches, or None."""
    show = context.get(ClassPlans).show
    is_class = context.get(Activities).current is Activity.CLASS
    return show.detours if is_class and show and has_stage(show) else None


def watch_answer(context: AppContext, question: RaftQuestion, back: Callable[[], object]) -> None:
    """Play from the deciding moment to the outcome. Leaving calls ``back``, or returns to the slide."""
    link, detours = question.link, slide_detours(context)
    assert link is not None
    file = PurePosixPath(link.file)
    changes = (link.place,) if file.suffix == ".md" else ()
    if not detours and (obstacle := why_verdict_waits(context, changes)):
        context.controller.show_status(obstacle)
        return
    context.get(Activities).begin_page()
    if not detours and context.arrangement.situation.is_slide:
        context.controller.show_status(NO_CLUSTER)
    elif file.suffix == ".story":
        name = file.stem.partition("-")[2]
        sliders = typical_study(name)
        positions = sliders.read_positions(TokenStream(tokenize(link.place, 1), 1, 1, 0))
        if detours:
            _play_on_slide(context, detours, question.title, run_study(sliders, positions))
        else:
            _show_sliders(context, name, positions, back)
    else:
        options = detours.slide_options if detours else Options()
        story, stop = _bug_story(link, options) if changes else (_scenario_story(link), 1)
        if detours:
            detours.pause_for_choice()
            detours.tell(story, question.title)
        else:
            context.show_panel(PanelId.CLUSTER)
            bar = AnswerBar(context, question.title, link.claim if changes else "", back)
            context.get(HomeController).opening.connect(bar.player.leave)
            bar.play(story, stop)


def _bug_story(link: WatchLink, options: Options) -> tuple[SideStory, int]:
    """Return the story of a change, and the first stop at which Raft would decide differently."""
    verdict = stored_verdict([link.place])
    assert verdict is not None
    verdict = with_moves(verdict, link.moves)
    story = story_of_change(link.place, verdict, options)
    told = adapted_verdict(verdict, options)[0].story
    assert told is not None
    moves = told.moves[-story.moves :]
    return story, next((stop for stop, move in enumerate(moves, 1) if move.in_raft), 1)


def _scenario_story(link: WatchLink) -> SideStory:
    """Return the part of a scenario that leads to the link's condition, and on to its outcome."""
    run = Session.of_scenario(read_scenario(str(docs_path(link.file))))
    places = filter(None, (link.place, link.outcome))
    conditions = [parse_condition(place, run.history.settings.servers) for place in places]
    states = (
        state
        for branch in run.history.branches
        for state in map(StateCursor(run.history, branch, 0).at, range(len(branch) + 1))
    )
    found = (next(filter(condition.holds, states)) for condition in conditions)
    moments = [Cursor(*state.place, state.time_us) for state in found]
    first, last = moments[0], moments[-1]
    run.restore_cursor(first)
    run.seek(max(0, first.time_us - _LEAD_US))
    # The claim would be false later, so the story gets a branch without the later events.
    cut = Branch(-1, last.branch.name, last.branch, last.count, int(last.time_us))
    stops = [Cursor(cut, stop.count, stop.time_us) for stop in (run.cursor, *moments)]
    checker = run.checker.on_detached_branch(cut, names_causes=False)
    part = ContinuationSession(checker, stops, link.captions, NO_SECRETS)
    return SideStory(part, f"This is part of the scenario “{run.title}”.")


def _play_on_slide(context: AppContext, detours: Detours, title: str, result: StudyResult) -> None:
    """Play the run of one setting, because the page with the sliders would cover the slide."""
    run, study = Session.of_player(result.runner, Checker(result.history)), result.study
    run.spoilers.is_slide = True
    run.seek(study.start_us)
    detours.pause_for_choice()
    detours.show(run, title, f"{result.headline} ({study.positions_text(result.positions)}).")
    context.controller.play()


def _show_sliders(
    context: AppContext, name: str, positions: Positions, back: Callable[[], object]
) -> None:
    def leave() -> None:
        context.hide_panel(PanelId.TRY_A_SETTING)
        back()

    page = context.open_panel(PanelId.TRY_A_SETTING, StudyPage)
    page.choose(name)
    page.sheet.controller.set_positions(positions)
    context.modes.enter(Mode(BACK_TO_ANSWER, page.isVisible, leave))
    context.update_actions()
