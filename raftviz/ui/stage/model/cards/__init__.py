"""What the cards show. ``table.py`` joins the parts."""
