"""Compares the answers about Kubernetes with a real control plane. README.md describes it."""
