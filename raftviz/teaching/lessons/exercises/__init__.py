"""Write generated rounds and puzzles as lessons."""
