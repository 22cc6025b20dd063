"""After Raft's rule has stopped an attack, show that it still elects leaders and sells tickets."""

import attrs

from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.core.explain.harms.visible_harm import ticket_words
from raftviz.core.sim.actions import types as acts
from raftviz.raft.server import Candidate
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.running.rule_trials import PlayedAttack
from raftviz.teaching.slides.what_if.recovery import Recovery


def with_recovery(played: PlayedAttack) -> PlayedAttack:
    """End the faults of a failed attack and let Raft go on, if that brings a ticket or a new leader."""
    run = Recovery(played.end)
    leader, hosts = run.working_leader, run.world.hosts
    if not acts.Heal().why_not(run.world):
        run.play("the network heals", acts.Heal())
    if down := [server for server, host in hosts.items() if not host.is_up]:
        verb = "restart" if down[1:] else "restarts"
        run.play(f"{run.names(down)} {verb}", *map(acts.Restart, down))
    if leader and not run.waiting and any(run.has_role(server, Candidate) for server in hosts):
        # The rule has just stopped an election, so show that it doesn't stop one that's needed.
        run.play(f"the leader, {run.name(leader)}, crashes", acts.Crash(leader))
    run.settle()
    if run.working_leader and run.waiting and not _served(run):
        if any(run.leader in run.holders(command) for command in run.waiting):
            run.write()  # An entry of an earlier term is only committed along with a new one.
        else:
            client = run.waiting[0].client
            retry = acts.Wake(-client, run.leader)
            run.play(f"{run.name(client)} retries with {run.name(run.leader)}", retry)
            run.await_entry(run.leader)
        run.await_copies()
    if served := _served(run):
        tickets = "get their tickets" if served[1:] else f"gets {ticket_words(served[0])}"
        result = f"{listed(served)} {tickets}"
    elif run.working_leader not in (0, leader):
        result = f"{run.name(run.leader)} is elected"
    else:
        return played
    branch = run.world.branch
    stops = (*(attrs.evolve(stop, branch=branch) for stop in played.stops), *run.stops[1:])
    texts = *played.texts, *run.texts
    return PlayedAttack(
        run.checker, stops, texts, f"{played.ending} Later, {result}.", played.labels
    )


def _served(run: Recovery) -> list[str]:
    """Return the passengers who have got their tickets since the attack."""
    answered = (receipt.command for receipt in receipts_at(run.world.moment))
    passengers = (passenger_of(command.text) for command in answered if command in run.commands)
    return [for_display(passenger) for passenger in passengers if passenger]
