CREATE VIEW total AS SELECT (SELECT count(*) FROM note) AS notes, (SELECT number FROM counter);
