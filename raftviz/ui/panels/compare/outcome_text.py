"""Says what only one of two compared branches has, and how this branch has turned out."""

from collections import Counter
from collections.abc import Iterator, Sequence

from raftviz.core.compare.action_differences import action_differences
from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.compare.leaderless_time import WorkingLeaders
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.harms.conflicts import harm_sentence
from raftviz.core.explain.history.branch_titles import action_words
from raftviz.core.explain.wordings.bug_text import bug_words
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.sim.actions.variants import VariantAction
from raftviz.core.sim.events import Acted
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.units import duration_words, ms, ms_text
from raftviz.raft.sentences import Text, capitalized, joined, say
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import passenger_of

_MOST_NAMED_CLIENTS = 2


def own_actions_text(comparison: Comparison, side: Side, moment: Moment) -> str:
    """Name the settings and the actions up to a moment that the other side lacks."""
    counts = Counter(_own_settings(comparison, moment))
    for number, is_in_both in action_differences(comparison, side).items():
        event = moment.branch[number].event
        names_bug = isinstance(event, Acted) and isinstance(event.act, VariantAction)
        if number < moment.count and not (names_bug and hides_rules(moment)):
            words = action_words(moment.history, moment.branch, number)
            if is_in_both and not moment.network.is_whiteboard:
                words += f" at {ms_text(moment.branch[number].time_us, 0)} ms"
            counts[words] += 1
    parts = [words if count == 1 else f"{words} ({count} times)" for words, count in counts.items()]
    return f"Only here: {'; '.join(parts)}." if parts else ""


def _own_settings(comparison: Comparison, moment: Moment) -> Iterator[str]:
    for name in comparison.settings_differ:
        value = getattr(moment.history.settings, name)
        title = name.removesuffix("_us").replace("_", " ")
        if name == "variants":
            if not hides_rules(moment):
                yield shown_text(bug_words(value), moment)
        elif isinstance(value, bool):
            yield f"{title} {'on' if value else 'off'}"
        elif isinstance(value, int) and name.endswith("_us"):
            yield f"{title} {duration_words(value)}"
        elif isinstance(value, int | float | str):
            yield f"{title} {value}"
        else:
            yield f"its setting “{title}”"


def outcome_text(moment: Moment, violations: Sequence[Violation], leaderless_us: int) -> str:
    """Tell a violation and its harm, or else who leads, the time without a leader, and who waits."""
    if not moment.secrecy.hides_harm and (harms := harmful(violations)):
        name = moment.property_name(harms[-1].property.title)
        harm = shown_text(harm_sentence(moment, harms[-1]), moment)
        return f"{name} is violated: {harm}" if harm else f"{name} is violated."
    clauses = [_leaders(moment)]
    if leaderless_us >= ms(1):
        clauses.append(
            f"since the fork, {duration_words(leaderless_us)} passed without a working leader"
        )
    if waiting := _waiting(moment):
        clauses.append(waiting)
    return shown_text(capitalized(say("{clauses}.", clauses=joined("; ", clauses))), moment)


def _waiting(moment: Moment) -> str:
    names = [
        passenger_of(client.operation.command.text) or moment.naming.name(client.id)
        for client in moment.state.clients.values()
        if client.operation is not None
    ]
    if not names:
        return ""
    who = f"{len(names)} clients" if len(names) > _MOST_NAMED_CLIENTS else " and ".join(names)
    return f"{who} {'waits' if len(names) == 1 else 'wait'} for a response"


def violation_text(violation: Violation, branch: str) -> Text:
    """Explain how a property is violated, and what this property means.

    ``branch`` is the name of the branch, in quotation marks.
    """
    title, when = violation.property.title, ms_text(violation.time_us)
    return say(
        "{heading} in {branch} at {when} ms: {explanation} {title} means: {statement}",
        title=title,
        branch=branch,
        when=when,
        heading=violation.heading,
        explanation=violation.account,
        statement=violation.property.meaning,
    )


def _leaders(moment: Moment) -> Text:
    leaders = [
        host.server
        for host in hosts_at(moment).values()
        if host.is_up and isinstance(host.server.role, Leader)
    ]
    working = [server.id for server in leaders]
    if moment.secrecy.shows_outlook and not moment.history.is_recording:
        working = WorkingLeaders(moment.history, moment.state).servers
    leading = (
        say(
            "{server} is the leader[ of <term> {term}]"
            if server.id in working
            else "{server} leads[ <term> {term}] without a majority",
            server=moment.naming.name(server.id),
            term=server.current_term,
        )
        for server in leaders
    )
    return joined(" and ", leading) or "no server is the leader"
