-- Added in 0.6. Oldest release that can run on it: 0.5.

-- No table changes. The line above keeps out the releases that would misread the Kafka subscriptions and replays of 0.6.
SELECT 1;
