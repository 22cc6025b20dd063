"""Read the times of lines, and put the lines in order."""
