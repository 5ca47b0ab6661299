-- The fields that an initiative's forms filled in, each as '<initiative> <field>'. Its later answers may replace them.
ALTER TABLE organisation ADD COLUMN supplied text[] NOT NULL DEFAULT '{}';
SELECT keep_past('organisation');
