"""The editor in which teachers write their own lessons."""
