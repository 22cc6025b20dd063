"""Answer why an entry is committed or not, and why a server does not know of a commit (§5.3, §5.4.2)."""

import attrs

from raftviz.core.explain.causes import entry_facts as facts
from raftviz.core.explain.causes.blames import action_of, cause_words
from raftviz.core.explain.causes.fates import FROM_LEADER, Fate, exchanges_between
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.bug_text import bug_words
from raftviz.core.explain.pages import roll_calls
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.entry_page import UNTOLD, EntryPage, next_heartbeat
from raftviz.core.explain.pages.leader_answers import is_cut_off
from raftviz.core.explain.pages.roll_words import WhyFragment, prevents_majority
from raftviz.core.reason_words.table import reason_phrase, reason_title, words_for
from raftviz.core.session.selection import PickedQuestion
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.fault_reasons import RESTART
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.quorum_counts import QuorumCount
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import ANSWER_READS, CONFIRM_LEADER
from raftviz.raft.sentences import NOTHING_SAID, Phrase, say


def explain_commit(page: EntryPage) -> bool:
    """Write why an entry is committed, or why it is not."""
    past, entry, event = page.past, page.entry, page.picked.event
    if event >= 0 and past.record(event).has(why.LEADER_COMMITS):
        page.question = page.say("Why did {me} <commit> {entry}?", me=page.picked.who)
        _tell_commit(page, event)
    elif event >= 0 and (held := past.record(event).find(why.HOLD_COMMIT)):
        page.question = page.say("Why didn't {me} <commit> {entry}?", me=page.picked.who)
        if held.form == "usual":
            _tell_waiting(page, past.host(page.picked.who))
        else:
            page.rule = held.reason.rule
            page.add("{reason}", event, reason=reason_title(held))
            page.add_changed_rule(event)
    elif (committed := facts.commit_event(past.moment, entry)) is not None:
        _tell_commit(page, committed)
    else:
        _tell_uncommitted(page)
    return True


def _tell_commit(page: EntryPage, event: int) -> None:
    """Write which copies the leader counted when it committed the entry in ``event``."""
    past, entry = page.past, page.entry
    page.event, page.rule = event, why.LEADER_COMMITS.rule
    because = past.record(event).find(why.LEADER_COMMITS) if event >= 0 else None
    if because is None:
        page.add("The recording doesn't show which copies of {entry} were counted.", event)
        return
    then, leader = past.as_of(event), past.record(event).part
    server = then.host(leader).server
    page.roll_call = roll_calls.copies_roll_call(then, leader, entry.index)
    count = page.count
    if not (count and count.is_reached and count.agreed[1:] and because.form == "usual"):
        first, *details = reason_phrase(because).items
        page.add("{reason}", event, reason=first)
        page.add_changed_rule(event)
        for detail in details[-1:] if because.form != "usual" else ():
            page.add("{reason}", event, reason=detail)
        return
    template = "{me} <committed> {entry}{when}"
    if entry.term != server.current_term:
        page.rule = why.HOLD_COMMIT.rule
        waited = "{entry} is from <term> {old}, so it had to wait for an entry from {me}'s own term, {term}."
        created = facts.creation(past, entry.index, entry.term)
        page.add(waited, created, me=leader, old=entry.term, term=server.current_term)
        template = "{me} <committed> both{when}"
    counted = _counted_words(past, count, entry.index)
    page.add(template + " {counted}.", event, me=leader, when=past.when(event), counted=counted)
    page.add_changed_rule(event)
    if len(page.parts) == 1 and count.number != entry.index:
        page.add("That <committed> all the earlier entries too.")
    elif len(page.parts) == 1 and (others := {*count.voters} - {*count.agreed}):
        page.add("It didn't have to wait for {others}.", others=past.moment.naming.mentions(others))


def _counted_words(past: RunPast, count: QuorumCount, index: int) -> Phrase:
    """Say which copies were enough to commit the entry at ``index``: “once it knew a majority (S1 and S2) had it”."""
    names, template = past.moment.naming.mentions, "once it knew a <majority> ({old}) had {it}"
    if not count.needs_majority or hides_rules(past.moment):
        # A bug can count copies that don't exist.
        template = "after counting copies of {it} on {servers}"
    elif count.members.outgoing:
        template = "once it knew a <majority> of both the old members ({old}) and the new ones ({new}) had {it}"
    old, new = names(count.groups[0].agreed), names(count.groups[-1].agreed)
    it = "it" if count.number == index else say("{index:entry}", index=count.number)
    return say(template, old=old, new=new, servers=names(count.agreed), it=it)


def _tell_uncommitted(page: EntryPage) -> None:
    past, entry = page.past, page.entry
    page.rule = why.LEADER_COMMITS.rule
    leadership, leaders = facts.last_leadership(past, entry), facts.leaders(past.moment)
    if leadership and leadership[1] == past.moment.count:
        _tell_waiting(page, leadership[0])
        if leaders[0] is not leadership[0] and not facts.has_entry(leaders[0], entry):
            page.what_follows = NOTHING_SAID
            page.add("{me}, the leader of a later <term>, doesn't have {entry}.", me=leaders[0].id)
        return
    if facts.committed_rival(past.moment, entry):
        page.add(
            "A later <leader> committed other entries instead, so {entry} can never be <committed>."
        )
    elif not any(facts.has_entry(host, entry) for host in facts.known_hosts(past.moment)):
        page.add("No server has {entry} in its log anymore.", facts.last_deletion(past, entry))
    elif leaders:
        template = "Only a <leader> can commit an entry, and {me}, the current leader, doesn't have {entry}."
        page.add(template, me=leaders[0].id)
    else:
        page.add("Only a <leader> can commit an entry, and there's no leader right now.")
    tell_failed_copies(page)


def _tell_waiting(page: EntryPage, host: Host) -> None:
    """Say what a leader that has the entry still waits for."""
    past, entry, leader = page.past, page.entry, host.id
    log, term, index = host.server.log, host.server.current_term, page.entry.index
    page.rule, page.event = why.LEADER_COMMITS.rule, past.appended_at(leader, index)
    page.roll_call = roll_calls.copies_roll_call(past, leader, index)
    count = page.count
    if count and entry.term != term and None in count.missing:
        page.rule = why.HOLD_COMMIT.rule
        template = (
            "{entry} is from <term> {old}, so {me} can only <commit> it by committing an entry from its own "
            "term, {term}."
        )
        page.add(template, page.event, me=leader, old=entry.term, term=term)
        if log.last_term != term:
            does = "did" if past.is_over else "does"
            page.add("{me} {does}n't have an entry from that term yet.", me=leader, does=does)
            page.what_follows = page.say(
                "{me} can <commit> it along with the next command it appends.", me=leader
            )
            return
        index = log.first_index_of_term_at(log.last_index)
        page.roll_call = roll_calls.copies_roll_call(past, leader, index)
        count = page.count
    if count is None:
        page.add(UNTOLD)
    else:
        _tell_count(page, host, count)


def _tell_count(page: EntryPage, host: Host, count: QuorumCount) -> None:
    """Say how many copies of an entry a leader has counted, and why the other copies are missing."""
    past, entry, leader, index = page.past, page.entry, host.id, count.number
    got, has = len(count.agreed), "had" if past.is_over else "has"
    template = "{me} {has} counted {copies}{of}."
    copies = f"{got} {'copy' if got == 1 else 'copies'}"
    if count.is_plain and not count.is_reached:
        copies = f"{f'only {got}' if got else 'none'} of the {count.needed_text} required copies"
        if count.needed_text == "1":
            template = "{me} {has}n't counted any copies{of} yet."
        elif count.members.outgoing:
            template = (
                "{me} {has} counted too few copies{of} among the old members or the new ones."
            )
    of = "" if index == entry.index else say(" of {index:entry}", index=index)
    page.add(template, page.event, me=leader, has=has, copies=copies, of=of)
    if not count.is_reached:
        page.add_summary("{summary}.", past)
    if not host.is_up:
        page.add("{me} {be} paused.", past.stopped_at(leader), me=leader)
    elif count.is_changed and past.moment.named_variants:
        bugs = bug_words(past.moment.named_variants)
        page.add("It counts copies differently because of {bugs}.", bugs=bugs)
    elif leader in count.voters and leader not in count.agreed and host.disk.writes:
        page.add("{me} {be} still saving its own copy.", me=leader)


def tell_failed_copies(page: EntryPage) -> None:
    """Say why the last leader that had the entry did not commit it."""
    past, entry = page.past, page.entry
    if (leadership := facts.last_leadership(past, entry)) is None:
        return
    host, end = leadership
    has_ended = end < past.moment.count
    then = past.before(end) if has_ended else past
    page.event = page.event if page.event >= 0 else min(end, past.moment.count - 1)
    if entry.term != host.server.current_term:
        template = "{me} had {entry} but never <committed> an entry from its own <term>."
        page.add(template, page.event, me=host.id)
        return
    page.roll_call = roll_calls.copies_roll_call(then, host.id, entry.index, past)
    template, is_prevented = "{summary}.", prevents_majority(page.count, page.lines)
    if is_prevented:
        template = "{me} never <committed> {entry} <because> {summary}."
    elif has_ended:
        _tell_end(page, end, "could count enough copies", is_cause=not is_cut_off(then, host.id))
        template = "At that point, {summary}."
    page.add_summary(template, then, blames=is_prevented, me=host.id)


def _tell_end(page: EntryPage, end: int, rest: str, /, *, is_cause: bool, **values: object) -> None:
    """Say that a leader crashed or stepped down in the event ``end``. The template ``rest`` follows “before it”.

    The action behind a crash is blamed only if ``is_cause`` says that the crash decided.
    """
    record = page.past.record(end)
    has_crashed = isinstance(record.after, Host) and record.after.status is CRASHED
    did, when = "crashed" if has_crashed else "stepped down", page.past.when(end)
    page.add(f"{{me}} {did}{{when}} before it {rest}.", end, me=record.part, when=when, **values)
    if has_crashed and is_cause and action_of(record):
        page.parts[-1] = attrs.evolve(page.parts[-1], blamed=(end,))


def confirmed_read(past: RunPast, picked: PickedQuestion) -> WhyAnswer | None:
    """Return the answer about a read that a majority has just confirmed."""
    roll_call = roll_calls.read_roll_call(past, picked.who)
    if roll_call is None or roll_call.count is None:
        return None
    servers = past.moment.naming.mentions(roll_call.count.agreed)
    cause = say(words_for(ANSWER_READS).cause, servers=servers)
    fact = past.say("{me} answered <because> {cause}.", me=picked.who, cause=cause)
    fresh = "It only counted responses to <heartbeats> it sent after the read arrived."
    sentences = WhySentence(fact, (picked.event,)), WhySentence(say(fresh))
    question = past.say("Why did {me} answer the read?", me=picked.who)
    return WhyAnswer(question, sentences, picked.event, CONFIRM_LEADER.rule, roll_call=roll_call)


# What a server knows of a commit


def explain_unknown_commit(page: EntryPage) -> bool:
    """Write why servers do not know of a commit. Return False if all know it."""
    past, entry, who = page.past, page.entry, page.picked.who
    page.rule = why.FOLLOWER_COMMITS.rule
    committed = facts.commit_event(past.moment, entry)
    if page.picked.event >= 0:
        return _tell_learning(page, committed)
    unaware = [host for host in facts.unaware_hosts(past.moment, entry) if who in (0, host.id)]
    if committed is None or not unaware:
        return False
    page.event = committed
    forgotten = {
        host.id: at for host in unaware if (at := facts.forgetting(past, host.id, entry)) >= 0
    }
    leaders = facts.leaders(past.moment)
    informed = next((host for host in leaders if host.server.commit_index >= entry.index), None)
    teller, since = (past.record(committed).part, committed) if committed >= 0 else (0, -1)
    if informed:
        teller = informed.id
        since = max(past.committed_at(teller, entry.index), past.leader_since(teller))
    # A server that has forgotten a commit waits for news only while it runs and a leader can tell it.
    waiting = [
        host.id
        for host in unaware
        if host.id != teller and (host.id not in forgotten or (informed and host.is_up))
    ]
    if forgotten and not waiting:
        page.rule = RESTART.rule
        _tell_forgetting(page, forgotten)
    elif teller and waiting:
        _tell_news(page, teller, since, waiting, spare=12 if forgotten or not informed else 0)
    heir = leaders[0] if leaders and facts.has_entry(leaders[0], entry) else None
    if heir and not informed:
        _tell_own_commit(page, heir)
    if teller and waiting and forgotten:
        _tell_forgetting(page, forgotten, is_short=True)
    if not (informed or heir):
        page.add(
            "There's no <leader> to tell {them} right now.", them="them" if unaware[1:] else "it"
        )
    if not page.parts:
        page.add("The recording doesn't show who <committed> {entry}.")
    return True


def _tell_own_commit(page: EntryPage, leader: Host) -> None:
    """Say that a new leader must commit an entry of its own term before it knows which older entries are committed."""
    log, own = leader.server.log, "an entry from its own <term>"
    first = log.first_index_of_term_at(log.last_index)
    if any(
        it.term == leader.server.current_term and not it.content for it in log.slice(first, first)
    ):
        own = "its own no-op"
    page.add(f"The <leader>, {{leader}}, has to <commit> {own} first.", leader=leader.id)


def _tell_news(page: EntryPage, leader: int, since: int, servers: list[int], spare: int) -> None:
    """Say what has become of the requests that carry the leader's new commit index to ``servers``."""
    past, entry = page.past, page.entry
    names, end = past.moment.naming.mentions(servers), past.first_after(("role", leader), since)
    page.roll_call = roll_calls.commit_roll_call(past, leader, entry.index, since, *servers)
    is_sent = any(line.exchanges[0].request for line in page.lines)
    is_own = since == page.event
    known = page.say(
        "{me} <committed> it{when}" if is_own else "{me} knows it's <committed>",
        me=leader,
        when=past.when(since),
    )
    if end >= 0 and not is_sent:
        rest = "could tell {names} about the <commit>"
        is_cause = any(end in line.blamed for line in page.lines)
        _tell_end(page, end, rest, is_cause=is_cause, names=names)
        page.parts[-1] = attrs.evolve(page.parts[-1], events=(end, since))
        return
    template = "{known}, but <followers> only find out from its next <heartbeat> or log update."
    page.add(template, since, known=known)
    if is_sent:
        page.add_summary("{summary}.", past, spare)
    elif not any(any(exchanges_between(past, leader, it, since, FROM_LEADER)) for it in servers):
        page.add("It hasn't sent one since.")
    if any(line.fate is Fate.ARRIVED for line in page.lines):
        template = "That message didn't prove that the logs match up to {index:entry}."
        page.add(template, index=entry.index)
    host, fates = past.host(leader), {line.fate for line in page.lines}
    if fates == {Fate.NEVER_SENT} and (when := next_heartbeat(past, host)):
        page.what_follows = page.say(
            "{me} will send its next <heartbeat>{when}.", me=leader, when=when
        )


def _tell_forgetting(page: EntryPage, crashes: dict[int, int], *, is_short: bool = False) -> None:
    past, events = page.past, sorted(crashes.values(), reverse=True)
    names = past.moment.naming.mentions(crashes)
    actions = tuple(event for event in events if action_of(past.record(event)))
    if any(past.as_of(event).host(server).is_up for server, event in crashes.items()):
        template = "{names} knew about the <commit>, but then the commit index moved backward."
        page.add(template, *events, names=names)
        page.add_changed_rule(events[0])
    elif is_short or len(actions) < len(events):
        template = "A crash erases the <commit> index, so {names} forgot about the commit."
        page.add(template, *events, names=names)
    else:
        cause = cause_words(past, *actions)
        text = say("{names} forgot about the <commit> {cause}.", names=names, cause=cause)
        page.parts.append(WhyFragment(text, actions, actions))
        page.add("Servers don't save their <commit> index to disk.")


def _tell_learning(page: EntryPage, committed: int | None) -> bool:
    past, event, me = page.past, page.picked.event, page.picked.who
    record = past.record(event)
    if committed is None or not isinstance(record.event, Delivered):
        return False
    leader = record.event.flight.source
    page.question = page.say("Why did {me} mark {entry} as <committed>?", me=me)
    template = "{leader} told {me} that {entry} was <committed>."
    page.add(template, event, record.cause, me=me, leader=leader)
    if committed >= 0:
        template = (
            "{other} <committed> it{when}, but <followers> don't learn of a commit until the leader's next "
            "message."
        )
        page.add(template, committed, other=past.record(committed).part, when=past.when(committed))
    page.add_changed_rule(event)
    return True
