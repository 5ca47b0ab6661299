package org.hito.finance.ledger;

import io.swagger.v3.oas.annotations.Parameter;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.typed.AmountParser;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;

/** The criteria that filter a list of receipts and expenses. A null component does not filter. */
public record LedgerFilter(
        @Parameter(description = "Only entries dated in this calendar year") @Nullable
        Integer year,

        Movement.@Nullable Kind kind,

        @Parameter(description = "Only the entries of operations, or only those of projects") @Nullable
        Funds funds,

        @Nullable UUID project,
        @Nullable UUID contribution,

        @Parameter(
                description =
                        "Text in the concept, contributor, payee, contract, invoice or budget line, or an exact amount")
        @Nullable
        String q,

        @Parameter(description = "`true` lists the annulled entries instead") @Nullable
        Boolean annulled,

        @Parameter(description = "Only entries dated on or after this day")
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE)
        @Nullable
        LocalDate from,

        @Parameter(description = "Only entries dated on or before this day")
        @DateTimeFormat(iso = DateTimeFormat.ISO.DATE)
        @Nullable
        LocalDate to,

        @Parameter(description = "`true` lists only the expenses that name no plan action") @Nullable
        Boolean unassigned,

        @Parameter(description = "Across initiatives, `true` lists the entries of trials, which are otherwise left out")
        @Nullable
        Boolean trials) {

    public enum Funds {
        OPERATIONS,
        PROJECTS
    }

    public boolean listsAnnulled() {
        return Boolean.TRUE.equals(annulled);
    }

    /** The search text as an amount without sign or currency, or null if it is not one. */
    @Nullable
    BigDecimal searchedAmount() {
        return Stream.of("COP", "USD", "EUR")
                .flatMap(it -> AmountParser.read(Objects.toString(q, ""), 2, it).stream())
                .findFirst()
                .map(BigDecimal::abs)
                .orElse(null);
    }
}
