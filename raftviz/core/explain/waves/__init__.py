"""The sentence that tells a wave: all that its events have changed, grouped by outcome."""
