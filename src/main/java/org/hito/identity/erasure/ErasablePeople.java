package org.hito.identity.erasure;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** People whose data can be erased, as the module that keeps them knows them. Nobody is asked here who may. */
public interface ErasablePeople {

    /**
     * @param name words for the person, or null if none are known any more
     * @param reached other words by which the person is known: addresses, numbers
     * @param own ids of all that stands for the person
     */
    record Known(@Nullable String name, List<String> reached, List<UUID> own) {}

    /**
     * Somebody whose time is over.
     *
     * @param name what a list may say of the person
     * @param since when it began to run
     * @param path where the data are erased
     */
    record Due(KeptFor kept, String name, Instant since, String path) {}

    /**
     * Somebody found by a word of theirs.
     *
     * @param note tells apart who has the same name
     * @param path where the data are erased
     */
    record Met(String name, @Nullable String note, String path) {}

    /** Begins the name of what is erased in the trail and outside the database: {@code person}, {@code contact}. */
    String kind();

    /** Empty for whoever is unknown, or erased already. */
    Optional<Known> find(UUID id);

    /**
     * Takes away what the module itself has.
     *
     * @param mark stands in the place of the name, or null if the name stays
     */
    void forget(UUID id, @Nullable String mark);

    List<Due> due(Instant now);

    /**
     * Those whose name or address has the words, as many as fit a page.
     *
     * @param pattern as {@code ILIKE} takes it
     */
    List<Met> met(String pattern, int most);
}
