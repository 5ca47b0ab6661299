-- The day that the director has set for the launch. Without one, it follows from the third milestone.
CREATE TABLE initiative_launch_plan (
  initiative uuid PRIMARY KEY REFERENCES initiative,
  planned    date
);
SELECT keep_past('initiative_launch_plan');

SELECT publish_view('initiative', 'id, reference, name, status, held_until, phase, body, director, demo, registered_at, closed_at, '
  || 'advisory_body, search_text, stand_in, stand_in_until, exclusion, launched_on');
