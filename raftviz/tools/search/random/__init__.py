"""Random search: try random runs until one violates a property, then make this run shorter."""
