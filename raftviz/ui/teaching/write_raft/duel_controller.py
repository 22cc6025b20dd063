"""Runs a duel, in which a player tries to make the rule of another student violate a property."""

import attrs
from PySide6.QtCore import QObject

from raftviz.teaching.write_raft.duel import Duel, DuelRecord, code_of_rule
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.teaching.write_raft.cluster import OwnRulesCluster

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

_FILE_NAME = "the duel"
"""The name that error messages use for the code of a duel."""


class DuelController:
    """Stores the last duel with its record, and runs its rule in a separate cluster."""

    def __init__(self, context: AppContext, own_cluster: OwnRulesCluster, parent: QObject) -> None:
        self._controller, self._own_cluster = context.controller, own_cluster
        self.duel: Duel | None = None
        self.cluster = OwnRulesCluster(context, parent)
        """The cluster with the rule of the duel. It waits for the player, so that no chance is missed."""
        self.cluster.starts_playing = False

    def offer(self, text: str, rule: str) -> None:
        """Begin a duel with a rule in the text of a file. If it is the last duel, keep its record."""
        code, last = code_of_rule(text, rule), self.duel
        self.begin(last if last and (last.rule, last.code) == (rule, code) else Duel(rule, code))

    def begin(self, duel: Duel) -> None:
        """Show a new cluster that runs the code of a duel. The user must have confirmed this code."""
        from raftviz.teaching.write_raft.rule_file import RuleFileError, find_rules

        try:
            rules = tuple(
                rule for rule in find_rules(duel.code, _FILE_NAME) if rule.name == duel.rule
            )
        except RuleFileError as error:
            self._controller.show_open_failure(f"Couldn't open the duel: {str(error).rstrip('.')}.")
            return
        if not any(rule.is_written for rule in rules):
            self._controller.show_open_failure(
                f"Couldn't open the duel because it has no code for {duel.rule}."
            )
            return
        cluster, self.duel = self.cluster, duel
        cluster.session, cluster.settings, cluster.title = None, duel.settings, "Duel"
        cluster.set_rules(duel.code, _FILE_NAME, rules)
        cluster.show()

    def resize(self, servers: int) -> None:
        """Begin the duel again with another number of servers."""
        if self.duel is not None:
            self.begin(attrs.evolve(self.duel, servers=servers))

    def note_violation(self, record: DuelRecord) -> None:
        """Make an attempt that has violated a property the record, if no earlier attempt was better."""
        if self.duel is not None:
            self.duel = self.duel.after(record)

    def end(self) -> None:
        """Stop the code of the duel, and show the student's cluster."""
        self.cluster.stop()
        self._own_cluster.show()
