"""Real clusters on the loopback interface, with which the reports on logs are compared."""
