-- The report counts the participants that are firms.
SELECT publish_view('actor', 'id, initiative, name, kind');
