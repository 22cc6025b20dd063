"""The panels beside the stage, which show one aspect of a run each."""
