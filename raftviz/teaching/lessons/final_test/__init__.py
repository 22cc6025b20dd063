"""The final test of the lessons: questions about clusters that the student has not seen before."""
