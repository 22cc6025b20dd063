"""The ``.raft`` language: parse, write and run scenarios and saved sessions."""
