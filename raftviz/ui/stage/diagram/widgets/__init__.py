"""The widgets that show diagrams."""
