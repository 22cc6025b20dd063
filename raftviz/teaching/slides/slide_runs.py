"""Read and write the directives that describe a slide run.

``{session}`` or ``{recording}`` contains the run, ``{moment}`` says how to show it, and one of ``QUESTIONS``
asks the class.
"""

import contextlib
import copy
import re
from collections import Counter
from collections.abc import Generator, Mapping, Sequence
from fractions import Fraction
from pathlib import Path
from typing import get_args

import attrs

from raftviz.core.scenario.action_grammar import selector_text
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.typed_text import (
    TypedTextError,
    comma_separated,
    duration_us,
    keyword,
    whole_number,
)
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.narration import Narration
from raftviz.core.session.selection import Picked, PickedServer, has_servers_of
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import MessageSelector
from raftviz.core.sim.history import BranchLabel
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, instant_text
from raftviz.files import page_file, scenario_files
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.escapes import escaped
from raftviz.teaching.lessons.model.blocks import DiagramRequest
from raftviz.teaching.lessons.model.panel_names import PANEL_NAMES, panel_id
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.parsing.decision_parser import parse_decision, parse_message
from raftviz.teaching.lessons.parsing.detail_settings import read_details
from raftviz.teaching.lessons.parsing.diagram_settings import DIAGRAM_SETTINGS, read_diagram
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.point_parser import parse_point
from raftviz.teaching.lessons.parsing.question_parser import ALWAYS, parse_question
from raftviz.teaching.lessons.parsing.rewording import without_was
from raftviz.teaching.lessons.sharing.shared_run import (
    QUESTION_US,
    Prediction,
    ShareError,
    predicted,
    sides_of,
    yes_or_no,
)
from raftviz.teaching.slides.class_plan import (
    CASE_NEEDS_LESSON,
    QUESTIONS,
    RUNS,
    SLIDE_RUN_DIRECTIVES,
)
from raftviz.teaching.slides.figure_boxes import BOXES, OVERVIEW, RUNNING, WHOLE
from raftviz.teaching.slides.slide_run_decisions import predicted_decision
from raftviz.teaching.slides.stop_choices import stop_name
from raftviz.teaching.slides.story_steps import STEP_NAME

SETTINGS = (
    "scenario",
    "at",
    "event",
    "to",
    "until",
    "play",
    "panels",
    "select",
    "show",
    "hide",
    "picture",
    "labels",
    "figure",
    "ask",
    *DIAGRAM_SETTINGS,
    "diagram_at",
)

SPEEDS = {"steps": None, "auto": None, "slowly": Fraction(1, 50)}
"""The values of the setting ``play``, with their speeds. None is the automatic speed."""

PICTURES = ("stage", "logs", "figure")
"""The values of the setting ``picture``. A figure shows only the terms of the entries, like the paper."""

FIGURES = (RUNNING, *BOXES, WHOLE, OVERVIEW)
"""The values of the setting ``figure``."""

LONGEST_US = 10 * US_PER_S
"""How long a slide waits for the condition ``until``. This much of a recording is stored after a moment."""

_PICKED = {kind.__name__.removeprefix("Picked").lower(): kind for kind in get_args(Picked)}


@attrs.frozen
class SlideRunDiagram:
    """The diagram of a slide, its beginning, and the names of its stops. Without names, all stops show it."""

    request: DiagramRequest
    start: Cursor
    stops: tuple[str, ...]


@attrs.frozen
class SlideRun:
    """A run whose cursor is at the start of a slide, and how to show this run."""

    session: Session
    start: Cursor
    end: Cursor
    prediction: Prediction | None = None
    play: str = "steps"
    panels: tuple[str, ...] = ()
    selected: Picked | None = None
    comparison: tuple[HistoryCursor | None, bool] = None, False
    """The values of ``Session.compared`` and ``Session.is_right``, which change when a comparison ends."""
    picture: str = "stage"
    """One of ``PICTURES``."""
    labels: tuple[str, ...] = ()
    """The words before the rows of a figure."""
    asks_at_stop: bool = False
    """Whether the setting ``ask`` names a time or the start, and not a bookmark."""
    diagram: SlideRunDiagram | None = None
    selected_messages: tuple[MessageSelector, ...] = ()
    """Each stop selects the first of these messages that is in flight."""
    noted: tuple[Bookmark | BranchLabel, ...] = ()
    """The bookmarks and branches with their private notes, which ``session`` doesn't have."""
    figure: str = ""
    """The box of Figure 2 that the slide shows: one of ``FIGURES``, or an empty text."""
    has_run: bool = True
    """Whether the plan gives a run. Otherwise, the slide has only Figure 2."""


def question_in(directives: Sequence[Directive]) -> Directive | None:
    """Return the directive with the question of a slide, or None."""
    return next(
        (directive for directive in reversed(directives) if directive.name in QUESTIONS),
        None,
    )


def parse_slide_question(
    directive: Directive, servers: int, links: dict[tuple[str, str], int] | None = None
) -> Question:
    """Parse a question directive, and add probable mistakes to ``links``. Raises ScriptError."""
    directive, links = without_was(directive), {} if links is None else links
    if directive.name == "decide":
        question: Question = parse_decision(directive, servers, links, Counter())
    elif not directive.rest:
        raise directive.error(f"write the question after “{{{directive.name}}}”")
    elif directive.name == "point":
        question = parse_point(directive, servers, links, {})
    else:
        question = parse_question(directive, servers, (), "", links)
    return attrs.evolve(
        question,
        paper_text=directive.paper_sentence,
        linked_text=directive.linked_sentence,
        was=directive.was,
    )


def reading_slide_run(
    directives: Sequence[Directive], folder: Path | None
) -> Generator[None, None, SlideRun]:
    """Open the run of a slide in small steps. Raises ScriptError. ``folder`` contains the class plan."""
    _check_names(directives)
    named = {directive.name: directive for directive in directives}
    moment = named.get("moment") or Directive("moment", "", [], directives[0].line)
    settings = moment.settings(SETTINGS)
    if figure_alone := _without_run(directives, moment):
        return figure_alone
    session = yield from _opening(directives, moment, folder)
    session.narration = Narration()  # A slide has the teacher's sentences and stops.
    noted = _take_notes(session)
    session.spoilers.of_slide = read_details(settings, moment.error)

    _seek_start(session, moment)
    start, branch = session.cursor, session.branch
    to_us = (
        _time_us(session, moment, *settings["to"]) if "to" in settings else session.end_of(branch)
    )
    end_us = max(start.time_us, session.simulate_until(to_us))
    is_still = end_us == start.time_us and "to" in settings
    end = start if is_still else Cursor(branch, branch.count_at(end_us), end_us)
    end = end if "to" in settings else _story_end(session) or end
    servers, prediction, asking = session.history.most_servers, None, moment
    try:
        if "until" in settings:
            text, at = settings["until"]
            until = parse_condition(text, servers, moment.line_at(at), 1)
            if until.holds(
                StateCursor(session.history, branch, start.count, start.count, session.checker)
            ):
                raise moment.error(f"“{text}” is already true when the slide starts", at)
            reached = first_position(session, until)
            if reached is None:
                raise moment.error(f"“{text}” never becomes true in this run", at)
            end = reached
        if asked := question_in(directives):
            asking, question = asked, parse_slide_question(asked, servers)
            prediction = _prediction(session, asked_at(session, moment), question)
            if question.is_marked and not question.is_simulated:
                # The class first watches the whole slide.
                last = max(end, prediction.asked, key=lambda cursor: (cursor.count, cursor.time_us))
                prediction = attrs.evolve(prediction, known=last)
            end = max(end, prediction.known, key=lambda cursor: (cursor.count, cursor.time_us))
    except ShareError as error:
        raise asking.error(str(error)) from error
    play, at = settings.get("play", ("steps", 0))
    if keyword(play) not in SPEEDS:
        raise moment.unknown("playback mode", play, SPEEDS, at)
    text, at = settings.get("select", ("", 0))
    names = filter(None, map(str.strip, text.split(","))) if "->" in text else ()
    messages = tuple(parse_message(moment, name, at, servers) for name in names)
    selected = None if messages else _picked(moment, text, at)
    selected = selected if has_servers_of(selected, session.moment.servers) else None
    panels = _panels(moment, *settings.get("panels", ("", 0)))
    labels = tuple(map(str.strip, settings.get("labels", ("", 0))[0].split(",")))
    looks = picture_of([moment]), labels if any(labels) else ()
    asks_at_stop = settings.get("ask", ("", 0))[0] not in (
        "",
        *(as_setting(mark.name) for mark in session.bookmarks),
    )
    return SlideRun(
        session,
        start,
        end,
        prediction,
        keyword(play),
        panels,
        selected,
        (session.compared, session.is_right),
        *looks,
        asks_at_stop,
        _diagram(session, moment, start),
        messages,
        noted,
        _figure(moment),
    )


def _without_run(directives: Sequence[Directive], moment: Directive) -> SlideRun | None:
    """If a slide has nothing but the name of a box of Figure 2, return an empty run for it."""
    figure, settings = _figure(moment), moment.settings(SETTINGS)
    if figure not in ("", RUNNING) and len(directives) == len(settings) == 1:
        empty = Session.of_settings(Settings())
        return SlideRun(empty, empty.cursor, empty.cursor, figure=figure, has_run=False)
    if figure in (WHOLE, OVERVIEW):
        alone = f"“figure: {figure}” fills the slide. Delete its other settings, its run, and its question"
        raise moment.error(alone, settings["figure"][1])
    return None


def _figure(moment: Directive) -> str:
    text, at = moment.settings(SETTINGS).get("figure", ("no", 0))
    names = {name.replace("_", ""): name for name in FIGURES} | {"no": ""}
    if (name := names.get(re.sub(r"[ _-]|rpc$", "", text.lower()))) is None:
        raise moment.error(f"“figure” must be one of these: {', '.join(FIGURES)}", at)
    return name


def _check_names(directives: Sequence[Directive]) -> None:
    for directive in directives:
        if directive.name == "case":
            raise directive.error(CASE_NEEDS_LESSON)
        if directive.name not in SLIDE_RUN_DIRECTIVES:
            raise directive.unknown("directive", directive.name, SLIDE_RUN_DIRECTIVES)


def _diagram(session: Session, moment: Directive, start: Cursor) -> SlideRunDiagram | None:
    settings = moment.settings(SETTINGS)
    marks = {mark.name: Cursor(mark.branch, mark.count, mark.time_us) for mark in session.bookmarks}
    request = read_diagram(moment, settings, marks, session.history.most_servers)
    if request is None or request.is_off:
        return None
    if session.compared is not None:
        raise ScriptError("a comparison can't show a diagram. Delete this line", request.line, 1)
    names = filter(None, comma_separated(settings.get("diagram_at", ("", 0))[0]))
    start = start if request.bookmark is None else marks[request.bookmark]
    return SlideRunDiagram(request, start, tuple(map(stop_name, names)))


def _story_end(session: Session) -> Cursor | None:
    """If the run has played steps, return the position of its last bookmark."""
    marks = [mark for mark in later_bookmarks(session) if mark.is_on(session.branch)]
    if not any(STEP_NAME.fullmatch(mark.name) for mark in marks):
        return None
    return Cursor(session.branch, marks[-1].count, marks[-1].time_us)


def _prediction(session: Session, asked: Cursor, question: Question) -> Prediction:
    if isinstance(question, DecisionQuestion):
        return predicted_decision(session, asked, question)
    return predicted(session, asked, question)


def _take_notes(session: Session) -> tuple[Bookmark | BranchLabel, ...]:
    """Remove the private notes from a slide's run, and return copies of the things that had them."""
    histories = dict.fromkeys(side.history for side in sides_of(session))
    labels = [branch.label for history in histories for branch in history.branches]
    noted: tuple[Bookmark | BranchLabel, ...] = (
        *(attrs.evolve(label) for label in labels if label.note),
        *(mark for mark in session.bookmarks if mark.note),
    )
    session.bookmarks = tuple(attrs.evolve(mark, note="") for mark in session.bookmarks)
    for label in labels:
        label.note = ""
    return noted


def picture_of(directives: Sequence[Directive]) -> str:
    """Return which of the ``PICTURES`` a slide shows. Raises ScriptError."""
    for moment in (directive for directive in directives if directive.name == "moment"):
        text, at = moment.settings(SETTINGS).get("picture", ("stage", 0))
        if keyword(text) not in PICTURES:
            raise moment.error("“picture” must be “stage”, “logs”, or “figure”", at)
        return keyword(text)
    return "stage"


def setting_line(directives: Sequence[Directive], key: str) -> int:
    """Return the line that gives a slide's setting a value, or 0 if there's no readable one."""
    with contextlib.suppress(ScriptError):
        for moment in (directive for directive in directives if directive.name == "moment"):
            text, at = moment.settings(SETTINGS).get(key, ("", 0))
            if text:
                return moment.line_at(at)
    return 0


def later_bookmarks(session: Session) -> list[Bookmark]:
    """Return the bookmarks from the cursor on: those of its branch, and then those of other continuations."""
    here = Bookmark(session.branch, session.count, int(session.time_us), "")
    found = [
        bookmark
        for bookmark in session.bookmarks
        if here.is_on(bookmark.branch)
        and (bookmark.count, bookmark.time_us) >= (here.count, here.time_us)
    ]
    branches = [bookmark.branch for bookmark in found]
    return sorted(
        found,
        key=lambda bookmark: (
            -1 if bookmark.is_on(here.branch) else branches.index(bookmark.branch),
            bookmark.count,
            bookmark.time_us,
        ),
    )


def asked_at(session: Session, moment: Directive) -> Cursor:
    """Return the position of the bookmark or the stop that the setting ``ask`` names, or else the cursor."""
    name, at = moment.settings(SETTINGS).get("ask", ("", 0))
    if not name:
        return session.cursor
    marks = {
        as_setting(bookmark.name): bookmark
        for bookmark in later_bookmarks(session)
        if bookmark.is_on(session.branch)
    }
    if name in marks:
        return Cursor(session.branch, marks[name].count, marks[name].time_us)
    if name == "start":
        return session.cursor
    if not re.fullmatch(r"[\d.]+ ?ms", name):
        raise moment.unknown("bookmark", name, marks, at)
    time_us = _time_us(session, moment, name, at)
    if not session.time_us <= time_us <= session.end_of(session.branch):
        raise moment.error("“ask” must be a time between the start and the end of the run", at)
    return Cursor(session.branch, session.branch.count_at(time_us), time_us)


def first_position(session: Session, until: Condition) -> Cursor | None:
    """Return the first later position at which a condition is true, or None. Raises ShareError."""
    question = attrs.evolve(yes_or_no("", until), within_us=LONGEST_US)
    reached = predicted(session, session.cursor, question)
    return None if reached.correct else reached.known


def _seek_start(session: Session, moment: Directive) -> None:
    """Move to the position that the settings ``at`` and ``event`` describe."""
    settings = moment.settings(SETTINGS)
    if "at" in settings:
        session.seek(session.simulate_until(_time_us(session, moment, *settings["at"])))
    if "event" not in settings:
        return
    text, at = settings["event"]
    branch, time_us, place = session.branch, session.time_us, whole_number(text)
    first = branch.count_at(time_us - 1)
    most = branch.count_at(time_us) - first
    if place is None or not 0 <= place <= most:
        raise moment.error(
            f"expected a number from 0 to {most} (the number of events at this time)", at
        )
    session.restore_cursor(Cursor(branch, first + place, time_us))


def _opening(
    directives: Sequence[Directive], moment: Directive, folder: Path | None
) -> Generator[None, None, Session]:
    runs = [
        (directive.text, [0] * RUNS.index(directive.name))
        for directive in directives
        if directive.name in RUNS
    ]
    name, at = moment.settings(SETTINGS).get("scenario", ("", -1))
    try:
        if name:
            runs = [(scenario_files.read_text(str(_scenario_path(name, folder))), [])]
        if all(
            directive.name == "predict" for directive in directives
        ):  # a question about no special moment
            return Session.of_settings(Settings())
        if not runs:
            raise moment.error("a moment needs either a “scenario: NAME” line or a “{session}”")
        opening = page_file.RunsOpening(name or "this slide's run", runs[:2], is_for_class=True)
        yield from opening.working()
    except scenario_files.UnreadableError as error:
        raise moment.error(str(error), at) from error
    if opening.notice:
        raise moment.error(f"the run has changed. {opening.notice}", at)
    return opening.session


def own_scenario(directives: Sequence[Directive], folder: Path) -> Path | None:
    """Return the scenario of a slide if its file is in ``folder``, beside the class plan."""
    for moment in (directive for directive in directives if directive.name == "moment"):
        with contextlib.suppress(ScriptError, scenario_files.UnreadableError):
            path = _scenario_path(moment.settings(SETTINGS).get("scenario", ("", -1))[0], folder)
            return path if path.parent == folder else None
    return None


def _scenario_path(name: str, folder: Path | None) -> Path:
    """Return a scenario that comes with raftviz or is beside the plan. A plan cannot read other files."""
    stem = name.removesuffix(scenario_files.SUFFIX)
    if folder is not None and re.fullmatch(r"\w[\w .-]{0,100}", stem):
        path = folder / f"{stem}{scenario_files.SUFFIX}"
        if scenario_files.path_exists(str(path)) and path.is_file() and not path.is_symlink():
            return path
    if stem not in (shipped := scenario_files.shipped_scenarios()):
        place = (
            "the class plan's folder"
            if folder
            else "this file. To copy it in, save the file in “Assign homework…”"
        )
        raise scenario_files.UnreadableError(f"the scenario “{name}” isn't in {place}")
    return shipped[stem]


def _time_us(session: Session, moment: Directive, text: str, at: int) -> int:
    """Read a time. If the recording begins after this time, count from the recording's start."""
    try:
        found = duration_us(text)
    except TypedTextError as error:
        raise moment.error(str(error), at) from None
    if found is None:
        raise moment.error("expected a time, such as 350 ms", at)
    begins_us = session.branch.begins_us
    return found if found >= begins_us else begins_us + found


def _panels(moment: Directive, text: str, at: int) -> tuple[str, ...]:
    names = [name for name in comma_separated(text) if name]
    for name in names:
        if panel_id(name) is None:
            raise moment.unknown("panel", name, PANEL_NAMES, at)
    return tuple(filter(None, map(panel_id, names)))


def _picked(moment: Directive, text: str, at: int) -> Picked | None:
    if not text:
        return None
    kind, *numbers = re.sub(r"^s(?=\d)", "server ", keyword(text)).split()
    try:
        picked: Picked = _PICKED[kind](*map(int, numbers))
    except (KeyError, TypeError, ValueError):
        expected = "expected a server, such as S2, or a message, such as RequestVote S4 -> S2"
        raise moment.error(expected, at) from None
    return picked


def picked_text(picked: Picked | None) -> str:
    """Return the value of the setting ``select``, such as ``S2`` or ``entry 2 5 1``."""
    if picked is None:
        return ""
    if isinstance(picked, PickedServer):
        return f"S{picked.id}"
    kind = next(name for name, kind in _PICKED.items() if isinstance(picked, kind))
    return " ".join((kind, *(str(int(number)) for number in attrs.astuple(picked))))


def run_directives(
    session: Session, since_us: int | None = None
) -> Generator[None, None, list[Directive]]:
    """Return the directives that contain a session. Raises UnwritableError.

    If raftviz cannot repeat the events, the directives contain the recorded events around the moment,
    and those from ``since_us`` on.
    """
    session = copy.copy(session)
    session.narration = Narration()  # A slide has its own sentences.
    session.stop_marks, session.changed_pasts = (), set()
    first_us = session.time_us if since_us is None else since_us
    stretches = [_around(side, first_us, session.time_us) for side in sides_of(session)]
    is_whole = all(stretch.history.is_repeatable for stretch in stretches)
    whole, parts = page_file.whole_runs(stretches), page_file.excerpts(stretches, session.title)
    runs = yield from (whole if is_whole else parts)
    return [Directive(RUNS[0 if is_whole else 1], "", run["text"].splitlines(), 0) for run in runs]


def _around(side: HistoryCursor, first_us: int, time_us: int) -> Stretch:
    """Return the events around two times. They include the next event, because a recording ends with an event."""
    branch = side.branch
    if side.at_end and not side.history.is_repeatable:
        side.simulate_next()
    next_us = branch.time_at(min(len(branch), branch.count_at(time_us) + 1))
    end_us = max(next_us, min(side.end_of(branch), time_us + LONGEST_US))
    return Stretch.of_times(side, max(branch.begins_us, min(first_us, end_us) - US_PER_S), end_us)


def position_settings(cursor: Cursor) -> dict[str, str]:
    """Return the settings with which a slide begins at a position."""
    time_us = int(cursor.time_us)
    place = cursor.count - cursor.branch.count_at(time_us - 1)
    is_between = cursor.count < cursor.branch.count_at(time_us)
    return {"at": instant_text(time_us), "event": str(place) if is_between else ""}


def as_setting(text: str) -> str:
    """Return a text as the value of a setting. After a normal space, “#” would begin a comment."""
    return text.replace(" #", "\N{NO-BREAK SPACE}#")


def moment_directive(settings: Mapping[str, str]) -> Directive:
    """Return the directive ``{moment}`` with the settings that are not empty."""
    lines = [f"{key}: {settings[key]}" for key in SETTINGS if settings.get(key)]
    return Directive("moment", "", lines, 0)


def question_directive(question: Question) -> Directive:
    """Return the directive for a marked or suggested question, or for one of ``yes_or_no``."""
    was = [] if question.was is None else [f"was: {escaped(question.was)}"]
    if isinstance(question, DecisionQuestion):
        settings = {
            "message": selector_text(question.message),
            "decision": question.decision_name,
            "within": instant_text(question.within_us) if question.within_us > QUESTION_US else "",
            "because": question.own_because,
            "cause": escaped(question.cause),
        }
        lines = [f"{key}: {value}" for key, value in settings.items() if value]
        return Directive("decide", question.own_question, [*was, *lines], 0)
    if question.is_marked:
        lines = _marked_lines(question)
    elif question.answer is not None:
        lines = [f"answer: {question.answer.text}"]
    else:
        lines = [
            "- [x] Yes",
            "- [ ] No",
            f"check: {question.options[0].condition.text}",
            "shuffle: no",
        ]
    until = [f"until: {question.until.text}"] if question.until else []
    return Directive("predict", escaped(question.question), [*was, *lines, *until], 0)


def _marked_lines(question: Question) -> list[str]:
    lines = []
    for option in question.options:
        about = {"believes": option.belief, "because": option.because}
        more = "".join(f" `{key}: {value}`" for key, value in about.items() if value)
        text = escaped(option.text)
        lines.append(f"- [{'x' if option.condition is ALWAYS else ' '}] {text}{more}")
        if option.was:
            lines.append(f"was: {escaped(option.was)}")
    settings = {
        "because": question.because,
        "shuffle": "" if question.is_shuffled else "no",
        "within": instant_text(question.within_us) if question.is_simulated else "",
        "lesson": question.lesson,
        "id": question.id,
    }
    return lines + [f"{key}: {value}" for key, value in settings.items() if value]
