"""Choose the box of Figure 2 that a slide shows, and the lines in it that a server just ran.

*Rules for Servers* is too long for a projector, so each of its headings counts as a box.
"""

from collections.abc import Mapping
from itertools import chain
from string import ascii_lowercase

import attrs

from raftviz.core.explain.captions.caption import Caption
from raftviz.core.explain.trace.line import Mark, TraceLine
from raftviz.core.explain.trace.step_trace import DEFINED_BY, StepTrace, step_trace
from raftviz.core.reference.rulebook import CHAPTER_OF, CHAPTERS, RULES, Chapter, FigureBox, Rule
from raftviz.core.sim.history import Moment
from raftviz.raft.server import Candidate, Leader
from raftviz.teaching.lessons.model.paper_text import rule_item

Chapters = tuple[Chapter, ...]


def _chapters(box: FigureBox) -> Chapters:
    return tuple(chapter for chapter in CHAPTERS if chapter.box is box)


_ALL_SERVERS, _FOLLOWERS, _CANDIDATES, _LEADERS = _chapters(FigureBox.SERVERS)

BOXES: Mapping[str, Chapters] = {
    "state": _chapters(FigureBox.STATE),
    "append_entries": _chapters(FigureBox.APPEND_ENTRIES),
    "request_vote": _chapters(FigureBox.REQUEST_VOTE),
    "all_servers": (_ALL_SERVERS,),
    "followers": (_FOLLOWERS,),
    "candidates": (_CANDIDATES,),
    "leaders": (_LEADERS,),
}
"""The boxes, by the names that a plan uses."""

RUNNING, WHOLE, OVERVIEW = "yes", "all", "overview"
"""The other values of the setting ``figure``: the box that's running, each box in turn, and all at once."""

VARIABLES: Mapping[str, str] = {rule: name for name, rule in DEFINED_BY.items()} | {"log": "log[]"}
"""The paper's name for the variable that a line defines, by the id of the rule."""

SENTENCES: Mapping[str, str] = {
    "state": "What each server stores, on disk and in memory.",
    "append_entries": "A leader sends AppendEntries to replicate entries, and as its heartbeat.",
    "request_vote": "A candidate sends RequestVote to collect votes.",
    "all_servers": "These rules apply to every server, whatever its role.",
    "followers": "A follower only responds, until its timer runs out.",
    "candidates": "A candidate wins, follows the winner, or tries again.",
    "leaders": "A leader appends commands, replicates them, and decides what's committed.",
    OVERVIEW: "These rules elect a leader and keep the logs identical.",
}
"""What a slide without a cluster says below each box."""


@attrs.frozen
class ShownBox:
    """A box, and the ``lines`` that a server just ran. ``status`` names the server."""

    chapters: Chapters
    status: str = ""
    lines: Mapping[str, str] = attrs.field(factory=dict)
    """This run's values, by the id of the rule."""
    deciding: str = ""
    is_whole: bool = False
    """Whether the box keeps all its words, even if its text then gets small."""

    @classmethod
    def whole(cls, name: str) -> "ShownBox":
        """Return the box with this name for a slide that shows nothing else."""
        boxes = BOXES.values() if name == OVERVIEW else (BOXES[name],)
        return cls(tuple(chain(*boxes)), is_whole=True)

    @property
    def is_overview(self) -> bool:
        """Whether this is the whole figure at once, with only the titles of its lines."""
        return self.is_whole and self.chapters not in BOXES.values()

    @property
    def title(self) -> str:
        """The title bar."""
        return "Figure 2" if self.is_overview else f"Figure 2: {self.chapters[0].box}"

    @property
    def source(self) -> str:
        """Where students find these rules in the paper."""
        cited = (rule.section.split(", ") for it in self.chapters for rule in it.rules)
        sections = sorted({section[:4] for section in chain(*cited) if section.startswith("§5.")})
        span = "–".join(dict.fromkeys(sections[:1] + sections[-1:]))
        return f"From the paper, in other words ({span})"


def step_number(rule: Rule) -> str:
    """Return the number of a line. The parts of one step get letters, such as “2b”."""
    parts = [other.id for other in CHAPTER_OF[rule.id].rules if other.number == rule.number]
    if rule.number and len(parts) > 1:
        return rule.number + ascii_lowercase[parts.index(rule.id)]
    return rule.number


def hides_figure(moment: Moment) -> bool:
    """Return whether Raft's rules could answer an open question, even without marks."""
    secrecy = moment.secrecy
    is_about_rules = (
        secrecy.hides_reasoning or secrecy.hides_rafts_rules or secrecy.hides_changed_rules
    )
    return secrecy.hides_conclusions or secrecy.hides_cards or is_about_rules


def box_at(moment: Moment, caption: Caption, name: str = RUNNING, selected: int = 0) -> ShownBox:
    """Return the box with this name, or else the one whose line decided the step that the caption tells.

    If that step has no line to mark, the lines are those that sent a client's response, or else the newest
    message in flight.
    """
    moment = attrs.evolve(moment, secrecy=moment.secrecy.for_figure_box)
    told = moment.count - 1 if caption.event is None else caption.event
    box = _marked_box(moment, step_trace(moment, told, caption.wave, selected), name)
    if not box.lines and told >= 0 and (record := moment.branch[told]).part < 0 <= record.cause:
        box = _marked_box(moment, step_trace(moment, record.cause, None, selected), name)
    senders = [it.source for it in moment.state.flights.values() if it.source in moment.state.hosts]
    if box.lines or not senders:
        return box
    trace = step_trace(moment, told, caption.wave, senders[-1], looks_back=True)
    return _marked_box(moment, trace, name)


def _marked_box(moment: Moment, trace: StepTrace | None, name: str) -> ShownBox:
    host = moment.state.hosts.get(trace.server) if trace else None
    # A crash has the line about restarts, which the server hasn't run yet.
    group = trace.groups[trace.main_group] if trace and host and host.is_up else ()
    ran = [line for line in group if line.rule and (line.mark is not Mark.IDLE or line.change)]
    deciding = trace.deciding if trace and trace.deciding in ran else None
    candidates = (_box_of(line) for line in (deciding, *ran) if line)
    chapters = BOXES.get(name) or next(filter(None, candidates), None) or _box_of_roles(moment)
    if deciding and name == RUNNING and not _box_of(deciding):
        chapters += (Chapter(FigureBox.BEYOND, FigureBox.BEYOND, (RULES[deciding.rule],)),)
    ids = {rule.id for chapter in chapters for rule in chapter.rules}
    lines = {
        line.rule: _values(line, moment) for line in (*ran, deciding) if line and line.rule in ids
    }
    if trace is None or not lines:
        return ShownBox(chapters)
    status = f"{moment.naming.name(trace.server)} just ran the marked lines."
    return ShownBox(chapters, status, lines, deciding.rule if deciding else "")


def _box_of(line: TraceLine) -> Chapters | None:
    return next((box for box in BOXES.values() if CHAPTER_OF[line.rule] in box), None)


def _box_of_roles(moment: Moment) -> Chapters:
    """Return the rules that will probably run next."""
    roles = {type(host.server.role) for host in moment.state.hosts.values() if host.is_up}
    if Candidate in roles:
        return (_CANDIDATES,)
    return (_LEADERS,) if Leader in roles else (_FOLLOWERS,)


def _values(line: TraceLine, moment: Moment) -> str:
    """Return what a line compared and set. The picture shows the messages."""
    values = attrs.evolve(line, messages=[]).summary(moment.naming)
    return f"Changed: {line.change}. {values}" if line.change else values


def box_markdown(box: ShownBox) -> str:
    """Return all lines of a box for a handout or a web page."""
    parts = [f"**{box.title}**", box.source]
    for chapter in (chapter for chapter in box.chapters if chapter.box is not FigureBox.BEYOND):
        rules = (attrs.evolve(it.for_beginners, number=step_number(it)) for it in chapter.rules)
        heading = chapter.title if box.is_overview else chapter.heading
        parts += f"*{heading}*", "\n".join(map(rule_item, rules))
    return "\n\n".join(parts)
