"""Writes a shared page: one HTML file that plays a run in a browser, without a network.

The page contains no Raft. raftviz lists which symbols are where after each event, and the script in
``ui/teaching/export/web`` only paints them and moves them between two events.
"""

from collections.abc import Generator, Iterator, Sequence
from itertools import islice
from pathlib import Path
from typing import Any

import attrs
from PySide6.QtGui import QFont

from raftviz.core.explain.captions.caption import caption_at
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.event_words.bug_text import title_of
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.properties.properties import FIGURE_3, Violation
from raftviz.core.reference.glossary import plain_meaning
from raftviz.core.reference.variant_pages import description_parts
from raftviz.core.session.auto_pauses import (
    GLANCE_S,
    LEAST_AUTO_PAUSE_S,
    SILENT_AUTO_PAUSE_S,
    WORDS_PER_S,
    AutoPause,
)
from raftviz.core.session.auto_speed import speed_changes
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.caption_event import CAPTION_STAYS_S
from raftviz.core.session.milestones import Priority
from raftviz.core.session.notability import Notability
from raftviz.core.session.playback import SPEEDS, speed_text
from raftviz.core.session.session import Session
from raftviz.core.session.stop_context import NO_STOP_CONTEXT
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.details import Detail
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import UP
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.files import page_file
from raftviz.files.export_marks import TextMark
from raftviz.files.session_writer import UnwritableError
from raftviz.raft.sentences import capitalized
from raftviz.raft.variants import known_variant
from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.sharing.lesson_parts import PagePart, glossary_of
from raftviz.teaching.lessons.sharing.shared_run import (
    CaptionedStop,
    OfferedRules,
    Prediction,
    SharedRun,
    ShareError,
)
from raftviz.teaching.slides.talk_page import adding_talk_stops
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Drawing
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.help import legend_samples, ring_samples
from raftviz.ui.help.diagram_samples import DiagramSample
from raftviz.ui.help.legend_model import LEGEND, LegendRow
from raftviz.ui.help.legend_panel import paint_timeline_sample
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.motion.director import TOO_FAST
from raftviz.ui.stage.motion.gestures import AT_REST, SHRINK_MS
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.timeline.scene import TimelinePicture
from raftviz.ui.teaching.export.chart_tracks import timelines
from raftviz.ui.teaching.export.drawings import Drawings, Table, ValueTrack
from raftviz.ui.teaching.export.page_html import page_html, text_tree
from raftviz.ui.teaching.export.page_panels import PagePanels
from raftviz.ui.teaching.export.passage_data import passages_of, place_in
from raftviz.ui.teaching.export.pause_tracks import PauseTracks
from raftviz.ui.teaching.export.sentence_tracks import SentenceTracks
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols
from raftviz.ui.teaching.export.stage_pictures import StagePictures
from raftviz.ui.teaching.export.stage_tracks import StageTracks
from raftviz.ui.teaching.export.staged_diagrams import sheet_tracks

# Only lessons have stories, cases and sliders. Their modules import much of the window, which is slow.
# ruff: noqa: PLC0415

MAX_SYMBOLS = 170_000
"""The maximum number of different symbols in a page. With its motions, each command needs about 25."""

STAGE, COMPARED_STAGE = (900, 410), (760, 400)
"""The size of the stage of one run, and of each side of a comparison. A page scales it to the screen."""

TEXT_SCALE = 1.2
"""The text size in the ring of one run. With it, the labels are still readable on a phone."""

_SCRIPTS = "motion", "passages", "picture_answers", "picture_stage", "wrong_decision", "case", "fix"

_AT_A_TIME = 250
"""The number of events that the ring, the logs or the sentences read before the window can respond again.

Each of them reads many events in a row, so that its code and its data stay in the processor's cache.
"""

_OF_TIMELINE = frozenset({"band:follower", "band:candidate", "band:leader", "act"})
"""The ids of the symbols that the legend explains for each timeline."""

_OF_DETAILS: dict[Detail, set[str]] = {
    "terms": {"term"},
    "timers": {"timer:election"},
    "roles": {"role:follower", "role:candidate", "role:leader"},
    "commits": {"cell:untold", "cell:uncommitted"},
}
"""The symbols that the legend omits as long as a lesson hides a detail."""


class PageExport:
    """Writes a page in small steps. The page has a slide for each run."""

    def __init__(self, title: str, runs: Sequence[SharedRun], path: Path) -> None:
        self.progress = 0.0
        """The finished part of the export, from 0 to 1."""
        self._title, self._runs, self._path = title, runs, path
        self._share = 0.9 / sum(len(stretch) + 1 for run in runs for stretch in _stretches(run))
        self._drawings, self._texts = Drawings(), Table("")
        self._kinds: list[set[str]] = []
        """The ids of the symbols that the legend explains for each slide."""
        self._family = QFont().family()
        self._diagram = ShapeSymbols(self._drawings, self._family)
        self._pictures = StagePictures(self._drawings)
        self._charts = self._pictures.charts

    def working(self) -> Generator[None, None, None]:
        """Write the file. Raises OSError or ShareError. If the export does not finish, no file changes."""
        slides, first = [], next((run for run in self._runs if run.has_cluster), self._runs[0])
        for run in self._runs:
            self._kinds.append({*_OF_TIMELINE} if PagePart.TIMELINE in run.parts else set())
            shown = yield from adding_talk_stops(_with_slider_pictures(run))
            slides += [(yield from self._slide(shown, _bookmarks(run)))]
        try:
            whole = page_file.whole_runs(first.stretches)
            part = page_file.excerpts(first.stretches, first.title)
            embedded = yield from whole if first.is_whole else part
        except UnwritableError as error:
            raise ShareError(str(error)) from error
        glossary = glossary_of(text for run in self._runs for text in run.texts)
        data = {
            "slides": slides,
            "legend": [*self._legend()],
            "glossary": [(entry.word, plain_meaning(entry)) for entry in glossary],
            "texts": self._texts.rows,
            "speeds": [(speed_text(speed), float(speed)) for speed in SPEEDS],
            "levels": {level.name: level.value for level in Notability},
            "hold": CAPTION_STAYS_S,
            "reading": (WORDS_PER_S, GLANCE_S, LEAST_AUTO_PAUSE_S, SILENT_AUTO_PAUSE_S),
            "motion": {"rest": AT_REST._asdict(), "shrink": SHRINK_MS, "tooFast": float(TOO_FAST)},
            "plainWeight": Priority.DETAIL,
            **self._pictures.data,
        }
        runs = {"version": page_file.VERSION, "runs": embedded}
        html = page_html("page", self._title, *_SCRIPTS, data=data, runs=runs).decode()
        write_atomically(self._path, TextMark.PAGE.add_to(html))
        self.progress = 1.0

    def _slide(
        self, run: SharedRun, bookmarks: Sequence[Sequence[Bookmark]]
    ) -> Generator[None, None, dict[str, object]]:
        """Return a slide. Each of its choices is a slide, too, which begins at its fork."""
        stretches = (run.played.stretch,) if run.played else run.stretches
        first, panes, forks = stretches[0], [], []
        for fork in run.played.forks if run.played else ():
            choices = []
            for choice in fork.choices:
                chosen = attrs.evolve(run, passages=(), stops=(), played=choice)
                choices.append((choice.label, (yield from self._slide(chosen, bookmarks))))
            place = place_in(first, fork.position)
            forks.append({"at": place, "label": fork.label, "choices": choices})
        for stretch, known in zip(stretches, bookmarks, strict=True):
            marks = [bookmark for bookmark in known if _contains(stretch, bookmark)]
            pane = yield from self._pane(
                run, stretch, sorted(marks, key=lambda bookmark: bookmark.time_us)
            )
            label = stretch.branch.label
            name = label.name if len(run.stretches) > 1 else ""
            note = label.caption if run.shows_notes else ""
            panes.append({**pane, "name": name, "note": note})
        start_us, end_us = int(first.start.time_us), int(first.end.time_us)
        speeds, times = [], _session(run).history.times
        auto_pauses = (
            set[AutoPause]() if len(stretches) == 1 and first.cursor.can_auto_pause else None
        )
        for time_us, speed in speed_changes(stretches, auto_pauses):
            speeds += [round(time_us) - start_us, float(f"{speed:.3g}")]
            yield
        stories, own_view = {}, {}
        for at, passage in enumerate(run.passages):
            if isinstance(passage, Prediction):
                from raftviz.ui.teaching.export.story_pictures import wrong_decisions

                stories[at] = yield from wrong_decisions(
                    self._pictures, _session(run), passage, run.secrecy.shown_details
                )
            elif isinstance(passage, OfferedRules):
                from raftviz.ui.teaching.export.fix_pictures import prepared_fix

                fix = prepared_fix(self._pictures, _session(run), passage.fix, passage.attack)
                own_view["fix"] = (yield from fix) | _texts_around(run, at)
        if run.case_end:
            own_view["case"] = yield from self._case(run, run.case_end)
        return {
            "title": run.title,
            "start": start_us + (times.start_us if times.day_us is None else times.day_us),
            "clock": None if times.unit else len(times.number(0)),
            "duration": end_us - start_us,
            "auto": speeds,
            "holds": None if auto_pauses is None else _places_of_auto_pauses(first, auto_pauses),
            "panes": panes,
            "hasCluster": run.has_cluster,
            "shows": {part.value: part in run.parts for part in PagePart},
            "forks": forks,
            "passages": [] if own_view else [*passages_of(run, first, stories)],
            "stops": [
                self._stop(stop, first, is_compared=len(stretches) > 1) for stop in run.stops
            ],
            **own_view,
            "lesson": run.lesson,
            "hasSliders": run.study is not None,
            "proof": [text_tree(line, {}) for line in run.proof],
        }

    def _stop(
        self, stop: CaptionedStop, stretch: Stretch, *, is_compared: bool
    ) -> dict[str, object]:
        """Return a stop of a talk. In a comparison, it can belong to the other side than ``stretch``."""
        position, branch = stop.position, stretch.branch
        if is_compared and branch is not position.branch:
            position = Cursor(branch, branch.count_at(int(position.time_us)), position.time_us)
        return {
            "at": place_in(stretch, position),
            "sentence": self._texts.number(stop.caption),
            "followsQuestion": stop.follows_question,
        }

    def _case(self, run: SharedRun, end: Moment) -> Generator[None, None, dict[str, object]]:
        """Return the case of a step, with the texts before and after it."""
        from raftviz.ui.teaching.export.case_pictures import prepared_case

        (prediction,) = (passage for passage in run.passages if isinstance(passage, Prediction))
        case, at = prediction.question, run.passages.index(prediction)
        assert isinstance(case, CaseQuestion)
        panels = PagePanels(self._charts, _session(run), run.panels)
        data = yield from prepared_case(self._pictures, _session(run), case, end, panels)
        because = text_tree(case.because, run.pictures)
        return {**data, "because": because, **_texts_around(run, at)}

    def _pane(
        self, run: SharedRun, stretch: Stretch, marks: Sequence[Bookmark]
    ) -> Generator[None, None, dict[str, object]]:
        """Return everything that the page shows about one branch."""
        start = stretch.start
        violations = stretch.violations
        size, text_scale = (STAGE, TEXT_SCALE) if len(run.stretches) == 1 else (COMPARED_STAGE, 1.0)
        stage = StageTracks(self._drawings, self._family, stretch, stage_layout(size), text_scale)
        stage.has_bug_badge = PagePart.BUG_BADGE in run.parts
        stage.is_quiet = bool(run.lesson)
        sentences = SentenceTracks(
            self._texts, stretch, tells_significant_events=run.tells_significant_events
        )
        pauses = PauseTracks(self._drawings, self._family, stretch, stage_layout(size), text_scale)
        chapters: list[tuple[Any, ...]] = [
            (*place_in(stretch, bookmark), bookmark.name, bookmark.caption, "bookmark")
            for bookmark in marks
        ]
        by_count: dict[int, list[Violation]] = {}
        for violation in violations:
            by_count.setdefault(max(start.count, violation.event + 1), []).append(violation)
        cards = [*_violation_cards(stretch, run.secrecy)]
        harms = {card["at"][0] + start.count for card in cards}
        moments, rests = run.moments(stretch), {}
        while batch := [*islice(moments, _AT_A_TIME)]:
            states = yield from stage.observing(batch, by_count)
            yield
            sentences.prepare(batch, by_count)
            for moment, shown in zip(batch, states, strict=True):
                violated = by_count.get(moment.count, ())
                leads = any(
                    state.role == "leader" and state.status is UP for state in shown.servers
                )
                follow = all(
                    host.server.leader_id for host in shown.all_hosts.values() if host.is_up
                )
                told = sentences.observe(
                    moment.count - start.count,
                    moment,
                    violated,
                    lacks_leader=not leads,
                    all_follow=follow,
                )
                if run.tells_significant_events:
                    pauses.observe(
                        shown, told, *stage.observed_subjects[moment.count], sentences.wave
                    )
                    if sentences.wave:
                        subject = sentences.wave.subject.shown_at(moment)
                        stage.diagram.messages.observe_wave(subject, shown)
                if (context := run.stop_context_at(moment, stretch)) or moment.count in harms:
                    caption = caption_at(
                        moment, stretch.cursor.milestones, context or NO_STOP_CONTEXT
                    )
                    rests[moment.count - start.count] = sentences.rest(caption) | stage.rest(
                        caption.subject, shown
                    )
            self._check_size()
            self.progress = min(0.9, self.progress + len(batch) * self._share)
            yield
        hidden = (_OF_DETAILS[detail] for detail in _OF_DETAILS.keys() - run.secrecy.shown_details)
        self._kinds[-1] |= stage.kinds.difference(*hidden)
        for line in sentences.chronicle(run.secrecy):
            place = place_in(stretch, stretch.moment(line.number + 1))
            chapters.append((*place, line.text, line.note, "term" if line.is_heading else "event"))
        # A counterexample has a bookmark with the title of its violation.
        titles = {card["title"] for card in cards}
        chapters = [chapter for chapter in chapters if chapter[2] not in titles]
        chapters += [
            (*card["at"], card["title"], card["reasons"][0], "violation") for card in cards
        ]
        has_timeline = PagePart.TIMELINE in run.parts
        charts = (yield from timelines(self._charts, stretch, marks, run)) if has_timeline else []
        has_sheets = run.diagrams and stretch is run.stretches[0]
        sheets = (
            {"sheets": (yield from sheet_tracks(self._drawings, run, size))} if has_sheets else {}
        )
        return {
            **sentences.data,
            **stage.data,
            **(pauses.data if run.tells_significant_events else {}),
            "rests": rests,
            "captions": sentences.captions() if run.shows_notes else [],
            **sheets,
            "panels": (yield from self._panels(run, stretch)),
            "timelines": charts,
            "chapters": sorted(chapters, key=lambda chapter: chapter[:2]),
            "violations": cards,
            "bugs": [*_bugs(stretch.moment(stretch.end.count))]
            if PagePart.BUGS in run.parts
            else [],
        }

    def _panels(self, run: SharedRun, stretch: Stretch) -> Generator[None, None, ValueTrack]:
        if not run.panels:
            return ValueTrack()
        panels, track = PagePanels(self._charts, stretch.cursor, run.panels), ValueTrack()
        for moment in run.moments(stretch):
            is_at_rest = run.stop_context_at(moment, stretch) is not None
            track.observe(
                moment.count - stretch.start.count, panels.at(moment, is_at_rest=is_at_rest)
            )
            yield
        return track

    def _check_size(self) -> None:
        if len(self._drawings) > MAX_SYMBOLS:
            raise ShareError(
                "this run has too many different commands to fit on a page; choose a shorter time range"
            )

    def _legend(self) -> Iterator[object]:
        """Yield each row with its group and its symbol, after the index of the first slide that needs it."""
        box, group = Box(0, 0, ring_samples.WIDTH, ring_samples.HEIGHT), ""
        for row in LEGEND:
            if not isinstance(row, LegendRow):
                group = row
            elif slides := [at for at, kinds in enumerate(self._kinds) if kinds & {*row.kinds}]:
                sample = row.sample
                assert not isinstance(sample, DiagramSample)  # No slide asks for these rows.
                if isinstance(sample, ClusterPicture):
                    spots = [*map(self._diagram.spot, shapes.whole(sample))]
                else:
                    spots = [(self._chart_sample(sample, box), 0, 0)]
                yield slides[0], group, row.title, row.words, spots, box[2:]

    def _chart_sample(self, sample: legend_samples.LogsSample | TimelinePicture, box: Box) -> int:
        if isinstance(sample, TimelinePicture):
            return self._charts.number(
                id(sample), box, lambda p, style: paint_timeline_sample(p, sample, style)
            )
        typeface = QtTypeface(self._charts.style.font.family())

        def draw(theme: Theme) -> Drawing:
            for piece in sample:
                yield from draw_look(piece.look, piece.box, theme, typeface)

        return self._drawings.symbol(id(sample), box, draw)


def _with_slider_pictures(run: SharedRun) -> SharedRun:
    if run.study is None:
        return run
    from raftviz.ui.teaching.lessons.handouts.slider_pictures import prepared_pictures

    return attrs.evolve(run, pictures={**run.pictures, **prepared_pictures(run.study)})


def _texts_around(run: SharedRun, at: int) -> dict[str, object]:
    """Return the texts before and after the passage with this index."""
    before, after = (
        [text_tree(text, run.pictures) for text in passages if isinstance(text, str)]
        for passages in (run.passages[:at], run.passages[at:])
    )
    return {"before": before, "after": after}


def _session(run: SharedRun) -> Session:
    return next(stretch.cursor for stretch in run.stretches if isinstance(stretch.cursor, Session))


def _bookmarks(run: SharedRun) -> list[Sequence[Bookmark]]:
    """Return the bookmarks that the page can show for each stretch."""
    owners = (
        stretch.cursor if isinstance(stretch.cursor, Session) else _session(run)
        for stretch in run.stretches
    )
    return [owner.bookmarks if run.shows_notes else () for owner in owners]


def _stretches(run: SharedRun) -> Sequence[Stretch]:
    """Return all stretches that the page can play."""
    return [*run.played.all_stretches()] if run.played else run.stretches


def _contains(stretch: Stretch, mark: Bookmark) -> bool:
    start, end = stretch.start, stretch.end
    is_inside = (
        start.count <= mark.count <= end.count and start.time_us <= mark.time_us <= end.time_us
    )
    return is_inside and mark.is_on(stretch.branch)


def _places_of_auto_pauses(stretch: Stretch, auto_pauses: set[AutoPause]) -> list[tuple[int, int]]:
    start = stretch.start
    return [
        (auto_pause.count - start.count, int(auto_pause.time_us) - int(start.time_us))
        for auto_pause in sorted(auto_pauses)
        if start.count < auto_pause.count <= stretch.end.count
    ]


def _cause_link(stretch: Stretch, number: int, moment: Moment) -> tuple[str | int, ...]:
    """Return what an event has done, and its place if the page contains it."""
    words = shown_text(capitalized(outcome(moment.branch[number], moment.naming)), moment)
    if number < stretch.start.count:
        return (words,)
    return words, *place_in(stretch, stretch.moment(number + 1))


def _violation_cards(stretch: Stretch, secrecy: Secrecy) -> Iterator[dict[str, Any]]:
    """Yield the explanation of the first violation of each property."""
    first = {violation.property.name: violation for violation in reversed(stretch.violations)}
    firsts = sorted(first.values(), key=lambda violation: violation.event)
    for violation in firsts:
        moment = stretch.moment(violation.event + 1)
        causes = [
            _cause_link(stretch, number, moment)
            for number in (violation.earlier, violation.event)
            if number >= 0
        ]
        title, guarantee = violation.heading, violation.property
        reasons = [
            shown_text(violation.account, moment),
            f"{shown_text(guarantee.meaning, moment)} ({guarantee.section})",
        ]
        if secrecy.precedes_terms:
            secret = stretch.moment(moment.count, secrecy)
            title = f"{secrecy.property_name(violation.property.title)} is violated"
            reasons, causes = [shown_text(violation.account, secret)], []
        yield {
            "at": place_in(stretch, moment),
            "title": title,
            "reasons": reasons,
            "causes": causes,
            # Other properties are often violated at once, as the first signs of a bug.
            "stops": violation.property in FIGURE_3 or violation is firsts[-1],
        }


def _bugs(moment: Moment) -> Iterator[tuple[str, ...]]:
    """Yield the title of each enabled bug that no lesson hides, the correct behavior, the mistake and its effect."""
    for variant in filter(None, map(known_variant, moment.named_variants)):
        if not variant.is_figure_2:
            yield title_of(variant.name), *description_parts(variant)
