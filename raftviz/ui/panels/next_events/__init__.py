"""The next events panel: a list of possible events from which the user chooses the next one."""
