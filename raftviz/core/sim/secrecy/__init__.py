"""Answers “may this be shown?”. Only this package builds a ``Secrecy`` or reads its inputs."""
