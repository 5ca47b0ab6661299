-- Open lists of people move to the tables that all importers share. Only their cells were stored, so each becomes a CSV file.
INSERT INTO spreadsheet_upload (id, person, importer, at, answers)
SELECT id, brought_by, 'people', at,
  jsonb_build_object('values', jsonb_build_object('headingRow', '1', 'columns', array_to_string(columns, ',')))::text
FROM invitation_list;

WITH line AS (
  SELECT id, 1 AS number, to_json(header) AS cells FROM invitation_list
  UNION ALL
  SELECT id, (value ->> 'number')::integer, value -> 'cells'
  FROM invitation_list, json_array_elements(replace(lines, '\u0000', '\u0020')::json)
), csv AS (
  -- Empty lines keep the row numbers.
  SELECT id, number, repeat(E'\n', number - lag(number, 1, 1) OVER (PARTITION BY id ORDER BY number))
    || (SELECT string_agg('"' || replace(value, '"', '""') || '"', ';' ORDER BY ordinality)
        FROM json_array_elements_text(cells) WITH ORDINALITY) AS text
  FROM line
)
INSERT INTO spreadsheet_upload_file (upload, position, name, content)
SELECT id, 0, regexp_replace(file_name, '\.xlsx$', '.csv', 'i'), convert_to(string_agg(text, '' ORDER BY number), 'UTF8')
FROM invitation_list JOIN csv USING (id)
GROUP BY id, file_name;

DROP TABLE invitation_list;
