-- The live tables of expenses and receipts combine contributions with projects.
SELECT publish_view('contribution', 'id, initiative, project, organisation, in_kind, currency, purpose');
SELECT publish_view('contribution_movement', 'id, contribution, kind, day, payee, evidence, recorded_at, amount, concept, undone');
