package org.hito.audit.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.hito.audit.ComparedColumnsTest;
import org.hito.audit.Comparison;
import org.hito.audit.record.Aspect.Evidence;
import org.hito.audit.record.Aspect.OrganisationColumn;
import org.hito.audit.record.Aspect.Table;
import org.hito.platform.layout.AsOfPaths;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Checks that the tables, queries and pages that modules declare for their record types match the database and the HTTP
 * routes.
 */
@HitoTest
class DeclarationsTest {

    @Autowired
    RecordTypes types;

    @Autowired
    RecordLookup lookup;

    @Autowired
    FilesOnPages files;

    @Autowired
    AsOfPaths paths;

    @Autowired
    JdbcClient jdbc;

    @Test
    void everyColumnThatReferencesAnOrganisationIsDeclared() {
        assertThat(types.all(OrganisationColumn.class))
                .extracting(it -> it.table() + "." + it.column())
                .containsExactlyInAnyOrderElementsOf(texts("""
                                SELECT conrelid::regclass || '.' || attname
                                FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey)
                                WHERE contype = 'f' AND confrelid = 'organisation'::regclass
                                """));
    }

    @Test
    void everyDeclaredTableExists() {
        assertThat(types.all(Table.class)).isNotEmpty().extracting(Table::name).isSubsetOf(tables());
    }

    @Test
    void everyTableOfTheCouncilIsRetained() {
        assertThat(tables())
                .filteredOn(it -> it.startsWith("council_"))
                .isNotEmpty()
                .isSubsetOf(types.retainedTables().keySet());
    }

    @Test
    void everyDeclaredQueryRuns() {
        UUID unknown = UUID.randomUUID();

        assertThat(lookup.titles(List.of(unknown))).isEmpty();
        assertThat(files.pageOf(unknown, unknown.toString())).isEmpty();
        assertThat(types.all())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(lookup.initiative(it, unknown)).isEmpty());
        assertThat(types.all(Evidence.class))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(texts(
                                "SELECT initiative::text || files::text FROM (%s) it LIMIT 0".formatted(it.query())))
                        .isEmpty());
        assertThat(types.all(PageContent.class))
                .filteredOn(it -> it.query() != null)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(jdbc.sql("SELECT count(*) FROM (%s) it".formatted(it.query()))
                                .param("id", unknown)
                                .query(Long.class)
                                .single())
                        .isLessThanOrEqualTo(1));
    }

    @Test
    void pagesWarnOnlyOfKindsThatAreCompared(@Autowired Comparison.Source comparisons) {
        assertThat(types.all(PageContent.class))
                .flatExtracting(PageContent::kinds)
                .isNotEmpty()
                .isSubsetOf(comparisons.names());
    }

    @Test
    void everyRecordTypeWithATableIsComparedOrSaysWhyNot(@Autowired Comparison.Source comparisons) {
        assertThat(types.all())
                .isNotEmpty()
                .filteredOn(it -> it.first(Table.class).isPresent() && !it.isCompared())
                .filteredOn(it -> it.first(Aspect.NotCompared.class).isEmpty())
                .extracting(RecordType::name)
                .as("types that need comparedBy, comparedAs or notCompared")
                .isEmpty();
        assertThat(types.all(Aspect.ComparedAs.class))
                .flatExtracting(Aspect.ComparedAs::kinds)
                .isNotEmpty()
                .isSubsetOf(comparisons.names());
    }

    @Test
    void aTypeWithATableOfWhichNothingIsComparedSaysWhy() {
        List<String> leftOut = ComparedColumnsTest.tablesLeftOut();
        assertThat(types.all())
                .filteredOn(type -> type.all(Table.class).stream().anyMatch(it -> leftOut.contains(it.name())))
                .isNotEmpty()
                .filteredOn(it -> it.first(Aspect.NotCompared.class).isEmpty())
                .extracting(RecordType::name)
                .isEmpty();
    }

    @Test
    void theManualListsExactlyTheDeclaredExceptions() throws IOException {
        List<String> listed = Files.readAllLines(Path.of("src/docs/using/auditing.md")).stream()
                .dropWhile(it -> !it.equals("| not compared | reason |"))
                .skip(2)
                .takeWhile(it -> it.startsWith("|"))
                .toList();
        assertThat(listed)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(types.all(Aspect.NotCompared.class).stream()
                        .map(it -> "| %s | %s |".formatted(it.what(), it.reason()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "/needs/7, true, false",
        "/api/initiatives/7/markets, true, false",
        "/people, true, false",
        "/initiatives, false, false",
        "/contacts/7, false, false",
        "/people/new, false, false",
        "/initiatives/7/proof, false, false",
        "/initiatives/7/markets/new, false, false",
        "/initiatives/7/no-such-page, true, false",
        "/initiatives/%zz, true, false",
        "/api/documents/7, false, true",
        "/assets/app.css, false, true"
    })
    void routesBelowARecordAreReadAsOfADateUnlessMarked(String path, boolean asOf, boolean timeless) {
        assertThat(paths.isAsOf(path)).isEqualTo(asOf);
        assertThat(paths.isTimeless(path)).isEqualTo(timeless);
    }

    private List<String> tables() {
        return texts("SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()");
    }

    private List<String> texts(String query) {
        return jdbc.sql(query).query(String.class).list();
    }
}
