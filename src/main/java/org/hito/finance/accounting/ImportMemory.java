package org.hito.finance.accounting;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.AccountComparisons;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.upload.Upload;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Keeps what a confirmed accounting import has established: its answers, and up to which day it was compared with the ledger. */
@Component
class ImportMemory {

    private final AccountComparisons comparisons;
    private final JsonMapper json;
    private final OutdatedSources outdated;

    ImportMemory(AccountComparisons comparisons, JsonMapper json, OutdatedSources outdated) {
        this.comparisons = comparisons;
        this.json = json;
        this.outdated = outdated;
    }

    void remember(Upload upload, AccountingFileReader file, AccountingReport report) {
        List<EntryValues> compared = report.rows().stream()
                .filter(it -> it.outcome() != AccountingReport.RowOutcome.REFUSED)
                .flatMap(it -> Stream.ofNullable(it.values()))
                .toList();
        Set<UUID> sources = compared.stream().map(ImportMemory::source).collect(Collectors.toSet());
        boolean agreed = report.allRowsRecorded()
                && report.checks().stream().allMatch(AccountingReport.BalanceCheck::agrees)
                && report.missing().stream().noneMatch(it -> sources.contains(source(it.values())));
        LocalDate lastDay = compared.stream()
                .map(EntryValues::day)
                .max(Comparator.naturalOrder())
                .filter(it -> !file.sheet().isOwnExport())
                .orElse(null);
        if (!compared.isEmpty()) {
            comparisons.add(new AccountComparisons.ComparedFile(
                    Objects.requireNonNull(upload.scope()),
                    report.batch(),
                    upload.mapping().sheet().layout(),
                    json.writeValueAsString(RememberedAnswers.of(upload.mapping(), file)),
                    sources,
                    compared.stream()
                            .map(EntryValues::day)
                            .min(Comparator.naturalOrder())
                            .orElse(null),
                    lastDay,
                    agreed));
        }
    }

    private static UUID source(EntryValues entry) {
        return Objects.requireNonNull(entry.contribution() == null ? entry.project() : entry.contribution());
    }

    Optional<Answers> recall(UUID initiative, Mapping mapping) {
        return comparisons.answers(initiative, mapping.sheet().layout()).stream()
                .map(it -> json.readValue(it, Answers.class))
                .reduce(Answers::with)
                .map(it -> RememberedAnswers.applyTo(mapping, outdated.removeFrom(it, initiative, mapping)));
    }
}
