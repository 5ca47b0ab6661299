package org.hito.platform.backup;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.JavaMigration;
import org.flywaydb.core.api.resource.LoadableResource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Creates the database schema with Flyway, at the current version or at an earlier set of migrations. */
final class SchemaMigrator {

    private static final String SCRIPTS = "classpath*:db/migration/V*.sql";

    private final DatabaseOwnerCredentials database;

    SchemaMigrator(DatabaseOwnerCredentials database) {
        this.database = database;
    }

    /** Creates the schema with exactly these migrations. */
    void make(Collection<String> migrations) {
        Set<MigrationVersion> wanted =
                migrations.stream().map(MigrationVersion::fromVersion).collect(Collectors.toSet());
        configured(java().stream()
                        .filter(it -> wanted.contains(it.getVersion()))
                        .toArray(JavaMigration[]::new))
                .resourceProvider(new SelectedScripts(
                        scripts().filter(it -> wanted.contains(version(it))).toList()))
                .javaMigrationClassProvider(List::of)
                .load()
                .migrate();
    }

    /** Migrates the schema to the current version. */
    void upgrade() {
        configured(java().toArray(JavaMigration[]::new)).load().migrate();
    }

    /** Drops everything that the migrations created. */
    void clear() {
        configured(new JavaMigration[0])
                .cleanDisabled(false)
                .schemas(home(), "hito_was", "hito_past")
                .load()
                .clean();
    }

    private String home() {
        try (var connection = database.connect()) {
            return connection.getSchema();
        } catch (java.sql.SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private FluentConfiguration configured(JavaMigration[] migrations) {
        return Flyway.configure()
                .dataSource(database.url(), database.owner(), database.password())
                .javaMigrations(migrations)
                .placeholders(Map.of("appRole", database.application()))
                .outOfOrder(true);
    }

    /** Returns the migrations that this version lacks because they come from a later one. */
    static Set<String> unknown(Collection<String> migrations) {
        Set<MigrationVersion> known = Stream.concat(
                        java().stream().map(JavaMigration::getVersion),
                        scripts().map(SchemaMigrator::version))
                .collect(Collectors.toSet());
        return migrations.stream()
                .filter(it -> !known.contains(MigrationVersion.fromVersion(it)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<JavaMigration> java() {
        return SpringFactoriesLoader.forDefaultResourceLocation().load(JavaMigration.class);
    }

    private static Stream<Resource> scripts() {
        try {
            return Arrays.stream(new PathMatchingResourcePatternResolver().getResources(SCRIPTS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MigrationVersion version(Resource script) {
        String name = String.valueOf(script.getFilename());
        return MigrationVersion.fromVersion(name.substring(1, name.indexOf("__")));
    }

    /** Gives Flyway a subset of the migration scripts. */
    private record SelectedScripts(List<Resource> scripts) implements ResourceProvider {

        @Override
        public @Nullable LoadableResource getResource(String name) {
            return null;
        }

        @Override
        public Collection<LoadableResource> getResources(String prefix, String[] suffixes) {
            return scripts.stream()
                    .filter(it -> String.valueOf(it.getFilename()).startsWith(prefix))
                    .<LoadableResource>map(Script::new)
                    .toList();
        }
    }

    private static final class Script extends LoadableResource {

        private final Resource file;

        private Script(Resource file) {
            this.file = file;
        }

        @Override
        public Reader read() {
            try {
                return new InputStreamReader(file.getInputStream(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String getAbsolutePath() {
            return "db/migration/" + getFilename();
        }

        @Override
        public String getAbsolutePathOnDisk() {
            return getAbsolutePath();
        }

        @Override
        public String getFilename() {
            return String.valueOf(file.getFilename());
        }

        @Override
        public String getRelativePath() {
            return getFilename();
        }
    }
}
