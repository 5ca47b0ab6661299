package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Git on Windows cannot check out a repository if Windows refuses one of its paths. */
class WindowsPathsTest {

    /** Windows allows 259 characters, which leaves 99 for the folder of the checkout. */
    private static final int LONGEST_PATH = 160;

    private static final Pattern RESERVED =
            Pattern.compile("(?i)(CON|PRN|AUX|NUL|CONIN\\$|CONOUT\\$|(COM|LPT)[0-9¹²³]) *(\\..*)?");
    private static final Pattern FORBIDDEN = Pattern.compile("[<>:\"\\\\|?*\\x00-\\x1f]");
    private static final Pattern NOT_IN_GIT =
            Pattern.compile("\\.git|\\.idea|\\.vscode|data|(.*/)?(target|node_modules)");

    @Test
    void everyFileOfTheRepositoryCanBeCheckedOutOnWindows() throws IOException {
        List<String> files = files(Path.of(""));

        assertThat(files).contains("pom.xml", ".ci/run", "src/test/resources/released/README.md");
        assertThat(problems(files)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"forms/con.form", "NUL", "Aux.tar.gz", "prn/a.txt", "com1.txt", "LPT9", "com².md", "con .txt"})
    void aDeviceNameIsRejectedWithAnyExtension(String path) {
        assertThat(problems(List.of(path))).singleElement().asString().contains("reserves");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a<b", "a>b", "10:30.log", "a\"b", "a\\b", "a|b", "why?/a.md", "a*", "a\tb"})
    void aForbiddenCharacterIsRejected(String path) {
        assertThat(problems(List.of(path))).singleElement().asString().contains("character");
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes.", "notes ", "S.A.S./a.txt"})
    void aTrailingDotOrSpaceIsRejected(String path) {
        assertThat(problems(List.of(path))).singleElement().asString().contains("dot or space");
    }

    @Test
    void filesOrFoldersThatDifferOnlyByCaseAreRejected() {
        assertThat(problems(List.of("a/README.md", "a/readme.md", "Forms/x.form", "forms/y.form")))
                .containsExactly(
                        "a/readme.md differs from a/README.md only by case. Rename one of them.",
                        "forms differs from Forms only by case. Rename one of them.");
    }

    @Test
    void aPathThatIsTooLongIsRejected() {
        String longest = "a/" + "b".repeat(LONGEST_PATH - 2);

        assertThat(problems(List.of(longest))).isEmpty();
        assertThat(problems(List.of(longest + "b"))).singleElement().asString().contains("Shorten");
    }

    @Test
    void similarNamesAreAccepted() {
        assertThat(problems(List.of("_con.form", "console.js", "com10.txt", "a.con", ".ci/run", "Cámara del Sur.csv")))
                .isEmpty();
    }

    private static List<String> problems(List<String> files) {
        List<String> problems = new ArrayList<>();
        Map<String, String> byLowerCase = new HashMap<>();
        for (String path : withFolders(files)) {
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (RESERVED.matcher(name).matches()) {
                problems.add(path + " has a name that Windows reserves for a device. Rename it.");
            }
            if (FORBIDDEN.matcher(name).find()) {
                problems.add(path + " has a control character or one of <>:\"\\|?*. Remove it.");
            }
            if (name.endsWith(".") || name.endsWith(" ")) {
                problems.add(path + " ends with a dot or space. Remove it.");
            }
            if (path.length() > LONGEST_PATH) {
                problems.add(path + " is too long. Shorten it to " + LONGEST_PATH + " characters.");
            }
            String other = byLowerCase.putIfAbsent(path.toLowerCase(Locale.ROOT), path);
            if (other != null) {
                problems.add(path + " differs from " + other + " only by case. Rename one of them.");
            }
        }
        return problems;
    }

    private static Set<String> withFolders(List<String> files) {
        Set<String> paths = new LinkedHashSet<>();
        for (String file : files) {
            for (int slash = file.indexOf('/'); slash >= 0; slash = file.indexOf('/', slash + 1)) {
                paths.add(file.substring(0, slash));
            }
            paths.add(file);
        }
        return paths;
    }

    /** Reads the folders instead of asking Git, so that it also works in a source archive. */
    private static List<String> files(Path folder) throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String path = entry.toString().replace(File.separatorChar, '/');
                if (!NOT_IN_GIT.matcher(path).matches()) {
                    files.addAll(Files.isDirectory(entry) ? files(entry) : List.of(path));
                }
            }
        }
        return files;
    }
}
