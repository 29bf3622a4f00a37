"""Unit tests that show that each comparison of the gate can fail."""
