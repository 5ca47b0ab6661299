package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.Tables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.modulith.ApplicationModule;
import org.springframework.util.ClassUtils;
import org.springframework.util.PatternMatchUtils;

/** Checks the SQL in the string literals of each module against the {@link Tables} declarations. */
class TableRulesTest {

    private static final Path SOURCES = Path.of("src/main/java/org/hito");

    /** Comments and characters are matched too, so that a quote in them does not start a string. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:\\\\.|[^'\\\\])'|/\\*.*?\\*/|//[^\\n]*");

    private static final Pattern CREATE = Pattern.compile(
            "(?m)^CREATE (?:OR REPLACE |UNLOGGED )?(?:TABLE|VIEW) (?:IF NOT EXISTS )?(?:hito_past\\.)?(\\w+)");
    private static final Pattern READ = Pattern.compile("\\b(?:FROM|JOIN|USING)\\s+(?:\\w+\\.)?(\\w+)");
    private static final Pattern WRITE = Pattern.compile("\\b(?:DELETE FROM|INTO|UPDATE)\\s+(?:\\w+\\.)?(\\w+)");

    /** Finds a table name that is passed as an argument. A name without an underscore could be any word. */
    private static final Pattern MENTION = Pattern.compile("(?<![\\w.])([a-z]+_[a-z_]+)\\b");

    /** A tamper comparison reads real tables, because anyone who can change a row could also change a view. */
    private static final Pattern TAMPER_COMPARISON =
            Pattern.compile("import org\\.hito\\.audit\\.(record\\.)?(RecordType|Comparison)\\b");

    private static final Set<String> TABLES = files(Path.of("src/main/resources/db/migration"), ".sql").stream()
            .flatMap(file -> names(CREATE, read(file)))
            .map(name -> name.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());

    private static final List<Module> MODULES = files(SOURCES, "package-info.java").stream()
            .map(SOURCES::relativize)
            .filter(file -> file.getNameCount() == 2)
            .map(file -> Module.named(file.getName(0).toString()))
            .toList();

    @Test
    void everyTableHasOneOwner() {
        assertThat(TABLES)
                .isNotEmpty()
                .allSatisfy(table -> assertThat(owners(table))
                        .as("modules whose @Tables match %s", table)
                        .hasSize(1));
    }

    /** Spring Modulith sees only cycles between classes, and a dependency may exist for SQL alone. */
    @Test
    void declaredDependenciesAreFreeOfCycles() {
        List<Module> left = new ArrayList<>(MODULES);
        int before;
        do {
            before = left.size();
            Set<String> names = left.stream().map(Module::name).collect(Collectors.toSet());
            left.removeIf(module -> module.dependencies().stream().noneMatch(names::contains));
        } while (left.size() < before);

        assertThat(left).extracting(Module::name).isEmpty();
    }

    @Test
    void modulesReadOnlyPublishedViewsOfTheirDependencies() {
        List<String> violations = new ArrayList<>();
        for (Module module : MODULES) {
            for (Path file : files(SOURCES.resolve(module.name()), ".java")) {
                violations(module, read(file)).forEach(it -> violations.add(SOURCES.relativize(file) + " " + it));
            }
        }

        assertThat(violations).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    "SELECT name FROM initiative"                         | reads initiative; use initiative_view
                    "UPDATE initiative SET name = ?"                      | writes initiative; call the initiative module
                    "DELETE FROM initiative_view"                         | writes initiative_view; call the initiative module
                    "SELECT 1 FROM council_item i JOIN project_view p"    | uses project_view but does not depend on project
                    merge("business_need")                                | uses business_need but does not depend on firms
                    import org.hito.audit.Comparison; "FROM project"      | uses project but does not depend on project
                    """)
    void findsViolations(String source, String violation) {
        assertThat(violations(Module.named("council"), source)).containsExactly(violation);
    }

    private static List<String> violations(Module module, String source) {
        if (source.contains("@DirectTableAccess(") || source.contains("@Tables(")) {
            return List.of();
        }
        String sql = TOKEN.matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(token -> token.startsWith("\""))
                .collect(Collectors.joining());
        Set<String> read = names(READ, sql).filter(TableRulesTest::isTable).collect(Collectors.toSet());
        Set<String> written = names(WRITE, sql).filter(TableRulesTest::isTable).collect(Collectors.toSet());
        List<String> used = Stream.of(
                        read.stream(), written.stream(), names(MENTION, sql).filter(TABLES::contains))
                .flatMap(names -> names)
                .distinct()
                .toList();
        List<String> violations = new ArrayList<>();
        for (String table : used) {
            for (Module owner : owners(table)) {
                if (owner.equals(module)) {
                    continue;
                }
                if (!module.dependencies().contains(owner.name())) {
                    violations.add("uses %s but does not depend on %s".formatted(table, owner.name()));
                } else if (written.contains(table)) {
                    violations.add("writes %s; call the %s module".formatted(table, owner.name()));
                } else if (read.contains(table)
                        && !owner.publishes(table)
                        && !TAMPER_COMPARISON.matcher(source).find()) {
                    violations.add("reads %1$s; use %1$s_view".formatted(table));
                }
            }
        }
        return violations;
    }

    /** The engine creates its own tables, so they are in no migration. */
    private static boolean isTable(String name) {
        return TABLES.contains(withoutSuffix(name)) || name.startsWith("act_");
    }

    private static String withoutSuffix(String name) {
        return name.replaceFirst("_view$", "");
    }

    private static List<Module> owners(String table) {
        List<Module> byName = MODULES.stream()
                .filter(module -> module.owned().contains(withoutSuffix(table)))
                .toList();
        return byName.isEmpty()
                ? MODULES.stream().filter(module -> module.owns(table)).toList()
                : byName;
    }

    private static Stream<String> names(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    private static List<Path> files(Path folder, String ending) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Module(String name, List<String> dependencies, List<String> owned, List<String> published) {

        static Module named(String name) {
            Class<?> info = ClassUtils.resolveClassName("org.hito." + name + ".package-info", null);
            Tables tables = info.getAnnotation(Tables.class);
            return new Module(
                    name,
                    Arrays.stream(info.getAnnotation(ApplicationModule.class).allowedDependencies())
                            .map(dependency -> dependency.split(" ::")[0])
                            .toList(),
                    tables == null ? List.of() : List.of(tables.owned()),
                    tables == null ? List.of() : List.of(tables.published()));
        }

        boolean owns(String table) {
            return owned.stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, withoutSuffix(table)));
        }

        boolean publishes(String table) {
            return table.endsWith("_view") || published.contains(table);
        }
    }
}
