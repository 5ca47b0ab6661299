package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * Finds the contribution or project to which a row of an imported accounting file refers, among those of the initiative.
 *
 * @param imported the contribution on which an earlier import recorded each row
 */
record FundingSourceMatcher(List<Pledge> pledges, List<Project> projects, Map<EntryOrigins.FileLine, UUID> imported) {

    private static final int SHORTEST_MENTION = 13;

    record Project(UUID id, String name, String reference) {}

    record Pledge(
            UUID id,
            String contributor,
            @Nullable TaxId taxId,
            String purpose,
            @Nullable Project project,
            String currency,
            boolean cash) {

        /** A tax id matches with or without its check digit, and a name with or without its legal form. */
        boolean isFrom(String written) {
            String digits = written.replaceAll("(?i)^nit|[\\s.,:\\p{Pd}]", "");
            return (taxId != null
                            && (digits.equals(taxId.digits()) || digits.equals(taxId.digits() + taxId.checkDigit())))
                    || NameNormaliser.withoutLegalForm(written).equals(NameNormaliser.withoutLegalForm(contributor));
        }

        /** How much of the contributor's name a normalised text contains. Banks cut long names short. */
        int mentionedLength(String words) {
            String name = " " + NameNormaliser.withoutLegalForm(contributor) + " ";
            String text = " " + words + " ";
            if (taxId != null && text.contains(" " + taxId.digits())) {
                return name.length();
            }
            return IntStream.rangeClosed(Math.min(name.length(), SHORTEST_MENTION), name.length())
                    .takeWhile(it -> text.contains(name.substring(0, it)))
                    .max()
                    .orElse(0);
        }

        boolean isMentionedIn(String words) {
            return mentionedLength(words) > 0;
        }

        boolean isLabelled(List<String> cells) {
            return cells.stream().map(NameNormaliser::of).anyMatch(NameNormaliser.of(purpose)::equals);
        }

        String label() {
            return contributor + " · " + purpose + (project == null ? "" : " · " + project.name());
        }

        Source source() {
            return new Source(id, project == null ? null : project.id(), label(), currency);
        }
    }

    /** @param contribution null for a project's shared expense */
    record Source(@Nullable UUID contribution, @Nullable UUID project, String label, String currency) {}

    /**
     * What a row says about its source. A text is empty if the row does not say it.
     *
     * @param contributors names and tax ids of one contributor
     * @param project null if the file has no such column
     * @param currencies those that the row may be in
     */
    record Named(
            List<String> contributors,
            String purpose,
            @Nullable String project,
            Set<String> currencies,
            boolean cash) {}

    Set<String> currencies() {
        return Stream.concat(Stream.of(Spendings.CURRENCY), pledges.stream().map(Pledge::currency))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Optional<Source> recorded(String layout, String rowHash) {
        return pledge(Objects.toString(imported.get(new EntryOrigins.FileLine(layout, rowHash)), null))
                .map(Pledge::source);
    }

    Optional<Pledge> pledge(@Nullable String id) {
        return pledges.stream().filter(it -> it.id().toString().equals(id)).findFirst();
    }

    /** @param fallback the contribution for rows that name no source */
    Source resolve(Movement.Kind kind, Named named, @Nullable Pledge fallback) {
        String written = named.project();
        Project project = written == null || written.isEmpty() ? null : project(written);
        if (!named.contributors().isEmpty()) {
            return pledge(named, project).source();
        }
        if (project != null && kind == Movement.Kind.SPENT) {
            return new Source(null, project.id(), project.name(), Spendings.CURRENCY);
        }
        if (fallback != null && (project == null || project.equals(fallback.project()))) {
            return fallback.source();
        }
        throw new AccountingRowException(
                kind == Movement.Kind.SPENT ? "accounting.problem.no-source" : "accounting.problem.no-contributor");
    }

    private Project project(String written) {
        String plain = NameNormaliser.of(written);
        List<Project> found = projects.stream()
                .filter(it -> contains(written, it.reference()))
                .toList();
        if (found.isEmpty()) {
            found = projects.stream()
                    .filter(it -> NameNormaliser.of(it.name()).equals(plain))
                    .toList();
        }
        if (found.isEmpty()) {
            throw new AccountingRowException("accounting.problem.unknown-project", written);
        }
        if (found.size() > 1) {
            throw new AccountingRowException(
                    "accounting.problem.ambiguous-project", written, list(found, Project::reference));
        }
        return found.get(0);
    }

    private Pledge pledge(Named named, @Nullable Project project) {
        List<Pledge> all = ofContributor(named.contributors());
        String contributor = all.get(0).contributor();
        String purpose = named.purpose();
        List<Pledge> found = all.stream()
                .filter(it -> project == null || project.equals(it.project()))
                .filter(it -> purpose.isEmpty() || contains(it.purpose(), purpose))
                .toList();
        if (found.isEmpty()) {
            throw new AccountingRowException(
                    all, "accounting.problem.no-pledge", contributor, list(all, Pledge::label));
        }
        found = prefer(found, it -> NameNormaliser.of(it.purpose()).equals(NameNormaliser.of(purpose)));
        found = prefer(found, it -> named.currencies().contains(it.currency()));
        found = prefer(found, it -> it.cash() == named.cash());
        // An empty cell in a column of projects means the initiative's own operations.
        found = prefer(found, it -> named.project() != null && it.project() == null);
        if (found.size() > 1) {
            throw new AccountingRowException(
                    found, "accounting.problem.ambiguous-pledge", contributor, list(found, Pledge::label));
        }
        return found.get(0);
    }

    /** One of the texts is enough, because the books may spell a name differently. They must not contradict each other. */
    private List<Pledge> ofContributor(List<String> texts) {
        List<List<Pledge>> matches = texts.stream()
                .map(text -> pledges.stream().filter(it -> it.isFrom(text)).toList())
                .filter(it -> !it.isEmpty())
                .toList();
        if (matches.isEmpty()) {
            throw new AccountingRowException(
                    pledges, "accounting.problem.unknown-contributor", String.join(" · ", texts));
        }
        List<Pledge> common = new ArrayList<>(matches.get(0));
        matches.forEach(common::retainAll);
        if (common.isEmpty()) {
            throw new AccountingRowException("accounting.problem.two-contributors", String.join(" · ", texts));
        }
        return common;
    }

    private static boolean contains(String text, String phrase) {
        return (" " + NameNormaliser.of(text) + " ").contains(" " + NameNormaliser.of(phrase) + " ");
    }

    private static List<Pledge> prefer(List<Pledge> all, Predicate<Pledge> better) {
        List<Pledge> preferred = all.stream().filter(better).toList();
        return preferred.isEmpty() ? all : preferred;
    }

    private static <T> String list(List<T> items, Function<T, String> label) {
        return items.stream().map(label).sorted().collect(Collectors.joining("; "));
    }
}
