"""Choose the form of a reason's sentence that is true for an event, for example while a rule is changed."""
