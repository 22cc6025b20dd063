"""The playback toolbar, and commands that play the simulation or go to another time."""
