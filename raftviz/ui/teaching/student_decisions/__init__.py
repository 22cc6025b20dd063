"""The student decides for a server: the question, the verdict, and what a wrong answer causes."""
