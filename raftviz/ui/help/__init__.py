"""Help: the guides, the legend, the glossary, and Raft in ten pictures."""
