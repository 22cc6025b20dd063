"""Facts about a moment on which sentences rely, such as receipts and open elections."""
