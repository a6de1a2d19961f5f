//! A user's JavaScript as a node, and the clients of its workloads.
