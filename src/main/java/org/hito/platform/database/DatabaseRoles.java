package org.hito.platform.database;

/**
 * The database roles: one owns the tables and runs migrations, the other is used by the application. Using one role for both
 * weakens the protection of the audit log.
 */
record DatabaseRoles(String owner, String application) {

    public boolean separate() {
        return !owner.equals(application);
    }
}
