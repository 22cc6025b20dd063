r"""The panel *Timeline*: a space-time diagram of the messages and servers of one branch.

Its horizontal axis is the simulated time, and each server has a horizontal line, its *lane*. Lane 0 is for
the clients and the network. In the example, S1 times out in event 0, and wins the election in event 6.

>>> from raftviz.core.scenario.parser import parse_scenario
>>> from raftviz.core.session.session import Session
>>> session = Session.of_scenario(parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nrun 100ms"))
>>> session.go_to_end()
>>> from raftviz.ui.stage.timeline.index import TimelineIndex
>>> index = TimelineIndex(session.history, session.moment.branch)
>>> _ = index.extend(session.moment.count)
>>> [index.legs.value(0, column) for column in ("source", "target", "since", "end")]
[1, 2, 1074, 13491]
>>> index.spans[1].column("event").tolist(), index.marks.column("event").tolist()
([-1, 0, 6], [0])

Leg
    A message's way, as a row of ``index.legs``. The first leg is S1's vote request to S2, with times in µs.
    If an action delays or holds a message, a new leg begins. A leg is drawn as an *arrow*.
Stream
    A shaded area that replaces arrows which are too dense to tell apart.
Span
    A period in which a server keeps its term, role and status. S1 has three: as follower, candidate and
    leader. A span is drawn as a *band*, and its *pill* is the small label with the term and the role.
Mark
    The symbol of an action, such as the timeout in event 0. Bookmarks have *flags* in the top row instead.
Split
    A period in which the network is partitioned. This run has none.
Head
    The time up to which the branch is simulated. The *cursor* is the displayed time, which can be earlier.
    While a lesson asks a question, only the first ``known_count`` events may be revealed.
Picture
    The pixel positions of all these things, for one range of time (``TimelinePicture``).
Chart
    The painted bands, splits and arrows. The chart is cached, and labels and the cursor are painted over it.

Read in this order:

1. ``index`` reads the events into tables. ``scene`` and ``labels`` calculate the positions.
2. ``lane_painter`` paints the chart, and ``marker_painter`` all that is over it. ``renderer`` calls both.
3. ``widget`` is the panel, and ``hit_test`` finds what the mouse points at.
4. ``fixed_timeline`` paints a fixed range of time, without a cursor or a session.
"""
