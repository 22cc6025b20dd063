"""The windows for two of the tools in ``raftviz.tools``, and for real clusters.

``experiments`` charts the effect of a setting, and ``futures`` shows how likely each outcome of a run is.
Both get their numbers from the tool with the same name. ``live`` has the commands and dialogs for the real
clusters in ``raftviz.live``. The three don't import each other.
"""
