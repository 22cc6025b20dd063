"""Limit a phrase to the ideas that a lesson has introduced."""

from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import Phrase, Text

LATER_LESSON = "A later lesson explains this event"


def shown_phrase(text: Text, moment: Moment) -> Phrase:
    """If a lesson hides terms or servers, omit the parts of a text that need them."""
    phrase = moment.naming.renamed(text)
    if not moment.secrecy.shows("other_servers"):
        phrase = phrase.without("other_servers")
    return phrase.without("terms") if moment.secrecy.precedes_terms else phrase
