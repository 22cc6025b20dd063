"""A placed diagram as primitives, and as words for screen readers."""
