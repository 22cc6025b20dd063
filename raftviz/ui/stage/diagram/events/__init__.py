"""What happened in a part of a run, as marks and arrows without sizes."""
