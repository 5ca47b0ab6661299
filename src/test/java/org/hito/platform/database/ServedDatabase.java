package org.hito.platform.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Connects to the database of a Hito instance in another process, using the files in its data folder. */
public final class ServedDatabase {

    private final Path folder;

    public ServedDatabase(Path data) {
        folder = data.resolve("postgres");
    }

    public Connection superuser(String name) throws SQLException, IOException {
        return DriverManager.getConnection(url(name), PostgresServer.SUPERUSER, password());
    }

    /** Returns the database's URL, including user name and password. */
    public String address(String name) throws IOException {
        return url(name) + "?user=" + PostgresServer.SUPERUSER + "&password=" + password();
    }

    /** Creates an empty database on the same server, unless one with that name exists. */
    public void createDatabase(String name) throws SQLException, IOException {
        try (Connection superuser = superuser("postgres");
                Statement statement = superuser.createStatement()) {
            if (!statement
                    .executeQuery("SELECT FROM pg_database WHERE datname = '" + name + "'")
                    .next()) {
                statement.execute("CREATE DATABASE " + name + " OWNER " + EmbeddedDatabase.OWNER);
            }
        }
    }

    /** Returns the settings with which another instance can use the database. */
    public List<String> settings() throws IOException {
        EmbeddedDatabasePasswords embeddedDatabasePasswords =
                EmbeddedDatabasePasswords.readOrCreate(folder.resolve("passwords.properties"));
        return List.of(
                "--spring.profiles.active=demo",
                "--spring.datasource.url=" + url(TestServer.DATABASE),
                "--spring.datasource.username=" + EmbeddedDatabase.APPLICATION,
                "--spring.datasource.password=" + embeddedDatabasePasswords.application(),
                "--spring.flyway.user=" + EmbeddedDatabase.OWNER,
                "--spring.flyway.password=" + embeddedDatabasePasswords.owner());
    }

    private String url(String name) throws IOException {
        String port = Files.readAllLines(folder.resolve("data/hito.conf")).stream()
                .filter(it -> it.startsWith("port = "))
                .findFirst()
                .orElseThrow()
                .substring("port = ".length());
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + name;
    }

    private String password() throws IOException {
        return EmbeddedDatabasePasswords.readOrCreate(folder.resolve("passwords.properties"))
                .superuser();
    }
}
