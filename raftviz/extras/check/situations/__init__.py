"""The situations into which ``raftviz check`` puts a server. They are data, in ``assets/situations``."""
