"""The cards on which a student answers a question."""
