"""The *Outcomes* page: how long writes stall in many runs, and how likely each result is."""
