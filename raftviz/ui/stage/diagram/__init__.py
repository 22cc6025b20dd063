"""The diagram that a teacher draws: a lane for each server, and events in their order from left to right.

Unlike the stage, it leaves things out. ``selection`` chooses the marks and arrows for a ``DiagramScope``,
``layout`` fits one or two diagrams on a sheet, and ``glyphs`` draws this sheet. Only the widgets need Qt.
"""
