//! Exercises for a user's node: their file format, their checks, and the built-in ones.
