"""The sentence below the stage, without what a lesson hides."""
