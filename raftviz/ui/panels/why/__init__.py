"""The page *Why?*, and the panel with the rule that has decided."""
