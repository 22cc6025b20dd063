"""Experiments that simulate many runs, for example to measure how fast a new leader is elected."""
