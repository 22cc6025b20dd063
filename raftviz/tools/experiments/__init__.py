"""Experiments that run one story with several values of a setting."""
