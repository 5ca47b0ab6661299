package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.EntryTitles;
import org.hito.finance.ledger.LedgerEntries;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The accounts show a refund as a payment, and a transfer as a payment and a receipt. If those were recorded first, the refund or the transfer takes their place.
 * The caller holds the locks of its contributions.
 */
@Component
class ReplacedEntries {

    static final String FIELD = "replaces";

    /** A payment that names the funder is rare, so it is suspected for longer than any other. */
    private static final int DAYS_IF_TO_FUNDER = 31;

    private static final int MAX_WARNINGS = 3;

    /** Either may be null. */
    record Replaced(@Nullable LedgerEntry expense, @Nullable LedgerEntry receipt) {
        Stream<LedgerEntry> all() {
            return Stream.of(expense, receipt).filter(Objects::nonNull);
        }
    }

    private record Candidates(UUID contribution) {}

    private final LedgerEntries entries;
    private final EntryOrigins origins;
    private final EntryTitles titles;
    private final Contributions contributions;
    private final LedgerCorrectionValidator validator;
    private final FundedProjectLookup projects;
    private final PlausibilityWarnings warnings;
    private final EntryAnnulmentWriter annulmentWriter;

    ReplacedEntries(
            LedgerEntries entries,
            EntryOrigins origins,
            EntryTitles titles,
            Contributions contributions,
            LedgerCorrectionValidator validator,
            FundedProjectLookup projects,
            PlausibilityWarnings warnings,
            EntryAnnulmentWriter annulmentWriter) {
        this.entries = entries;
        this.origins = origins;
        this.titles = titles;
        this.contributions = contributions;
        this.validator = validator;
        this.projects = projects;
        this.warnings = warnings;
        this.annulmentWriter = annulmentWriter;
    }

    /** Whether an imported expense may have used up its balance. */
    boolean mayHideRefund(Contribution from) {
        return origins.sourcesOfExpenses(from.initiative()).stream()
                .anyMatch(it -> it.equals(from.id()) || it.equals(from.project()));
    }

    /** Leaves the field out if there is nothing to choose. */
    TaskForms.PreparedForm offer(TaskForms.PreparedForm form, Contribution from) {
        boolean transfer = form.schema().field("to").isPresent();
        if (form.schema().field(FIELD).isEmpty()) {
            return form;
        }
        List<FormOption> options = candidates(from).stream()
                .filter(it -> transfer || !it.receipt())
                .map(it -> new FormOption(it.id().toString(), label(from, it)))
                .toList();
        return form.withSchema(
                options.isEmpty() ? form.schema().without(FIELD) : form.schema().withChoice(FIELD, options));
    }

    private String label(Contribution from, LedgerEntry entry) {
        boolean elsewhere =
                entry.contribution() != null && !entry.contribution().equals(from.id());
        return titles.of(entry) + (elsewhere ? " · " + entry.contributionPurpose() : "");
    }

    List<FieldError> check(Answers answers) {
        return answers
                .text(FIELD)
                .map(UUID::fromString)
                .flatMap(entries::find)
                .filter(it -> answers.data().path("amount").isNumber()
                        && it.amount().compareTo(answers.data().path("amount").decimalValue()) != 0)
                .map(it -> FieldError.byRule(FIELD, "replaces-other-amount"))
                .stream()
                .toList();
    }

    /** The chosen entry and, for a transfer, the equal entry on its other side. */
    Replaced chosen(Contribution from, RefundForm form) {
        LedgerEntry entry = form.replaces() == null ? null : lock(form.replaces());
        if (entry == null) {
            return new Replaced(null, null);
        }
        LedgerEntry other = form.to() == null ? null : otherSide(from, form, entry);
        return entry.receipt() ? new Replaced(other, entry) : new Replaced(entry, other);
    }

    /** Both sides of a transfer have one date, and come from the same books. An equal payment in a bank statement is another one. */
    private @Nullable LedgerEntry otherSide(Contribution from, RefundForm form, LedgerEntry chosen) {
        List<LedgerEntry> equal = equalTo(from, form)
                .filter(it -> it.receipt() != chosen.receipt() && it.day().equals(chosen.day()))
                .toList();
        Map<UUID, EntryOrigins.Origin> imported = origins.of(Stream.concat(equal.stream(), Stream.of(chosen))
                .map(LedgerEntry::id)
                .toList());
        Function<LedgerEntry, String> layout =
                it -> imported.getOrDefault(it.id(), EntryOrigins.Origin.NONE).layout();
        return equal.stream()
                .filter(it -> layout.apply(it).equals(layout.apply(chosen)))
                .min(Comparator.comparing(it -> !it.concept().equals(chosen.concept())))
                .map(it -> lock(it.id()))
                .orElse(null);
    }

    /** Warns if the payment seems to be in the ledger already, and says whether it does. */
    boolean warn(Contribution from, RefundForm form) {
        List<LedgerEntry> equal = equalTo(from, form).limit(MAX_WARNINGS).toList();
        equal.forEach(it -> warnings.raise("PAYMENT_ALREADY_RECORDED", titles.of(it)));
        return !equal.isEmpty();
    }

    void annul(LedgerEntry entry, String grounds, UUID replacedBy) {
        Contribution contribution = entry.contribution() == null ? null : contributions.get(entry.contribution());
        validator.check(entry, contribution, BigDecimal.ZERO);
        annulmentWriter.write(entry, contribution, grounds, replacedBy);
        projects.cashChanged(entry.project());
    }

    private LedgerEntry lock(UUID id) {
        LedgerEntry entry = entries.readable(id);
        projects.lock(entry.project());
        Optional.ofNullable(entry.contribution()).ifPresent(contributions::lockMovements);
        return entries.find(id)
                .filter(it -> !it.annulled())
                .orElseThrow(() -> new StateConflict("problem.record-annulled"));
    }

    /** The entries that could be this payment, nearest first. */
    private Stream<LedgerEntry> equalTo(Contribution from, RefundForm form) {
        ToLongFunction<LedgerEntry> distance = it -> Math.abs(ChronoUnit.DAYS.between(it.day(), form.day()));
        return candidates(from).stream()
                .filter(it -> it.amount().compareTo(form.amount()) == 0)
                .filter(it ->
                        distance.applyAsLong(it) <= (isPaidTo(from, it) ? DAYS_IF_TO_FUNDER : LedgerEntry.NEAR_DAYS))
                .filter(it -> it.receipt()
                        ? Objects.equals(it.contribution(), form.to())
                        : it.payee() == null || isPaidTo(from, it))
                .sorted(Comparator.comparingLong(distance));
    }

    /** The expenses to the funder come first. The other entries are imported ones, newest first. */
    private List<LedgerEntry> candidates(Contribution from) {
        return RequestCache.read(new Candidates(from.id()), () -> {
            List<LedgerEntry> all = entries.cashOf(from.initiative(), from.currency());
            Set<UUID> imported =
                    origins.of(all.stream().map(LedgerEntry::id).toList()).keySet();
            return all.stream()
                    .filter(it -> !it.transfer() && !it.refund())
                    .filter(it -> isPaidTo(from, it) || (imported.contains(it.id()) && mayBeHalf(from, it)))
                    .sorted(Comparator.comparing(it -> !isPaidTo(from, it)))
                    .toList();
        });
    }

    private static boolean mayBeHalf(Contribution from, LedgerEntry entry) {
        if (entry.receipt()) {
            return from.organisation().equals(entry.organisation())
                    && !from.id().equals(entry.contribution());
        }
        return entry.contribution() == null
                ? Objects.equals(entry.project(), from.project())
                : from.organisation().equals(entry.organisation());
    }

    private static boolean isPaidTo(Contribution from, LedgerEntry entry) {
        return !entry.receipt()
                && entry.payee() != null
                && NameNormaliser.withoutLegalForm(entry.payee())
                        .equals(NameNormaliser.withoutLegalForm(from.contributor()));
    }
}
