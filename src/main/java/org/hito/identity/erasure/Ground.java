package org.hito.identity.erasure;

import org.hito.platform.BadInput;
import org.hito.platform.StoredWord;
import org.jspecify.annotations.Nullable;

/** For what something is erased; its words are {@code keeping.ground.<NAME>}. */
public enum Ground {
    /** The person asked for it. */
    REQUEST("Ley 1581 de 2012"),
    /** Its time was over. */
    TIME_OVER("plazo cumplido · time over");

    private final String mark;

    Ground(String mark) {
        this.mark = mark;
    }

    /** The person's request where nobody was asked for one; whoever was asked has to choose. */
    public static Ground of(@Nullable String name) {
        return name == null
                ? REQUEST
                : StoredWord.known(Ground.class, name)
                        .orElseThrow(() -> new BadInput("problem.erasure-without-ground"));
    }

    /** As it stands in the place of what was erased: among words that people typed, so in no language of a reader. */
    String mark() {
        return mark;
    }
}
