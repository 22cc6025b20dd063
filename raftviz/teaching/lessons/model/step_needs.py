"""Finds what the window must show for a step of a lesson, besides the stage and the text.

Challenges and bug hunts get all usual buttons that their rules allow.
"""

from raftviz.core.scenario.syntax_tree import ActionStatement
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import MISHAP
from raftviz.core.sim.needs import CardControl, Need, subjects
from raftviz.raft.state_machine import passenger_of
from raftviz.teaching.lessons.model.blocks import Solution, Task, ViewDirective
from raftviz.teaching.lessons.model.lesson import ChallengeRules, Lesson, LessonStep
from raftviz.teaching.lessons.model.questions import Question

_SETTINGS = (
    acts.SetLoss, acts.SetDuplication, acts.SetReorder, acts.SetLatency, acts.SetRequests,
    acts.SetElectionTimeout, acts.SetHeartbeat, acts.SetDisk, acts.SetApply, acts.SetClock, acts.SetOption,
)  # fmt: skip

_TOOLS: dict[str, tuple[type[acts.Action], ...]] = {
    "crash-leader": (),
    "crash-a-site": (acts.CrashSite,),
    "move-a-server": (acts.PlaceServer,),
    "partition": (acts.Partition, acts.SplitAction),
    "heal": (acts.Heal,),
    "type-request": (acts.Request,),
    "read-from": (),
    "wake": (acts.Wake,),
    "compact": (acts.Compact,),
    "wipe": (acts.Wipe,),
    "add-server": (acts.CreateServer,),
    "add-member": (),  # It's disabled until the student selects the right server.
    "change-members": (acts.ChangeMembers,),
    "act": (),
    "load": _SETTINGS,
}
"""The commands that have a button in the play bar, and their actions."""

_USUAL_TOOLS = ("partition", "heal", "type-request", "load")

_MOVE_TOOLS = {"partition": acts.Partition.word, "heal": acts.Heal.word}
"""The tools for the moves that have no button on a card, and the permissions that they need."""

_RARE_OFFERS: dict[str, tuple[type[acts.Action], ...]] = {
    "read-from": (),
    "compact": (acts.Compact,),
    "add-member": (acts.ChangeMembers,),
    "remove-member": (acts.ChangeMembers, acts.SetLearners),
    "pause-server": (acts.Pause,),
    "take-over": (acts.Decide,),
    "send": (acts.ExchangeMove,),
    "receive": (acts.ExchangeMove,),
    "mishaps": (),
}
"""The buttons of a selected server that only some steps need, and their actions."""

_CARD_CONTROLS: dict[CardControl, tuple[type[acts.Action], ...]] = {
    "crash": (acts.Crash, acts.Restart, acts.Tear, acts.RestartSite),
    "timeout": (acts.Timeout, acts.Elect, acts.ReachVoters),
    "copy": (acts.Copy,),
    "write": (acts.Request,),
    "indexes": (),
}
"""What the cards show only if a step needs it, and the actions that do."""


def _solution_actions(step: LessonStep) -> list[acts.Action]:
    solution = (placed.statement for block in step.all(Solution) for placed in block.statements)
    return [statement.act for statement in solution if isinstance(statement, ActionStatement)]


def solution_bookings(step: LessonStep) -> tuple[str, ...]:
    """Return the commands with which the solution of a step books seats."""
    requests = (act for act in _solution_actions(step) if isinstance(act, acts.Request))
    return tuple(request.command for request in requests if passenger_of(request.command))


def unneeded_offers(lesson: Lesson, step: LessonStep) -> frozenset[str]:
    """Return the ids of the rare offers of a server that a step neither names nor uses in its solution."""
    done = _solution_actions(step)
    if _student_chooses(lesson) or (step.tasks and not step.all(Solution)):
        return frozenset()
    needed = {id_ for id_, kinds in _RARE_OFFERS.items() for act in done if isinstance(act, kinds)}
    if needs_mishaps(lesson, step):
        needed.add("mishaps")
    return frozenset(_RARE_OFFERS).difference(needed, tools_of(lesson, step))


def unneeded_controls(lesson: Lesson, step: LessonStep) -> frozenset[CardControl]:
    """Return what the cards leave out, because a step neither names it nor uses it in its solution.

    All cards leave out the same, so they don't reveal which server to choose. Their menus keep every move.
    """
    if _student_chooses(lesson) or (step.tasks and not step.all(Solution)):
        return frozenset()
    done = _solution_actions(step)
    return frozenset(
        control
        for control, kinds in _CARD_CONTROLS.items()
        if Need(control) not in step.needs and not any(isinstance(act, kinds) for act in done)
    )


def tools_of(lesson: Lesson, step: LessonStep) -> tuple[str, ...]:
    """Return the ids of the commands that a step names or that its solution uses.

    Challenges and bug hunts get the usual tools instead, because the choice would reveal the solution.
    """
    if not step.tasks:
        return ()
    named = {*subjects(step.needs, "tool")}
    if _student_chooses(lesson):
        allows = (lesson.rules or ChallengeRules()).allows
        allowed = {kind for kind in acts.ACTIONS if allows(kind.word)}
        usual = {id_ for id_ in _USUAL_TOOLS if allowed.intersection(_TOOLS[id_])}
        if lesson.lists_moves:
            usual = {id_ for id_, word in _MOVE_TOOLS.items() if allows(word)}
        return tuple(id_ for id_ in _TOOLS if id_ in named | usual)
    used = {id_ for act in _solution_actions(step) for id_ in _tools_for(act)}
    if "add-server" in used:
        used.discard("change-members")  # *Add a server* also makes the server a member.
    if "roles" in step.details.hidden:
        used.discard("type-request")  # Its field names the roles. Each server offers *Write*.
    return tuple(id_ for id_ in _TOOLS if id_ in named | used)


def _tools_for(act: object) -> list[str]:
    if isinstance(act, acts.Request) and act.command.partition(" ")[0] == "get":
        return ["read-from"]
    if isinstance(act, acts.Wake) and act.target:
        return []  # The client itself has the button *Retry*.
    return [id_ for id_, kinds in _TOOLS.items() if isinstance(act, kinds)]


def needs_mishaps(lesson: Lesson, step: LessonStep) -> bool:
    """Return whether the moves of the whiteboard have the arrow that loses or holds a message."""
    if lesson.rules and not lesson.rules.allows(MISHAP):
        return False
    done = _solution_actions(step)
    is_used = any(isinstance(act, acts.ExchangeMove) and act.reach.mishap for act in done)
    return bool(step.tasks) and (is_used or _student_chooses(lesson))


def only_reads(lesson: Lesson, step: LessonStep) -> bool:
    """Return whether *Read* alone solves a step, so that the cards need no buttons."""
    done = _solution_actions(step)
    are_reads = all(_tools_for(act) == ["read-from"] for act in done)
    return bool(done) and are_reads and not _student_chooses(lesson)


def suspect_rules(lesson: Lesson, number: int) -> list[str]:
    """Return the rules that can contain the hidden bug, if the step with this index is the search for it."""
    searching = None
    for at, step in enumerate(lesson.steps):
        for block in step.blocks:
            if isinstance(block, Task):
                searching = at
            elif isinstance(block, Question) and block.lists_suspects and searching == number:
                return sorted(option.text for option in block.options)
    return []


def panels_of(step: LessonStep) -> set[str]:
    """Return the ids of the panels that the directives of a step name."""
    return {panel for watch in step.all(ViewDirective) for panel in watch.panels}


def uses_panel(step: LessonStep, panel: str) -> bool:
    """Return whether a step opens the panel with this id, or links to it."""
    return panel in panels_of(step) or Need("panel", panel) in step.needs


def invites_rewinding(lesson: Lesson, step: LessonStep) -> bool:
    """Return whether students may need the events of earlier steps."""
    return _student_chooses(lesson) or Need("rewinding") in step.needs


def uses_rules(lesson: Lesson, step: LessonStep) -> bool:
    """Return whether the student needs the steps of the servers' decisions."""
    is_about_rules = "rules" in panels_of(step) or Need("rules") in step.needs
    return is_about_rules or bool(lesson.candidates)


def has_mentioned_bugs(lesson: Lesson, number: int) -> bool:
    """Return whether the lesson speaks of a bug before the step with this index, or asks for the badge."""
    if "bugs" in lesson.steps[number].details.named:
        return True
    return any(Need("bug_badge") in step.needs for step in lesson.steps[:number])


def _student_chooses(lesson: Lesson) -> bool:
    return lesson.is_challenge or bool(lesson.candidates)
