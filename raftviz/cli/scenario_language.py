"""The command that describes the scenario language. The guide contains the same tables."""

import click

from raftviz.core.properties.properties import PROPERTIES
from raftviz.core.reference.option_texts import READS
from raftviz.core.scenario.action_grammar import example_of, usage_of
from raftviz.core.scenario.cluster_grammar import SETTINGS
from raftviz.core.scenario.condition_fields import ATTRIBUTES, ENTRY_FIELDS, MESSAGE_FIELDS
from raftviz.core.scenario.condition_functions import FUNCTIONS
from raftviz.core.scenario.condition_names import NAMES
from raftviz.core.scenario.statement_grammar import STATEMENTS
from raftviz.core.sim.actions.types import ACTIONS
from raftviz.raft.state_machine import MACHINES, commands_text

LANGUAGE: dict[str, list[tuple[str, ...]]] = {
    "Actions": [(usage_of(kind), kind.meaning(), example_of(kind)) for kind in ACTIONS],
    "Other lines": [(form.usage, form.meaning, form.example) for form in STATEMENTS.values()],
    "Settings and their defaults": [(setting.example, setting.meaning) for setting in SETTINGS],
    "Values for the reads setting": [(option.value, option.about) for option in READS],
    "State machines": [(name, commands_text(name)) for name in MACHINES],
    "Names in conditions": [(word, name.meaning) for word, name in NAMES.items()],
    "Server fields in conditions": [
        (f"SERVER.{word}", field.meaning) for word, field in ATTRIBUTES.items()
    ],
    "Log entry fields in conditions": [
        (f"ENTRY.{word}", field.meaning) for word, field in ENTRY_FIELDS.items()
    ],
    "Message fields in conditions": [
        (f"MESSAGE.{word}", field.meaning) for word, field in MESSAGE_FIELDS.items()
    ],
    "Functions in conditions": [
        (function.example, function.meaning) for function in FUNCTIONS.values()
    ],
    "Properties": [
        (raft_property.name, f"{raft_property.statement} ({raft_property.section})")
        for raft_property in PROPERTIES
    ],
}
"""The rows of each table, by its title."""


@click.command()
def actions() -> None:
    """The reference covers actions, settings, conditions, and properties."""
    for title, rows in LANGUAGE.items():
        click.echo(f"{title}\n")
        for row in rows:
            click.echo("    " + "\n        ".join(row))
        click.echo()
