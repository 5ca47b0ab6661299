package org.hito.initiative;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Firms as the register knows them: two names, or two ids, of which one was merged into the other, are one firm.
 *
 * @param byName living ids by plain name, former names included
 * @param byId living ids by every id that they had
 */
public record KnownFirms(Map<String, UUID> byName, Map<UUID, UUID> byId) {

    public static final KnownFirms NONE = new KnownFirms(Map.of(), Map.of());

    public Optional<UUID> named(String name) {
        return Optional.ofNullable(byName.get(FirmsOfCluster.plain(name)));
    }

    /** The same for all names of a firm; what is none goes by its plain name. */
    public String key(String name) {
        return named(name).map(UUID::toString).orElseGet(() -> FirmsOfCluster.plain(name));
    }

    /** The firm with this id, whatever it is called today, or else the firm with this name. */
    public Optional<UUID> find(@Nullable UUID id, String name) {
        return Optional.ofNullable(id).map(byId::get).or(() -> named(name));
    }
}
