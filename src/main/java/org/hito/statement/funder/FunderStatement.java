package org.hito.statement.funder;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.statement.StatementAccount;
import org.hito.finance.statement.StatementDifference;
import org.hito.finance.statement.StatementTotal;
import org.hito.project.register.Gate;
import org.hito.results.indicator.IndicatorSubject;
import org.jspecify.annotations.Nullable;

/**
 * A statement of how one funder's contributions were used. It contains no data of other funders.
 *
 * @param rule the name of the rule that divides shared project expenses
 * @param totals cash, by currency
 * @param inKindTotals the value of contributions in kind, by currency
 * @param initiatives the initiatives that the statement covers
 * @param documents the evidence files; only of initiatives whose files the reader may see
 * @param differences changes within the periods of issued statements that no issued statement has listed yet
 * @param trials the initiatives that it leaves out because they were only trials, with their totals
 * @param number only in the file of an issued statement
 */
public record FunderStatement(
        Funder funder,
        @Nullable LocalDate from,
        @Nullable LocalDate to,
        String rule,
        List<StatementTotal> totals,
        List<StatementTotal> inKindTotals,
        List<StatementAccount> contributions,
        List<FundedProject> projects,
        List<Outcome> initiatives,
        List<Evidence> documents,
        List<StatementDifference> differences,
        List<Trial> trials,
        @Nullable Integer number) {

    /** The initiatives whose money it shows, also as a difference or as that of a trial. */
    public List<UUID> coveredInitiatives() {
        return Stream.of(
                        contributions.stream().map(StatementAccount::initiative),
                        differences.stream().map(StatementDifference::initiative),
                        trials.stream().map(Trial::id))
                .flatMap(it -> it)
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether there is anything to issue. */
    public boolean hasFigures() {
        return !contributions.isEmpty() || !differences.isEmpty();
    }

    @Schema(name = "StatementTrial")
    public record Trial(UUID id, String name, List<StatementTotal> totals, List<StatementTotal> inKindTotals) {}

    @Schema(name = "StatementFunder")
    public record Funder(UUID id, String name, @Nullable String taxId) {}

    /**
     * Amounts are in pesos.
     *
     * @param releases up to the end of the period
     * @param sharedExpenses the period's expenses that were not recorded against a contribution
     * @param unfunded the shared expenses that no funder's cash covered at the end of the period
     */
    @Schema(name = "StatementProject")
    public record FundedProject(
            UUID id,
            UUID initiative,
            String name,
            int partnerFirms,
            List<Release> releases,
            BigDecimal sharedExpenses,
            BigDecimal unfunded) {}

    /** @param number of the decision within its project, or 0 for all that was released before the project's import */
    @Schema(name = "StatementRelease")
    public record Release(int number, Gate gate, LocalDate day, BigDecimal amount) {}

    /** The results of a whole initiative in the period. They are not attributed to one funder. */
    @Schema(name = "StatementInitiative")
    public record Outcome(
            UUID id, String name, int firmsServed, int servicesDelivered, List<IndicatorValue> indicators) {}

    /** @param value the last measurement up to the end of the period */
    @Schema(name = "StatementIndicator")
    public record IndicatorValue(
            UUID id,
            String name,
            IndicatorSubject subject,
            String unit,
            @Nullable BigDecimal baseline,
            @Nullable BigDecimal value,
            @Nullable LocalDate measuredOn,
            @Nullable BigDecimal target,
            @Nullable LocalDate targetOn) {}

    @Schema(name = "StatementDocument")
    public record Evidence(UUID id, String name, String sha256) {}
}
