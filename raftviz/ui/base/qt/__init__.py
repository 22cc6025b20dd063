"""Helpers for Qt itself: guards for overrides, screens, the mouse and screen readers."""
