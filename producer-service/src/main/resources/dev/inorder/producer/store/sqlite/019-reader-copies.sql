-- Every type that the reader has ever read, in the form of types. It gets the erasures of all of them.
ALTER TABLE reader ADD COLUMN past_types TEXT;
-- Whether its token has taken away a type that the reader still requests.
ALTER TABLE reader ADD COLUMN is_narrowed INTEGER NOT NULL DEFAULT 0;

-- Which copy of the reader's database this row belongs to, and since when; see ReaderInstance. Any other copy has a row
-- of its own, whose name is the reader's with a tilde and a suffix.
ALTER TABLE reader ADD COLUMN instance TEXT;
ALTER TABLE reader ADD COLUMN instance_since INTEGER;
-- The text that this copy last sent, from which it can tell that its database was rolled back.
ALTER TABLE reader ADD COLUMN bookmark TEXT NOT NULL DEFAULT 'none';
-- The time from which a copy's silence counts at the earliest.
ALTER TABLE reader ADD COLUMN held_since INTEGER NOT NULL DEFAULT 0;

-- The relay's consumer has a bookmark too.
ALTER TABLE consumer_position ADD COLUMN bookmark TEXT NOT NULL DEFAULT 'none';

-- The consumer's history digest at history_seq, until the producer has come as far and compared it. Release 5c62a616
-- moves only applied.
ALTER TABLE ahead ADD COLUMN history TEXT;
ALTER TABLE ahead ADD COLUMN history_seq INTEGER;
