"""What a lesson consists of: steps, passages, blocks and questions, and the ids of these parts."""
