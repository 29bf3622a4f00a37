"""What the demonstrations share. An example imports it through a symbolic link in its own directory."""
