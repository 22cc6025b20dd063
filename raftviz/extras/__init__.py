"""The report on logs and the check of other programs. Only ``raftviz.extras_loader`` imports them."""
