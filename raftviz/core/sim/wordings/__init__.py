"""The texts that replace the usual reason of an event while a rule is changed."""
