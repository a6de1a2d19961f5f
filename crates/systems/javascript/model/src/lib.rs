//! A user's node as people see it: its workloads, invariants and pictures.
