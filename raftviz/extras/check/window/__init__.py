"""*Check my implementation*: the window checks a Raft program of the user, and shows the findings."""
