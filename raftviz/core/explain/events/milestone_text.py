"""Choose the words for a milestone in the band below the stage."""

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import changes_between
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.count_text import concludes, is_unusual
from raftviz.core.explain.event_words.entry_words import MOST_NAMED
from raftviz.core.explain.event_words.field_text import log_size
from raftviz.core.explain.findings.copies import COPIES
from raftviz.core.reason_words.table import words_for
from raftviz.core.session.milestones import Milestone, MilestoneKind
from raftviz.core.sim.actions.servers import unsaved_state_text
from raftviz.core.sim.actions.types import Wipe
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.fault_reasons import RESTART, WIPE
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, Status
from raftviz.raft import reasons as why
from raftviz.raft.sentences import Text, paragraph, say

_KINDS = {
    MilestoneKind.ACTION: tuple(INTERRUPTIONS),
    MilestoneKind.CAMPAIGN: (Kind.ELECTION, Kind.PRE_ELECTION),
    MilestoneKind.VOTE: (Kind.VOTE, Kind.REPEATED_VOTE),
    MilestoneKind.LOG_BEHIND: (Kind.REFUSAL, Kind.PRE_REFUSAL),
    MilestoneKind.WIN: (Kind.WIN,),
    MilestoneKind.STEP_DOWN: (Kind.STEP_DOWN,),
    MilestoneKind.REQUEST: (Kind.REQUEST,),
    MilestoneKind.DETOUR: (Kind.REDIRECT,),
    MilestoneKind.RETRY: (Kind.RETRY,),
    MilestoneKind.RESPONSE: (Kind.RESPONSE,),
    MilestoneKind.APPEND: (Kind.APPEND,),
    MilestoneKind.OVERWRITE: (Kind.DELETION,),
    MilestoneKind.COMMIT: (Kind.COMMIT, Kind.KNOWN_COMMIT),
    **dict.fromkeys((*COPIES, MilestoneKind.CATCH_UP), (Kind.COPY, Kind.APPEND)),
}
"""The kinds of changes that each kind of milestone can tell."""


def milestone_words(milestone: Milestone, moment: Moment) -> ChangeText:
    """Return the words for the change that makes an event a milestone."""
    number, record = milestone.number, moment.branch[milestone.number]
    changes = changes_between(moment.branch, number, number + 1)
    told = (change for change in changes if change.kind in _KINDS.get(milestone.kind, ()))
    change = next(told, Change(Kind.DETAIL, number, record, (record.part,)))
    # A milestone can omit entries, but a sentence that gives their range must not.
    if len(milestone.entries) <= MOST_NAMED:
        change = replace(change, entries=milestone.entries)
    return ChangeText(change, moment, milestone)


def band_sentence(milestone: Milestone, moment: Moment) -> Text:
    """Return the change with its reason, or an empty text if the reasons of the event say more."""
    record = moment.branch[milestone.number]
    event = record.event
    match milestone.kind:
        case MilestoneKind.ACTION if record.has(RESTART) and not record.is_part:
            return _restart(milestone.number, moment)
        case MilestoneKind.ACTION if isinstance(event, ActionPerformed) and isinstance(
            event.act, Wipe
        ):
            wiped = say(
                words_for(WIPE).cases["without_terms"], me=moment.naming.mention(record.part)
            )
            return "" if event.note or moment.secrecy.shows_terms else wiped
        case MilestoneKind.ACTION | MilestoneKind.RETRY | MilestoneKind.CATCH_UP:
            is_told = False
        case MilestoneKind.TIE | MilestoneKind.MAJORITY | MilestoneKind.OVERWRITE:
            is_told = True
        case MilestoneKind.WIN:
            is_told = record.has(why.WIN_ELECTION)
        case MilestoneKind.STEP_DOWN:
            is_told = record.has(why.STEP_DOWN)
        case MilestoneKind.COMMIT:
            is_told = milestone.is_own or record.has(why.LEADER_COMMITS)
        case _:
            is_told = milestone.is_own
    return (
        milestone_words(milestone, moment).whole
        if is_told and not is_unusual(record, moment)
        else ""
    )


def _restart(number: int, moment: Moment) -> Text:
    """Say what is left if the crash has lost unsaved data, and that applied entries are applied again."""
    record = moment.branch[number]
    after, me = record.after, moment.naming.mention(record.part)
    while isinstance(record.before, Host) and record.before.status is Status.CRASHED:
        earlier = moment.branch.last_change(record.part, number)
        if earlier is None:
            return ""
        number, record = earlier, moment.branch[earlier]
    before, secrecy = record.before, moment.secrecy
    if not (isinstance(before, Host) and isinstance(after, Host)) or before.unknown | after.unknown:
        return ""
    again: Text = ""
    templates = words_for(RESTART).cases
    kept = after.server.persistent
    is_repeated = min(before.server.last_applied, kept.log.last_index) > kept.log.snapshot_index
    if is_repeated and concludes(moment) and secrecy.shows_terms:
        again = say(templates["applies_again"])
    if not unsaved_state_text(before.server.persistent, kept):
        return again and paragraph(say(templates["all_saved"], me=me), again)
    whom = "itself" if kept.voted_for == after.id else moment.naming.mention(kept.voted_for)
    left = say(
        templates["some_lost"],
        me=me,
        term=kept.current_term,
        vote=say("its <vote> for {whom}", whom=whom) if kept.voted_for else say("no <vote>"),
        entries=log_size(kept.log),
    )
    return paragraph(left, again)
