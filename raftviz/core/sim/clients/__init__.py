"""The simulated clients, which send requests and repeat them."""
