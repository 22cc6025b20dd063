"""The *Try a setting* page: short experiments that run again when a slider moves."""
