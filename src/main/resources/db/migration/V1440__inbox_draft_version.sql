-- The version of the record with which the form of a draft was opened.
ALTER TABLE inbox_start_draft ADD COLUMN version text;

-- The draft of a dossier correction no longer names the corrected entry, so that it survives somebody else's correction.
UPDATE inbox_start_draft d SET topic = e.initiative || '/' || e.initiative
FROM (SELECT DISTINCT ON (initiative, form) id, initiative, form FROM inbox_entry
      WHERE form IN (SELECT form FROM inbox_start_draft) ORDER BY initiative, form, at DESC, id) e
WHERE d.form = e.form AND d.topic = e.initiative || '/' || e.id;
