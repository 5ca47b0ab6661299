package org.hito.journey;

import java.io.IOException;
import java.sql.SQLException;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Tests upgrading an installation that keeps its own copies of the process models and forms of Hito 0.6.0. */
@AtDepth(Depth.THOROUGH)
class FormatFourteenRegionIT extends ReleasedRegion {

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        open(settings, FormatFourteenIT.COMMIT, FormatFourteenIT.WRITTEN);
    }

    @Override
    String commit() {
        return FormatFourteenIT.COMMIT;
    }
}
