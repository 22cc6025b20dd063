"""Words for a harm as a passenger would tell it. The property and its argument are behind “Why?”."""

from raftviz.core.explain.event_words.entry_words import entries_words, quoted_command
from raftviz.core.explain.findings.receipts import Receipt
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry
from raftviz.raft.sentences import Phrase, Text, say
from raftviz.raft.state_machine import SeatsMachine
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display


def contradiction(wrong: Receipt, earlier: Receipt | None, naming: Naming) -> Phrase:
    """Say what a client has got, and which ``earlier`` response rules this out."""
    got = response_clause(wrong, naming)
    if earlier is None:
        fault = "wasn't the next free seat" if wrong.passenger else "is the wrong result"
        return say("{got}, which {fault}.", got=got, fault=fault)
    return say("{got}, but {promise}.", got=got, promise=promise(earlier, naming))


def promise(receipt: Receipt, naming: Naming) -> Phrase:
    """Return a clause such as “Bob already had seat 2”."""
    if receipt.passenger:
        seat = for_display(receipt.result)
        return say("{who} already had {seat}", who=_holder(receipt, naming), seat=seat)
    if receipt.result == "ok":
        return say("{what} had already been confirmed", what=quoted_command(receipt.command.text))
    return say("{got} earlier", got=response_clause(receipt, naming))


def rival_words(entry: Entry, rival: Entry) -> Phrase:
    """Return an entry in a few words. Add its term if the command does not tell it from ``rival``."""
    words = entry_words(entry)
    if str(words) == str(entry_words(rival)) and entry.term != rival.term:
        return say("{words}[ from <term> {term}]", words=words, term=entry.term)
    return words


def entry_words(entry: Entry) -> Phrase:
    """Return what an entry contains, such as “Bob's booking”."""
    return say("a membership change") if entry.configuration else entries_words([entry])


def response_clause(receipt: Receipt, naming: Naming) -> Phrase:
    """Return a clause such as “Ann read 1 seat sold”."""
    who, result = _holder(receipt, naming), for_display(receipt.result)
    verb, _, key = for_display(receipt.command.text).partition(" ")
    if receipt.passenger:
        return say("{who} got {result}", who=who, result=result)
    if verb != "get":
        command = quoted_command(receipt.command.text)
        result = f"“{result}”" if result else "an empty result"
        return say("{who} got {result} for {command}", who=who, result=result, command=command)
    if isinstance(receipt.machine, SeatsMachine) and result.isdecimal():
        value = f"{counted(int(result), 'seat')} sold"
    elif key:
        value = f"{key}={result}" if result else f"that {key} is empty"
    else:
        value = f"“{result}”" if result else "an empty value"
    return say("{who} read {value}", who=who, value=value)


def _holder(receipt: Receipt, naming: Naming) -> Text:
    """Return the passenger of a ticket, or else the client. One client can book for several passengers."""
    return receipt.passenger or naming.mention(receipt.command.client)
