"""The pages of the panel *Why*, about events, entries, messages and votes."""
