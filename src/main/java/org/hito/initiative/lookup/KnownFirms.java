package org.hito.initiative.lookup;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Resolves firm names and ids against the directory. Merged firms count as one firm.
 *
 * @param byName current ids by normalised name, including former names
 * @param byId current ids by every id that the firms have had
 */
public record KnownFirms(Map<String, UUID> byName, Map<UUID, UUID> byId) {

    public static final KnownFirms NONE = new KnownFirms(Map.of(), Map.of());

    public Optional<UUID> named(String name) {
        return Optional.ofNullable(byName.get(FirmsOfCluster.normalise(name)));
    }

    /** A key that is the same for all names of a firm. An unknown name is its own key, normalised. */
    public String key(String name) {
        return named(name).map(UUID::toString).orElseGet(() -> FirmsOfCluster.normalise(name));
    }

    /** The firm with this id, whatever it is called today, or else the firm with this name. */
    public Optional<UUID> find(@Nullable UUID id, String name) {
        return Optional.ofNullable(id).map(byId::get).or(() -> named(name));
    }
}
