"""The home page: the course, and one entrance for each other job."""
