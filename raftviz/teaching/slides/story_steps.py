"""Find the steps of a played run, and a sentence for each. A slide stores them as bookmarks with notes."""

import re
from collections.abc import Generator, Iterator
from itertools import chain, pairwise, zip_longest

import attrs

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.captions.caption import caption_at, event_caption, state_caption
from raftviz.core.explain.event_words.action_text import ACTION_LABEL
from raftviz.core.explain.event_words.change_text import TIMING, ChangeText
from raftviz.core.explain.events.milestone_text import milestone_words
from raftviz.core.explain.moves.titles import played_title
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.detour import Detour
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority
from raftviz.core.session.moves import PlayedMove, is_within_move, last_move, rests
from raftviz.core.session.own_commands import own_request
from raftviz.core.session.session import Session
from raftviz.core.session.significance import after_main_event, ends_fine_step
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.types import (
    Compact,
    ExchangeMove,
    MessageAction,
    Request,
    Wake,
    Whiteboard,
)
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.fault_reasons import RESTART
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.secrecy.sources import of_slide
from raftviz.core.sim.staging import Staging
from raftviz.raft.extensions.reasons import LEAVE_CLUSTER
from raftviz.raft.sentences import Phrase, Text, as_phrase, paragraph, say
from raftviz.teaching.slides.story_outline import outcomes, steps_down, user_actions

MOST_STEPS = 200

STEP_NAME = re.compile(r"story step \d+")
"""The name of a bookmark whose caption raftviz has written, and can rewrite."""


def slide_moment(session: Session, cursor: Cursor) -> Moment:
    """Return a position as a slide without a question shows it."""
    secrecy, staging = of_slide(session.spoilers.details), Staging(is_slide=True)
    return Moment(
        session.history, cursor.branch, cursor.count, int(cursor.time_us), secrecy, staging
    )


def story_start(session: Session) -> Cursor:
    """Return the position before the user's first action, or else the start of the run or the what-if."""
    branch, start = session.branch, session.second_cursor()
    start.go_to_start()
    first = min(session.count, session.first_count if isinstance(session, Detour) else start.count)
    numbers = sorted(branch.act_numbers(first, session.count))
    own = [number for number in numbers if not _is_prepared(session, number)]
    for number in own or numbers:
        event = branch[number].event
        if isinstance(event, ActionPerformed) and not (
            event.note or isinstance(event.act, Whiteboard)
        ):
            return Cursor(branch, number, branch.latest_us(number))
    return Cursor(branch, first, branch.time_at(first))


def _is_prepared(session: Session, number: int) -> bool:
    """Return whether an event belongs to the setup. The user can go back into it, and act there."""
    end, branch = session.prepared_until, session.branch
    if end is None or number >= end.count:
        return False
    return Bookmark(branch, number + 1, branch.time_at(number + 1), "").is_on(end.branch)


def finding_steps(
    session: Session, start: Cursor, end: Cursor
) -> Generator[None, None, tuple[list[Cursor], set[int]]]:
    """Return both positions with the steps between them, and the counts of the steps that tell the story.

    Of more than ``MOST_STEPS``, return those of the story and the nearest others.
    """
    branch, last = end.branch, slide_moment(session, end)
    harms = {harm.event + 1 for harm in session.checker.violations_at(branch, end.count)}
    told = yield from outlining(session, start, end)
    outline = sorted({start.count, *told, end.count})[-MOST_STEPS:]
    gaps: list[range] = []
    for before, after in pairwise(outline):
        middle = (before + after) // 2
        gaps += range(before + 1, middle + 1), range(after - 1, middle, -1)
    found = {*outline}
    for count in filter(None, chain.from_iterable(zip_longest(*gaps))):
        if len(found) == MOST_STEPS:
            break
        moment = moment_after(last, count)
        # The end of a disk write tells its cause, which can have a step already.
        if not is_within_move(moment) and (
            count in harms
            or (ends_fine_step(moment) and after_main_event(moment).count not in outline[1:])
        ):
            found.add(count)
        yield
    ends = {start.count: start, end.count: end}
    steps = [ends.get(at) or Cursor(branch, at, branch.time_at(at)) for at in sorted(found)]
    return steps, {*outline}


def outlining(session: Session, start: Cursor, end: Cursor) -> Generator[None, None, set[int]]:
    """Return the counts of the steps between two positions that show an action or an outcome."""
    branch, last = end.branch, slide_moment(session, end)
    while not session.milestones.is_near(branch, end.count):
        session.milestones.read_on(branch)
        yield
    actions = user_actions(branch, start.count, end.count)
    results = outcomes(branch, session.milestones.between(branch, start.count, end.count), actions)
    found = set[int]()
    for number in {*actions, *results}:
        later = (moment_after(last, count) for count in range(number + 1, end.count))
        step = next((at for at in later if not is_within_move(at) and ends_fine_step(at)), last)
        has_clock = not moment_after(last, number + 1).network.is_whiteboard
        # A step shows all events during a disk write, and tells one. Each result needs its own picture.
        is_told = after_main_event(step).count == number + 1
        is_alone = is_told and results.isdisjoint(range(number + 1, step.count))
        found.add(number + 1 if has_clock and number in results and not is_alone else step.count)
        yield
    return found


def step_sentence(
    session: Session, cursor: Cursor, *, is_before_vote: bool = False, is_brief: bool = False
) -> str:
    """Return what has happened in a step. Before a vote, give no reason and no conclusion.

    With ``is_brief``, leave out how long a request took, what a restarted server will apply, and the reasons
    that are about no-ops. Instead, tell what a server has caught up on.
    """
    text = _step_text(session, slide_moment(session, cursor), is_before_vote=is_before_vote)
    phrase = as_phrase(text)
    if is_brief and (timing := next((it for it in phrase.walk() if it.kind == TIMING), None)):
        phrase = phrase.replaced(timing, "")
    told = (
        session.milestones.at(cursor.branch, cursor.count - 1)
        if is_brief and cursor.count
        else None
    )
    if (
        told and told.kind is MilestoneKind.COMMIT and _commits_no_op(cursor.branch[told.number])
    ) or (told and cursor.branch[told.number].has(RESTART)):
        phrase = phrase.items[0]
    elif told and told.kind is MilestoneKind.CATCH_UP:
        phrase = _with_catch_up(phrase, told, slide_moment(session, cursor))
    label = next((part for part in phrase.walk() if part == ACTION_LABEL), ACTION_LABEL)
    return str(phrase.replaced(label, "We "))


def state_sentence(session: Session, cursor: Cursor) -> str:
    """Describe the cluster at a position, whatever has just happened."""
    moment = slide_moment(session, cursor)
    return str(paragraph(state_caption(moment).phrase, *_waiting_clients(moment)))


def _with_catch_up(phrase: Phrase, told: Milestone, moment: Moment) -> Phrase:
    """Tell the new term and the new entries. The usual sentence can name only the new leader."""
    record = moment.branch[told.number]
    changes = {change.kind: change for change in changes_of(record, told.number)}
    if ChangeKind.COPY not in changes:
        return phrase
    kinds = ChangeKind.STEP_DOWN, ChangeKind.TERM, ChangeKind.COPY
    return paragraph(
        *(ChangeText(changes[kind], moment).sentence for kind in kinds if kind in changes)
    )


def _commits_no_op(record: Record) -> bool:
    if not isinstance(record.after, Host):
        return False
    server = record.after.server
    entries = server.log.slice(server.commit_index, server.commit_index)
    return any(not entry.command for entry in entries)


def _step_text(session: Session, moment: Moment, *, is_before_vote: bool) -> Text:
    facts = attrs.evolve(moment, secrecy=moment.secrecy.with_open_question)
    move = last_move(moment)
    if move and isinstance(move.act, Whiteboard):
        return caption_at(facts, session.milestones).phrase
    if move and is_before_vote and rests(moment):
        return _facts_of_move(session, move, facts)
    shown = facts if is_before_vote else moment
    harms = session.checker.violations_at(moment.branch, moment.count)
    if any(harm.event == moment.count - 1 for harm in harms):
        return caption_at(shown, session.milestones).phrase
    if not (ends_fine_step(moment) or session.milestones.at(moment.branch, moment.count - 1)):
        waiting = () if is_before_vote else _waiting_clients(moment)
        return paragraph(state_caption(shown).phrase, *waiting)
    told = moment_after(shown, after_main_event(moment).count)
    number, sentence = told.count - 1, event_caption(told, harms).phrase
    milestone = session.milestones.at(told.branch, number)
    is_other = milestone and milestone.kind is not MilestoneKind.STEP_DOWN
    if is_other and not move and steps_down(told.branch[number]):
        words = milestone_words(Milestone(number, MilestoneKind.STEP_DOWN, Priority.TURN), told)
        if told.branch[number].has(LEAVE_CLUSTER):  # The leader first commits its own removal.
            sentence = paragraph(sentence, words.sentence)
        else:
            sentence = paragraph(words.sentence, sentence)
    return sentence


def _waiting_clients(moment: Moment) -> Iterator[Text]:
    """Tell which of the user's requests have come to nothing so far."""
    for client in moment.state.clients:
        if own_request(moment.branch, moment.count, client) is not None:
            yield say(
                "{client} is still waiting for a result.", client=moment.naming.mention(client)
            )


def _facts_of_move(session: Session, move: PlayedMove, facts: Moment) -> Text:
    milestones = session.milestones.told_between(facts.branch, move.first, facts.count)
    if any(milestone.kind is MilestoneKind.WIN for milestone in milestones):
        return caption_at(facts, session.milestones).phrase
    if isinstance(move.act, ExchangeMove | MessageAction | Request | Wake):
        return f"{played_title(facts.history, facts.branch, move.first, facts.count)}."
    if isinstance(move.act, Compact):
        return f"{facts.naming.name(facts.branch[move.first].part)} takes a snapshot."
    return event_caption(moment_after(facts, move.first + 1), ()).phrase
