package org.hito.audit.record;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Amendable;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.record.Aspect.Check;
import org.hito.audit.record.Aspect.Comparisons;
import org.hito.audit.record.Aspect.Recheck;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Collects, from the declarations of all record types, the comparisons between tables and the audit log that the tamper
 * check runs.
 */
@Component
class DeclaredComparisons implements Comparison.Source {

    /** @param samples only say whether {@code create} needs to be called; they never run */
    private record Factory(String type, Supplier<List<Comparison>> create, List<Comparison> samples) {}

    private final SingletonSupplier<List<Factory>> factories;
    private final SingletonSupplier<List<Check>> checks;
    private final SingletonSupplier<List<Recheck>> rechecks;
    private final AuditedRows rows;
    private final JdbcClient jdbc;

    DeclaredComparisons(RecordTypes types, AuditedRows rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.factories = SingletonSupplier.of(() -> types.all().stream()
                .flatMap(type ->
                        suppliers(type).map(it -> amended(type, it)).map(it -> new Factory(type.name(), it, it.get())))
                .toList());
        this.checks = SingletonSupplier.of(() -> types.all(Check.class));
        this.rechecks = SingletonSupplier.of(() -> types.all(Recheck.class));
    }

    private Stream<Supplier<List<Comparison>>> suppliers(RecordType<?> type) {
        Stream<Supplier<List<Comparison>>> byHand =
                type.all(Comparisons.class).stream().map(Comparisons::create);
        Supplier<List<Comparison>> simple =
                () -> List.of(type.fields().comparison(type, rows, new MergedOrganisationIds(jdbc)));
        return type.fields().isEmpty() ? byHand : Stream.concat(Stream.of(simple), byHand);
    }

    /** The comparisons of one type, as they read the tables. */
    List<Comparison> of(RecordType<?> type) {
        return suppliers(type).flatMap(it -> it.get().stream()).toList();
    }

    private Supplier<List<Comparison>> amended(RecordType<?> type, Supplier<List<Comparison>> create) {
        List<Amendable> records = type.all(Aspect.Amended.class).stream()
                .map(Aspect.Amended::records)
                .toList();
        return records.isEmpty()
                ? create
                : () -> {
                    Comparison.Amended amended = new Comparison.Amended(
                            records, new AuditedFields.LoggedValues(Map.of(), new MergedOrganisationIds(jdbc)));
                    return create.get().stream()
                            .map(it -> it.amendedBy(amended))
                            .toList();
                };
    }

    /** Some comparisons exist only for today, so a reading of the past must not be the one that takes the samples. */
    private List<Factory> factories() {
        Instant past = AsOfTime.read();
        AsOfTime.set(null);
        try {
            return factories.obtain();
        } finally {
            AsOfTime.set(past);
        }
    }

    @Override
    public List<Comparison> create(Predicate<Comparison> wanted) {
        return factories().stream()
                .filter(it -> it.samples.stream().anyMatch(wanted))
                .flatMap(it -> it.create.get().stream())
                .filter(wanted)
                .toList();
    }

    @Override
    public Set<String> names() {
        return factories().stream()
                .flatMap(it -> it.samples.stream())
                .filter(it -> !it.repeated())
                .map(Comparison::name)
                .collect(Collectors.toSet());
    }

    @Override
    public List<Difference> check(@Nullable String page) {
        return checks.obtain().stream()
                .flatMap(it -> it.differences(page).stream())
                .toList();
    }

    @Override
    public boolean rechecks(String page, Difference known) {
        return rechecks.obtain().stream().anyMatch(it -> it.repeats().test(page, known));
    }

    /** The names of the comparisons that a type declares, or that cover it. */
    Set<String> kinds(RecordType<?> type) {
        return Stream.concat(
                        factories().stream()
                                .filter(it -> it.type.equals(type.name()))
                                .flatMap(it -> it.samples.stream())
                                .map(Comparison::name),
                        type.all(Aspect.ComparedAs.class).stream().flatMap(it -> it.kinds().stream()))
                .collect(Collectors.toSet());
    }
}
