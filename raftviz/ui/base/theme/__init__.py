"""How the window looks: its colors, fonts, icons, and the symbols that charts share."""
