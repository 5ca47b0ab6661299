package org.hito.annulment;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Loads an annullable record by the path variables {@code type} and {@code id}. */
@Component
public class AnnullableRecordLoader implements SubjectLoader<AnnullableRecord> {

    private static final String NOT_FOUND = "problem.not-found";

    /** Loaded on first use, because many types depend on this bean. */
    private final SingletonSupplier<List<Annullable<?>>> types;

    private final Annulments annulments;

    AnnullableRecordLoader(
            ObjectProvider<Annullable<?>> beans, ObjectProvider<Annullable.Source> sources, Annulments annulments) {
        this.types = SingletonSupplier.of(
                () -> Stream.concat(beans.stream(), sources.stream().map(Annullable.Source::annullable))
                        .sorted(Comparator.comparing(Annullable::type))
                        .toList());
        this.annulments = annulments;
    }

    /** All annullable types, by name. */
    public List<Annullable<?>> types() {
        return types.obtain();
    }

    @Override
    public AnnullableRecord find(Target target) {
        return load(type(target), target.id(NOT_FOUND), false);
    }

    /** Empty if the record does not exist or the current user may not see it. */
    public Optional<AnnullableRecord> find(String type, UUID id) {
        try {
            return Optional.of(find(Target.of(id).with("type", type)));
        } catch (NotFound | NotAllowed hidden) {
            return Optional.empty();
        }
    }

    @Override
    public AnnullableRecord lock(Target target) {
        return load(type(target), target.id(NOT_FOUND), true);
    }

    private Annullable<?> type(Target target) {
        return types().stream()
                .filter(it -> it.type().equals(target.text("type")))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.record-type-not-found"));
    }

    private static <R> AnnullableRecord load(Annullable<R> type, UUID id, boolean locked) {
        return new AnnullableRecord(id, type, locked ? type.lock(id) : type.find(id));
    }

    /** The permission of the record's type. An annulled record is final. */
    public Permission permission(AnnullableRecord record) {
        Permission ofType = record.apply(Annullable::permission);
        return ofType.unless(
                annulments.find(record.type(), record.id()),
                it -> StateConflict.harmless(
                        it.replacedBy() == null ? "problem.record-annulled" : "problem.record-replaced"));
    }

    @Override
    public String page(AnnullableRecord record) {
        return record.page();
    }

    @Override
    public String title(AnnullableRecord record) {
        return record.title();
    }
}
