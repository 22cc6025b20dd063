"""The core: a simulated run and its meaning. It needs no tool, no lesson and no window."""
