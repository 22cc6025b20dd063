"""The answers about a position in words, for the window and the terminal."""

from collections.abc import Iterator, Sequence
from itertools import chain

import attrs

from raftviz.core.analysis.answers import (
    Candidacy,
    EntryFate,
    PositionAnswers,
    winners_after_restart,
)
from raftviz.core.analysis.leader_steps import LeaderSteps
from raftviz.core.analysis.reigns import Possibility
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import Text, enumerated, paragraph, say
from raftviz.raft.state_machine import passenger_of
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed

_NAMES = STANDARD_NAMING

UNCERTAIN_DEFEAT = "It might still win because of earlier votes, late messages, or a changed rule."

_MOST_PASSENGERS = 8


def origin_word(origin: Possibility) -> str:
    """Return the short answer to “Can these logs occur?”."""
    if origin.apart_from:
        return f"Yes, except for {origin.apart_from}."
    return {True: "Yes.", False: "No.", None: "Unknown."}[origin.is_possible]


def winners_text(answers: PositionAnswers) -> Text:
    """Return the short answer to “Who can win the next election?”."""
    winners = [candidacy.server for candidacy in answers.candidacies if candidacy.can_win]
    unknown = [candidacy.server for candidacy in answers.candidacies if candidacy.is_uncertain]
    template = "{winners}." if winners else "Nobody."
    if unknown:
        template = "{winners}. Unknown for {unknown}." if winners else "Unknown for {unknown}."
    return say(template, winners=_NAMES.mentions(winners), unknown=_NAMES.mentions(unknown))


def election_forecast(answers: PositionAnswers, moment: Moment) -> Text:
    """Say who can win, briefly enough for a slide."""
    sentences = [say("Who can win the next election? {winners}", winners=winners_text(answers))]
    if late := [
        found.server for found in answers.candidacies if found.can_win and found.later_term
    ]:
        template = "{servers} would have to time out more than once because the next <term> is already taken."
        sentences.append(say(template, servers=_NAMES.mentions(late)))
    if returning := winners_after_restart(moment):
        sentences.append(say("After a restart: {servers}.", servers=_NAMES.mentions(returning)))
    return paragraph(*sentences)


def safety_forecast(answers: PositionAnswers, moment: Moment | None = None) -> Text:
    """Say what is safe, briefly enough for a slide. The bookings of a ``moment`` have their passengers' names."""
    if answers.knows_only_elections:
        return (
            "raftviz can only tell what's safe under Raft's own rules, with no membership changes."
        )
    if answers.origin.is_possible is False:
        return paragraph(
            "This position can't happen, but suppose it could.", *_safety_sentences(answers)
        )
    bookings = _booking_sentences(answers, moment) if moment else []
    return paragraph(*(bookings or _safety_sentences(answers)))


def _booking_sentences(answers: PositionAnswers, moment: Moment) -> list[str]:
    """Say whose bookings are safe. If they are too many, or a fate is unknown, return no sentence."""
    passengers = {
        (entry.index, entry.term): for_display(passenger_of(entry.text))
        for host in moment.state.hosts.values()
        for entry in host.server.log
    }
    is_safe: dict[str, bool] = {}
    for fate in answers.fates:
        if passenger := passengers.get((fate.index, fate.entry[-1])):
            is_safe[passenger] = is_safe.get(passenger) or fate.word == "safe"
    if len(is_safe) > _MOST_PASSENGERS or any(
        fate.lost.is_possible is None for fate in answers.fates
    ):
        return []
    safe = [f"{passenger}'s" for passenger in is_safe if is_safe[passenger]]
    others = [f"{passenger}'s" for passenger in is_safe if not is_safe[passenger]]
    sentences = []
    if safe:
        sentences.append(f"{listed(safe)} {'bookings are' if safe[1:] else 'booking is'} safe.")
    if others:
        sentences.append(
            f"{listed(others)} {'bookings' if others[1:] else 'booking'} could still be lost."
        )
    return sentences


def _safety_sentences(answers: PositionAnswers) -> Iterator[Text]:
    safe = [fate for fate in answers.fates if fate.word == "safe"]
    others = [fate for fate in answers.fates if fate.word != "safe"]
    if not others:
        yield "All entries are safe." if safe else "The logs are empty."
        return
    if safe:
        last = max(safe, key=lambda fate: fate.index)
        verb = "is" if last.index == 1 else "and the entries before it are"
        template = "Entry {index}[ from <term> {term}] {verb} safe."
        yield say(template, index=last.index, term=last.entry[-1], verb=verb)
    if all(fate.lost.is_possible for fate in others):
        yield (
            "Any of the other entries could be lost."
            if safe
            else "Any of the entries could be lost."
        )
    else:
        yield "For some entries, raftviz can't tell whether they could be lost."


def candidacy_groups(answers: PositionAnswers) -> list[list[Candidacy]]:
    """Return the candidacies in groups that get the same votes, for the same reasons."""
    groups: dict[Candidacy | None, list[Candidacy]] = {}
    for candidacy in answers.candidacies:
        votes = attrs.evolve(candidacy, server=0, is_leader=False, later_term=None)
        groups.setdefault(votes if candidacy.may_run else None, []).append(candidacy)
    return [*groups.values()]


def candidacy_text(*group: Candidacy) -> Text:
    """Say who would vote for a server or one of the ``candidacy_groups``, why not all, and what comes first."""
    candidacy = group[0]
    members, server = candidacy.members, _NAMES.mentions([found.server for found in group])
    if not candidacy.may_run:
        template = "{server} won't start an <election> because its own log says it isn't a voter."
        if group[1:]:
            template = (
                "{server} won't start an <election> because their own logs say they aren't voters."
            )
        return say(template, server=server)
    template = f"In a new <term>, {{server}} would {'each ' if group[1:] else ''}get {{votes}}"
    if candidacy.voters:
        template += " ({voters})"
    template += " and would need {needed}."
    if members.outgoing:
        template += " The old voters are {old}, and the new voters are {new}."
    higher = [other for other in candidacy.refusing if other not in candidacy.longer]
    if candidacy.refusing and candidacy.by_changed_rule:
        template += " Under the changed rule, {refusing} would vote no."
    elif candidacy.refusing:
        template += " Its last term is {last}." if candidacy.last_term else " Its log is empty."
        if higher:
            template += " {higher}, whose last term is higher, would vote no."
        if candidacy.longer:
            template += (
                " {longer}, whose last term is the same but whose log is longer, would vote no."
            )
    votes = say(
        template,
        server=server,
        old=_NAMES.mentions(members.outgoing),
        new=_NAMES.mentions(members.voters),
        votes=counted(len(candidacy.voters), "vote"),
        voters=_NAMES.mentions(candidacy.voters),
        needed=candidacy.needed,
        refusing=_NAMES.mentions(candidacy.refusing),
        higher=_NAMES.mentions(higher),
        longer=_NAMES.mentions(candidacy.longer),
        last=candidacy.last_term,
    )
    if candidacy.is_uncertain:
        return paragraph(votes, UNCERTAIN_DEFEAT)
    return paragraph(votes, *_first_steps(group)) if candidacy.can_win else votes


def _first_steps(group: Sequence[Candidacy]) -> Iterator[Text]:
    """Say what the servers of a group must do before they can win."""
    late: dict[int, list[int]] = {}
    for candidacy in group:
        if candidacy.is_leader:
            leader = _NAMES.mention(candidacy.server) if group[1:] else "it"
            yield say("As a <leader>, {leader} would have to step down first.", leader=leader)
        elif candidacy.later_term:
            late.setdefault(candidacy.later_term, []).append(candidacy.server)
    for later, servers in late.items():
        template = "For {servers}, the next <election>" if group[1:] else "Its next <election>"
        template += (
            " would fail because too many servers have already voted in that term or moved past it. {they} "
            "would have to time out again to reach term {later} or later."
        )
        they = "They" if servers[1:] else "It"
        yield say(template, servers=_NAMES.mentions(servers), they=they, later=later)


def fate_text(*group: EntryFate) -> Text:
    """Say what can become of an entry or of one of the ``fate_groups``, and why or how."""
    # What loses the first entry of a group, or commits the last one, does this to the whole group.
    first, last = group[0], group[-1]
    it, subject = ("it", "It") if first is last else ("them", "They")
    if first.word == "safe":
        harmless = "" if first.is_imagined else f", so it's safe to apply {it}"
        safe = "It can never be lost" if first is last else "None of them can ever be lost"
        return paragraph(f"{safe}{harmless}.", last.lost.reason)
    unapplied = "" if first.is_imagined else f", so no server can have applied {it}"
    if first.word == "doomed":
        never = say(f"{subject} can never be <committed>{unapplied}.")
        return paragraph(never, first.committed.reason)
    if not first.lost.is_possible:
        return paragraph(
            f"It's not known whether {subject.lower()} can be lost.", first.lost.reason
        )
    loss = paragraph(f"{subject} can be lost{unapplied}.", *_example(first.steps_to_lose))
    if not last.committed.is_possible:
        unknown = say(f"It's not known whether {subject.lower()} can be <committed>.")
        return paragraph(loss, unknown, last.committed.reason)
    commit = say(f"{subject} can also be <committed>.")
    return paragraph(loss, commit, *_example(last.steps_to_commit))


def _example(all_steps: Sequence[LeaderSteps]) -> Iterator[Text]:
    for number, clause in enumerate(chain.from_iterable(map(_clauses, all_steps))):
        yield say("{start} {clause}.", start="Then" if number else "For example,", clause=clause)


def _clauses(steps: LeaderSteps) -> Iterator[Text]:
    """Yield the repairs that a leader needs, and then what it does."""
    repairs: list[Text] = ["the network heals"] if steps.needs_healing else []
    if steps.restarted:
        verb = "restart" if steps.restarted[1:] else "restarts"
        repairs.append(say("{down} {verb}", down=_NAMES.mentions(steps.restarted), verb=verb))
    if repairs:
        yield enumerated(repairs)
    actions: list[Text] = ["steps down"] if steps.steps_down else []
    if steps.needs_election:
        actions.append(say("wins a new <election>"))
    if steps.appends:
        actions.append(say("appends an entry from its own <term>"))
    for last in sorted({*steps.copies.values()}, reverse=True):
        receivers = _NAMES.mentions([server for server, own in steps.copies.items() if own == last])
        part = "" if last == steps.last_index else " up to {last:entry}"
        actions.append(say(f"copies its log{part} to {{to}}", last=last, to=receivers))
    if actions:
        yield say("{leader} {acts}", leader=_NAMES.mention(steps.leader), acts=enumerated(actions))


def commit_text(fate: EntryFate, moment: Moment | None) -> Text:
    """Say whether a safe entry is also committed, and who knows this. Without a moment, only the logs are known."""
    term = fate.entry[-1]
    if fate.word != "safe":
        return ""
    if moment is not None and moment.committed.event_of(fate.index, term) is not None:
        knowing = [
            host.id
            for host in moment.state.hosts.values()
            if host.server.commit_index >= fate.index
        ]
        if not knowing:
            return say("It's <committed>, but right now no server knows that.")
        template = "It's <committed>, and {knowing} " + ("know" if knowing[1:] else "knows")
        return say(template + " that.", knowing=_NAMES.mentions(knowing))
    disks = moment.history.settings.start.values() if moment else ()
    if moment is None or any(disk.log.term_at(fate.index) == term for disk in disks):
        return say("The logs alone don't show whether a <leader> has already <committed> it.")
    servers = [
        host.server for host in moment.state.hosts.values() if host.server.leader_id == host.id
    ]
    if max((leader.current_term for leader in servers), default=0) == term:
        return say(
            "It isn't <committed> yet because the <leader> hasn't learned that a <majority> has it."
        )
    return say(
        "It isn't <committed> yet because a <leader> only counts copies of entries from its own <term>. A "
        "leader from a later term has to commit one of its own entries first."
    )


def fate_groups(answers: PositionAnswers, moment: Moment | None) -> Iterator[list[EntryFate]]:
    """Yield the entries in groups: those of one term that follow each other, and have the same answers."""

    def kind(fate: EntryFate) -> object:
        return (
            fate.entry[-1],
            fate.lost.is_possible,
            fate.committed.is_possible,
            commit_text(fate, moment),
        )

    groups: list[list[EntryFate]] = []
    for fate in answers.fates:
        before = (
            group
            for group in groups
            if group[-1].entry == fate.entry[:-1] and kind(group[-1]) == kind(fate)
        )
        if group := next(before, None):
            group.append(fate)
        else:
            groups.append([fate])
    yield from groups


def group_name(group: list[EntryFate]) -> str:
    """Return “Entries 1–3 of term 1”."""
    first, last = group[0], group[-1]
    entries = f"Entry {first.index}" if first is last else f"Entries {first.index}–{last.index}"
    return f"{entries} from term {first.entry[-1]}"


def group_title(group: list[EntryFate]) -> str:
    """Return “Entries 1–3 of term 1: safe”."""
    caveat = ", if this position were possible" if group[0].is_imagined else ""
    return f"{group_name(group)}: {group[0].word}{caveat}"
