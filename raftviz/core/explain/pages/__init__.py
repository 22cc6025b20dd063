"""The pages of *History*, about events and violations."""
