package org.hito.finance.statement;

import io.swagger.v3.oas.annotations.Parameter;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.web.util.UriComponentsBuilder;

/** The filter that selects the period and the contributions of a funder's financial statement. A null component sets no limit. */
public record StatementScope(
        @Parameter(description = "First day of the period") @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate from,

        @Parameter(description = "Last day of the period") @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) @Nullable
        LocalDate to,

        @Parameter(description = "Only the contributions to this initiative and its projects") @Nullable
        UUID initiative,

        @Parameter(description = "Only these contributions, such as those of one agreement") @Nullable
        List<UUID> contribution) {

    /** The chosen contributions; empty for all. */
    public List<UUID> chosen() {
        return contribution == null
                ? List.of()
                : contribution.stream().filter(Objects::nonNull).distinct().toList();
    }

    /** This scope as the query of a link, with its question mark, or empty. */
    public String query() {
        return UriComponentsBuilder.newInstance()
                .queryParamIfPresent("from", Optional.ofNullable(from))
                .queryParamIfPresent("to", Optional.ofNullable(to))
                .queryParamIfPresent("initiative", Optional.ofNullable(initiative))
                .queryParamIfPresent("contribution", Optional.of(chosen()).filter(it -> !it.isEmpty()))
                .toUriString();
    }

    public boolean contains(LocalDate day) {
        return reaches(day) && (from == null || !day.isBefore(from));
    }

    /** Whether the day is in the period or before it. */
    public boolean reaches(LocalDate day) {
        return to == null || !day.isAfter(to);
    }

    /** This scope with a period that ends on the day at the latest. */
    public StatementScope endingBy(LocalDate day) {
        return reaches(day) ? new StatementScope(from, day, initiative, contribution) : this;
    }
}
