package org.hito.identity.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every community setting that a database migration inserts is also listed for logging at startup. A
 * migration cannot write an audit entry, so the setting would otherwise be reported as forged.
 */
class StoredSettingsTest {

    private static final Pattern WRITE = Pattern.compile("(?:INTO|UPDATE|DELETE FROM) community_setting\\b[^;]*");
    private static final Pattern NAME = Pattern.compile("'([A-Z_]+)'");

    @Test
    void everySettingThatAMigrationStoresHasABaseline() throws IOException {
        List<String> statements = new ArrayList<>();
        try (Stream<Path> migrations = Files.list(Path.of("src/main/resources/db/migration"))) {
            for (Path migration : migrations.toList()) {
                WRITE.matcher(Files.readString(migration)).results().forEach(it -> statements.add(it.group()));
            }
        }
        assertThat(statements).isNotEmpty().allSatisfy(statement -> {
            assertThat(statement).as("only a new setting can get a baseline").startsWith("INTO");
            assertThat(NAME.matcher(statement).results().map(it -> it.group(1)).findFirst())
                    .get()
                    .isIn(CommunityRecords.STORED_BY_UPGRADES);
        });
    }
}
