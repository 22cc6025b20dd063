"""Limit a phrase to the ideas that a lesson has introduced."""

from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import Phrase, Text

LATER_LESSON = "A later lesson explains this event"


def shown_phrase(text: Text, moment: Moment) -> Phrase:
    """Omit the parts of a text that need hidden servers, or ideas that are not introduced yet."""
    phrase = moment.naming.renamed(text)
    if not moment.secrecy.shows("other_servers"):
        phrase = phrase.without("other_servers")
    return phrase.without(*moment.secrecy.untaught)
