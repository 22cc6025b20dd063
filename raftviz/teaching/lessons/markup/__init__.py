"""The Markdown of lessons, and the marks that authors write into their texts."""
