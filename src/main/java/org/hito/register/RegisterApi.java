package org.hito.register;

import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Serves the generated REST endpoints that list and read the records of one {@link Register} (a declared record type). */
record RegisterApi<T extends Record>(Register<T> register) {

    @ResponseBody
    PageOf<T> list(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String q,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return register.columns()
                .ordered(register.store().of(Ids.ofInitiative(id), q))
                .page(after, PageLimit.of(limit));
    }

    @ResponseBody
    T one(@PathVariable String id) {
        return register.store().get(id);
    }
}
