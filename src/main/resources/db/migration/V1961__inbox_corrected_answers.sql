-- An auditor's dossier compares corrected answers with the audit log. Without this index, finding them may read all answers.
CREATE INDEX inbox_entry_correction ON inbox_entry (business_key, task) WHERE grounds IS NOT NULL;
