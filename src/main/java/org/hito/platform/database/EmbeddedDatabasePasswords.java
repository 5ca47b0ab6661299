package org.hito.platform.database;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Properties;

/** The passwords of the embedded server. They are generated once and stored in a file that only its owner can read. */
record EmbeddedDatabasePasswords(String superuser, String owner, String application) {

    static EmbeddedDatabasePasswords random() {
        SecureRandom random = new SecureRandom();
        return new EmbeddedDatabasePasswords(randomPassword(random), randomPassword(random), randomPassword(random));
    }

    static EmbeddedDatabasePasswords readOrCreate(Path file) throws IOException {
        if (Files.exists(file)) {
            Properties stored = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                stored.load(reader);
            }
            return new EmbeddedDatabasePasswords(
                    stored.getProperty("superuser", ""),
                    stored.getProperty("owner", ""),
                    stored.getProperty("application", ""));
        }
        EmbeddedDatabasePasswords made = random();
        Path partial = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(partial);
        Files.createFile(partial, DataFolder.ownerOnly("rw-------"));
        Files.writeString(partial, made.text());
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        return made;
    }

    private String text() throws IOException {
        Properties properties = new Properties();
        properties.setProperty("superuser", superuser);
        properties.setProperty("owner", owner);
        properties.setProperty("application", application);
        StringWriter text = new StringWriter();
        properties.store(text, "Passwords of Hito's embedded database; without this file its data cannot be opened");
        return text.toString();
    }

    private static String randomPassword(SecureRandom random) {
        byte[] bytes = new byte[24];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Hides the passwords. */
    @Override
    public String toString() {
        return "Passwords";
    }
}
