package org.hito.project.small.process;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The one form that closes a small project. */
record CloseSmallProjectForm(
        @Nullable String result,
        @Nullable BigDecimal baseline,
        @Nullable BigDecimal target,
        BigDecimal measured,
        @Nullable String lessons,
        @Nullable List<String> evidence,
        boolean accountsClosed,
        @Nullable Boolean approve) {}
