"""Code that several panels share: themes, icons, charts, settings and accessibility."""
