"""What the stage shows at a moment, without positions and without Qt. The ring and the logs both read it."""
