r"""Read and write recordings: files that contain every event of a run as JSON data.

The writer turns a history into lines, each with one JSON object. The first line has the settings, and the next
lines have the first state of the cluster. Then each event has a line with the state that it has changed. The
reader checks these lines, and builds the history again without simulating it. So other Raft implementations can
also write recordings, as ``docs/sessions-and-recordings.md`` describes. Below, S1 gets elected.

>>> import json
>>> from raftviz.core.recordings import reader, writer
>>> from raftviz.core.scenario import parser, runner
>>> scenario = parser.parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nuntil leader")
>>> run = runner.ScenarioRunner(scenario)
>>> run.play()
>>> lines = list(writer.recording_lines(run.history))
>>> header, *rest = map(json.loads, lines)
>>> [data["part"] for data in rest if data["kind"] == "start"]
['S1', 'S2', 'S3', 'network']
>>> win = rest[-1]
>>> win["number"], win["part"], win["state"]["role"], win["reasons"][0]["id"]
(6, 'S1', 'leader', 'election_won')
>>> rest[-2]["sends"][0]["id"], rest[-2]["sends"][0]["arrives_us"], win["message"]["id"]
(20480, 28168, 20480)
>>> recording = reader.RecordingReader(lambda: [f"{line}\n".encode() for line in lines])
>>> _ = list(recording.read())
>>> header["complete"], len(recording.history.root)
(True, 7)

Part
    A server, a client or the network. Each event changes one part. The file has its name, such as "S1".
    In memory, the part has a number as its address, such as 1.
Branch
    One timeline of numbered events, as in ``core.sim``. A recording can have several.
Reason
    Why a server did something, such as ``election_won``. It names the rule of Raft that decided.
Flight
    A message with the times at which it leaves and arrives or is lost. Above, S2's vote has the id 20480.
Converter
    Two functions for one type of value. One writes the value as JSON data (``data``), and the other reads it.
Unknown
    A field that the recording has left out. It gets a default value, which nothing may show or check.
Complete
    A recording that leaves nothing out. Any other file is read twice, first to find out when each flight ends.

Read ``writer`` and ``reader`` first, and then ``events``, ``flights`` and ``server_changes``. Most other
modules convert one kind of value, such as ``messages``, to JSON data and back. ``json_validation`` checks it.
"""
