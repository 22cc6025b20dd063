"""The commands and dialogs for real clusters."""
