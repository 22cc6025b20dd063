"""Outlines the things that a lesson's text points at."""
