"""What must hold while a student plays a shipped lesson. To attach a check, add its class to ``CHECKS``."""

from raftviz.teaching.lessons.markup.pointer_marks import pointers_in
from raftviz.teaching.lessons.model.passages import is_narration
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.model.questions import Question
from raftviz.ui.lesson_check.pointer_check import PointerCheck
from raftviz.ui.teaching.lessons.column.folded_lines import FoldedLine
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointer_holds
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from tests.ui.shell.lesson_layout import corner_of_main_button, sentences_outside_column
from tests.ui.stage.resting.picture_check import faults
from tests.ui.stage.resting.pictures import picture_in
from tests.ui.stage.resting.spoken_check import spoken_faults
from tests.ui.teaching.lessons.walk.lesson_walk import WalkCheck


class StageShowsItsCaption(WalkCheck):
    def at_rest(self, picture):
        if self.window.home.is_shown:
            yield "the home page covers the lesson"
        stage = self.window.stage
        if stage.isVisible() and stage.shows_diagram:
            if not (stage.diagram.sheet and stage.diagram.sheet.is_whole):
                yield "the diagram lacks its beginning"
        elif stage.isVisible():
            seen = picture_in(self.window, picture.name)
            yield from (f"{kind}: {thing} ({seen.caption.phrase})" for kind, thing in faults(seen))


class NothingHiddenIsSpoken(WalkCheck):
    def at_rest(self, _picture):
        if self.window.stage.isVisible():
            yield from spoken_faults(self.window.stage)


class WordsPointAtWhatIsDrawn(WalkCheck):
    def __init__(self, walk):
        super().__init__(walk)
        self._check = PointerCheck(self.window, walk.text)

    def at_rest(self, picture):
        return map(str, self._check.faults_at(picture))

    while_exploring = at_rest

    def at_end(self):
        return map(str, self._check.faults_of_hints())


class WholeTextsHold(WalkCheck):
    """An earlier text that is whole knows its stale links."""

    def at_rest(self, _picture):
        run, page = self.window.lessons.run, self.window.panels["lessons"].view._page
        whole = [line for line in page.findChildren(FoldedLine) if line.is_whole]
        places = [(line, at) for line in whole for at in line.passage_text.blocks]
        for line, at in places:
            block = run.current.block_at(at)
            for link, _ in pointers_in(block.text if is_narration(block) else block.linked_text):
                pointer = read_pointer(link, run.lesson.servers)
                holds = pointer_holds(pointer, self.window.stage, run.session)
                if not holds and link not in line.stale_links:
                    yield f"the text in line {block.line} is whole, but “{link}” is stale"

    while_exploring = at_rest


class StepOpensAtItsTop(WalkCheck):
    def at_opening(self):
        if pixels := self.window.panels["lessons"].view._page.verticalScrollBar().value():
            yield f"the page is scrolled by {pixels} pixels"


class TaskIsInView(WalkCheck):
    def at_opening(self):
        page = self.window.panels["lessons"].view._page
        if (card := page.pinned) is not None:
            last = card.form if isinstance(card, PredictCard) and card.form else card
            bottom = last.mapTo(page.viewport(), last.rect().bottomLeft()).y()
            if bottom >= page.viewport().height():
                yield f"the card ends at {bottom} of {page.viewport().height()} pixels"


class StageKeepsItsSize(WalkCheck):
    """Only the chart of futures takes room from the stage."""

    def __init__(self, walk):
        super().__init__(walk)
        self._sizes = {}

    def at_opening(self):
        has_chart, size = self.window.context.is_panel_shown("futures"), self.window.stage.size()
        if size != (first := self._sizes.setdefault(has_chart, size)):
            yield f"the stage has the size {size.toTuple()} instead of {first.toTuple()}"


class MainButtonStays(WalkCheck):
    """The button stays where it was in the lesson that the window showed before the walk."""

    def __init__(self, walk):
        super().__init__(walk)
        self._corner = corner_of_main_button(self.window)

    def at_opening(self):
        if (corner := corner_of_main_button(self.window)) != self._corner:
            yield f"the button is at {corner} instead of {self._corner}"


class OnlyTheColumnSpeaks(WalkCheck):
    def at_rest(self, _picture):
        return sentences_outside_column(self.window)


class WrongRuleIsAnnounced(WalkCheck):
    """In cases and bug hunts, the wrong rule is the question. A challenge can state it above its moves.

    While a ``{fix}`` tries a rule, a badge would tell that it isn't Raft's.
    """

    def at_rest(self, _picture):
        lesson, stage = self.walk.lesson, self.window.stage
        if self.window.lessons.fixes.player:
            if stage._state.backdrop.bug_words:
                yield "a badge gives away that the chosen rule is wrong"
            return
        if lesson.hides_bug or lesson.wrong_rule or not stage.isVisible():
            return
        moment, step = stage._state.moment, self.window.lessons.run.current.step
        is_asked = step.predictions and "bugs" in moment.secrecy.withheld_by_step
        if moment.variants and not (stage._state.backdrop.bug_words or is_asked):
            yield "no badge tells of the wrong rule: write “show: bugs” in the front matter, and do not hide “bugs”"


class EachTextIsRead(WalkCheck):
    """On the direct way, each paragraph and each explanation is unfolded at some rest."""

    def __init__(self, walk):
        super().__init__(walk)
        self._unread = {
            (number, at): block.line
            for number, step in enumerate(walk.lesson.steps)
            for at, block in enumerate(step.blocks)
            if is_narration(block) or isinstance(block, Question)
        }

    def at_rest(self, picture):
        run = self.window.lessons.run
        for text in run.folding.unfolded if picture.is_direct else ():
            for at in text.blocks:
                self._unread.pop((run.number, at), None)
        return ()

    def at_end(self):
        return (f"the text in line {line} folds unread" for line in self._unread.values())


class StepNeedsAtMostOneContinue(WalkCheck):
    def __init__(self, walk):
        super().__init__(walk)
        self._first_wait = {}

    def at_rest(self, picture):
        run = self.window.lessons.run
        passage = run.current.passage
        if run.passages.waits and self._first_wait.setdefault(picture.step, passage) != passage:
            yield "a second passage waits for a click"


class AllStepsAreStored(WalkCheck):
    def at_end(self):
        if steps := self.walk.stored_steps ^ {*self.walk.lesson.ids.steps}:
            yield f"the stored progress is wrong for the steps {sorted(steps)}"


CHECKS = (
    StageShowsItsCaption,
    NothingHiddenIsSpoken,
    WordsPointAtWhatIsDrawn,
    WholeTextsHold,
    StepOpensAtItsTop,
    TaskIsInView,
    StageKeepsItsSize,
    MainButtonStays,
    OnlyTheColumnSpeaks,
    WrongRuleIsAnnounced,
    EachTextIsRead,
    StepNeedsAtMostOneContinue,
    AllStepsAreStored,
)
