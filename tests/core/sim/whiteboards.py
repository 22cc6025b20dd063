"""Sessions on the whiteboard, written as moves with semicolons between them."""

from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session

WRITTEN = "elect S1 with S2 S3; request x=A to S1"
COMMITTED = f"{WRITTEN}; copy S1 -> S2 S3"
FIGURE_8_C = (
    f"{WRITTEN}; copy S1 -> S2; crash S1; elect S5; elect S5 with S3 S4; request x=B to S5; crash S5; "
    "restart S1; elect S1; elect S1 with S2 S3; copy S1 -> S2 S3"
)
FIGURE_8_D = f"{FIGURE_8_C}; crash S1; restart S5; elect S5; elect S5 with S2 S3; copy S5 -> S2"


def board(moves="", cluster="5"):
    size, _, rest = cluster.partition("\n")
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster {size} no_op=off\n{rest}"))
    session.go_to_end()
    return play(session, f"whiteboard on; {moves}")


def play(session, moves):
    for move in filter(str.strip, moves.split(";")):
        session.dispatch(act_from_text(move.strip(), session.history.most_servers))
    return session


def logs(session):
    """Return the terms in all logs, such as “12 1 - - -”."""
    hosts = session.moment.state.hosts.values()
    return " ".join("".join(str(entry.term) for entry in host.server.log) or "-" for host in hosts)


def server(session, number):
    return session.moment.state.hosts[number].server


def sentence(session):
    return moment_headline(session.moment, session.violations).sentence
