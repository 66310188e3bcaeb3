"""What the tests of several ready-mades share."""
