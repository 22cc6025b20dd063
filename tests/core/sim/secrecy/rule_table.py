"""The golden table of what each rule of ``Secrecy`` answers in each phase."""

import attrs

from raftviz.core.sim.details import USUAL_DETAILS, DetailChange
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Phase, Secrecy, Viewpoint
from raftviz.core.sim.secrecy.sources import of_slide

WITHOUT_TERMS = of_slide(USUAL_DETAILS, DetailChange(hidden=frozenset({"terms"})))

COLUMNS = {
    "usual": NO_SECRETS,
    "commits given": Secrecy(given=frozenset({"commits"})),
    "commits hidden": of_slide(USUAL_DETAILS, DetailChange(hidden=frozenset({"commits"}))),
    "terms hidden": WITHOUT_TERMS,
    "terms not taught": attrs.evolve(WITHOUT_TERMS, untaught=frozenset({"terms"})),
}


def in_each_phase(free: Secrecy) -> list[Secrecy]:
    """Return what a question makes of a secrecy, in the order of the phases."""
    return [free, free.before_answer, free.with_open_question, free.seen_from(Viewpoint(1, 0))]


def rule_table() -> str:
    """Return a row for each rule, with the initials of the phases in which it is true."""
    rows = [["", *COLUMNS]]
    for name, rule in vars(Secrecy).items():
        if isinstance(rule, property) and isinstance(getattr(NO_SECRETS, name), bool):
            rows.append([name, *(_cell(name, free) for free in COLUMNS.values())])
    lines = (name.ljust(24) + "".join(cell.ljust(16) for cell in cells) for name, *cells in rows)
    legend = ", ".join(f"{phase.name[0]} = {phase.name.lower()}" for phase in Phase)
    return f"A rule is true in these phases: {legend}.\n\n" + "".join(
        f"{line.rstrip()}\n" for line in lines
    )


def _cell(rule: str, free: Secrecy) -> str:
    return " ".join(
        secrecy.phase.name[0] if getattr(secrecy, rule) else "." for secrecy in in_each_phase(free)
    )
