"""The scope for the diagram of *Why?*."""

from raftviz.core.explain.pages.answer import WhyAnswer
from raftviz.core.sim.history import Moment
from raftviz.ui.stage.diagram.events.scope import Citations, DiagramScope


def why_scope(moment: Moment, answer: WhyAnswer) -> DiagramScope:
    """Return the scope for the picture of an answer."""
    cited = tuple(
        tuple(at for at in it.events if 0 <= at < moment.count) for it in answer.sentences
    )
    first = min((at for events in cited for at in events), default=moment.count)
    return DiagramScope(moment, first, answer.violations, cited=Citations(cited, answer.compared))
