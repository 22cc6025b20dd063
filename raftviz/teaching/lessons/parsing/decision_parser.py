"""Parse the directive ``{decide}``, in which the student makes a decision of a server.

```{decide} Do you vote for S5?
message: RequestVote S5 -> S3
decision: vote
```
"""

from collections import Counter

from raftviz.core.scenario.tokens import TokenStream, tokenize
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.actions.action import MessageSelector
from raftviz.core.sim.decisions.decision import DECISIONS
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.model.ids import id_from
from raftviz.teaching.lessons.model.questions import DecisionQuestion, message_words
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.outline import QUESTION_ID, own_or_derived_id
from raftviz.teaching.lessons.parsing.question_parser import question_settings, within_us

_SETTINGS = {"message", "decision", "within", "because", "cause", "id", "lesson", "guess"}


def parse_decision(
    directive: Directive, servers: int, links: dict[tuple[str, str], int], ids: Counter[str]
) -> DecisionQuestion:
    """Parse a decision, and add its link to ``links``. Raises ScriptError.

    ``ids`` counts the ids of the lesson's earlier decisions, because several can have the same words.
    """
    directive.check_colon("message")
    settings = question_settings(directive, _SETTINGS, links)
    if "message" not in settings:
        raise directive.error("“{decide}” needs a line such as “message: RequestVote S5 -> S3”")
    message = parse_message(directive, *settings["message"], servers)
    name, at = settings.get("decision", ("", 0))
    name = keyword(name)
    if "decision" in settings and name not in DECISIONS:
        raise directive.error(f"unknown decision “{name}”; choose from {', '.join(DECISIONS)}", at)
    lesson, at = settings.get("lesson", ("", 0))
    if lesson:
        links.setdefault(("link", f"lesson:{lesson}"), directive.line_at(at))
    sentence = directive.sentence if directive.was is None else directive.was
    words = id_from(sentence or f"{name or 'decide'} {settings['message'][0]}")
    ids[words] += 1
    words += f"-{ids[words]}" if ids[words] > 1 else ""
    own_id, at = settings.get("id", (None, -1))
    is_guess = directive.is_yes(settings, "guess", "no")
    # The list of lessons finds guesses without parsing their messages.
    if is_guess and own_id is None:
        raise directive.error("a “{decide}” with “guess” needs a line such as “id: first-vote”")
    because = settings.get("because", ("", 0))[0]
    about = f" ({name})" if name else ""
    return DecisionQuestion(
        directive.line,
        directive.sentence or f"What do you decide about the {message_words(message)}{about}?",
        own_or_derived_id(own_id, words, QUESTION_ID, directive.line_at(at)),
        (),
        because,
        within_us=within_us(directive, settings),
        lesson=lesson,
        is_guess=is_guess,
        cause=unescaped(settings.get("cause", ("", 0))[0]),
        message=message,
        decision_name=name,
        own_because=because,
        own_question=directive.sentence,
    )


def parse_message(directive: Directive, text: str, at: int, servers: int) -> MessageSelector:
    """Parse the description of a message, such as ``RequestVote S5 -> S3``. Raises ScriptError."""
    number = directive.line_at(at)
    line = TokenStream(tokenize(text, number), number, len(text) + 1, servers, "")
    message = line.choice()
    line.end()
    return message
