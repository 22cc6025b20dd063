"""Class plans: a teacher collects slides, and shows them on a projector with two keys."""
