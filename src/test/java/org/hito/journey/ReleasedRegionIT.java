package org.hito.journey;

import java.io.IOException;
import java.sql.SQLException;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Works with the models and forms of 18e81ffd, the oldest release that has a regional folder. */
class ReleasedRegionIT extends ReleasedRegion {

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        open(settings, FormatTenIT.COMMIT, FormatTenIT.WRITTEN);
    }

    @Override
    String commit() {
        return FormatTenIT.COMMIT;
    }

    @Override
    int fileCount() {
        return 153;
    }
}
