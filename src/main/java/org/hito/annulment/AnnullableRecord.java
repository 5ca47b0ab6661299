package org.hito.annulment;

import java.util.Optional;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.platform.Permission;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;

/**
 * Wraps a record of any type together with its {@link Annullable}, so that callers can show or annul it without knowing its
 * Java type.
 */
public final class AnnullableRecord {

    /** Does something with a record whose Java type the caller does not know. */
    public interface Action<T> {
        <R> T on(Annullable<R> type, R record);
    }

    private record Typed<R>(Annullable<R> type, R record) {

        <T> T apply(Action<T> action) {
            return action.on(type, record);
        }

        void requireAnnullable() {
            type.requireAnnullable(record);
        }

        void requireAnnullableBriefly() {
            type.requireAnnullableBriefly(record);
        }

        Optional<UUID> askCouncil(String grounds) {
            return type.askCouncil(record, grounds);
        }

        void annul(String grounds) {
            type.annul(record, grounds);
        }
    }

    private final UUID id;
    private final Typed<?> typed;

    <R> AnnullableRecord(UUID id, Annullable<R> type, R record) {
        this.id = id;
        this.typed = new Typed<>(type, record);
    }

    public UUID id() {
        return id;
    }

    public String type() {
        return typed.type().type();
    }

    public String title() {
        return apply(Annullable::title);
    }

    public Optional<String> warning() {
        return apply(Annullable::warning);
    }

    public String page() {
        return apply(Annullable::page);
    }

    public String list() {
        return apply(Annullable::list);
    }

    /** The page of every record, with its values and its corrections. */
    public String path() {
        return "/records/" + type() + "/" + id;
    }

    public Optional<ChangeLog> changes() {
        return apply(AnnullableRecord::changesOf);
    }

    private static <R> Optional<ChangeLog> changesOf(Annullable<R> type, R record) {
        return Optional.ofNullable(type.changes(record));
    }

    public boolean correctable() {
        return typed.type().correctable();
    }

    /** What a correction needs in addition to {@link AnnullableRecordLoader#permission}. */
    public Permission correctionPermission() {
        return apply(Annullable::correctionPermission);
    }

    /** See {@link Annullable#requireAnnullable}. */
    public void requireAnnullable() {
        typed.requireAnnullable();
    }

    /** Why the annulment would be refused, although the user has the permission. */
    public Optional<ProblemException> obstacle() {
        try {
            typed.requireAnnullableBriefly();
            return Optional.empty();
        } catch (DependentRecords | StateConflict refusal) {
            return Optional.of(refusal);
        }
    }

    Optional<UUID> askCouncil(String grounds) {
        return typed.askCouncil(grounds);
    }

    /** Checks no permission, and asks no council. */
    public void annul(String grounds) {
        typed.annul(grounds);
    }

    public <T> T apply(Action<T> action) {
        return typed.apply(action);
    }
}
