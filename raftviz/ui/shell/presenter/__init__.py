"""The presenter mode: full screen, two screens, large text, spotlight, blank screen and speaker notes."""
