-- This changes no table that is in use, unlike ALTER TABLE note.
CREATE TABLE mark (text text);
CREATE INDEX mark_by_text ON mark (text);
