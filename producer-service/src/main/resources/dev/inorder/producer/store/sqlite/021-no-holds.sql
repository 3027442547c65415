-- Added in 0.6. Oldest release that can run on it: 0.5.

-- Release 0.5 holds back typed events and erasures unless these are set. Later releases neither read nor set them.
UPDATE consumer_position SET typed_events = 1, deletion = 1;
