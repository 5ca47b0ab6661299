-- member: for whom an officer typed the statement, or whose attendance was corrected.
-- correction: the corrected attendance; the text of such a row holds only the reasons.
ALTER TABLE council_session_remark ADD COLUMN member uuid, ADD COLUMN correction text;
SELECT keep_past('council_session_remark');

-- A correction of attendance can change who signs a draft. From the approval on, text and signers are fixed.
CREATE OR REPLACE FUNCTION council_minutes_state_only() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  moving text[] := '{status,approved_by,approved_at,checkpoint}';
BEGIN
  IF OLD.status = 'DRAFT' AND NEW.status = 'DRAFT' THEN
    moving := '{text,digest,chair,secretary}';
  END IF;
  IF OLD.status = 'SIGNED' OR to_jsonb(OLD) - moving <> to_jsonb(NEW) - moving THEN
    RAISE EXCEPTION 'Minutes stand as they are: % on % is refused', TG_OP, TG_TABLE_NAME USING ERRCODE = 'insufficient_privilege';
  END IF;
  RETURN NEW;
END $$;
GRANT UPDATE (chair, secretary) ON council_minutes TO "${appRole}";
