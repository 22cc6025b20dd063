"""The strip of pictures in which a teacher turns a played story into a slide or a lesson."""
