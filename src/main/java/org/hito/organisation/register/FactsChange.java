package org.hito.organisation.register;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.platform.colombia.Municipalities;
import org.jspecify.annotations.Nullable;

/**
 * What an initiative's rows said about an organisation before one step's answers were replaced, and what they say now. Both
 * lists are in the order of the steps. A stored value changes only if it is the one that the earlier rows gave.
 */
public record FactsChange(UUID organisation, List<OrganisationFacts> before, List<OrganisationFacts> after) {

    /**
     * The directory keeps the first value that it is given.
     *
     * @param supplied whether this initiative's forms gave the directory the field with this key
     * @param shared whether another initiative lists the organisation too, so that no value may be removed
     */
    Organisation applyTo(Organisation it, Predicate<String> supplied, boolean shared) {
        Directory directory = new Directory(this, supplied, shared);
        ChainLink link = it.chainLinks().size() == 1 ? it.chainLinks().get(0) : null;
        ChainLink newLink = directory.value("chainLinks", link, OrganisationFacts::chainLink);
        Boolean anchor = directory.value("anchor", it.anchor(), row -> OrganisationFacts.ticked(row.anchor()));
        return new Organisation(
                it.id(),
                it.name(),
                it.taxId(),
                directory.value("kind", it.kind(), OrganisationFacts::kind),
                directory.value("size", it.size(), OrganisationFacts::size),
                newLink == link
                        ? it.chainLinks()
                        : Optional.ofNullable(newLink).stream().toList(),
                Boolean.TRUE.equals(anchor),
                directory.value("constituted", it.constituted(), OrganisationFacts::constituted),
                place(
                        it.municipality(),
                        name -> directory.value("municipality", name, OrganisationFacts::municipality)));
    }

    private record Directory(FactsChange change, Predicate<String> supplied, boolean shared) {

        <T> @Nullable T value(String key, @Nullable T stored, Function<OrganisationFacts, @Nullable T> field) {
            T now = first(change.after, field);
            boolean replaced = stored != null && stored.equals(first(change.before, field)) && supplied.test(key);
            return replaced && (now != null || !shared) ? now : stored;
        }
    }

    /** A participant keeps the last value that it is given. */
    ClusterParticipant applyTo(ClusterParticipant it) {
        return new ClusterParticipant(
                it.id(),
                it.name(),
                latest(it.kind(), OrganisationFacts::kind),
                latest(it.chainLink(), OrganisationFacts::chainLink),
                latest(it.size(), OrganisationFacts::size),
                Boolean.TRUE.equals(latest(it.anchor(), OrganisationFacts::anchor)),
                place(it.municipality(), name -> latest(name, OrganisationFacts::municipality)),
                it.contact(),
                latest(it.whyKey(), OrganisationFacts::whyKey));
    }

    /** Earlier releases stored a municipality's code as it was typed, and the rows give its name. */
    private static @Nullable String place(
            @Nullable String stored, Function<@Nullable String, @Nullable String> change) {
        String name = stored == null ? null : Municipalities.name(stored);
        String changed = change.apply(name);
        return Objects.equals(changed, name) ? stored : changed;
    }

    /** The chain link with which the firm is admitted. */
    @Nullable
    ChainLink link() {
        return first(after, OrganisationFacts::chainLink);
    }

    boolean changesLink() {
        return link() != first(before, OrganisationFacts::chainLink);
    }

    private <T> @Nullable T latest(@Nullable T stored, Function<OrganisationFacts, @Nullable T> field) {
        return Objects.equals(stored, last(before, field)) ? last(after, field) : stored;
    }

    private static <T> @Nullable T first(List<OrganisationFacts> rows, Function<OrganisationFacts, @Nullable T> field) {
        return rows.stream().map(field).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static <T> @Nullable T last(List<OrganisationFacts> rows, Function<OrganisationFacts, @Nullable T> field) {
        return rows.stream()
                .map(field)
                .filter(Objects::nonNull)
                .reduce((earlier, later) -> later)
                .orElse(null);
    }
}
