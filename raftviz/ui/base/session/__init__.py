"""Connects the open session (a simulation with its history) to the widgets that show it."""
