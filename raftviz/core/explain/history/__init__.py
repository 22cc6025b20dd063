"""The lines of *History*, and the titles of branches."""
