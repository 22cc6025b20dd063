"""Small Qt widgets that panels and dialogs share, such as buttons and labels."""
