"""The answers of the page *Why?*."""
