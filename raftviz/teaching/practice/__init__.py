"""Practice: which rules a student has mastered, and which round comes next.

A student who has finished none of the lessons gets rounds about all rules. A rule that went wrong comes
back in the same sitting with other numbers. A practiced rule becomes due even without its lesson, and a
wrong first answer in a lesson makes rules due, too, but never a rule that a later lesson teaches.

A rule is mastered if its last three answers were correct, and it needs no practice for a week. The
student must also have solved the cases that tell it from common wrong rules, such as “the longer log
wins”.

After their lessons, puzzles appear between the rounds. Two successes in a row raise the level, and a
mistake lowers it.
"""
