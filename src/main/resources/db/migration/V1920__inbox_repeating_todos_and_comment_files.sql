-- organisation: the firm on whose page the to-do is shown.
-- repeats: null unless completing the to-do creates another one.
-- repeat_day: the day of the month that the series returns to after a shorter month.
ALTER TABLE inbox_todo
  ADD COLUMN organisation uuid REFERENCES organisation,
  ADD COLUMN repeats text,
  ADD COLUMN repeat_day integer;
CREATE INDEX inbox_todo_organisation ON inbox_todo (organisation, due, id) WHERE organisation IS NOT NULL;
CREATE TRIGGER inbox_todo_points BEFORE INSERT ON inbox_todo
  FOR EACH ROW EXECUTE FUNCTION actor_points_to_living();
SELECT keep_past('inbox_todo');

ALTER TABLE inbox_comment ADD COLUMN files text[] NOT NULL DEFAULT '{}';
SELECT keep_past('inbox_comment');
