"""Parts that the interpreter's own modules and types lack."""
