"""Compare the counts, waits and checks in the notes of cards with the state."""

import re

from raftviz.core.explain.events.subject import subject_of
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.explain.moments import moments


def _have_confirmed(moment, me, index, *servers):
    return all(server == me.id or me.role.match_index[server] >= index for server in servers)


def _have_voted(moment, me, *servers):
    states = (getattr(it.after, "server", None) for it in moment.branch.records(0, moment.count))
    return {*servers} <= {state.id for state in states if state and state.voted_for == me.id}


def _needs_own_entry(moment, me, term):
    has_rule = not moment.hides_bug and "commit_any_term" not in moment.variants
    return has_rule and me.log.last_term != term == me.current_term


# Each function gets the moment, the server of the card, and all numbers in the matched text.
CLAIMS = {
    r"#\d+ acknowledged by( S\d)+": _have_confirmed,
    r"^votes from( S\d)+": _have_voted,
    r"waiting for an entry from term \d+": _needs_own_entry,
    r"needs|waiting for #": lambda moment, _: not moment.hides_bug,
    r"missing entry \d+": lambda _, me, index: me.log.last_index < index,
    r"entry \d+ (has|from) term \d+": lambda _, me, index, term: me.log.term_at(index) == term,
}


def notes(session):
    """Yield the moment, the server and the text of each line in the notes of a run."""
    for moment in moments(session.history):
        for row in logs_table(stage_state(moment), subject_of(moment)).rows:
            for line in row.note.lines if row.note else ():
                yield moment, row.server, line


def false_notes(session):
    """Yield the number of events, the server and the text of each note that is not so."""
    for moment, server, line in notes(session):
        me = moment.state.hosts[server].server
        for pattern, is_true in CLAIMS.items():
            found = re.search(pattern, line)
            if found and not is_true(moment, me, *map(int, re.findall(r"\d+", found[0]))):
                yield moment.count, server, line
