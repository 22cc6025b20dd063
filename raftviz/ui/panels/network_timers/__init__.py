"""The popover *Network and timers*, and the commands that make one server differ from the others."""
