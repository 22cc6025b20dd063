"""Which form each broadcast gets, and where things stand."""
