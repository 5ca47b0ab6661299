package org.hito.platform.backup;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * The connection details of a database for the role that owns its tables.
 *
 * @param application the role that the application uses to read and write rows
 */
public record DatabaseOwnerCredentials(String url, String owner, String password, String application) {

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url, owner, password);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return owner + " at " + url;
    }
}
