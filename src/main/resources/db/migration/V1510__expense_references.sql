-- Optional references of an expense. Search also finds an expense by its contract or invoice number.

ALTER TABLE contribution_movement ADD COLUMN contract_number text, ADD COLUMN invoice_number text, ADD COLUMN budget_line text;
SELECT keep_past('contribution_movement');
SELECT publish_view('contribution_movement',
  'id, contribution, kind, day, payee, evidence, recorded_at, amount, concept, undone, contract_number, invoice_number, budget_line');
DROP INDEX contribution_movement_search;
CREATE INDEX contribution_movement_search ON contribution_movement USING gin (searchable_text(
  concept || ' ' || coalesce(payee, '') || ' ' || coalesce(contract_number, '') || ' ' || coalesce(invoice_number, '')) gin_trgm_ops)
  WITH (fastupdate = off);
ANALYZE contribution_movement;

ALTER TABLE project_spending ADD COLUMN contract_number text, ADD COLUMN invoice_number text, ADD COLUMN budget_line text;
SELECT keep_past('project_spending');
SELECT publish_view('project_spending',
  'id, project, payee, evidence, recorded_at, contribution, amount, spent_on, concept, purpose, contract_number, invoice_number, budget_line');
DROP INDEX project_spending_search;
CREATE INDEX project_spending_search ON project_spending USING gin (searchable_text(
  concept || ' ' || coalesce(payee, '') || ' ' || coalesce(contract_number, '') || ' ' || coalesce(invoice_number, '')) gin_trgm_ops)
  WITH (fastupdate = off);
ANALYZE project_spending;
