"""Each command has a module of its name, with add_options and main. The other modules serve these."""
