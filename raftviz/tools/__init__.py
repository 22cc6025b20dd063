"""Optional tools on top of the core. They do not know each other."""
