"""Helpers that know nothing of Raft: files, texts, processes, memory and terminals."""
