"""Answer why an entry is committed or not, why a server does not know this, and why a log lacks or loses it.

A question with an ``event`` asks about that event, and is answered as of this event.
"""

import attrs

from raftviz.core.explain.causes import entry_facts as facts
from raftviz.core.explain.causes.blames import action_of
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.lost_entries import lost_entries_words
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.bug_text import bug_sentence
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.findings.copies import is_duplicated
from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.explain.pages import roll_calls
from raftviz.core.explain.pages.answer import WhyAnswer
from raftviz.core.explain.pages.commit_answers import (
    confirmed_read,
    explain_commit,
    explain_unknown_commit,
    tell_failed_copies,
)
from raftviz.core.explain.pages.entry_page import UNTOLD, EntryPage, next_heartbeat
from raftviz.core.explain.pages.entry_questions import about_event, questions, title
from raftviz.core.explain.pages.roll_words import WhyFragment
from raftviz.core.reason_words.table import reason_title
from raftviz.core.session.selection import PickedQuestion, QuestionKind
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.moment_counts import hides_rules, known_cluster
from raftviz.raft import reasons as why
from raftviz.raft.messages import entries_of
from raftviz.raft.sentences import paragraph

__all__ = ["about_event", "answer", "questions"]

_MOST_LATER = 100
"""The search for a retry of a deleted request covers this many of the following entries."""


def answer(past: RunPast, picked: PickedQuestion) -> WhyAnswer | None:
    """Answer a question about an entry. Return None for other questions, or if it no longer applies."""
    if picked.kind not in _ANSWERS or picked.event >= past.moment.known_count:
        return None
    if picked.event >= 0:
        past = past.as_of(picked.event)
        if not picked.index:
            return confirmed_read(past, picked)
    entry = facts.find_entry(past, picked.index, picked.term)
    if entry is None:
        return None
    page = EntryPage(past, entry, picked, title(past, picked, entry))
    return page.finished() if _ANSWERS[picked.kind](page) else None


def _lacking(page: EntryPage) -> bool:
    """Write why a server lacks the entry. Return False if the question does not apply."""
    past, entry, me, event = page.past, page.entry, page.picked.who, page.picked.event
    page.rule = "send-entries"
    if event >= 0 and past.record(event).part != me:
        return _tell_repetition(page)
    if not facts.lacks_entry(past.host(me), entry):
        return False
    leadership = facts.last_leadership(past, entry)
    if event >= 0 and (rejected := past.record(event).find(why.REJECT_MISSING)):
        leader = past.record(past.record(event).cause).part
        page.question = page.say("Why did {me} reject {leader}'s request?", me=me, leader=leader)
        page.rule = rejected.reason.rule
        page.add("{reason}", event, reason=reason_title(rejected))
        # Only earlier requests could have brought the entry. They can be those of an earlier leader.
        leadership = facts.last_leadership(past.before(past.record(event).cause), entry)
    if (deleted := facts.last_deletion(past, entry, me)) >= 0:
        page.event = deleted
        template = (
            "{me} had {entry} but lost it {cause}."
            if action_of(past.record(deleted))
            else "{me} had {entry} but deleted it{when}."
        )
        page.add(template, deleted, me=me, when=past.when(deleted))
        last = event if event >= 0 else past.last_change("status", me)
        if last >= 0:
            page.what_follows = paragraph(*lost_entries_words(past.index, last, past.record(last)))
    elif leadership is None:
        page.add(UNTOLD)
    else:
        _tell_missing_copies(page, *leadership)
    return True


def _tell_missing_copies(page: EntryPage, leader: Host, end: int) -> None:
    """Write why the requests of ``leader``, which leads until the event ``end``, have not brought the entry."""
    past, entry, me = page.past, page.entry, page.picked.who
    if me not in known_cluster(past.moment, leader.id).configuration_of(leader.server).members:
        template = "{leader} only sends entries to members, and {me} isn't on its member list."
        page.add(template, me=me, leader=leader.id)
        return
    # After a leadership has ended, its requests can still arrive or be lost.
    is_rejection = page.picked.event >= 0
    is_cut_short = past.leader_since(leader.id) >= end or (
        is_rejection and past.host(leader.id).server.leader_id == leader.id
    )
    then = past.before(end) if end < past.moment.count and is_cut_short else past
    page.event = past.appended_at(leader.id, entry.index)
    page.roll_call = roll_calls.missing_copy_roll_call(then, leader.id, entry.index, me)
    main = page.lines[0].exchanges[0]
    is_carried = main.request is not None and entry in entries_of(main.request.message)
    if is_rejection and main.fate in (Fate.NEVER_SENT, Fate.BEING_SAVED) and not main.blamed:
        page.roll_call = None
        page.add("{me} hadn't received {entry} in any earlier message.", me=me)
    elif (
        main.concerns_response and main.fate is not Fate.REFUSED and (main.reason or not is_carried)
    ):
        if main.reason:
            page.add("{reason}", main.arrived, reason=reason_title(main.reason))
        else:
            page.add("{leader}'s last message didn't include {entry}.", leader=leader.id)
        page.add_summary("{summary}.", then)
    elif is_carried and main.arrived < 0:
        page.add_summary("{leader} sent {entry}, but {summary}.", then, 12, leader=leader.id)
    else:
        page.add_summary("{summary}.", then, 12)
    if is_rejection:
        return
    if end < past.moment.count:
        template = "Only a <leader> sends entries, and {leader} isn't the leader anymore."
        page.add(template, end, leader=leader.id)
    elif not main.is_stale:  # No further attempt of a stale leader can succeed.
        _tell_next_attempt(page, leader, main.fate)


def _tell_next_attempt(page: EntryPage, leader: Host, fate: Fate) -> None:
    """Write how the leader will send the entry again, after its last request had this ``fate``."""
    past, me = page.past, page.picked.who
    moment, window = past.moment, leader.server.as_leader.flow.get(me)
    if not guarantees_hold(moment) or window is None or not leader.is_up:
        return
    is_lost = fate in (Fate.LOST, Fate.CRASHED)
    if is_lost and (moment.network.is_cut(leader.id, me) or not past.host(me).is_up):
        page.add("{leader} will keep trying as long as it's the <leader>.", leader=leader.id)
    elif fate is Fate.NEVER_SENT and window.in_flight:
        template = "{leader} is still waiting for the response to an earlier message."
        if page.lines[0].exchanges[-1].fate in (Fate.LOST, Fate.CRASHED):
            template = (
                "An earlier message was lost, so {leader} will retry with a later <heartbeat>."
            )
        page.add(template, leader=leader.id)
    elif fate is Fate.REFUSED:
        page.add(
            "{leader} will retry from earlier and earlier entries until the logs match.",
            leader=leader.id,
        )
    elif is_lost and window.in_flight and (when := next_heartbeat(past, leader)):
        page.add(
            "{leader} waits for its second <heartbeat> before it resends an unacknowledged entry.",
            leader=leader.id,
        )
        is_next = window.overdue == window.in_flight[0]
        template = (
            "{leader} will resend the entry with its <heartbeat>{when}."
            if is_next
            else "{leader} will resend the entry within the next two <heartbeats>."
        )
        page.what_follows = page.say(template, leader=leader.id, when=when)


def _tell_repetition(page: EntryPage) -> bool:
    past, me, event = page.past, page.picked.who, page.picked.event
    then, leader = past.before(event), past.record(event).part
    page.question = page.say("Why did {leader} send {entry} to {me} again?", me=me, leader=leader)
    page.roll_call = roll_calls.missing_copy_roll_call(then, leader, page.entry.index, me)
    template = "{leader} hadn't received an acknowledgment from {me} <because> {summary}."
    page.add_summary(template, then, 11, me=me, leader=leader)
    page.add("A <leader> keeps sending entries until the follower acknowledges them.", event)
    return True


def _deletion(page: EntryPage) -> bool:
    """Write why the entry was deleted, or why it will be. Return False if neither is the case."""
    past, entry = page.past, page.entry
    page.rule = why.REPLACE_ENTRIES.rule
    is_kept = any(facts.has_entry(host, entry) for host in facts.known_hosts(past.moment))
    if not page.picked.who and is_kept and (rival := facts.committed_rival(past.moment, entry)):
        page.event = facts.commit_event(past.moment, rival) or -1
        template = "A later <leader> <committed> {rival}[ from <term> {term}] as {index:entry}"
        retry = _retry(page)
        template += " instead." if retry else ", and every log has to match the leader's."
        page.add(
            template, page.event, rival=entries_words([rival]), term=rival.term, index=rival.index
        )
        page.parts += retry
        tell_failed_copies(page)
        page.what_follows = page.say(
            "Each server that has {entry} will delete it when the <leader>'s entries arrive."
        )
        return True
    page.event = event = facts.last_deletion(past, entry, page.picked.who)
    if event < 0:
        return False
    record, page.past = past.record(event), past.as_of(event)
    page.question = title(page.past, attrs.evolve(page.picked, who=record.part), entry)
    if not isinstance(record.event, Delivered):
        _tell_loss(page, event)
        return True
    deletions = (
        why.REPLACE_ENTRIES,
        why.DELETE_ENTRIES,
        why.DELETE_BEFORE_CONFLICT,
        why.INSTALL_AND_DELETE,
    )
    because, first = record.find(*deletions), facts.deleted_in(past, event)[0]
    rival, sender = past.index.entry_at(event, first.index), record.event.flight.source
    if because and because.reason is why.REPLACE_ENTRIES and because.form == "usual" and rival:
        template = (
            "The <leader>, {leader}, had {rival}[ (<term> {term})] as {index:entry}, so {me} replaced its own "
            "entries from that point on."
        )
        values = {"rival": entries_words([rival]), "term": rival.term, "index": rival.index}
        page.add(template, event, record.cause, me=record.part, leader=sender, **values)
    elif because:
        page.rule = because.reason.rule
        page.add("{reason}", event, reason=reason_title(because))
    else:
        template = "{me} deleted {entry} after a message from {other}."
        page.add(template, event, me=record.part, other=sender)
    if (committed := facts.commit_event(page.past.moment, entry)) is None:
        tell_failed_copies(page)
        page.parts += _retry(page)
    elif not hides_rules(past.moment):
        page.add(
            "{entry} is still <committed>, even without this copy."
            if guarantees_hold(past.moment)
            else "But {entry} was already <committed>.",
            committed,
        )
    page.add_changed_rule(event)
    if committed is not None and not (page.parts[2:] or hides_rules(past.moment)):
        page.add("{bugs}", bugs=bug_sentence(past.moment))
    return True


def _retry(page: EntryPage) -> list[WhyFragment]:
    """Return a sentence if a later leader has appended the same request again."""
    past, entry, command = page.past, page.entry, page.entry.command
    for host in facts.leaders(past.moment)[:1] if command and command.client else ():
        for other in host.server.log.slice(entry.index, entry.index + _MOST_LATER):
            if command and other.command == command and other.term > entry.term:
                template = "{client} retried, and the request is now in entry {index}."
                created = facts.creation(past, other.index, other.term)
                if created >= 0 and is_duplicated(past.moment.branch, created):
                    template = "The network duplicated the request, and it's now in entry {index}."
                text = page.say(template, client=command.client, index=other.index)
                return [WhyFragment(text, (created,) if created >= 0 else ())]
    return []


def _tell_loss(page: EntryPage, event: int) -> None:
    """Say why a server lost an entry that no message deleted, for example in a crash."""
    record = page.past.record(event)
    page.rule = why.ALREADY_DURABLE.rule
    template = "{me} lost {entry} {cause}." if action_of(record) else "{me} lost {entry}{when}."
    page.add(template, event, me=record.part, when=page.past.when(event))
    before = record.before
    if isinstance(before, Host) and "durable" not in before.unknown:
        has_crashed = page.past.host(record.part).status is CRASHED
        if has_crashed and before.disk.durable.log.term_at(page.entry.index) != page.entry.term:
            page.add("The entry was only in memory and hadn't been written to disk yet.")
        elif has_crashed and not hides_rules(page.past.moment):
            page.add("{bugs}", bugs=bug_sentence(page.past.moment))


_ANSWERS = {
    QuestionKind.COMMIT: explain_commit,
    QuestionKind.UNKNOWN_COMMIT: explain_unknown_commit,
    QuestionKind.LACKS_ENTRY: _lacking,
    QuestionKind.DELETION: _deletion,
}
