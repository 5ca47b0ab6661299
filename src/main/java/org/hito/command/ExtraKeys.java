package org.hito.command;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An input that collects unknown JSON keys, so that they are reported together with its other errors. */
public interface ExtraKeys {

    @Nullable
    Map<String, @Nullable Object> others();
}
