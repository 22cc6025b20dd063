"""The sentences of the report about logs."""
