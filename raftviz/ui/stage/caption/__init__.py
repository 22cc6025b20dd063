"""The caption: a headline and a quiet line below the stage, which say what matters now."""
