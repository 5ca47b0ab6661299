-- Files of organisations had no expiry before, so their retention period starts with the upgrade.
UPDATE spreadsheet_upload SET at = now() WHERE importer = 'organisations';
