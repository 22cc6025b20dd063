"""What all features of the window use: the theme, widgets, the open session and its file."""
