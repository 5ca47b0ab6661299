-- Why an initiative does not count: it was entered by mistake, or it was a trial.
ALTER TABLE initiative ADD COLUMN exclusion text CHECK (exclusion IN ('ANNULLED', 'TRIAL'));
CREATE INDEX initiative_excluded ON initiative (exclusion, id) WHERE exclusion IS NOT NULL;
SELECT keep_past('initiative');
SELECT publish_view('initiative', 'id, reference, name, status, held_until, phase, body, director, demo, registered_at, closed_at, '
  || 'advisory_body, search_text, stand_in, stand_in_until, exclusion');
