"""The plots panel: terms, commits and messages over time."""
