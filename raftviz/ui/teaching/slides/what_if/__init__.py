"""Playing on a slide: what a teacher does when the class asks “What if…?”."""
