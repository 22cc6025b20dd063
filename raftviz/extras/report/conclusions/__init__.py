"""The rules by which raftviz concludes from the lines of logs what happened in a cluster."""
