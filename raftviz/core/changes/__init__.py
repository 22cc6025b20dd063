"""The one account of what each event has changed. Steps, captions and stories only filter and group it."""
