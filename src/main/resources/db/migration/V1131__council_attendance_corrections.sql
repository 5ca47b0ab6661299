-- A corrected attendance rewrites the generated part of draft minutes.
GRANT UPDATE (record) ON council_draft TO "${appRole}";
