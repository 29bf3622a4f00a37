"""The release gate: checks that the current binaries keep everything that a release offered."""
