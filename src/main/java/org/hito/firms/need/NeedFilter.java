package org.hito.firms.need;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Which needs of an initiative; null leaves a side open. */
public record NeedFilter(@Nullable NeedStanding standing, @Nullable NeedArea area, @Nullable UUID firm) {

    public boolean narrows() {
        return standing != null || area != null || firm != null;
    }
}
