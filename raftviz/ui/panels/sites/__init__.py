"""The panel *Sites*: a form that places the servers, and the answers that need no simulation."""
