-- The files that are withdrawn today, also while an earlier date is read: a withdrawal applies to as-of views too.
CREATE VIEW hito_past.withdrawn_documents AS
  SELECT record AS id, initiative, at FROM annulment WHERE type = 'document';
GRANT SELECT ON hito_past.withdrawn_documents TO "${appRole}";
