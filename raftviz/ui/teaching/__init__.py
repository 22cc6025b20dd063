"""The windows for lessons, classes, homework, help and sharing."""
