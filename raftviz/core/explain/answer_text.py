"""The answers about a position in words, for the window and the terminal."""

from collections.abc import Iterator

from raftviz.core.analysis.answers import (
    Candidacy,
    EntryFate,
    PositionAnswers,
    check_assumptions,
    fate_at,
    winners_after_restart,
)
from raftviz.core.analysis.clusters import NoPositionError
from raftviz.core.analysis.reigns import Possibility
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import Text, paragraph, say
from raftviz.system.plurals import counted

_NAMES = STANDARD_NAMING


def origin_word(origin: Possibility) -> str:
    """Return the short answer to “Can these logs occur?”."""
    return {True: "Yes.", False: "No.", None: "Unknown."}[origin.is_possible]


def winners_text(answers: PositionAnswers) -> Text:
    """Return the short answer to “Who can win the next election?”."""
    winners = [candidacy.server for candidacy in answers.candidacies if candidacy.can_win]
    return say("{winners}.", winners=_NAMES.mentions(winners) if winners else "No server")


def election_outlook(answers: PositionAnswers, moment: Moment) -> Text:
    """Say who can win, briefly enough for a slide."""
    sentences = [say("Who can win the next election? {winners}", winners=winners_text(answers))]
    if returning := winners_after_restart(moment):
        sentences.append(say("After a restart: {servers}.", servers=_NAMES.mentions(returning)))
    return paragraph(*sentences)


def safety_outlook(answers: PositionAnswers) -> Text:
    """Say what is safe, briefly enough for a slide."""
    return paragraph(*_safety_sentences(answers))


def _safety_sentences(answers: PositionAnswers) -> Iterator[Text]:
    safe = [fate for fate in answers.fates if fate.word == "safe"]
    others = [fate for fate in answers.fates if fate.word != "safe"]
    if not others:
        yield "All entries are safe." if safe else "The logs are empty."
        return
    if safe:
        last = max(safe, key=lambda fate: fate.index)
        verb = "is" if last.index == 1 else "and the entries before it are"
        template = "Entry {index}[ of <term> {term}] {verb} safe."
        yield say(template, index=last.index, term=last.entry[-1], verb=verb)
    if all(fate.lost.is_possible for fate in others):
        yield "Each other entry can be lost." if safe else "Each entry can be lost."
    else:
        yield "For some entries, raftviz does not know whether they can be lost."


def candidacy_text(candidacy: Candidacy, servers: int) -> Text:
    """Say who would vote for a server, and why the others would not."""
    votes = say(
        "{server} gets {votes} ({voters}), and needs {needed}.",
        server=_NAMES.mention(candidacy.server),
        votes=counted(len(candidacy.voters), "vote"),
        voters=_NAMES.mentions(candidacy.voters),
        needed=servers // 2 + 1,
    )
    if not candidacy.refusing:
        return votes
    refusal = say(
        "Its log is less up-to-date than that of {others}.",
        others=_NAMES.mentions(candidacy.refusing),
    )
    return paragraph(votes, refusal)


def fate_text(fate: EntryFate) -> Text:
    """Say what the word for a fate means, and why it applies."""
    match fate.word:
        case "safe":
            return paragraph("It can never be lost, so applying it does no harm.", fate.lost.reason)
        case "doomed":
            return paragraph(say("It can never be <committed>."), fate.committed.reason)
        case "open":
            return say(
                "It can be lost if {without} leads, and <committed> if {holder} leads.",
                without=_NAMES.mention(fate.lost.reigns[-1].leader),
                holder=_NAMES.mention(fate.committed.reigns[-1].leader),
            )
    if fate.lost.is_possible:
        return paragraph(
            say("It can be lost. Whether it can be <committed> is unknown."), fate.committed.reason
        )
    return paragraph("Whether it can be lost is unknown.", fate.lost.reason)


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
            return say("It is <committed>, but no server knows this now.")
        return say(
            "It is <committed>, which is known to {knowing}.", knowing=_NAMES.mentions(knowing)
        )
    disks = moment.history.settings.start.values() if moment else ()
    if moment is None or any(disk.log.term_at(fate.index) == term for disk in disks):
        return say("Logs alone do not tell whether a <leader> has already <committed> it.")
    return say("No <leader> has <committed> it yet.")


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


def group_title(group: list[EntryFate]) -> str:
    """Return “Entries 1–3 of term 1: safe”."""
    first, last = group[0], group[-1]
    entries = f"Entry {first.index}" if first is last else f"Entries {first.index}–{last.index}"
    return f"{entries} of term {first.entry[-1]}: {first.word}"


def entry_future(moment: Moment, index: int, term: int) -> Text:
    """Say what can become of an entry. If the solver does not know, or must not tell, return an empty text."""
    if (
        moment.secrecy.hides_conclusions
        or moment.history.is_bug_hunt
        or moment.history.is_recording
    ):
        return ""
    try:
        check_assumptions(moment)
        fate = fate_at(moment, index, term)
    except NoPositionError:
        return ""
    if fate is None or fate.word == "unknown":
        return ""
    return paragraph(f"At the selected time, this entry is {fate.word}.", fate_text(fate))
