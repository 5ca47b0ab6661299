package org.hito.council.round.secrecy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Stores the key of each secret vote in its own file, which is deleted when the vote ends. The key is never in the database,
 * so neither a database copy alone nor any later copy reveals who voted what.
 */
@Component
class BallotKeyStore {

    private static final String ENDING = ".key";

    private final SecureRandom random = new SecureRandom();
    private final Path folder;

    BallotKeyStore(@Value("${hito.data-dir:./data}") Path data) {
        this.folder = data.resolve("secret-votes");
    }

    Optional<BallotCipher> of(UUID vote) {
        try {
            Path file = file(vote);
            return Files.exists(file) ? Optional.of(new BallotCipher(Files.readAllBytes(file))) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    BallotCipher create(UUID vote) {
        byte[] key = new byte[BallotCipher.KEY];
        random.nextBytes(key);
        try {
            Files.createDirectories(folder);
            Path draft = Files.createTempFile(folder, ".key", null, ownerOnly());
            Files.write(draft, key);
            Files.move(draft, file(vote), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new BallotCipher(key);
    }

    void destroy(UUID vote) {
        try {
            Files.deleteIfExists(file(vote));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Votes that have a key. */
    List<UUID> all() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(it -> it.getFileName().toString())
                    .filter(it -> it.endsWith(ENDING) && !it.startsWith("."))
                    .map(it -> UUID.fromString(it.substring(0, it.length() - ENDING.length())))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(UUID vote) {
        return folder.resolve(vote + ENDING);
    }

    /** Windows has no modes; there the file inherits the rights of the data folder. */
    private static FileAttribute<?>[] ownerOnly() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}
