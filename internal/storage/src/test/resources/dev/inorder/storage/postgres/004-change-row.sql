ALTER TABLE note ADD COLUMN author text;
UPDATE counter SET number = number + 10;
