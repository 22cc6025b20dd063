"""The stage is the picture of the cluster: a ring of servers, and a card with each server's log.

``model`` turns a moment into plain values and leaves out what a lesson hides. ``ring`` and ``logs`` arrange and
paint those values, and ``motion`` animates the change after an event. ``widget`` puts it all on the screen,
while ``drawing`` paints the same picture for exports.

``caption`` says what just happened, and ``playback`` moves through the run. Two charts show messages over time:
``timeline`` draws them to scale, and ``diagram`` draws them as a teacher would. Start with ``model``.
"""
