package org.hito.journey;

import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Works with the models and forms of 279c79ee. The default build runs the same tests on the oldest folder, which differs most. */
@EnabledIf("org.hito.testing.Depth#isThorough")
class LatestRegionIT extends ReleasedRegion {

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        open(settings, FormatElevenIT.COMMIT, FormatElevenIT.WRITTEN);
    }

    @Override
    String commit() {
        return FormatElevenIT.COMMIT;
    }

    @Override
    int fileCount() {
        return 174;
    }
}
