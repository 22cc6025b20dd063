"""Finds the facts about a server in a remark, such as “crashed” in “(crashed, was the leader)”.

A clause counts only if it has a known form, and no other clause can take it back. The rest stays unread.
"""

import re
from collections.abc import Iterator

import attrs

from raftviz.core.analysis.position import MOST_ENTRIES
from raftviz.core.analysis.typed_names import NAME_LIST, SERVER_WORD
from raftviz.core.analysis.typed_remarks import without_variables
from raftviz.core.analysis.typed_row import TypedRow, readable_row
from raftviz.core.analysis.typed_text import NUMBER, TextPiece, pattern

_DOWN = r"crashed|down|offline|dead|died|killed"
CRASH_WORD = pattern(rf"\b(?<!stepped\ )(?<!steps\ )(?:{_DOWN}|crashes|failed|stopped)\b")
"""A text with such a word can mean that a server is down."""

_FILLERS = r"(?:(?:it|is|has|now|currently|just|then|later|still|recently|went|the|current|new|newly\ elected)\ )*"
_ROLE = r"(?:(?:old|former|previous|ex)[ -])?(?:leader|follower|candidate)"
_FACTS = {
    "down": pattern(
        rf"""{_FILLERS}(?:{_ROLE}\ (?:that|who)\ {_FILLERS})?
        (?:failed|stopped|(?:{_DOWN})(?:\ (?:{_ROLE}|now|again|permanently|recently|.*\ ago
        | (?P<detail>(?:(?:just|right|shortly)\ )?(?:after|before|while|during|since|when|as|at|in|for)\ .*)))?)"""
    ),
    "leader": pattern(
        rf"{_FILLERS}leader(?:\ now|\ (?:(?:of|in|for)\ )?term\ (?P<term>{NUMBER}))?"
    ),
    "": pattern(rf"(?:current[ _]?|(?:now|still)\ (?:in\ )?)?term\ ?[=:]?\ ?(?P<term>{NUMBER})"),
}
"""The clauses that state a fact, by the word for it in a row. Some also state the current term."""

_CLAUSE_END = pattern(r"[,;()]|[.!](?=\ |$)|:(?!\ ?[0-9])|\ [-–/]\ |—|→|[-=]+>|\b(?:and|but)\b")
_RECOVERY = pattern(
    r"""\b(?<!not\ )(?<!never\ )(?<!not\ yet\ )(?<!will\ )(?<!never\ came\ )(?<!not\ come\ )
    (?:re(?:start|boot|cover|join|turn|viv|sum|-?elect)|back\b|up\b(?![ -]to)|alive|running|online)"""
)
_NEW_ROLE = pattern(
    r"\b(?:deposed|in\ term|step(?:ped|s)|no\ longer|any\ ?more|until|follower$|candidate$)"
)
_LATER = r"now|then|later|since|currently|became|turned|back\ to"
_END_OF_ROLE = pattern(
    rf"""(?:(?:it|is|was|has|been|got|just|an?|{_LATER})\ )*
    (?: (?:deposed|demoted|ousted|replaced|superseded)(?:$|\ by|\ in|\ since|\ later)
      | resigned | step(?:ped|s)\ down | restarted | rebooted | lost\ (?:\w+\ )?leadership | follows | following
      | no\ longer(?:\ (?:the\ )?lead\w+)?$ | not\ (?:(?:the\ )?leader\ )?(?:any\ ?more|now)$ )
    | (?:is\ )?(?:(?:{_LATER})\ )+(?:\w+\ ){{0,2}}(?:follower|candidate)\b
    | (?:a\ )?(?:follower|candidate)(?:$|\ now|\ again|\ since)"""
)
"""The beginning of a clause that puts the role before it, and the term of this role, in the past."""
_LATER_STATE = pattern(rf"(?:now|later)\ (?:a\ )?(?:{_DOWN}|{_ROLE})")
"""After “leader in term 1”, such a clause leaves the current term open."""
_OTHER_SUBJECT = pattern(
    rf"(?:(?:[snpr]|{SERVER_WORD}\ ?)[0-9]+|its|who|which|if|when|unless|maybe|perhaps)\b"
)
_REMARK = pattern(
    r"""\((?P<round>(?:(?:[a-z]+\ )+(?:leader|\w+\ \w+)\)\ ?\()?(?:[^\W\d_]|[0-9]+\ [a-z]{3})[^()|\t]*)\)
    | \[(?P<square>[a-z][^\[\]|\t]*)\]
    | (?:(?<=\s)(?P<sign>[←⟵⇐⬅→⇒%]|<[-=–—<]+|[-=]+>|\#|//|--?|[–—](?=\ ))\ *
      | (?<=[\W\dt][0-9]\ |.[\])>]\ )\ *(?![^<←\#]*\ (?:<[-=]|←|\#|//|[-=]+>)) )
      (?P<rest>(?(sign)(?:\w+\ )?)(?:[a-z]{2}|[?!])(?:[^\s|]|\ (?!\ ))*)(?=\s*$)"""
)
_NAME = rf"(?P<name>(?:[snpr]|{SERVER_WORD}\ ?)[0-9]+)"
_BARE_REMARKS = (
    pattern(rf"\s*{_NAME}(?:,\ |\ [-–—]\ |\ (?=[a-z\ -]*{_ROLE}:))(?P<words>[a-z][\w\ ,-]*):"),
    pattern(rf"\s*(?P<words>[a-z\ -]+{_ROLE})\ \(?{_NAME}\)?:"),
)
"""A name and a remark without brackets, as in “S1, old leader:” and “Old leader S1:”."""
_OWN_LOG = pattern(r"\s*|:[\s0-9,\[\]t-]*")
_PART_OF_LOG = pattern(
    r"snapshot|included|compacted|more\ entries|[;/]\W*t?[0-9]|(?:[0-9)]|\b[a-z]):"
)
"""Marks a remark that can stand for entries, or that includes the next log in its line."""


def stated_facts(remark: str, name: str = "", sequel: str = "") -> tuple[list[str], list[str]]:
    """Return the facts in a remark about the server with this name, as notes of a row, and the unread clauses.

    The ``sequel`` is the next remark about the same server.
    """
    clauses, past = _clauses(remark), _past_clauses(remark, sequel)
    plain = [clause.removeprefix(f"{name} ") for clause in clauses]
    if plain[1:] and re.fullmatch(_FILLERS + _ROLE, plain[0], re.IGNORECASE):
        plain[1] = re.sub(r"^(?:which|who) ", "", plain[1])
    facts, unread = {}, []
    for at, clause in enumerate(clauses):
        rest = clause
        for word, form in _FACTS.items():
            if at < past and word != "down":
                continue
            if (found := form.fullmatch(plain[at])) and _still_holds(word, plain, at):
                facts[word] = word
                if term := found.groupdict().get("term"):
                    facts["term"] = f"term {term}"
                rest = found.groupdict().get("detail") or ""
        if rest:
            unread.append(rest)
    return [*filter(None, facts.values())], unread


def _clauses(remark: str) -> list[str]:
    return [*filter(None, map(str.strip, _CLAUSE_END.split(remark)))]


def _past_clauses(remark: str, sequel: str) -> int:
    """Return how many clauses at the beginning of a remark describe a role that has ended."""
    earlier = ""
    for at, clause in enumerate(_clauses(f"{remark}, {sequel}".lower())):
        if re.search(r"\b(?:leader|candidate)\b", earlier) and _END_OF_ROLE.match(clause):
            return at
        if re.search(rf"{_ROLE} \w+ term", earlier) and _LATER_STATE.match(clause):
            return at
        earlier += f"{clause}, "
    return 0


def _still_holds(word: str, clauses: list[str], at: int) -> bool:
    """Return whether the other clauses leave no doubt that one is about the present state of this server."""
    earlier, later = clauses[:at], clauses[at + 1 :]
    if any(map(_OTHER_SUBJECT.match, earlier)) or clauses[-1].endswith("?"):
        return False
    if any(map(_RECOVERY.search, clauses[at:])):
        return False
    if word == "down":
        return not any(re.match(rf"(?i)(?:is )?now (?:a |the )?{_ROLE}", text) for text in later)
    if word == "leader":
        is_past = any(re.match(r"(?i)was\b", text) for text in earlier)
        is_present = re.search(r"(?i)\b(?:now|is|current|still)", clauses[at])
        return bool(is_present or not is_past) and not any(map(_NEW_ROLE.search, later))
    return True


def with_plain_facts(line: TextPiece) -> tuple[TextPiece, list[str]]:
    """Return a line whose remarks with facts have become notes, and the clauses that are left out."""
    text, unread, end = "", [], 0
    line = _with_brackets(line)
    is_readable = readable_row(line) is not None
    for found, remark, sequel in _remarks(line):
        is_past = _past_clauses(remark, sequel) > 0
        if is_readable and not is_past:
            continue
        before = text + line.text[end : found.start()]
        names = re.findall(rf"(?i)\b(?:[snpr]|{SERVER_WORD} ?)[0-9]+", before)
        facts, others = stated_facts(remark, names[-1] if names else "", sequel)
        has_log = any(re.search(r"[0-9][^\w:]+[0-9]|^\W*[0-9]+\W*$", clause) for clause in others)
        is_plain = readable_row(TextPiece(remark, 0)) and readable_row(TextPiece(found[0], 0))
        has_recovered = CRASH_WORD.search(remark) and _RECOVERY.search(remark)
        says_more = is_past or ((facts or has_recovered) and not is_plain)
        if has_log or not says_more:
            continue
        row = _last_row(before) or _last_row(without_marked_remarks(TextPiece(before, 0))[0].text)
        if row is None:
            continue
        notes = "".join(f"({fact})" for fact in facts if fact.split()[0] not in row.notes)
        text += line.text[end : found.start()] + notes.ljust(len(found[0]))
        unread += others if notes else [found[0].strip()]
        end = found.end()
    return attrs.evolve(line, text=text + line.text[end:]), unread


def without_marked_remarks(line: TextPiece) -> tuple[TextPiece, list[str]]:
    """Return an unreadable line without its prose in brackets or after a sign, and the texts that are left out."""
    text, unread = line.text, []
    for found, remark, _ in () if readable_row(line) else _remarks(line):
        before, after = text[: found.start()], text[found.end() :]
        if _PART_OF_LOG.search(remark) or readable_row(TextPiece(remark, 0)):
            continue
        row = _last_row(before)
        if row is None or _last_row(before + found[0]):
            continue
        if found["rest"]:
            is_remark = bool(found["sign"]) and row.has_log
        elif row.entries:
            is_remark = not re.match(r"(?i)[\s,]*t?[0-9]", after)  # Otherwise, it is a command.
        else:
            is_remark = row.has_log or bool(after.strip() or pattern(_ROLE).search(remark))
        if is_remark:
            text = before.ljust(found.end()) + after
            unread.append(" ".join(remark.split()))
    return attrs.evolve(line, text=text), unread


def _with_brackets(line: TextPiece) -> TextPiece:
    """Put brackets around a remark before the colon of a row."""
    for form in () if NAME_LIST.match(line.text.lstrip()) else _BARE_REMARKS:
        head = form.match(line.text)
        if head and not readable_row(TextPiece(without_variables(line.text), 0)):
            start = f"{head['name']}({head['words']}):".ljust(head.end())
            return attrs.evolve(line, text=start + line.text[head.end() :])
    return line


def _remarks(line: TextPiece) -> Iterator[tuple[re.Match[str], str, str]]:
    """Yield each possible remark, its text, and the text of the next one if that is about the same server."""
    for found in _REMARK.finditer(line.text):
        following, sequel = _REMARK.search(line.text, found.end()), ""
        if following and _OWN_LOG.fullmatch(line.text, found.end(), following.start()):
            sequel = _text_of(following)
        yield found, _text_of(found), sequel


def _text_of(remark: re.Match[str]) -> str:
    return remark["round"] or remark["square"] or remark["rest"]


def _last_row(text: str) -> TypedRow | None:
    """Return the name or the log with which a text ends. The beginning of a caption has neither."""
    text = without_variables(text)
    starts = [
        0,
        *(cut.end() for cut in re.finditer(r"(?i)[|/;]|^\W+|\s(?=s[0-9]+ *(?:[:(]|$))", text)),
    ]
    rows = (readable_row(TextPiece(text[start:], 0)) for start in starts[-MOST_ENTRIES:])
    return next((row for row in rows if row and (row.name or row.has_log or row.notes)), None)
