package org.hito.initiative.list;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters that filter initiatives in lists and reports. The explicit schemas keep {@code null} out of their
 * OpenAPI types.
 */
public record InitiativeFilterParams(
        @Parameter(schema = @Schema(type = "string")) @Nullable
        String q,

        @Parameter(schema = @Schema(implementation = InitiativeStatus.class)) @Nullable
        InitiativeStatus status,

        @Parameter(schema = @Schema(implementation = Phase.class)) @Nullable
        Phase phase,

        @Parameter(schema = @Schema(type = "boolean", defaultValue = "false")) @Nullable
        Boolean late,

        @Parameter(schema = @Schema(type = "boolean", defaultValue = "false")) @Nullable
        Boolean mine) {

    public InitiativeList.Filter toFilter() {
        return new InitiativeList.Filter(status, phase, q, Boolean.TRUE.equals(late), Boolean.TRUE.equals(mine));
    }

    /** Adds a field for each parameter to a list's filters. */
    public static void addFieldsTo(RecordList<?> list) {
        list.filter(PageFilter.search("q", "portfolio.filter.text"))
                .filter(PageFilter.select("status", "initiatives.stage", InitiativeStatus.values(), "status"))
                .filter(PageFilter.select("phase", "portfolio.filter.phase", Phase.values(), "Phase"))
                .filter(PageFilter.checkbox("late", "portfolio.filter.late"))
                .filter(PageFilter.checkbox("mine", "portfolio.cockpit.mine"));
    }
}
