package org.hito.annulment;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * A type of record that can be annulled. A bean of this type gets the page and the API route {@code /records/<type>/<id>/annul}.
 * The text {@code annul.effect.<type>} explains the effect on that page.
 *
 * @param <R> the record
 */
public interface Annullable<R> {

    /** A bean that supplies a type instead of being one. */
    interface Source {

        Annullable<?> annullable();
    }

    /** The permanent name in the API and in the table {@code annulment}. */
    String type();

    /** Also finds an annulled record. Throws {@link NotFound} if it does not exist or the current user may not see it. */
    R find(UUID id);

    /** Like {@link #find}, but keeps out other changes until the transaction ends. */
    R lock(UUID id);

    /** What identifies the record for the current user, in one line. */
    String title(R record);

    /** The page that shows the record, also after its annulment. */
    String page(R record);

    /** The message key of a warning about this record that the user reads before confirming. */
    default Optional<String> warning(R record) {
        return Optional.empty();
    }

    /** Whether the current user may annul or correct the record. */
    Permission permission(R record);

    /** A further condition for corrections, if fewer people may correct the record than annul it. */
    default Permission correctionPermission(R record) {
        return Permission.granted();
    }

    /** Throws {@link DependentRecords} or {@link StateConflict} if the annulment would be refused. It changes nothing. */
    default void requireAnnullable(R record) {}

    /** The same check for the record's own page. Override it if naming the dependent records takes many queries. */
    default void requireAnnullableBriefly(R record) {
        requireAnnullable(record);
    }

    /** Asks the council if the annulment needs its approval, and returns the item. {@link #annul} is then not called. */
    default Optional<UUID> askCouncil(R record, String grounds) {
        return Optional.empty();
    }

    /** Throws {@link DependentRecords} if other records depend on this one. Otherwise it calls {@link Annulments#add}. */
    void annul(R record, String grounds);

    /** The parts of an annulled record that stayed. */
    default List<KeptRecord> kept(R record) {
        return List.of();
    }

    /** The page to show after an annulment. */
    default String list(R record) {
        return page(record);
    }

    /** The record's own page, such as {@code /needs/{id}}. The layout adds the links that correct and annul it. */
    default @Nullable String pagePattern() {
        return null;
    }

    /** The audit entries of the record's corrections, which its page lists. */
    default @Nullable ChangeLog changes(R record) {
        return null;
    }

    default boolean correctable() {
        return false;
    }
}
