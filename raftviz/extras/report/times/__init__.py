"""Read the times of lines, compare the clocks of servers, and put the lines in order."""
