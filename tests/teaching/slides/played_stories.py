"""Sessions in which a teacher has played a story."""

import random

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.sharing.shared_run import suggested_questions
from raftviz.teaching.slides.story_draft import played_story
from tests.core.sim.move_campaign import any_move, random_session

FIGURE_8 = (
    "whiteboard on; elect S1; reach S1 -> S2 S3 S4 S5; request book Ann to S1; copy S1 -> S2 S3 S4 S5; "
    "crash S1; restart S1; elect S1; reach S1 -> S2 S3 S4 S5; request book Bob to S1; copy S1 -> S2; "
    "crash S1; elect S5; reach S5 -> S2 S3 S4; request book Dan to S5; crash S5; restart S1; elect S1; "
    "elect S1; reach S1 -> S2 S3 S4; copy S1 -> S2 S3; request book Eve to S1; crash S1; restart S5; "
    "elect S5; elect S5; reach S5 -> S2 S3 S4; restart S1; copy S5 -> S1 S2 S3 S4"
)
REPEATED_REQUEST = (
    "whiteboard on; elect S1 with S2 S3; request book Ann to S1; copy S1 -> S2; crash S1; "
    "elect S2 with S3 S4; wake C1 to S2; copy S2 -> S3 S4"
)
WITH_CLOCK = "400; request book Ann; 100; crash leader; 400"


def played(moves, cluster="5 no_op=off machine=seats"):
    """Return a session after these moves. A number lets this many milliseconds pass."""
    session = Session.of_settings(parse_scenario(f"raft 1\ncluster {cluster}").settings)
    for move in moves.split("; "):
        if move.isdigit():
            session.advance_to(session.time_us + 1000 * int(move))
        else:
            session.dispatch(session.as_meant(act_from_text(move, 5)))
    return session


def random_clock_session(seed):
    rng = random.Random(seed)
    kinds = (
        *("crash S{}", "restart S{}", "timeout S{}", "request x=1 to S{}", "request y={}"),
        *("partition S1 | S2 S3", "heal", "drop message * -> S{}", "deliver message * -> S{}"),
    )
    moves = (
        f"{rng.choice((0, 7, 30, 250))}; {rng.choice(kinds).format(rng.randint(1, 3))}"
        for _ in range(rng.randint(1, 6))
    )
    return played(f"200; {'; '.join(moves)}; 150", f"{rng.randint(3, 5)} seed={seed}")


def story_of(session, title="The entry is lost"):
    return result_of(played_story(session, title, {}))


def random_story(seed):
    """Return a session with the clock, on the whiteboard or in a what-if, and its story after random edits."""
    rng = random.Random(seed)
    if seed % 2:
        session = random_clock_session(seed)
    else:
        session = random_session(seed // 2, rng.randint(3, 20), choose=any_move)
    if seed % 5 == 0:
        session.seek_event(session.count - rng.randint(1, 4))
        session = Detour(session)
        up = [host.id for host in session.moment.state.hosts.values() if host.is_up]
        session.dispatch(act_from_text(f"crash S{up[-1]}" if up else "restart S1", 9))
        for _ in range(4):
            session.go_forward()
    draft = story_of(session)
    draft = result_of(draft.beginning_at(rng.randint(0, draft.kept[0])))
    if len(draft.kept) > 4:
        last = rng.choice(draft.kept[-3:])
        draft = result_of(draft.keeping(range(last + 1, len(draft.steps)), [last]))
        draft = result_of(draft.keeping([rng.choice(draft.kept)], []))
    draft = result_of(draft.rewording(rng.choice(draft.kept), "Look *here*."))
    questions = [(at, question) for at in draft.kept for question in draft.decisions(at)]
    if not questions or seed % 7 == 0:
        at = rng.choice(draft.kept)
        offered = suggested_questions(draft.moment_at(at))
        questions = [(at, question) for question in offered if question.asks_whether]
    return session, result_of(draft.asking(*rng.choice(questions)))


def partition_story(leader, seed=1, pause_ms=700):
    """Return a session with a booking on each side of a partition, which then heals."""
    actions = (
        "partition S1 S2 | S3 S4 S5",
        "request book Ann to S1 wait",
        "request book Bob to S4",
        "heal",
    )
    moves = "; ".join(f"{action}; {pause_ms}" for action in actions)
    return played(f"timeout S{leader}; 200; {moves}", f"5 machine=seats seed={seed}")


def kept_text(draft):
    return " ".join(draft.steps[at].sentence for at in draft.kept)
