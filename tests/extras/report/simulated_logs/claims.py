"""Check what the sentences of a report claim. Most of this is also in its data, but the causes are not."""

import re

from raftviz.extras.report.sentences.cause_sentences import NO_LEADER_YET
from tests.extras.report.simulated_logs.truth import Span

_NAME = r"[\w.:\[\]/-]*[\w\]]"
_NAMES = rf"(?:{_NAME}(?:, {_NAME})* and )?{_NAME}"
_TITLE = rf"(?P<names>{_NAME})(?: \(term (?P<term>\d+)\))?"


def _won(truth, servers, term, until):
    terms = [truth.terms.get(term)] if term else truth.terms.values()
    return any(other_term and servers & other_term.leaders.keys() for other_term in terms)


def _led(truth, servers, term, until):
    return _won(truth, servers, 0, until)


def _campaigned(truth, servers, term, until):
    return term in truth.terms and servers & truth.terms[term].candidates


def _voted(truth, servers, term, until):
    return term in truth.terms and any(
        servers & voters for voters in truth.terms[term].votes.values()
    )


def _had_no_winner(truth, servers, term, until):
    return term not in truth.terms or not truth.terms[term].leaders


def _had_no_leader_yet(truth, servers, term, until):
    return truth.certain_outages[0].end >= until.start


def _had(kind):
    def check(truth, servers, term, until):
        spans = [span for server in servers for span in truth.times_of(kind, server)]
        return any(span.start <= until.end for span in spans)

    return check


CLAIMS = {
    rf"(?<![\w.:-])(?!server )(?P<names>{_NAME}) (?:became|was) leader(?: of term (?P<term>\d+))?": _won,
    rf"so (?P<names>{_NAME}) must have won term (?P<term>\d+)": _won,
    rf"logs show, {_TITLE} is the leader at the end": _won,
    rf"last leader it found was {_TITLE}": _won,
    rf"(?:from the leader,|previous leader was|last leader {_NAME} knew of was) (?P<names>{_NAME})": _led,
    rf"saw (?P<names>{_NAME}) as the leader": _led,
    rf"The leader, (?P<names>{_NAME}), (?:had|stepped|made|sent|was shut|was removed)": _led,
    rf"(?P<names>{_NAMES}) started an election for term (?P<term>\d+)": _campaigned,
    rf"term (?P<term>\d+) with votes from (?P<names>{_NAMES})": _voted,
    r"Nobody won the term (?P<term>\d+) election": _had_no_winner,
    re.escape(NO_LEADER_YET): _had_no_leader_yet,
    rf"(?P<names>{_NAME})(?: crashed or was|, had crashed or been) killed": _had("crashed"),
    rf"these requests, so (?P<names>{_NAMES}) must have been leader": _led,
    rf"(?<![\w.:-])(?!server )(?P<names>{_NAME}),? (?:was shut|started shutting) down": _had(
        "stopped"
    ),
    rf"\b(?!leader |it )(?P<names>{_NAME}),? was removed": _had("removed"),
    rf"(?P<names>{_NAME}), stepped down because it couldn't reach a majority": _had(
        "lost majority"
    ),
    rf"(?:couldn't reach (?!a majority)|Requests from {_NAMES} to )(?P<names>{_NAME})": _had(
        "unreachable"
    ),
    rf"The disk on (?P<names>{_NAME}) was slow": _had("slow_disk"),
    rf"(?:Likely|Possible) cause: a disk write on (?P<names>{_NAME}) started": _had("slow_disk"),
    rf"(?P<names>{_NAME}) (?:lost|is missing) data": _had("lost_data"),
}
"""Expressions, each with the function that says whether the claim is true for one of the named servers."""


def false_claims(text, truth, servers_named, cited: Span):
    """Yield the false claims of a text, whose lines were written in the time ``cited``."""
    for expression, check in CLAIMS.items():
        for match in re.finditer(expression, text):
            found = match.groupdict()
            names = re.split(", | and ", found.get("names", ""))
            term = int(found.get("term") or 0)
            if not all(check(truth, servers_named(name), term, cited) for name in names):
                yield re.sub(r"\d+", "T", match[0].replace(found.get("names", "X"), "X"))
