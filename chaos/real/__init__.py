"""Breaks real processes, networks and disks while clients trade.

A *run* is a series of *rounds*, each with a fresh cluster on a *site* (loopback, or namespaces of
its own behind a userspace switch). A seeded *schedule* draws faults from the *catalogue* and
applies them to the round. Clients record their requests and replies, and a *verdict* checks them.
"""
