"""Draw many rounds, and check each promise: ``python -m tests.teaching.rounds.campaign [ROUNDS]``.

Raft's answer to a round must violate no property.
"""

# ruff: noqa: T201 - the report

import sys
from collections import Counter
from itertools import cycle, islice
from statistics import median
from time import process_time

import attrs

from raftviz.compat.rounds.drawing import round_of_test
from raftviz.compat.rounds.round_builder import CLUSTER, TIMING
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.decisions import answering
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.units import ms
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.system.generators import result_of
from raftviz.teaching.rounds.round import draw_round
from raftviz.teaching.rounds.situation import Round
from raftviz.teaching.rounds.topics import BOXES, TOPICS
from raftviz.tools.consequences.consequence import Consequence, find_consequence
from raftviz.tools.consequences.future import harms_of

FIGURE_2_TOPICS = tuple(id_ for id_, topic in TOPICS.items() if topic.place.box in BOXES)
FURTHER_TOPICS = tuple(id_ for id_ in TOPICS if id_ not in FIGURE_2_TOPICS)


class _RoundOnClock(Round):
    @property
    def scenario(self) -> str:
        """The times are settings and not actions, so that the messages have the ids of ``decision``."""
        cluster = f"cluster 5 seed={self.seed} {CLUSTER}"
        return "\n".join(("raft 1", cluster, *self.statements[len(TIMING) + 1 :], ""))


def round_on_clock(topic: str, draw: int) -> Round:
    """Return a round of the oldest stored tests, for ``session_of``."""
    return _RoundOnClock(*attrs.astuple(round_of_test(1, topic, draw), recurse=False))


def session_of(drawn: Round) -> Session:
    """Return a session at the decision of a round."""
    session = Session.of_scenario(parse_scenario(drawn.scenario))
    session.seek(session.end_of(session.branch))
    return session


def consequence_of(session: Session, drawn: Round, answer: int) -> Consequence:
    return result_of(find_consequence(session.checker, session.cursor, drawn.decision, answer))


def reopened(session: Session) -> Session:
    text = SessionWriter(session.history).write(outline_of(session))
    return Session.of_scenario(parse_scenario(text))


def check_round(drawn: Round) -> dict[int, Consequence]:
    """Check the promises of a round. Return the consequence of each wrong answer."""
    decision, session = drawn.decision, session_of(drawn)
    wrong = [answer for answer in decision.answers if not decision.is_right(answer)]
    found = {answer: consequence_of(session, drawn, answer) for answer in wrong}
    start = session.cursor
    for answer, effect in found.items():
        effect.yours.open(session.checker, start, f"{effect.kind} {answer}")
        effect.rafts.open(session.checker, start, f"raft {answer}")
    session.dispatch(answering(decision, decision.right))
    session.seek(session.time_us + ms(1000))
    again = reopened(session)
    for branch in again.history.visible:
        violated = {
            violation.property for violation in again.checker.violations_at(branch, len(branch))
        }
        if branch.name.startswith("harm"):
            assert violated & {*harms_of(decision)}, f"no harm in “{branch.name}”"
        elif not branch.name.startswith(("delay", "none")):
            assert not violated, f"Raft's answer violates {violated}"
    assert len(again.history.visible) == 1 + 2 * len(wrong)
    return found


def answer_word(decision: d.OpenDecision) -> str:
    if decision.name not in d.BY_INDEX:
        return "yes" if decision.right else "no"
    return "nothing" if decision.right == decision.answers[-1] else "an entry"


def surface_of(decision: d.OpenDecision) -> str:
    """Return how the candidate's log compares with the voter's log, by length alone."""
    longer = decision.flight.message.last_log_index - decision.server.log.last_index
    return "longer" if longer > 0 else "shorter" if longer else "equally long"


def main(count: int) -> None:
    cases, shares, kinds, times, lengths = Counter(), Counter(), Counter(), [], []
    for number, topic in enumerate(islice(cycle(TOPICS), count)):
        began = process_time()
        drawn = draw_round(topic, number)
        times.append(process_time() - began)
        decision = drawn.decision
        cases[decision.case.id] += 1
        shares["all", answer_word(decision)] += 1
        shares[decision.name, answer_word(decision)] += 1
        if topic == "up-to-date":
            shares[f"vote for a {surface_of(decision)} log", answer_word(decision)] += 1
        try:
            found = check_round(drawn)
        except AssertionError as error:
            sys.exit(f"round {number} about {topic}: {error}")
        for answer, effect in found.items():
            kinds["unsafe" if decision.is_unsafe(answer) else "too careful", effect.kind] += 1
            lengths += [len(effect.yours.scenes) - 1] * (effect.kind == "harm")
    for title, counts in (("reasons", cases), ("right answers", shares), ("wrong answers", kinds)):
        print(f"{title}:", *(f"\n  {key}: {counts[key]}" for key in sorted(counts)))
    print(f"actions until a harm: median {median(lengths)}, most {max(lengths)}")
    print(f"processor time of a round: median {median(times):.3f} s, most {max(times):.3f} s")
    if missing := d.CASES.keys() - cases.keys():
        sys.exit(f"these reasons did not occur: {sorted(missing)}")


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 2000)
