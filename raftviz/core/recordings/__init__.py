"""Read and write recordings: files that contain every event of a run as JSON data.

Other Raft implementations can also write recordings, and raftviz can show them. The guide
``assets/guides/sessions-and-recordings.md`` describes the format. ``reader`` reads recordings, and
``writer`` writes them. The other modules convert the parts of a recording, such as messages, to JSON
data and back.
"""
