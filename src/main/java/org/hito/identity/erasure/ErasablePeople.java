package org.hito.identity.erasure;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds people and erases their personal data. Each module that stores people implements it. Implementations do not
 * check permissions.
 */
public interface ErasablePeople {

    /**
     * @param name the person's name, or null if it is no longer known
     * @param reached other identifying values, such as addresses and numbers
     * @param own the ids of all records that represent the person
     */
    record PersonIdentifiers(@Nullable String name, List<String> reached, List<UUID> own) {}

    /**
     * A person whose retention period has ended.
     *
     * @param name the name that a list may show
     * @param since the start of the period
     * @param path the page on which the data are erased
     */
    record DueForErasure(RetentionPeriod kept, String name, Instant since, String path) {}

    /**
     * A search result.
     *
     * @param note distinguishes people with the same name
     * @param path the page on which the data are erased
     */
    record PersonMatch(String name, @Nullable String note, String path) {}

    /**
     * The kind of person, {@code person} or {@code contact}. It prefixes the name of the erased subject in the audit log and
     * the erasure log file.
     */
    String kind();

    /** Empty if the person is unknown or already erased. */
    Optional<PersonIdentifiers> find(UUID id);

    /**
     * Erases the data that the module itself stores.
     *
     * @param mark replaces the name, or null if the name stays
     */
    void forget(UUID id, @Nullable String mark);

    List<DueForErasure> due(Instant now);

    /**
     * Finds people by name or address, up to one page of results.
     *
     * @param pattern an {@code ILIKE} pattern
     */
    List<PersonMatch> search(String pattern, int most);
}
