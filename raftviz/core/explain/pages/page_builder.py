"""Build the explanation page of an event or a violation."""

from collections.abc import Iterator, Sequence

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.causes.request_attempts import attempts_before
from raftviz.core.explain.causes.setting_causes import setting_causes
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.explain.pages import page
from raftviz.core.explain.wordings.bug_text import bug_sentence, titled_reasons
from raftviz.core.explain.wordings.event_text import event_sentence, flight_words
from raftviz.core.properties.durability import has_confirmed_entries, lost_entries_advice
from raftviz.core.properties.properties import Violation
from raftviz.core.session import selection
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.reasons import cited_sections
from raftviz.raft.sentences import Text, capitalized, say
from raftviz.raft.server import Leader


def build_page(
    causality: CausalityIndex,
    moment: Moment,
    subject: selection.PickedEvent | selection.PickedViolation,
    violations: Sequence[Violation] = (),
) -> page.ExplanationPage | None:
    """Return the explanation page of an event or a violation at the selected time.

    If it does not exist, return None. ``violations`` are all known violations. A
    ``PickedViolation`` contains a position in this list.
    """
    causality.extend()
    match subject:
        case selection.PickedEvent(number=number) if 0 <= number < len(moment.branch):
            return _event_page(causality, moment, number, violations)
        case selection.PickedViolation(place=place) if 0 <= place < len(violations):
            return violation_page(moment, subject, violations[place])
    return None


def _event_page(
    causality: CausalityIndex, moment: Moment, number: int, violations: Sequence[Violation]
) -> page.ExplanationPage:
    record = moment.branch[number]
    sentence = event_sentence(record, moment.naming)
    came = outcome(record, moment.naming)
    about: Text = page.event_position_text(number, record, moment.history.times)
    if str(came) != str(sentence.clause):
        about = page.details(about, sentence)
    violated = list(_violations_at(moment, number, violations))
    return page.ExplanationPage(
        selection.PickedEvent(number),
        came,
        about,
        (
            *(page.ReasonText.of(because) for because in titled_reasons(record)),
            *_lost_entries(causality, number, record),
        ),
        tuple(_causes(causality, moment, number, record)),
        (*violated, *_effects(causality, moment, number, record)),
        number,
        _highlighted(record),
    )


def _causes(
    causality: CausalityIndex, moment: Moment, number: int, record: Record
) -> Iterator[page.PageLink]:
    causes = causes_of(causality, number, record)
    sent = attempts_before(causality, record)
    if len(sent) > 1:
        events = {attempt.event for attempt in sent if attempt.event >= 0}
        causes = [*sent, *(cause for cause in causes if cause.event not in events)]
    for cause in (*setting_causes(causality, number), *causes):
        yield page.link_to_cause(moment.branch, cause, moment.history)


def _violations_at(
    moment: Moment, number: int, violations: Sequence[Violation]
) -> Iterator[page.PageLink]:
    for place, violation in enumerate(violations):
        if violation.event == number and _is_on(moment, violation):
            yield page.PageLink(
                violation.heading,
                violation.account,
                selection.PickedViolation(place),
            )


def _effects(
    causality: CausalityIndex, moment: Moment, number: int, record: Record
) -> Iterator[page.PageLink]:
    ended = set()
    for event in causality.effects(number):
        ended.add(moment.branch[event].ended)
        if not page.is_only_action(moment.branch[event]):
            yield page.link_to_event(moment.branch, event, "", moment.count, history=moment.history)
    for flight in record.flights:
        if flight.id not in ended:
            later = number >= moment.count
            state = "has not been sent yet" if later else "is in flight"
            words = say(
                "{flight} {state}",
                flight=capitalized(flight_words(flight, moment.naming)),
                state=state,
            )
            yield page.PageLink(words)


def _highlighted(record: Record) -> frozenset[selection.Picked]:
    event = record.event
    parts: tuple[Address, ...] = (record.part,)
    if isinstance(event, Delivered | Lost):
        parts = (event.flight.source, event.flight.target)
    return frozenset(page.part_picked(part) for part in parts if part)


def _is_on(moment: Moment, violation: Violation) -> bool:
    """Return whether a violation is in the shown branch."""
    where = moment.history.branches[violation.branch]
    return violation.event < moment.branch.shared_with(where)


def violation_page(
    moment: Moment, picked: selection.PickedViolation, violation: Violation
) -> page.ExplanationPage:
    """Build the explanation page of a violated property."""
    kind = violation.property
    verb = "Found" if violation.is_difference else "Violated"
    sections = cited_sections(kind.section)
    return page.ExplanationPage(
        picked,
        violation.heading,
        f"{verb}{moment.history.times.when('at', violation.time_us)}",
        (
            page.ReasonText(violation.account),
            page.ReasonText(kind.meaning, sections=sections),
            *_enabled_bugs(moment, violation),
        ),
        tuple(_contradiction(moment, violation)),
        (),
        violation.event,
        frozenset(selection.PickedServer(server) for server in violation.servers),
    )


def _enabled_bugs(moment: Moment, violation: Violation) -> Iterator[page.ReasonText]:
    """If the property was violated while bugs were enabled, yield a sentence with the names of these bugs."""
    then = Moment(moment.history, moment.branch, violation.event, violation.time_us)
    if sentence := bug_sentence(then):
        yield page.ReasonText(sentence)
    if violation.is_difference:
        yield page.ReasonText(
            "This property only restates a rule of Raft. The changed rules are proven safe for this cluster."
        )


def _contradiction(moment: Moment, violation: Violation) -> Iterator[page.PageLink]:
    branch = moment.branch
    if 0 <= violation.earlier < len(branch):
        yield page.link_to_event(
            branch, violation.earlier, "", moment.count, history=moment.history
        )
    else:
        yield page.PageLink("The event contradicts the initial state of the cluster")
    if violation.event < len(branch):
        yield page.link_to_event(branch, violation.event, "", moment.count, history=moment.history)


# A follower can lose entries that it has confirmed, for example if its disk was replaced. Then the leader
# ignores its rejections, because it cannot distinguish them from old messages. So the follower is never
# repaired. The history shows this, so the page can explain it.

_OF_FOLLOWER = frozenset(
    (why.REJECT_MISSING.id, why.REJECT_MISMATCH.id, faults.RESTART.id, faults.START_EMPTY.id)
)
"""The reasons of a follower's events that show that it lacks entries."""


def _lost_entries(
    causality: CausalityIndex, number: int, record: Record
) -> Iterator[page.ReasonText]:
    """If an event shows that a follower has lost confirmed entries, say this and how to repair it.

    The event is a rejection by the follower, the leader's reaction, or the restart of the follower.
    """
    after, event = record.after, record.event
    # In a lesson in which students search for a bug, this text could reveal the bug.
    if not isinstance(after, Host) or causality.history.is_bug_hunt:
        return
    reasons = {because.reason.id for because in record.because}
    if why.IGNORE_REJECTION.id in reasons and isinstance(event, Delivered):
        pairs = [(after.id, event.flight.source)]
    elif reasons & _OF_FOLLOWER:
        servers = causality.history.servers_at(causality.branch, number)
        pairs = [(leader, after.id) for leader in servers]
    else:
        return
    for leader, follower in pairs:
        if _has_lost_entries(causality, leader, follower, number + 1):
            lost = say(
                "{follower} has lost entries that it had confirmed to {leader}.",
                follower=causality.history.naming.mention(follower),
                leader=causality.history.naming.mention(leader),
            )
            advice = lost_entries_advice(leader, follower, causality.history.naming)
            yield page.ReasonText(
                say("{lost} {advice}", lost=lost, advice=advice),
                "restart",
                sections=("dissertation §3.8",),
            )


def _has_lost_entries(
    causality: CausalityIndex, leader_id: int, follower_id: int, count: int
) -> bool:
    """Return whether a follower has lost entries that, after ``count`` events, the leader counts as stored."""
    history, branch = causality.history, causality.branch
    leader = history.host_at(branch, leader_id, count).server
    follower = history.host_at(branch, follower_id, count)
    match = leader.role.match_index.get(follower_id, 0) if isinstance(leader.role, Leader) else 0
    # The leader does repair a follower whose disk a user has wiped or restored.
    if not match or "log" in follower.unknown or follower.disk.lost_by:
        return False
    if has_confirmed_entries(leader, match, follower.server):
        return False
    # Because of a bug, the match index can be too high, although the follower has lost nothing.
    deleted = causality.facts.last(("stored", "cut", follower_id), count)
    before = branch[deleted[0]].before if deleted is not None else None
    return isinstance(before, Host) and before.server.log.last_index >= match
