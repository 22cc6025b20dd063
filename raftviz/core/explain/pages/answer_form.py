"""Add to an answer of *Why?*, and keep it short."""

import attrs

from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence, WhyStep
from raftviz.raft.sentences import paragraph

MOST_SENTENCES, MOST_WORDS = 3, 45


def has_room(answer: WhyAnswer, sentence: WhySentence) -> bool:
    """Return whether an answer stays within the limits for sentences and words if ``sentence`` is added."""
    texts = [text for part in (*answer.sentences, sentence) for text in part.text.items]
    words = sum(len(str(text).split()) for text in texts)
    return len(texts) <= MOST_SENTENCES and words <= MOST_WORDS


def extended(answer: WhyAnswer, *sentences: WhySentence) -> WhyAnswer:
    """Add sentences to an answer. A sentence that does not fit goes into ``what_follows``, or becomes a step."""
    for sentence in filter(None, sentences):
        if not answer.sentences or has_room(answer, sentence):
            answer = attrs.evolve(answer, sentences=(*answer.sentences, sentence))
        elif answer.roll_call:
            answer = attrs.evolve(
                answer, what_follows=paragraph(sentence.text, answer.what_follows)
            )
        else:
            step = WhyStep(sentence.text.clause, sentence.events or (answer.event,))
            answer = attrs.evolve(answer, steps=(*answer.steps, step))
    return answer
