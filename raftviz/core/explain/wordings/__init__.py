"""The words for changes, actions, messages and values. The packages above choose among them."""
