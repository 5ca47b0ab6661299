package org.hito.organisation.merge;

import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisation;
import org.jspecify.annotations.Nullable;

/** The fields whose value is chosen from one of two organisations in a merge. */
public enum MergeField {
    NAME("name", Organisation::name),
    TAX_ID("taxId", Organisation::taxId),
    KIND("kind", Organisation::kind),
    SIZE("size", Organisation::size),
    CHAIN_LINKS("chainLinks", it -> it.chainLinks().isEmpty() ? null : it.chainLinks()),
    ANCHOR("anchor", it -> it.anchor() ? true : null),
    CONSTITUTED("constituted", Organisation::constituted),
    MUNICIPALITY("municipality", Organisation::municipality);

    private final String key;
    private final Function<Organisation, @Nullable Object> value;

    MergeField(String key, Function<Organisation, @Nullable Object> value) {
        this.key = key;
        this.value = value;
    }

    /** The field's key in the form {@code register-actor}. */
    public String key() {
        return key;
    }

    /** Null if the value is unknown. */
    public @Nullable Object of(Organisation organisation) {
        return value.apply(organisation);
    }

    /** Whether the two organisations have different values. */
    public boolean differs(Organisation one, Organisation other) {
        return !Objects.equals(of(one), of(other));
    }

    /** The survivor with the chosen fields of the other one. Values that only the other one has are always taken. */
    static Organisation merged(Organisation survivor, Organisation other, Set<MergeField> taken) {
        Function<MergeField, Organisation> from =
                field -> taken.contains(field) || field.of(survivor) == null ? other : survivor;
        ActorKind kind = from.apply(KIND).kind();
        boolean firm = kind == ActorKind.FIRM;
        return new Organisation(
                survivor.id(),
                from.apply(NAME).name(),
                from.apply(TAX_ID).taxId(),
                kind,
                firm ? from.apply(SIZE).size() : null,
                firm ? from.apply(CHAIN_LINKS).chainLinks() : java.util.List.of(),
                firm && from.apply(ANCHOR).anchor(),
                from.apply(CONSTITUTED).constituted(),
                from.apply(MUNICIPALITY).municipality());
    }
}
