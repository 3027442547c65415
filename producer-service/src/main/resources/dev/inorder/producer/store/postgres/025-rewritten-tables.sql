-- Added in 0.6. Oldest release that can run on it: 0.5.

-- Only functions change: they notice a table that was rewritten after the caller's snapshot.
