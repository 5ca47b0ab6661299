-- Files of organisations and their remembered columns move to the tables that all importers share.
INSERT INTO spreadsheet_upload (id, person, importer, at, answers)
SELECT f.id, f.person, 'organisations', f.at, jsonb_build_object('values', jsonb_strip_nulls(jsonb_build_object(
  'kind', i.kind,
  'columns', (SELECT string_agg(coalesce(c.value ->> 'column', ''), ',' ORDER BY c.ordinality)
              FROM jsonb_array_elements(i.columns) WITH ORDINALITY c))))::text
FROM actor_import_file f
LEFT JOIN LATERAL (SELECT kind, columns FROM actor_import WHERE file = f.id ORDER BY at DESC LIMIT 1) i ON true;

INSERT INTO spreadsheet_upload_file (upload, position, name, content)
SELECT id, 0, file_name, content FROM actor_import_file;

INSERT INTO spreadsheet_layout (person, importer, headings, answers)
SELECT person, 'organisations', headings,
  jsonb_build_object('values', jsonb_strip_nulls(jsonb_build_object('kind', kind, 'columns', array_to_string(columns, ','))))::text
FROM actor_import_shape;

ALTER TABLE actor_import
  DROP CONSTRAINT actor_import_file_fkey,
  ADD FOREIGN KEY (file) REFERENCES spreadsheet_upload ON DELETE SET NULL,
  ADD COLUMN summary jsonb;

DROP TABLE actor_import_file, actor_import_shape;
