package org.hito;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rooms are the packages inside a module: each holds one thing, none leads back to another, and none outgrows a reader. */
class RoomRulesTest {

    private static final Path SOURCES = Path.of("src/main/java/org/hito");

    /** They belong to the room around them. */
    private static final Set<String> SIDES = Set.of("web", "process");

    private static final int CLASSES_IN_A_FOLDER = 50;
    private static final int LINES_IN_A_ROOM = 7_000;

    @Test
    void roomsAreFreeOfCircles() {
        slices().assignedFrom(new Rooms())
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("org.hito"));
    }

    @Test
    void noFolderHoldsMoreClassesThanAnEyeTakesIn() throws IOException {
        Map<String, Long> classes = sources().stream()
                .filter(it -> !it.endsWith("package-info.java"))
                .collect(Collectors.groupingBy(it -> it.getParent().toString(), TreeMap::new, Collectors.counting()));

        assertThat(classes)
                .isNotEmpty()
                .allSatisfy((folder, count) -> assertThat(count).as(folder).isLessThanOrEqualTo(CLASSES_IN_A_FOLDER));
    }

    @Test
    void noRoomOutgrowsItsReader() throws IOException {
        Map<String, Long> lines = sources().stream()
                .collect(Collectors.groupingBy(
                        it -> room(SOURCES.relativize(it.getParent())),
                        TreeMap::new,
                        Collectors.summingLong(RoomRulesTest::lines)));

        assertThat(lines)
                .isNotEmpty()
                .allSatisfy((room, count) -> assertThat(count).as(room).isLessThanOrEqualTo(LINES_IN_A_ROOM));
    }

    @Test
    void theMapOfTheCodeNamesEveryRoom() throws IOException {
        List<String> map = Files.readAllLines(Path.of("src/docs/code.md"));

        assertThat(sources())
                .extracting(it -> room(SOURCES.relativize(it.getParent())))
                .isNotEmpty()
                .allSatisfy(room -> {
                    String[] names = room.split("\\.");
                    assertThat(map)
                            .as(room)
                            .anyMatch(line -> names[0].isEmpty()
                                    || line.startsWith("| `" + names[0] + "`")
                                            && (names.length == 1 || line.contains("`" + names[1] + "`")));
                });
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(it -> it.toString().endsWith(".java")).toList();
        }
    }

    private static long lines(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.count();
        } catch (IOException unreadable) {
            throw new java.io.UncheckedIOException(unreadable);
        }
    }

    private static String room(Path folder) {
        return room(i -> i < folder.getNameCount() ? folder.getName(i).toString() : "");
    }

    /** @param part the n-th part of a package below {@code org.hito}, or nothing */
    private static String room(Function<Integer, String> part) {
        String inside = part.apply(1);
        return part.apply(0) + (inside.isEmpty() || SIDES.contains(inside) ? "" : "." + inside);
    }

    private static final class Rooms implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String[] parts = type.getPackageName().split("\\.");
            if (parts.length < 3) {
                return SliceIdentifier.ignore();
            }
            return SliceIdentifier.of(room(i -> i + 2 < parts.length ? parts[i + 2] : ""));
        }

        @Override
        public String getDescription() {
            return "rooms";
        }
    }
}
