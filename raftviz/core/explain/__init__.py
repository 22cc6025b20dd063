"""Explain events and states in plain English. The architecture guide has the map of the subpackages."""
