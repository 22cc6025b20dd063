"""Finds hidden details in what the stage tells a screen reader, and painted faults that it omits."""

import re
from collections.abc import Iterator

from raftviz.core.explain.event_words.bug_text import title_of
from raftviz.core.sim.units import NEVER

_WORDS = {
    "other_servers": r"\bS[2-9]\b|\d servers",
    "roles": r"leader|follower|candidate",
    "terms": r"term\b",
    "votes": r"\bvoted\b|Tally “votes",
    "commits": r"\bcommitted\b|can(not|'t| still)? commit",
    "commit_index": r"commit ?Index|lastApplied|this is known to|running servers know that",
    "indexes": r"nextIndex|keeps these values for",
    "timers": r"election timeout",
    "heartbeats": r"heartbeat",
    "bugs": r"\bbugs?\b",
    "values": r"^(Seats|Values|Counter|State machine):",
    "cards": r"\blog: |on disk: |last entry|commitIndex|voted for",
    "clients": r" sent .* to |waiting on",
}


def _hidden(moment, harm) -> set[str]:
    secrecy = moment.secrecy
    shown = {*secrecy.details}
    if "voted_for" in shown:
        shown.add("votes")
    if "commit_index" in shown:
        shown.add("commits")
    is_asked = secrecy.hides_explanations or (
        secrecy.hides_conclusions and "commit_index" in secrecy.withheld
    )
    is_case = (
        secrecy.case_end < NEVER
    )  # Students judge its commits, so its tiles are solid or pale.
    if "commits" in shown and (secrecy.viewpoint or is_case or not is_asked):
        shown.add("commit_index")
    if "indexes" not in secrecy.withheld:  # The selection can show them.
        shown.add("indexes")
    if secrecy.viewpoint or not secrecy.hides_cards:
        shown.add("cards")
    if harm.values and "values" not in secrecy.withheld_by_step:  # A part of a harm is drawn.
        shown.add("values")
    if not secrecy.hides_clients:
        shown.add("clients")
    return _WORDS.keys() - shown


def spoken_faults(stage) -> Iterator[str]:
    """Yield each spoken line that names a hidden detail. An author's labels, buttons and titles of bugs may do so."""
    picture, moment = stage.canvas.picture, stage.canvas.moment
    summary, buttons = stage.canvas.accessibleDescription(), stage.logs.moves.things()
    things = *stage.canvas.accessible_things(), *stage.logs.accessible_things()
    texts = {thing.words for thing in things} - {button.words for button in buttons}
    spoken = "\n".join((summary, stage.logs.accessibleDescription(), *texts))
    for server in picture.servers:
        spoken = spoken.replace(moment.staging.label_of(server.id), "")
    for variant in moment.named_variants:
        spoken = spoken.replace(title_of(variant), "bug")
    if (
        "voted_for" in moment.secrecy.details
    ):  # A server's vote is its own state, even in a close-up.
        spoken = re.sub(r"voted for S\d+", "voted for", spoken)
    lines = sorted({*spoken.splitlines()})
    for detail in sorted(_hidden(moment, stage._state.harm)):
        pattern = re.compile(_WORDS[detail], re.IGNORECASE)
        yield from (f"hidden {detail}: {line}" for line in filter(pattern.search, lines))
    if summary.count(" is cut") != sum(link.kind == "cut" for link in picture.links):
        yield f"omitted link: {summary}"
