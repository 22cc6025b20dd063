"""The slide editor: a strip of pictures where a teacher turns a played story into a slide or a lesson."""
