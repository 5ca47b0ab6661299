-- The views through which modules read the tables of the modules that they depend on.

-- council
SELECT publish_view('council_body', 'id, name');
SELECT publish_view('council_condition', 'id, item, text, status, set_at');
SELECT publish_view('council_item', 'id, body, kind, initiative, title, text, submitted_at, project, search_title');
SELECT publish_view('council_review', 'round, due');
SELECT publish_view('council_round', 'id, item, number, status, text, opened_at, deadline, closed_at, ended_by, outcome, adjourned_until, in_session');
SELECT publish_view('council_seat', 'id, body, institution');
SELECT publish_view('council_session', 'id, body, secretary, place, planned, minutes, status, ended');
SELECT publish_view('council_session_point', 'item, status');
SELECT publish_view('council_tenure', 'seat, since, until');

-- document
SELECT publish_view('document', 'id, name, content');

-- identity
SELECT publish_view('community_logo', 'name, content');
SELECT publish_view('person', 'id, username, display_name, email, enabled');

-- initiative
SELECT publish_view('initiative', 'id, reference, name, status, held_until, phase, body, director, demo, registered_at, closed_at, advisory_body, search_text, stand_in, stand_in_until');
SELECT publish_view('initiative_milestone', 'initiative, position, phase, status, round, planned, decided, brought_in');

-- organisation
SELECT publish_view('actor', 'id, initiative, name');
SELECT publish_view('actor_commitment', 'id, position, initiative, actor, amount, until, dropped');
SELECT publish_view('contribution_movement', 'id, contribution, kind, day, payee, evidence, recorded_at');
SELECT publish_view('organisation', 'id, name, name_key, tax_id, kind, chain_links, anchor, constituted, municipality, merged_into');
SELECT publish_view('resource_plan', 'initiative, yearly_budget, currency, years');

-- project
SELECT publish_view('project', 'id, initiative, name, kind, proposed_at, status');
SELECT publish_view('project_spending', 'id, project, payee, evidence, recorded_at, contribution');

-- workflow
SELECT publish_view('inbox_entry', 'id, form, initiative, data, at');
SELECT publish_view('inbox_task', 'id, process, business_key, element, initiative, project, due, state, held, done_at');
