"""Finds the facts about a server in a remark, such as “crashed” in “(crashed, was the leader)”.

A clause counts only if it has a known form, and no other clause can take it back. The rest stays unread.
"""

import re

import attrs

from raftviz.core.analysis.position import MOST_ENTRIES
from raftviz.core.analysis.typed_names import SERVER_WORD
from raftviz.core.analysis.typed_row import TypedRow, readable_row
from raftviz.core.analysis.typed_text import NUMBER, TextPiece, pattern

_DOWN = r"crashed|down|offline|dead|died|killed"
CRASH_WORD = pattern(rf"\b(?:{_DOWN}|crashes|failed|stopped)\b")
"""A text with such a word can mean that a server is down."""

_FILLERS = r"(?:(?:it|is|has|now|currently|just|then|still|recently|went|the|current|new)\ )*"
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
    "": pattern(rf"(?:current[ _]?|(?:now|still)\ in\ )?term\ ?[=:]?\ ?(?P<term>{NUMBER})"),
}
"""The clauses that state a fact, by the word for it in a row. Some also state the current term."""

_CLAUSE_END = pattern(r"[,;()]|[.!](?=\ |$)|:(?!\ ?[0-9])|\ [-–/]\ |—|\b(?:and|but)\b")
_RECOVERY = pattern(
    r"""\b(?<!not\ )(?<!never\ )(?<!not\ yet\ )(?<!will\ )(?<!never\ came\ )(?<!not\ come\ )
    (?:re(?:start|boot|cover|join|turn|viv|sum|-?elect)|back\b|up\b(?![ -]to)|alive|running|online)"""
)
_NEW_ROLE = pattern(
    r"\b(?:deposed|in\ term|step(?:ped|s)|no\ longer|any\ ?more|until|follower$|candidate$)"
)
_OTHER_SUBJECT = pattern(
    rf"(?:(?:[snpr]|{SERVER_WORD}\ ?)[0-9]+|its|who|which|if|when|unless|maybe|perhaps)\b"
)
_REMARK = pattern(
    r"""\((?P<round>(?:(?:[a-z]+\ )+(?:leader|\w+\ \w+)\)\ ?\()?[a-z][^()|\t]*)\)
    | \[(?P<square>[a-z][^\[\]|\t]*)\]
    | (?:(?<=\s)(?:←|<-+|\#|//|--?|[–—](?=\ ))\ * | (?<=[\W\dt][0-9]\ |.[\])>]\ )\ *)
      (?P<rest>[a-z]{2}(?:[^\s|]|\ (?!\ ))*)(?=\s*$)"""
)


def stated_facts(remark: str, name: str = "") -> tuple[list[str], list[str]]:
    """Return the facts in a remark about the server with this name, as notes of a row, and the unread clauses."""
    clauses = [*filter(None, map(str.strip, _CLAUSE_END.split(remark)))]
    plain = [clause.removeprefix(f"{name} ") for clause in clauses]
    if plain[1:] and re.fullmatch(_FILLERS + _ROLE, plain[0], re.IGNORECASE):
        plain[1] = re.sub(r"^(?:which|who) ", "", plain[1])
    facts, unread = {}, []
    for at, clause in enumerate(clauses):
        rest = clause
        for word, form in _FACTS.items():
            if (found := form.fullmatch(plain[at])) and _still_holds(word, plain, at):
                facts[word] = word
                if term := found.groupdict().get("term"):
                    facts["term"] = f"term {term}"
                rest = found.groupdict().get("detail") or ""
        if rest:
            unread.append(rest)
    return [*filter(None, facts.values())], unread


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
    for found in () if readable_row(line) else _REMARK.finditer(line.text):
        remark = found["round"] or found["square"] or found["rest"]
        before = line.text[: found.start()]
        names = re.findall(rf"(?i)\b(?:[snpr]|{SERVER_WORD} ?)[0-9]+", before)
        facts, others = stated_facts(remark, names[-1] if names else "")
        has_log = any(re.search(r"[0-9][^\w:]+[0-9]|^\W*[0-9]+\W*$", clause) for clause in others)
        is_plain = readable_row(TextPiece(remark, 0)) and not found[0].startswith(("#", "/"))
        has_recovered = CRASH_WORD.search(remark) and _RECOVERY.search(remark)
        row = _last_row(before) if facts or has_recovered else None
        if row is None or has_log or is_plain:
            continue
        notes = "".join(f"({fact})" for fact in facts if fact.split()[0] not in row.notes)
        text += line.text[end : found.start()] + notes.ljust(len(found[0]))
        unread += others if notes else [found[0].strip()]
        end = found.end()
    return attrs.evolve(line, text=text + line.text[end:]), unread


def _last_row(text: str) -> TypedRow | None:
    """Return the name or the log with which a text ends. The beginning of a caption has neither."""
    starts = [0, *(cut.end() for cut in re.finditer(r"(?i)[|/;]|^\W+|\s(?=s[0-9]+:)", text))]
    rows = (readable_row(TextPiece(text[start:], 0)) for start in starts[-MOST_ENTRIES:])
    return next((row for row in rows if row and (row.name or row.has_log or row.notes)), None)
