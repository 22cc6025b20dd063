"""Shows lessons and challenges in the window, and stores the progress of students."""
