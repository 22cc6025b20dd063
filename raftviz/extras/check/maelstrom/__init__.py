"""Run a program that speaks Maelstrom's JSON lines, with the workload ``lin-kv``, in real time."""

from raftviz.extras.check.maelstrom.command_program import maelstrom_program

__all__ = ["maelstrom_program"]
