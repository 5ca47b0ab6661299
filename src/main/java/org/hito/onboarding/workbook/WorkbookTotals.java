package org.hito.onboarding.workbook;

import java.math.BigDecimal;
import java.util.List;
import org.hito.dashboard.status.Health;
import org.hito.project.register.ProjectStage;

/**
 * The status and financial totals that an initiative has after a workbook is imported, including its earlier data.
 *
 * @param records what the workbook adds, by type
 * @param status the pages in its reasons exist only after a confirmation
 */
public record WorkbookTotals(
        List<RecordCount> records,
        Health status,
        List<YearTotal> years,
        List<FunderTotal> funders,
        List<ProjectTotal> projects) {

    public record RecordCount(String type, long count) {}

    /** Operating funds and project funds together. */
    public record YearTotal(int year, String currency, BigDecimal pledged, BigDecimal received, BigDecimal spent) {}

    public record FunderTotal(String name, String currency, BigDecimal pledged, BigDecimal received) {}

    /** In pesos. */
    public record ProjectTotal(
            String name, ProjectStage stage, BigDecimal budget, BigDecimal released, BigDecimal spent) {}
}
