package org.hito.organisation.sheet;

import java.util.List;
import org.hito.organisation.register.ActorKind;
import org.jspecify.annotations.Nullable;

/**
 * What somebody says of a file.
 *
 * @param columns what each column holds, from the left, null for one that is not used; null as a whole where the headings say it
 * @param kind of all its lines, where no column tells it
 */
public record ColumnsTold(@Nullable List<@Nullable Column> columns, @Nullable ActorKind kind) {

    /** The headings say everything. */
    public static final ColumnsTold NOTHING = new ColumnsTold(null, null);
}
