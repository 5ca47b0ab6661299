package org.hito.platform.database;

import java.io.File;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains why the included PostgreSQL cannot run on this computer, and what to do about it. */
final class UnusableBinaries {

    private static final String OWN_DATABASE = "name a database of your own with --spring.datasource.url.";

    /** Windows ends a program with one of these if a library is missing, or is there in the wrong version. */
    private static final Set<Integer> LIBRARY_MISSING = Set.of(0xC0000135, 0xC0000139, 0xC000007B);

    private static final Pattern SHARED_LIBRARY =
            Pattern.compile("error while loading shared libraries: ([^:]+)|Library not loaded: (\\S+)");

    private UnusableBinaries() {}

    /** {@code initdb} fails on Windows if its own path is not ASCII. */
    static Optional<String> ofPath(String system, String folder) {
        return system.startsWith("Windows") && folder.chars().anyMatch(it -> it > 127)
                ? Optional.of(
                        ("On Windows, the embedded PostgreSQL cannot run in a folder whose path has an accent or a letter such as ñ (%s): "
                                        + "move Hito to a folder such as C:\\hito, or start it with --hito.data-dir=C:\\hito-data.")
                                .formatted(folder))
                : Optional.empty();
    }

    /**
     * Empty unless the failure is one of the computer, so that trying again cannot help.
     *
     * @param output what the program printed, or why it could not be started
     * @param musl whether the system has the C library of Alpine Linux
     */
    static Optional<String> ofFailure(int status, String output, boolean musl) {
        if (LIBRARY_MISSING.contains(status)) {
            return Optional.of(
                    "The embedded PostgreSQL needs the Microsoft Visual C++ runtime, which this computer lacks: "
                            + "install https://aka.ms/vs/17/release/vc_redist.x64.exe, or " + OWN_DATABASE);
        }
        if (musl
                && Stream.of("No such file or directory", "Error loading shared library", "Error relocating")
                        .anyMatch(output::contains)) {
            return Optional.of("The embedded PostgreSQL needs glibc, which Alpine Linux does not have: "
                    + "use a system or an image that is based on Debian or Ubuntu, or " + OWN_DATABASE);
        }
        return SHARED_LIBRARY
                .matcher(output)
                .results()
                .findFirst()
                .map(it -> "The embedded PostgreSQL needs the library %s, which this computer lacks: install it, or %s"
                        .formatted(Objects.requireNonNullElse(it.group(1), it.group(2)), OWN_DATABASE));
    }

    static boolean hasMusl() {
        String[] loaders = new File("/lib").list((folder, name) -> name.startsWith("ld-musl-"));
        return loaders != null && loaders.length > 0;
    }
}
