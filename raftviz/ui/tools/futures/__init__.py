"""The panel *Futures*: how likely each continuation of a run is."""
