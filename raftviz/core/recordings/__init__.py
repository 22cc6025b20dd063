r"""Read and write recordings: files that contain every event of a run as JSON data.

raftviz shows a recording without simulating it. So other Raft implementations can also write recordings.
The guide ``assets/guides/sessions-and-recordings.md`` describes the format. In the example, S1 gets elected.

>>> import json
>>> from raftviz.core.recordings import reader, writer
>>> from raftviz.core.scenario import parser, runner
>>> scenario = parser.parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nuntil leader")
>>> run = runner.ScenarioRunner(scenario)
>>> run.play()
>>> lines = list(writer.recording_lines(run.history))

Each line is one JSON object, which the code calls ``data``. The first line is the *header*, with the
settings. Then ``start`` lines give the first state of each *part*: a server, a client or the network.
A file *names* a part, such as "S1". In memory, the part has an *address*, such as 1.

>>> header, *rest = map(json.loads, lines)
>>> [data["part"] for data in rest if data["kind"] == "start"]
['S1', 'S2', 'S3', 'network']

A *branch* is one timeline of numbered events. An *event* changes one part, and its line has the new state.
It also has the *reasons*, which are the rules of Raft that decided.

>>> win = rest[-1]
>>> win["number"], win["part"], win["state"]["role"], win["reasons"][0]["id"]
(6, 'S1', 'leader', 'election_won')

A *flight* is a message with the times at which it leaves and *ends*, which means that it arrives or is lost.
The event that sends it and the event that ends it use the same id. Here, S2's vote is such a flight.

>>> rest[-2]["sends"][0]["id"], rest[-2]["sends"][0]["arrives_us"], win["message"]["id"]
(20480, 28168, 20480)

The recording of a simulation is *complete*: it leaves nothing out. Other programs can omit values. Such a
field is *unknown*, and such a setting is *untold*. If a recording is not complete, a *prescan* reads the
whole file first, to find out when each flight ends.

>>> recording = reader.RecordingReader(lambda: [f"{line}\n".encode() for line in lines])
>>> _ = list(recording.read())
>>> header["complete"], len(recording.history.root)
(True, 7)

Read ``writer`` and ``reader`` first, and then ``events``, ``flights`` and ``server_changes``. Most other
modules convert one kind of value, such as ``messages``, to JSON data and back. ``json_validation`` checks it.
"""
