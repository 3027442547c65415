-- Rows that come from SQLite or from the archive are inserted through the views.
CREATE OR REPLACE FUNCTION flow_insert() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO flow_state (flow_id, seq, state, amount, history, type, due_at)
  VALUES (NEW.flow_id, NEW.seq, NEW.state, NEW.amount, NEW.history, NEW.type, NEW.due_at);
  IF NEW.applied > 0 THEN
    INSERT INTO flow_applied VALUES (NEW.flow_id, NEW.applied, NEW.applied_at);
  END IF;
  RETURN NEW;
END $$;
