"""Turns a typed question into the words to search for, in the paper's spelling and in that of raftviz."""

import re
from functools import lru_cache

from raftviz.system.text_rules import words_in

_FILLERS = (
    "a an and are as at be by can could did do does for from happen happens how i if in is it its "
    "mean means my of on or raft s should t that the there these this to versus vs was we what "
    "when where which why will with would you "
    "about although any anything anyway been but everything give go had has have he instead into "
    "just me much our really seem seems simply so some something still such than their them then they "
    "those were whenever whether yet your actually also being d exactly explain get gets "
    "getting goes got kind let ll make makes ok okay out please point re suppose thing up use way who "
    "between else someone very work working given fully good right problem soon ever "
    "whats stuff through walk considered anyone now already perfectly want "
    "purpose context deal deals meaning definition explanation explained recommended impact "
    "describe clarify briefly basically hi hello thanks am im m ve confused wonder wondering "
    "imagine somebody anybody people"
)
_FILLER_WORDS = frozenset(_FILLERS.split())

_INQUIRY = re.compile(
    r"\b(if|when|whenever|whether|after|before|while|during|unless|because|assume|assuming|suppose|imagine"
    r"|why|what|who|explain|describe|clarify|know|tell|understand|detect|notice|happens?)\b"
)
"""Words that describe a situation, or ask for an explanation."""

_SHORTEST_SENTENCE, _LONGEST_REQUEST = 4, 8
"""Numbers of words."""

SYNONYMS = (
    "server node peer replica machine instance host; leader master primary; follower slave secondary; "
    "majority quorum; term epoch; request rpc message packet; response reply respond answer serve; client "
    "user; command write operation update; entry record; read query; heartbeat ping keepalive; delete "
    "truncate discard erase overwrite overwritten replace undo undone remove clear wipe; lose lost loss "
    "vanish disappear drop survive; lose lost overwrite overwritten; delay postpone; lose forget forgetting "
    "forgot forgotten; product system software; rely depend used; crash fail failure die dead kill offline "
    "outage; restart reboot recover return rejoin reconnect; disk durable persist fsync flush save storage; "
    "during while middle mid midway halfway; memory volatile ram; background asynchronous async lazily; "
    "damage corrupt garbled wrong; old stale outdated former deposed; previous prev earlier prior older past; "
    "new fresh next; twice duplicate double repeat again; retry resend retransmit repeat; behind lag slow "
    "missing; member membership reconfiguration configuration config; add join; remove leave decommission; "
    "exist occur arise valid possible; fix repair; include contain hold; most max maximum; not no never; "
    "partition isolated disconnected separated unreachable minority; decrease shrink backwards; high higher "
    "highest large larger big bigger huge; size big large; long longer longest; short small low tiny fewer; "
    "increase increment grow bump raise; latency distant distance far continent world wan region; reject "
    "refuse deny ignore; safe safety unsafe dangerous harm risk risky; gap hole; figure fig; elect election "
    "choose chosen pick; win won winner beat; tie split draw; random randomized jitter; timeout timer expire; "
    "apply execute run; acknowledge acknowledgment ack confirm; replicate copy propagate; send sent carry; "
    "receive arrive deliver; fast speed performance throughput slower bottleneck scale; tolerate survive "
    "withstand; know learn notice detect find discover tell; need require must necessary; all every everyone "
    "whole; differ different difference unlike compare; conflict diverge inconsistent mismatch; same equal "
    "identical; resign abdicate withdraw; redirect forward; start begin boot bootstrap initial; stop block "
    "stuck halt; forever endless infinite indefinitely livelock; clock time drift skew; lie malicious "
    "byzantine hacked; noop empty blank dummy; snapshot compaction checkpoint; two 2 both multiple several; "
    "three 3; four 4; five 5; six 6; seven 7; odd even; theme mode; think believe; switch change; guarantee "
    "ensure prevent avoid; often interval frequency regularly; disturb disrupt depose; welcome course; "
    "recording trace; screenshot picture image; edit rename; enlarge maximize; violation contradiction; "
    "reduce less; text font; agree match converge; differ disagree diverge; site datacenter dc zone az "
    "region rack location; tiebreaker witness arbiter"
)
"""Words that learners use for the same thing, with semicolons between the groups. Endings do not matter."""

_HIGHER = "(higher|newer|later|greater|larger|bigger|more recent)"

_PHRASES = {
    r"((go(es|ing)?|went|is|are) down|los(es?|t) power|power (loss|outage))": "crash",
    r"(out of|in the wrong) order": "reordered",
    r"(c[oa]m(es?|ing)|is) back( up| online)?": "return",
    r"(cut off|network (cut|split)s?|net ?split)": "partition",
    r"roll(s|ed|ing)? ?back": "undo",
    r"time[sd]? out": "timeout",
    r"at (once|(the same|any( one| given)?|a( given)?|one) (time|moment))": "simultaneously",
    r"slow(s|ed|ing)? down": "delay",
    r"(leaders? (is |are )?select(ed|ion)|select(s|ing)? (a |the )?(new )?leader)": "elect leader",
    r"figur(es?|ed|ing) out": "find",
    rf"({_HIGHER} terms?|terms? (that )?(is |s )?({_HIGHER} than|ahead of))": "higher term",
    r"no op": "noop",
    r"data ?cent(er|re)s?": "datacenter",
    r"availability zones?": "zone",
    r"tie break(ers?|ing)": "tiebreaker",
    r"exactly once": "duplicate",
    r"(thr[eo]w[ns]?|throwing) (away|out)": "discard",
    r"(point|purpose) of": "need",
    r"(cannot|no ?(one|body)|\w+n t|(ca|do|does|did|is|are|wo|would|should|could)nt)": "not",
    r"(how many|(max|maximum) number)": "most",
}
"""Patterns of several words that mean one word."""

_SHORT_VERBS = {
    r"add(ed|ing)": "add",
    r"([dlt])(ies|ied|ying)": r"\1ie",
}
"""Forms that the stemmer of the index cuts too short. It turns “tied” into “ti”, but keeps “tie”."""

_NUMBERED = {r"fig(?:ure)? ?(\d+)": r"figure\1", r"step (\d+)": r"step\1"}
"""A label and its number are one word, so “Figure 2” doesn't match a text about Figure 8 and term 2."""

_PATTERNS = _PHRASES | _SHORT_VERBS | _NUMBERED

_REPLACEMENTS = tuple(
    (re.compile(f" {phrase}(?= )"), f" {word}") for phrase, word in _PATTERNS.items()
)
"""Each pattern begins with a space, because Python finds a space much faster than the border of a word."""

_ANY_PHRASE = re.compile(re.sub(r"\((?!\?)", "(?:", f" ({'|'.join(_PATTERNS)}) "))
"""It captures no group, so that Python can skip most alternatives by their first letter."""

_OTHER_SCRIPT = r"[^\x00-\u036f\u1e00-\u1eff]"
"""A character that is not Latin. Chinese or Japanese text has no spaces around an English word."""

_WORD_BORDER = re.compile(
    rf"_|(?<=[a-z])(?=[A-Z\d])|(?<=[A-Za-z\d])(?={_OTHER_SCRIPT})|(?<={_OTHER_SCRIPT})(?=[A-Za-z\d])"
)

_PLAIN_WORD = re.compile(r"[(“`]*([A-Za-z][a-z]*)[.,:;?)”`]*")
"""Most of a text. It's much faster to recognize than to split."""

_INNER_DOT = re.compile(r"(?<=\d)\.(?=\d)")
"""A letter replaces this dot, so §5.4 is one word and doesn't match any other 5 and 4."""

_ASKING_TO_SEE = frozenset(("show", "open", "see", "view", "find", "paper", "page", "rules"))


@lru_cache(maxsize=10_000)
def _spaced_words(text: str) -> str:
    """Return the words in lower case, each after a space."""
    if plain := _PLAIN_WORD.fullmatch(text):
        return f" {plain[1].lower()}"
    spaced = _WORD_BORDER.sub(" ", text).lower()
    return "".join(f" {word}" for word in words_in(_INNER_DOT.sub("x", spaced)))


def split_words(text: str) -> list[str]:
    """Return the words in lower case. ``commitIndex`` and ``commit_index`` are two words each."""
    words = "".join(map(_spaced_words, text.split())) + " "
    if _ANY_PHRASE.search(words):
        for phrase, word in _REPLACEMENTS:
            words = phrase.sub(word, words)
    return words.split()


def without_fillers(words: list[str]) -> list[str]:
    """Omit words such as “the”, unless no word would remain."""
    return [word for word in words if word not in _FILLER_WORDS] or words


def labels_in(words: list[str]) -> list[str]:
    """Return the labels of the numbered words, such as “figure” for “figure8”."""
    return re.findall(r"\b(figure|step)\d", " ".join(words))


def figure_asked_for(typed: str) -> str:
    """Return “Figure 2” for a text that only asks for that figure, such as “the paper's fig. 2”, or else “”."""
    words = (word for word in without_fillers(split_words(typed)) if word not in _ASKING_TO_SEE)
    figure = re.fullmatch(r"figure(\d+)", " ".join(words))
    return f"Figure {figure[1]}" if figure else ""


def has_foreign_letters(word: str) -> bool:
    """Return whether a word has accents or is in another script. A single letter can be a symbol, like Δ."""
    return len(word) > 1 and any(letter.isalpha() and not letter.isascii() for letter in word)


def title_key(title: str) -> str:
    """Return a title without its case, its punctuation, and an addition such as “(optional)”."""
    return " ".join(words_in(re.sub(r" \(\w+\)\s*$", "", title).casefold()))


def needs_answer(typed: str) -> bool:
    """Return whether a text is too long for a command, or asks about Raft, as in “after a crash, who leads?”."""
    words = words_in(typed.lower())
    is_inquiry = len(words) >= _SHORTEST_SENTENCE and _INQUIRY.search(" ".join(words))
    return bool(is_inquiry) or len(words) > _LONGEST_REQUEST


def asks_for_action(typed: str) -> bool:
    """Return whether the user wants to do something, as in “how do I crash S1” or “delay a message”."""
    text = " ".join(words_in(typed.lower()))
    if re.search(r"\b((how|want|way) to|(how do|where do|can) (i|we|you))\b", text):
        return "why" not in text.split()
    order = re.match(r"(\w+)( back| down| out| up| off)? (an?|the|my|this) ", text)
    return order is not None and order[1] not in _FILLER_WORDS
