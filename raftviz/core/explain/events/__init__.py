"""What one event or one wave has caused, in words."""
