"""Acting on servers and messages in the ring: buttons beside the selection, and dragging."""
