"""The presenter mode: full screen, two screens, large text, pen, spotlight, blank screen and speaker notes."""
