"""Random conversations between the tested server and a simulated cluster with faults."""
