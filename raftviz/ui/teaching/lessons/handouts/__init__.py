"""Saves lessons and class plans as documents to print."""
