package org.hito.platform.text;

import java.util.Arrays;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/** Parses an enum constant from its exact name. Throws {@link BadInput} for an unknown name. */
public final class EnumParser {

    private EnumParser() {}

    public static <E extends Enum<E>> E of(E[] among, String name) {
        return Arrays.stream(among)
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.bad-input"));
    }

    /** Returns null if the name is null or empty, as for an omitted filter. */
    public static <E extends Enum<E>> @Nullable E ofNullable(E[] among, @Nullable String name) {
        return name == null || name.isEmpty() ? null : of(among, name);
    }
}
