package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** What commit 766a1ac1 has written opens, with what its entries are found by. How its data were made stands beside them. */
class NinthFormatTest extends ReleasedFormat {

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of("766a1ac1").open(settings, "2026-12-26T16:23:00Z");
    }

    @Test
    void itsEntriesAreFoundByTheirKind() {
        assertThat(client.get("auditor", "/api/audit/search?kind=finding")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .map(it -> it.path("event").asString()))
                .isNotEmpty()
                .allMatch(it -> it.startsWith("finding."));
    }
}
